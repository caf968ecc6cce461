// A trace is a recorded run. One that an earlier release wrote must still open, and replay against
// the node that it was recorded with. Its turning points are the steps that it explains.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { replay } from '../../apps/api/index.ts';
import { playLiveRun } from '../../apps/website/browser/run/live-run.ts';
import { parseLiveRun } from '../../apps/website/browser/run/open-trace.ts';
import { chapters } from '../../chapters/chapters.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import { loadTrusted } from '../../lib/grader/in-process/trusted.ts';
import { nodeIn } from '../../lib/node/exports.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { hasStepsOf, runCli, saveAs, stored, unpackFile, withoutFollowing } from './files.ts';
import { happenedIn } from './steps.ts';

const readStoredTrace = (file: string) => parseTrace(stored(file), file);

const printRun = (file: string) => runCli('run', unpackFile(file), '--print');

test('`run --print` prints every stored trace to its last step, without a warning', (t) => {
  // links.long.ts opens the traces of links, and those of a handout need its chapter.
  const exclude = ['*/links/**', '**/share-link.*', '*/handout/**'];
  const files = globSync('**/*.trace.jsonl{,.gz}', { cwd: import.meta.dirname, exclude });
  t.ok(files.length > 30, 'the traces are found');

  for (const file of files) {
    const lastStep = happenedIn(stored(file)).length;

    const { stdout, stderr } = printRun(file);

    // "Step 51, 725 ms: C receives AppendEntriesReply from B"
    t.deepEqual([stdout.match(/^Step \d+/gm)?.at(-1), stderr], [`Step ${lastStep}`, ''], file);
  }
  t.end();
});

test("the printout keeps a trace's violation, lost disk, reader's move, and notes", (t) => {
  for (const [file, expected] of Object.entries({
    '6ed37a5d/search.trace.jsonl': /One vote per term is violated/,
    // "Step 6, 20 ms: B restarts with an empty disk."
    '41a1adc4/lost-disk.trace.jsonl.gz': /^Step 6\b.*: B .*empty disk/m,
    // "Step 3, 150 ms: B crashes."
    'b404fce8/traces/stepper-move.trace.jsonl.gz': /^Step 3\b.*B crashes/m,
    // The note on step 1, and the title of step 7.
    'b404fce8/traces/api-notes.trace.jsonl.gz': /A loses power.*Two are enough/s,
  })) {
    t.match(printRun(file).stdout, expected, file);
  }
  t.end();
});

test('a turning point keeps its optional fields', (t) => {
  // 'A>B' is a message from A to B.
  for (const [file, field, expected] of [
    ['37762a6f/late-heartbeat', 'stepsAgo', 1],
    ['c46c0178/minority-returns', 'arrived', ['A>C']],
    ['c46c0178/minority-returns', 'inFlight', ['B>C']],
    ['fa617059/traces/reply-too-early', 'arrived', ['A>B']],
    ['fa617059/traces/reply-too-early', 'lost', ['A>C']],
    ['fa617059/traces/read-together', 'inFlight', ['A>B', 'A>C']],
  ] as const) {
    const { turningPoints } = readStoredTrace(`${file}.trace.jsonl.gz`).header;

    const values = turningPoints.map((point) => String(point[field]));
    t.ok(values.includes(String(expected)), `${field} in ${file}`);
  }
  t.end();
});

test("a trace from the API's record(), or with a lost disk, opens whole in the notebook", (t) => {
  const recorded = ['default-chapter', 'other-rules', 'lease', 'violation'];

  for (const name of [
    ...recorded.map((each) => `0f9dca37/recorded/${each}`),
    '41a1adc4/lost-disk',
  ]) {
    const file = `${name}.trace.jsonl.gz`;

    const { trace } = playLiveRun(parseLiveRun(stored(file), file, chapters));

    hasStepsOf(t, trace, file);
  }
  t.end();
});

test("a trace that was recorded with our rules replays with today's", (t) => {
  for (const name of [
    '957ba086/my-run',
    // The scripts of these two runs have changed since.
    '5a701095/revised/stalled',
    '5a701095/revised/longest-log-leads',
    'b404fce8/traces/stepper-move',
    'b404fce8/traces/challenge',
    'b404fce8/traces/api-notes',
    'b404fce8/traces/arrived',
  ]) {
    const { mismatch } = replay(readStoredTrace(`${name}.trace.jsonl.gz`));

    t.equal(mismatch, undefined, name);
  }
  t.end();
});

test('a trace that was recorded with an exercise replays against that exercise', async (t) => {
  const faultyRoles = withoutFollowing(stored('0f9dca37/solved/chapters/01-roles/exercise.ts.gz'));
  const faultyVoting = stored('401df15c/submissions/bob_4002_90002_exercise.ts.gz');

  for (const [name, exercise] of Object.entries({
    'b404fce8/class/runs/bob_LATE_4002_90004_exercise-1/01-roles/leader-crashes': faultyRoles,
    'c97c0d0e/exercise': faultyRoles,
    '401df15c/sent-together': stored('401df15c/solved/chapters/13-database/exercise.ts.gz'),
    '401df15c/class/runs/bob_4002_90002_exercise/03-voting/safety': faultyVoting,
    '0cd4909b/class/runs/bob_4002_90002_exercise/03-voting/safety': faultyVoting,
  })) {
    const node = nodeIn(await loadTrusted(saveAs('exercise.ts', exercise)));

    const { mismatch } = replay(readStoredTrace(`${name}.trace.jsonl.gz`), node);

    t.equal(mismatch, undefined, name);
  }
});

test('`test` replays the failing run of a node with Go-style zero values only against that node', (t) => {
  // The node in own-spelling.ts wraps the correct figure-2.ts. It has "" for no vote and one struct
  // for all messages, and it never saves its vote.
  const folder = createFolderWith({
    'raft.ts': readPackageFile('test/released/own-spelling.ts').replace('../plain/', './'),
    'figure-2.ts': readPackageFile('test/plain/figure-2.ts'),
  });
  const trace = unpackFile('7a7560fe/own-spelling.trace.jsonl.gz');

  const withSameNode = runCli('test', trace, join(folder, 'raft.ts'));
  const withCorrectNode = runCli('test', trace, join(folder, 'figure-2.ts'));

  t.equal(withSameNode.status, 0, withSameNode.stderr);
  t.match(withSameNode.stdout, /6 steps replayed, with the same states and effects/);
  t.equal(withCorrectNode.status, 1, 'a correct node acts differently');
  t.end();
});

test('without a node, `test` passes the trace of a revised run, and fails that of a faulty node', (t) => {
  const failingRun = 'b404fce8/class/runs/bob_LATE_4002_90004_exercise-1/01-roles/leader-crashes';

  const [revised, faulty] = ['5a701095/revised/stalled', failingRun].map((name) =>
    runCli('test', unpackFile(`${name}.trace.jsonl.gz`)),
  );

  t.deepEqual([revised.status, faulty.status], [0, 1]);
  t.end();
});
