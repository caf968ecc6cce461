// etcd's Raft gets full credit through the adapter in starters/etcd, and the recorded run of its deliberate bug is true.

import { execSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { etcdTraceFile } from '../apps/website/markdown/etcd-page.ts';
import { packageRoot } from '../lib/root.ts';
import { ProcessNode } from '../lib/grader/sandbox/process-node.ts';
import { formatTraceUnchecked } from '../lib/trace/format.ts';
import { recordHeartbeat } from '../tools/record-etcd.ts';
import { graded } from '../tools/zoo.ts';
import { builtOnce } from './tiers.ts';

const textOf = (file: string) => readFileSync(join(packageRoot, file), 'utf8');
const readme = textOf('starters/etcd/README.md');
const cwd = join(packageRoot, 'starters/etcd');
const skip =
  !process.env.NO_SKIPS &&
  !existsSync('/usr/share/gocode/src/go.etcd.io/etcd/raft') &&
  'install golang-etcd-server-dev to run this';

/** Built with the command in the README, but outside of the checkout. */
async function adapter(): Promise<string> {
  const [, build] = /--build '(.*) -o node'/.exec(readme) ?? [];
  const folder = await builtOnce('etcd-adapter', async (into) => {
    execSync(`${build} -o ${into}/node`, { cwd });
  });
  return join(folder, 'node');
}

/** Without the usual limits on time, so that a busy machine gives the same result. */
function grade(command: string) {
  const node = new ProcessNode(
    { command, folder: cwd },
    { secondsPerAnswer: 600, secondsInAll: 3600 },
  );
  try {
    return graded({ chapter: 'figure-2', node });
  } finally {
    node.stop();
  }
}

test('etcd gets the full credit that the README promises', { skip }, async (t) => {
  const { points, maxPoints, failed } = grade(await adapter());
  t.deepEqual(failed, []);
  t.ok(readme.includes(`${points} of ${maxPoints} points`));
});

test('the grader finds that uncapped heartbeats are unsafe', { skip }, async (t) => {
  const { verdict } = grade(`${await adapter()} -uncapped-heartbeats`);
  t.equal(verdict.unsafe?.violation?.property, 'State Machine Safety');
});

test('the recorded run is what etcd does with uncapped heartbeats', { skip }, async (t) => {
  const trace = recordHeartbeat(`${await adapter()} -uncapped-heartbeats`);
  t.equal(trace.header.violation?.property, 'State Machine Safety');
  t.equal(formatTraceUnchecked(trace), textOf(etcdTraceFile), 'or else run tools/record-etcd.ts');
});

test('with its cap, etcd commits nothing on A in the same steps', { skip }, async (t) => {
  const { header, steps } = recordHeartbeat(await adapter());
  const { event, changed } = steps.at(-1);
  t.equal(header.violation, undefined);
  t.equal(event.leaderCommit, 0);
  t.deepEqual([changed.role, changed.leaderId, changed.commitIndex], ['follower', 'B', undefined]);
});
