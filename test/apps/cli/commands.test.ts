// The command lines: each mistake gets one line that says what is right, and perhaps a command, before any work is done.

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
import { command as node } from '../../../apps/cli/database/node.ts';
import { command as progress } from '../../../apps/cli/progress.ts';
import { command as replay } from '../../../apps/cli/database/replay.ts';
import { command as search } from '../../../apps/cli/search.ts';
import { command as stress } from '../../../apps/cli/stress/stress.ts';
import { site } from '../../../tools/site.ts';
import { test as tests } from '../../../tools/test.ts';
import { command as watch } from '../../../apps/cli/watch/watch.ts';
import { zoo } from '../../../tools/zoo.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

const grade = createGradeCommand(() => undefined);
const steps = buildStepperCommand(chapterNamed('03-voting'));

const stressNeedsOneThing =
  "`stress` needs exactly one thing to test: the folder of a 6.5840 lab, a recording, or a program, as in `--exec 'ruby raft.rb'`. For instructions, run:\n  " +
  formatPageCommand('stress');

const mistakes: readonly (readonly [Command, args: string, says: string])[] = [
  ...[
    bench,
    checkLogCommand,
    cluster,
    generate,
    grade,
    node,
    progress,
    replay,
    site,
    steps,
    stress,
    tests,
    zoo,
  ].map((command) => [command, '--hepl', "Unknown option '--hepl'. Did you mean --help?"] as const),
  ...[hint, search, watch].flatMap((command) => [
    [command, '', "Missing required argument 'chapter'. Use `--help` to see the usage."] as const,
    [command, 'votng', "There is no chapter 'votng'. Did you mean 03-voting?"] as const,
  ]),
  [
    bench,
    '3',
    'Too many arguments. Expected 0 arguments but got 1. Use `--help` to see the usage.',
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
  [hint, '3 constructor', "There is no gap 'constructor'."],
  [hint, '3 grant-vote 4', 'Allowed choices are 1, 2, 3.'],
  [progress, 'docs', 'Expected files such as docs/03-voting/exercise.ts.'],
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
  [search, '3 --nodes 8', "`--nodes` expects a whole number up to 7, but got '8'."],
  [search, '3 --terms 2 --random', "'--terms <number>' cannot be used with option '--random'."],
  [steps, '--scenario one-vote', "There is no scenario 'one-vote'. Did you mean one-vote-a-term?"],
  [steps, '--moves heal', '--moves needs --challenge.'],
  [steps, '--challenge --step 1', 'a challenge is a separate run. Remove `--step`.'],
  [steps, '--step 1000', "has no step '1000'."],
  [steps, '--trace README.md', 'README.md:1: expected a line of JSON'],
  [
    steps,
    '--trace traces/01-roles/two-leaders.trace.jsonl',
    'Open it with:\n  npx raft-notebook run traces/01-roles/two-leaders.trace.jsonl',
  ],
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
  [tests, 'no-such-test', 'There are no test files to run that match "no-such-test".'],
  [watch, '3 no-such.ts', 'The file no-such.ts does not exist.'],
];

longTest('a mistake on a command line is answered with what is right', async (t) => {
  for (const [command, args, says] of mistakes) {
    const words = Array.from(args.matchAll(/"(.+)"|\S+/g), ([word, quoted = word]) => quoted);
    const error: unknown = await parseAndRunCommand(command, words).catch(
      (error: unknown) => error,
    );
    const message = error instanceof UsageError ? error.message : `no mistake: ${String(error)}`;
    t.ok(message.includes(says), `${command.name()} ${args}: ${message}`);
    t.equal(
      message.split('\n').length,
      says.split('\n').length,
      'in one line, apart from a command',
    );
  }
});

longTest('the help of grade names every milestone, and loads no chapter', (t) => {
  const code = `process.argv = ['node', 'raft-notebook', 'grade', '--help'];
    process.on('exit', () => console.error(Object.keys(require.cache).join('\\n')));
    require('./dist/apps/cli/main.js');`;
  const { stdout, stderr } = spawnSync(process.execPath, ['--eval', code], { encoding: 'utf8' });
  const names = milestones.map(({ name }) => name.replace('capstone-', ''));
  t.ok(stdout.replace(/\s+/g, ' ').includes(`(${names.join(', ')})`), stdout);
  t.match(stderr, /cli.grade.grade\.js/);
  t.doesNotMatch(stderr, /chapters.\d|apps.grader/);
  t.end();
});

test('a chapter is found by its number, its topic, and its folder', (t) => {
  for (const name of ['3', '03', 'voting', '03-voting']) {
    t.equal(parseChapterArgument(name), chapterNamed('03-voting'), name);
  }
  t.end();
});

/** The exit code and what is written to stderr. Nobody reads stdout. */
const outcomeOf = async (...args: string[]): Promise<[code: number | null, errors: string]> => {
  const child = spawn(process.execPath, ['--import', 'tsx', ...args]);
  child.stdout.destroy();
  const closed = once(child, 'close');
  const errors = await text(child.stderr);
  await closed;
  return [child.exitCode, errors];
};

longTest('a mistake leads to exit code 2, and a reader that stops early to no error', async (t) => {
  const [mistake, unread] = await Promise.all([
    outcomeOf('chapters/01-roles/run.ts', '--hepl'),
    outcomeOf('chapters/01-roles/run.ts'),
  ]);
  t.deepEqual(mistake, [2, "Unknown option '--hepl'. Did you mean --help?\n"]);
  t.deepEqual(unread, [0, '']);
});
