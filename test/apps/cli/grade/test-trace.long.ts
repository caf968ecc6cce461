// `raft-notebook test <trace> [node]` replays a trace (a recorded run), and passes if the node acts
// exactly as recorded. By default, it uses our rules. The traces come from each source that
// docs/commands.md offers.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Parser } from 'tap-parser';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { solutionText } from '../solutions.ts';
import { runCliIn } from '../tiny-gradings.ts';
import { noTraceFile, regex } from '../../../phrases.ts';

const solution = solutionText(chapterNamed('03-voting'));

/** The line with which a voter remembers its vote. */
const rememberVote = 'me.votedFor = request.from;';
const forgetsVote = solution.replace(rememberVote, '');

/** Creates an empty folder, with functions that run a command and write a file in it. */
function createWorkspace(t) {
  const folder = createEmptyFolder(t);

  /** Asserts the exit code, and returns the output. After a usage error, that is only stderr. */
  function run(line, { exitCode = 0 } = {}) {
    // Spaces separate the arguments, except in single quotes.
    const args = line.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", ''));
    const { status, stdout, stderr } = runCliIn(folder, args);

    t.equal(status, exitCode, `${line}\n${stdout}${stderr}`);
    if (args[0] === 'test') {
      const [, summary] = Parser.parse(stdout).findLast(([kind]) => kind === 'complete');
      t.equal(summary.ok, exitCode === 0, 'the TAP agrees with the exit code');
    }
    return exitCode === 2 ? stderr : stdout + stderr;
  }

  const write = (name, text) => writeFileSync(join(folder, name), text);
  return { folder, run, write };
}

/**
 * Returns the command that a failed replay offers for the node that recorded the run, such as
 * "test my-run.trace.jsonl FILE". FILE is a placeholder, for when it doesn't know that node's file.
 */
const findOfferedCommand = (tap) => /recorded this run.*: npx raft-notebook (.*)/.exec(tap)[1];

test("the manual's example records a run, replays it as shown, and writes a page", async (t) => {
  const { folder, run } = createWorkspace(t);
  // The section has a block with three commands, and a block with the output of the second.
  const [, script, sample] =
    /### Keep a run as a test.*?```sh\n(.*?)\n```.*?```text\n(.*?)```/s.exec(
      readPackageFile('docs/commands.md'),
    );
  const commands = script.split('\n').map((line) => line.replace('npx raft-notebook ', ''));

  const [, replayOutput] = commands.map((command) => run(command));

  t.equal(replayOutput, sample);
  t.match(readFileSync(join(folder, 'report/my-run.md'), 'utf8'), /`grant-vote`/);
});

test('our trace repeats with a correct node, and otherwise shows the first difference', async (t) => {
  const { run, write } = createWorkspace(t);
  write('good.ts', solution);
  write('bad.ts', forgetsVote);
  write('throws.ts', solution.replace(rememberVote, "throw new Error('oops');"));
  run('run 3 --scenario clean-election --out ours.trace.jsonl');

  const withGood = run('test ours.trace.jsonl good.ts');
  const withBad = run('test ours.trace.jsonl bad.ts', { exitCode: 1 });
  const withThrowing = run('test ours.trace.jsonl throws.ts', { exitCode: 1 });

  t.match(withGood, /^ok 1 - ours.trace.jsonl repeats with good.ts$/m);
  // "Step 2 (B receives RequestVote from A) differs in state.votedFor:"
  t.match(
    withBad,
    /Step 2 .* state.votedFor:\n +recorded: "A"\n +replayed: null\n[^]*a different design might not match/,
  );
  t.match(withBad, /the same events: npx raft-notebook run ours.trace.jsonl bad.ts$/m);
  // 'Step 2 (B receives RequestVote from A) differs in error: … replayed: "oops"'
  t.match(withThrowing, /Step 2 [^]*oops/);
});

test("a faulty file's trace repeats with that file, but not with our rules", async (t) => {
  const { run, write } = createWorkspace(t);
  write('bad.ts', forgetsVote);
  run('run 3 --exercise bad.ts --out own.trace.jsonl');

  // `run` asserts each exit code.
  run('test own.trace.jsonl bad.ts');
  const withOurRules = run('test own.trace.jsonl', { exitCode: 1 });
  run(findOfferedCommand(withOurRules).replace('FILE', 'bad.ts'));
});

test('a failing run from `grade` repeats with the faulty file, and names its violation', async (t) => {
  const { run, write } = createWorkspace(t);
  write('bad.ts', forgetsVote);
  run('grade bad.ts --chapter 3 --skip-types --runs runs', { exitCode: 1 });

  const output = run('test runs/03-voting/safety.trace.jsonl bad.ts');

  t.match(output, /The recording says that this run violates/);
});

test("if a trace of the project's exercise fails with our rules, that exercise is offered", async (t) => {
  const { folder, run, write } = createWorkspace(t);
  const exercise = 'chapters/03-voting/exercise.ts';
  mkdirSync(join(folder, 'chapters/03-voting'), { recursive: true });
  write(exercise, forgetsVote);
  run('run 3 --exercise --out my-run.trace.jsonl');

  const withOurRules = run('test my-run.trace.jsonl', { exitCode: 1 });
  const withOfferedNode = run(findOfferedCommand(withOurRules));

  // "ok 1 - my-run.trace.jsonl repeats with chapters/03-voting/exercise.ts"
  t.match(withOfferedNode, /^ok 1 .*exercise\.ts$/m);

  // After the exercise is reset, the offered command has only the placeholder.
  write(exercise, readPackageFile(exercise));
  const afterReset = run('test my-run.trace.jsonl', { exitCode: 1 });

  t.match(findOfferedCommand(afterReset), / FILE$/, 'a blank exercise is not offered');
});

test('the trace of a myth (a common misconception) replays with the rules of that myth', async (t) => {
  const { run } = createWorkspace(t);

  const output = run(`test '${packageRoot}/traces/myths/longest-log-leads.trace.jsonl'`);

  t.match(output, /as the myth longest-log-leads changes them/);
});

test('a trace that cannot be replayed is refused with the reason, and exit code 2', async (t) => {
  const { run, write } = createWorkspace(t);
  const trace = readPackageFile('traces/03-voting/clean-election.trace.jsonl');
  write('cut.jsonl', trace.slice(0, -20));
  write('other.jsonl', trace.replace('03-voting', '15-other'));
  write('log.jsonl', trace.replace('"version":1', '"version":1,"log":true'));
  const messageByCommand = {
    // 'cut.jsonl:12: expected a line of JSON, but got {"step":11,…'
    'test cut.jsonl': /^cut.jsonl:\d+: expected a line of JSON.*\n$/,
    'test other.jsonl': /There is no chapter 15-other/,
    'test log.jsonl': /log from a real system/,
    'test gone.trace.jsonl': regex`^gone.trace.jsonl: ${noTraceFile}`,
    'test cut.jsonl other.jsonl': /Only one trace can be replayed at a time/,
  };

  for (const [command, message] of Object.entries(messageByCommand)) {
    const stderr = run(command, { exitCode: 2 });

    t.match(stderr, message);
  }
});
