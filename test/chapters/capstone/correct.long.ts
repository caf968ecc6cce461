// Two correct capstones that once lost points for something that they never do.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { buildSync } from 'esbuild';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../lib/root.ts';
import { runCliIn } from '../../apps/cli/command.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import type { Design } from '../../plain/family/design.ts';
import { designOf } from '../../plain/family/design.ts';

/** It retries after any rejection, and hints on every reply. It was told that it repeats itself forever. */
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

/** A member of the family as one file. Its types are gone. */
const fileOf = (design: Design) =>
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

for (const [file, text] of [
  ['raft.py', readPackageFile('test/cases/capstone/correct.py')],
  ['raft.ts', fileOf(retriesBlindly)],
]) {
  test(`a correct ${file} passes every milestone`, (t) => {
    const cwd = createEmptyFolder(t);
    runCliIn(cwd, ['init', '.']);
    writeFileSync(join(cwd, 'capstone', file), text);
    const { status, stdout, stderr } = runCliIn(cwd, ['grade', 'capstone', '--seed', '1']);
    t.equal(status, 0, stderr || undefined);
    t.ok(stdout.includes(`capstone/${file} passes every milestone`), stdout);
    t.end();
  });
}
