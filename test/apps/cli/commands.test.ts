// The command lines: each mistake gets one line that says what is right, before any work is done.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import test from 'tape';
import type { Command } from 'commander';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { parseAndRunCommand, UsageError } from '../../../lib/terminal/flags.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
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
    [command, '', "Missing required argument 'chapter'. See --help."] as const,
    [command, 'votng', "There is no chapter 'votng'. Did you mean 03-voting?"] as const,
  ]),
  [bench, '3', 'Too many arguments. Expected 0 arguments but got 1. See --help.'],
  [checkLogCommand, 'README.md', "README.md: expected events of etcd's Raft library"],
  [checkLogCommand, 'nowhere', 'There is no file nowhere.'],
  [cluster, '--nodes 8', 'Expected a whole number up to 7.'],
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
  [grade, '--chapter 99', "There is no chapter '99'. Expected 1 to 14."],
  [grade, '--chapter 14', 'Chapter 14 has no exercise, because it adds no rules.'],
  [grade, 'nowhere', 'There is no file or folder nowhere.'],
  [grade, '--exec ./node', 'Say which chapter it is with --chapter N, or use --features.'],
  [grade, 'raft.ts --features figure-2,pre-vote', "There is no feature 'pre-vote'."],
  [grade, '--features figure-2', 'Say which file to grade'],
  [grade, 'chapters --all --runs x', '--runs cannot be used with --all.'],
  [
    grade,
    'README.md --all',
    '--all expects a folder or a zip file of submissions; README.md is neither.',
  ],
  [grade, 'chapters --all --out README.md', 'README.md exists, and is not a result'],
  [grade, 'chapters/01-roles --out docs', 'Without --all, --out names a file.'],
  [grade, 'chapters/01-roles --runs README.md/x', "not a directory, mkdir 'README.md/x'"],
  [hint, '3 grant-vot', "There is no gap 'grant-vot'. Did you mean grant-vote?"],
  [hint, '3 constructor', "There is no gap 'constructor'."],
  [hint, '3 grant-vote 4', 'Allowed choices are 1, 2, 3.'],
  [progress, 'docs', 'Expected files such as docs/03-voting/exercise.ts.'],
  [replay, '--data nowhere', "no such file or directory, open 'nowhere/cluster.json'"],
  [search, '3 --without grant-vot', "There is no rule 'grant-vot'. Did you mean grant-vote?"],
  [search, '3 --without grant-vote/may', "There is no condition 'may'. Did you mean has not voted"],
  [search, '3 --property Safety', "There is no property 'Safety'. Did you mean Election Safety?"],
  [search, '3 --property "A vote is kept"', "'A vote is kept' can only be checked with --random."],
  [search, '3 --nodes 8', "--nodes needs a whole number up to 7, found '8'."],
  [search, '3 --terms 2 --random', "'--terms <number>' cannot be used with option '--random'."],
  [steps, '--scenario one-vote', "There is no scenario 'one-vote'. Did you mean one-vote-a-term?"],
  [steps, '--moves heal', '--moves needs --challenge.'],
  [steps, '--challenge --step 1', 'A challenge is a run of its own; leave out --step.'],
  [steps, '--step 1000', "there is no step '1000'."],
  [steps, '--trace README.md', 'README.md:1: expected one line of JSON'],
  [
    steps,
    '--trace traces/01-roles/two-leaders.trace.jsonl',
    'npx raft-notebook run traces/01-roles/two-leaders.trace.jsonl',
  ],
  [
    stress,
    '',
    "Give one of these: --exec 'ruby raft.rb', the folder of a 6.5840 lab, or a recording.",
  ],
  [stress, 'docs --exec ./node', 'Give one of these'],
  [stress, 'nowhere', 'There is no file or folder nowhere.'],
  [stress, 'README.md', 'README.md is no recording of a stress run.'],
  [stress, 'README.md --nodes 3', '--nodes is for a new run'],
  [
    stress,
    '--exec ./node --faults drop,partitions',
    "There is no fault 'partitions'. Did you mean partition?",
  ],
  [stress, '--exec ./node --nodes 10', 'Expected a whole number up to 9.'],
  [stress, '--exec ./node --names README.md', 'README.md:1: this is not valid JSON'],
  [stress, '--exec ./node --names package.json', 'expected "types" or "fields", found "name"'],
  [tests, 'no-such-test', 'There is no test file like no-such-test.'],
  [watch, '3 no-such.ts', 'There is no file no-such.ts.'],
];

longTest('a mistake on a command line is answered with what is right', async (t) => {
  for (const [command, args, says] of mistakes) {
    const words = Array.from(args.matchAll(/"(.+)"|\S+/g), ([word, quoted = word]) => quoted);
    const error: unknown = await parseAndRunCommand(command, words).catch(
      (error: unknown) => error,
    );
    const message = error instanceof UsageError ? error.message : `no mistake: ${String(error)}`;
    t.ok(message.includes(says), `${command.name()} ${args}: ${message}`);
    t.notOk(message.includes('\n'), 'in one line');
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
