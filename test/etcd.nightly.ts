// Grades etcd's real Raft library through the adapter in starters/etcd. etcd caps the commit index
// in a heartbeat at what the follower is known to store. The adapter's flag -uncapped-heartbeats
// plants a bug by removing that cap, and the website shows a recorded run of that bug.

import { execSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { etcdTraceFile } from '../apps/generate/walkthroughs/etcd-page.ts';
import { packageRoot } from '../lib/files/root.ts';
import { ProcessNode } from '../lib/grader/child-process/process-node.ts';
import { formatTraceUnchecked } from '../lib/trace/format.ts';
import { recordHeartbeat } from '../tools/record-etcd.ts';
import { graded } from '../tools/zoo.ts';
import { builtOnce } from './tiers.ts';

const readText = (file: string) => readFileSync(join(packageRoot, file), 'utf8');
const readme = readText('starters/etcd/README.md');
const starterFolder = join(packageRoot, 'starters/etcd');
const skip =
  !process.env.NO_SKIPS &&
  !existsSync('/usr/share/gocode/src/go.etcd.io/etcd/raft') &&
  'install golang-etcd-server-dev to run this';

/** Builds the adapter with the README's command, but outside of the checkout. Returns its path. */
async function buildAdapter(): Promise<string> {
  // The README has: --build 'GO111MODULE=off GOPATH=/usr/share/gocode go build -o node'
  const [, build] = /--build '(.*) -o node'/.exec(readme) ?? [];
  const folder = await builtOnce('etcd-adapter', async (into) => {
    execSync(`${build} -o ${into}/node`, { cwd: starterFolder });
  });
  return join(folder, 'node');
}

/** Grades a program by Figure 2, with time limits so generous that a busy machine can't matter. */
function grade(command: string) {
  const node = new ProcessNode(
    { command, folder: starterFolder },
    { secondsPerAnswer: 600, secondsInAll: 3600 },
  );
  try {
    return graded({ chapter: 'figure-2', node });
  } finally {
    node.stop();
  }
}

test('etcd gets the full credit that the README promises', { skip }, async (t) => {
  const adapter = await buildAdapter();

  const { points, maxPoints, failed } = grade(adapter);

  t.deepEqual(failed, []);
  t.ok(readme.includes(`${points} of ${maxPoints} points`), 'the README has these points');
});

test('the grader finds that uncapped heartbeats are unsafe', { skip }, async (t) => {
  const adapter = await buildAdapter();

  const { verdict } = grade(`${adapter} -uncapped-heartbeats`);

  // The grader stops at the wrong commit. The next test shows the harm that it leads to.
  t.equal(verdict.unsafe?.violation?.property, 'Only entries that match the leader count');
});

test('the recorded run is what etcd does with uncapped heartbeats', { skip }, async (t) => {
  const adapter = await buildAdapter();

  const trace = recordHeartbeat(`${adapter} -uncapped-heartbeats`);

  t.equal(trace.header.violation?.property, 'State Machine Safety');
  t.equal(formatTraceUnchecked(trace), readText(etcdTraceFile), 'or else run tools/record-etcd.ts');
});

test(
  'with its cap, etcd commits nothing wrong in the steps of the recorded run',
  { skip },
  async (t) => {
    const adapter = await buildAdapter();

    const { header, steps } = recordHeartbeat(adapter);

    // In the last step, the old leader A, which has a stale entry, gets a heartbeat from B.
    const { event, changed } = steps.at(-1);
    t.equal(header.violation, undefined);
    t.equal(event.leaderCommit, 0, "A has acknowledged none of B's entries");
    t.deepEqual(
      [changed.role, changed.leaderId, changed.commitIndex],
      ['follower', 'B', undefined],
      'A follows B, and leaves its commitIndex unchanged',
    );
  },
);
