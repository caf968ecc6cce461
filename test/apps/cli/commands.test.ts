// How the commands and the project's tools parse their arguments. A usage mistake must get one line
// that says what would be right, and at most a command to run. In the messages, a gap is a rule
// left to the student, and a milestone is a stage of the capstone (a Raft written from scratch).

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import test from 'tape';
import type { Command } from 'commander';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { parseAndRunCommand, UsageError } from '../../../lib/terminal/flags.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
import { formatCommand, formatPageCommand } from '../../../lib/terminal/format-command.ts';
import { bench } from '../../../tools/bench.ts';
import { parseChapterArgument } from '../../../apps/cli/common/choose-chapter.ts';
import { command as checkLogCommand } from '../../../apps/cli/check-log.ts';
import { command as cluster } from '../../../apps/cli/database/cluster.ts';
import { generate } from '../../../tools/generate.ts';
import { createGradeCommand } from '../../../apps/cli/grade/grade.ts';
import { command as hint } from '../../../apps/cli/hint.ts';
import { command as nodeCommand } from '../../../apps/cli/database/node.ts';
import { command as progress } from '../../../apps/cli/progress.ts';
import { command as replay } from '../../../apps/cli/database/replay.ts';
import { command as run } from '../../../apps/cli/run.ts';
import { command as search } from '../../../apps/cli/search.ts';
import { command as stress } from '../../../apps/cli/stress/stress.ts';
import { site } from '../../../tools/site.ts';
import { test as testCommand } from '../../../tools/test.ts';
import { command as watch } from '../../../apps/cli/watch/watch.ts';
import { zoo } from '../../../tools/zoo.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';
import { cliPath, printLoadedModules } from './command.ts';

const grade = createGradeCommand(() => undefined);
/** The command that steps through the runs of chapter 3. */
const stepper = buildStepperCommand(chapterNamed('03-voting'));

const stressNeedsOneThing =
  "`stress` needs exactly one thing to test: the folder of a 6.5840 lab, a recording, or a program, as in `--exec 'ruby raft.rb'`. For instructions, run:\n  " +
  formatPageCommand('stress');

/** The error must contain `expectedText`, and have exactly as many lines. */
type Mistake = readonly [command: Command, args: string, expectedText: string];

const misspelledHelp = [
  bench,
  checkLogCommand,
  cluster,
  generate,
  grade,
  nodeCommand,
  progress,
  replay,
  site,
  stepper,
  stress,
  testCommand,
  zoo,
].map((command): Mistake => [command, '--hepl', "Unknown option '--hepl'. Did you mean --help?"]);

const misspelledChapter = [hint, search, watch].flatMap((command): Mistake[] => [
  [command, 'votng', "There is no chapter 'votng'. Did you mean 03-voting?"],
  [command, 'course/3', "'course/3'. Did you mean 03-voting?"],
  [command, 'chapters/03-voting/', "'chapters/03-voting/'. Did you mean 03-voting?"],
]);

// The columns are the command, its arguments, and the expected text. Paths are relative to this
// checkout: README.md stands for a file of the wrong kind, and docs for a folder of the wrong kind.
const mistakes: readonly Mistake[] = [
  ...misspelledHelp,
  ...misspelledChapter,
  [
    search,
    '',
    'An argument is missing: a chapter number or name, such as 3 or voting. Use `--help` to see the usage.',
  ],
  [hint, '', 'or a milestone, such as elect. Use `--help` to see the usage.'],
  [run, '3 split-vote', 'no file or folder split-vote. Did you mean `--scenario split-vote`?'],
  [run, 'longest-log-leads 5', 'Did you mean `--step 5`?'],
  [run, '3 my.trace.jsonl', `To step through it, run:\n  ${formatCommand('run')} my.trace.jsonl`],
  [grade, '1 2', 'To grade several chapters, use `--chapter 1 --chapter 2`.'],
  [grade, 'capstone 1 2', 'several milestones, use `--chapter elect --chapter replicate`.'],
  [grade, 'elect replicate', 'several milestones, use `--chapter elect --chapter replicate`.'],
  [
    bench,
    '3',
    'Too many arguments. Expected 0 arguments but got 1: 3. Use `--help` to see the usage.',
  ],

  [
    checkLogCommand,
    'README.md',
    "README.md: expected an etcd log or trace events from etcd's Raft library, but found neither. For instructions, run:\n  npx raft-notebook notebook etcd-logs",
  ],
  [checkLogCommand, 'nowhere', 'The file nowhere does not exist.'],

  [cluster, '--nodes 8', 'Expected a whole number from 1 to 7.'],
  [
    generate,
    'page',
    'Allowed choices are types, exercises, myths, harm, points, zoo, suites, what-breaks, programs, pages, samples.',
  ],

  [
    grade,
    '--format xml',
    'Allowed choices are text, html, tap, gradescope, classroom, classroom50, junit, exercism.',
  ],
  [grade, '--chapter 99', "There is no chapter '99'. The chapters are numbered 1 to 14."],
  [grade, '--chapter 14', 'Chapter 14 has no exercise, because it adds no rules.'],
  [grade, 'nowhere', 'The file or folder nowhere does not exist.'],
  [grade, '--exec ./node', 'what to test the program against. Add `--chapter N` or `--features`.'],
  [grade, 'raft.ts --features figure-2,pre-vote', "There is no feature 'pre-vote'."],
  [
    grade,
    '--features figure-2',
    '`--features` needs a file to grade. Pass the file as an argument, for example:\n  ' +
      `${formatCommand('grade')} FILE --features figure-2`,
  ],
  [grade, 'chapters --all --runs x', '`--runs` cannot be used with `--all`.'],
  [
    grade,
    'README.md --all',
    '`--all` expects a folder or a zip file of submissions, but README.md is neither.',
  ],
  [grade, 'chapters --all --out README.md', 'README.md already exists and is not a result'],
  [grade, 'chapters/01-roles --out docs', 'Without `--all`, `--out` must be a file.'],
  [grade, 'chapters/01-roles --runs README.md/x', "not a directory, mkdir 'README.md/x'"],

  [hint, '3 grant-vot', "There is no gap 'grant-vot'. Did you mean grant-vote?"],
  // Every object inherits `constructor`, so a careless lookup would find it.
  [hint, '3 constructor', "There is no gap 'constructor'."],
  [hint, '3 grant-vote 4', 'Allowed choices are 1, 2, 3.'],

  [progress, 'docs', 'Expected files such as docs/03-voting/exercise.ts.'],
  [replay, '--from x', "`--from` expects the number of a step, but got 'x'."],
  [
    replay,
    '--data nowhere',
    'the file nowhere/cluster.json does not exist. Use `--data` to choose the folder of an existing cluster, or create a new cluster with:\n  ' +
      `${formatCommand('cluster')} --data nowhere`,
  ],

  [search, '3 --without grant-vot', "There is no rule 'grant-vot'. Did you mean grant-vote?"],
  [search, '3 --without grant-vote/may', "There is no condition 'may'. Did you mean has not voted"],
  [search, '3 --property Safety', "There is no property 'Safety'. Did you mean Election Safety?"],
  [
    search,
    '3 --property "A vote is kept"',
    "cannot check the property 'A vote is kept'. Add `--random`",
  ],
  [search, '3 --nodes 8', 'Expected a whole number from 1 to 7.'],
  [search, '3 --nodes 0', 'Expected a whole number from 1 to 7.'],
  [search, '3 --terms 2 --random', "'--terms <number>' cannot be used with option '--random'."],

  [
    stepper,
    '--scenario one-vote',
    "There is no scenario 'one-vote'. Did you mean one-vote-a-term?",
  ],
  [stepper, '--moves heal', '--moves needs --challenge.'],
  [stepper, '--challenge --step 1', 'a challenge is a separate run. Remove `--step`.'],
  [stepper, '--step 1000', "has no step '1000'."],
  [stepper, '--trace README.md', 'README.md:1: expected a line of JSON'],
  // This trace is from chapter 1, and not from the stepper's chapter.
  [
    stepper,
    '--trace traces/01-roles/two-leaders.trace.jsonl',
    'Open it with:\n  npx raft-notebook run traces/01-roles/two-leaders.trace.jsonl',
  ],

  // `stress` gets nothing to test, and then two things.
  [stress, '', stressNeedsOneThing],
  [stress, 'docs --exec ./node', stressNeedsOneThing],
  [stress, 'nowhere', 'The file or folder nowhere does not exist.'],
  [stress, 'README.md', 'README.md is not a recording of a stress run.'],
  [stress, 'README.md --nodes 3', '`--nodes` applies only to a new run'],
  [
    stress,
    '--exec ./node --faults drop,partitions',
    "There is no fault 'partitions'. Did you mean partition?",
  ],
  [stress, '--exec ./node --nodes 10', 'Expected a whole number from 1 to 9.'],
  [stress, '--exec ./node --names README.md', 'README.md:1: this file is not valid JSON'],
  [
    stress,
    '--exec ./node --names package.json',
    'expected the key "types" or "fields", but got "name".\nTo read about the format, run:\n  ',
  ],

  [testCommand, 'no-such-test', 'There are no test files to run that match "no-such-test".'],
  [watch, '3 no-such.ts', 'The file no-such.ts does not exist.'],
];

/** Splits at spaces, except in double quotes: `3 --property "A vote is kept"` is three words. */
const splitArguments = (args: string) =>
  Array.from(args.matchAll(/"(.+)"|\S+/g), ([word, quoted]) => quoted ?? word);

const countLines = (message: string) => message.split('\n').length;

longTest('each usage mistake gets a short message that says what would be right', async (t) => {
  for (const [command, args, expectedText] of mistakes) {
    const error = await parseAndRunCommand(command, splitArguments(args)).catch((thrown) => thrown);

    const message = error instanceof UsageError ? error.message : `no mistake: ${String(error)}`;
    t.ok(message.includes(expectedText), `${command.name()} ${args}: ${message}`);
    t.equal(countLines(message), countLines(expectedText), 'in one line, apart from a command');
  }
});

test('`run` suggests no `--scenario` for a recorded run, which refuses that flag', async (t) => {
  const error = await parseAndRunCommand(run, ['longest-log-leads', 'typo']).catch((e) => e);

  t.equal(
    error.message,
    'The second argument must be your node, but there is no file or folder typo.',
  );
});

longTest('`grade --help` names every milestone, without loading a chapter or the grader', (t) => {
  const args = [...printLoadedModules, cliPath, 'grade', '--help'];
  const names = milestones.map(({ name }) => name.replace('capstone-', ''));

  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });

  const unwrappedHelp = stdout.replace(/\s+/g, ' ');
  t.ok(unwrappedHelp.includes(`(${names.join(', ')})`), stdout);
  // "file:///…/apps/cli/grade/grade.ts"
  t.match(stderr, /cli.grade.grade\.ts/, 'the loaded modules are listed');
  t.doesNotMatch(stderr, /chapters.\d|apps.grader/);
  t.end();
});

longTest("`grade` starts without TypeScript's compiler, which is slow to load", (t) => {
  const args = [...printLoadedModules, 'apps/cli/grade/run-grade.ts'];

  const { stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });

  t.match(stderr, /node_modules.commander\b/, 'the loaded packages are listed');
  t.doesNotMatch(stderr, /node_modules.typescript\b/);
  t.end();
});

test('a chapter is found by its number, its topic, and its folder', (t) => {
  for (const name of ['3', '03', 'voting', '03-voting']) {
    t.equal(parseChapterArgument(name), chapterNamed('03-voting'), name);
  }
  t.end();
});

/** Runs a script whose stdout nobody reads. Returns its exit code and its stderr. */
async function runWithClosedStdout(...args: string[]) {
  const child = spawn(process.execPath, args);
  child.stdout.destroy();
  const closed = once(child, 'close');
  const stderr = await text(child.stderr);
  await closed;
  return [child.exitCode, stderr];
}

longTest(
  "with stdout closed, a chapter's run.ts exits quietly, or with 2 after a mistake",
  async (t) => {
    const [withMistake, withoutMistake] = await Promise.all([
      runWithClosedStdout('chapters/01-roles/run.ts', '--hepl'),
      runWithClosedStdout('chapters/01-roles/run.ts'),
    ]);

    t.deepEqual(withMistake, [2, "Unknown option '--hepl'. Did you mean --help?\n"]);
    t.deepEqual(withoutMistake, [0, '']);
  },
);
