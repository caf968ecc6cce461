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
import { designOf } from '../../plain/family/design.ts';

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

const capstones = [
  { file: 'raft.py', text: readPackageFile('test/cases/capstone/correct.py') },
  { file: 'raft.ts', text: bundleNode(retriesBlindly) },
];

for (const { file, text } of capstones) {
  test(`a correct ${file} passes every milestone`, (t) => {
    const project = createEmptyFolder(t);
    runCliIn(project, ['init', '.']);
    writeFileSync(join(project, 'capstone', file), text);

    const { status, stdout, stderr } = runCliIn(project, ['grade', 'capstone', '--seed', '1']);

    t.equal(status, 0, stderr || undefined);
    t.ok(stdout.includes(`capstone/${file} passes every milestone`), stdout);
    t.end();
  });
}
