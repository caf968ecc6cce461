// The capstone is Raft from a blank file, graded in stages (milestones). Two correct capstones that
// differ from ours must pass all of them: one in Python, and one with an unusual design.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { buildSync } from 'esbuild';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { runCliIn } from '../../apps/cli/command.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import type { Design } from '../../plain/family/design.ts';
import { designOf, slownessOf } from '../../plain/family/design.ts';
import { failuresOf } from '../../plain/family/marks.ts';
import { nightlyTest } from '../../tiers.ts';

/**
 * The choices of one correct Raft; test/plain/family/design.ts explains each. What matters here is
 * that its leader retries after any rejection, and that every reply has a hint. The grader must not
 * take that for a node that repeats itself forever.
 */
const retriesBlindly: Design = {
  ...designOf(0),
  noOp: 'applied',
  replyNames: 'lastIndex',
  backoff: 'commitIndex',
  alwaysHints: true,
  rejections: 'blind',
  retry: 'always',
  staysAboveMatchIndex: true,
  keepsNextIndex: false,
  pipelines: false,
  entriesPerMessage: Infinity,
  catchUp: 'nextHeartbeat',
  heartbeat: 'entries',
  sendsAtOnce: false,
  announcesCommit: false,
  staleRequests: 'dropped',
  rewritesVote: false,
  asksAgain: false,
  concedes: false,
  votesForLeader: true,
  guardsLeader: false,
  idleTimer: 'ignored',
  clearsProgress: true,
  tracksItself: false,
  findsMajority: 'byScanning',
  commitsAt: 'reply',
  appliesPerStep: 1,
  writes: 'everything',
  sendsBeforeWriting: true,
  countsEvents: false,
};

/** Bundles the node with this design into one file. That drops its types, hence the banner. */
const bundleNode = (design: Design) =>
  buildSync({
    stdin: {
      contents: `import { nodeWith } from './node.ts'; export default nodeWith(${inspect(design)});`,
      resolveDir: join(packageRoot, 'test/plain/family'),
    },
    banner: { js: '// @ts-nocheck' },
    bundle: true,
    format: 'esm',
    write: false,
  }).outputFiles[0].text;

/** Grades a capstone with the command, and so in the sandbox. */
function assertPassesEveryMilestone(t, file: string, text: string): void {
  const project = createEmptyFolder(t);
  runCliIn(project, ['init', '.']);
  writeFileSync(join(project, 'capstone', file), text);

  const { status, stdout, stderr } = runCliIn(project, ['grade', 'capstone', '--seed', '1']);

  t.equal(status, 0, stderr || undefined);
  t.ok(stdout.includes(`capstone/${file} passes every milestone`), stdout);
}

test('a correct raft.py passes every milestone', (t) => {
  assertPassesEveryMilestone(t, 'raft.py', readPackageFile('test/cases/capstone/correct.py'));
  t.end();
});

// figure-2 has every run and every check of the milestones (see milestones.long.ts).
test('a leader that retries after any rejection gets full marks for figure-2', (t) => {
  t.equal(slownessOf(retriesBlindly), undefined, 'it has no excuse for missing a deadline');
  t.deepEqual(failuresOf(retriesBlindly, 1), []);
  t.end();
});

nightlyTest('a raft.ts with that leader passes every milestone', (t) => {
  assertPassesEveryMilestone(t, 'raft.ts', bundleNode(retriesBlindly));
  t.end();
});
