// etcd's Raft gets full credit through the adapter in starters/etcd, and the recorded run of its deliberate bug is true.

import { execSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { etcdTraceFile } from '../apps/website/markdown/etcd-page.ts';
import { root } from '../lib/root.ts';
import { traceText } from '../lib/trace/format.ts';
import { recordHeartbeat } from '../tools/record-etcd.ts';
import { builtOnce } from './tiers.ts';

const textOf = (file: string) => readFileSync(join(root, file), 'utf8');
const readme = textOf('starters/etcd/README.md');
const cwd = join(root, 'starters/etcd');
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

function grade(command: string): string {
  const flags = ['--exec', command, '--features', 'figure-2', '--seed', '1'];
  const runs = ['--runs', join(process.env.TESTS_SHARE, 'etcd-runs')];
  const args = [join(root, 'bin/raft-notebook.js'), 'grade', cwd, ...flags, ...runs];
  return spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout;
}

test('etcd gets the full credit that the README promises', { skip }, async (t) => {
  const [score] = /^120 of 120 points: .*/m.exec(readme);
  const result = grade(await adapter());
  t.ok(result.includes(score), result);
});

test('the grader finds that uncapped heartbeats are unsafe', { skip }, async (t) => {
  t.match(grade(`${await adapter()} -uncapped-heartbeats`), /It breaks "State Machine Safety"/);
});

test('the recorded run is what etcd does with uncapped heartbeats', { skip }, async (t) => {
  const trace = recordHeartbeat(`${await adapter()} -uncapped-heartbeats`);
  t.equal(trace.header.violation?.property, 'State Machine Safety');
  t.equal(traceText(trace), textOf(etcdTraceFile), 'or else run tools/record-etcd.ts');
});

test('with its cap, etcd commits nothing on A in the same steps', { skip }, async (t) => {
  const { header, steps } = recordHeartbeat(await adapter());
  const { event, changed } = steps.at(-1);
  t.equal(header.violation, undefined);
  t.equal(event.leaderCommit, 0);
  t.deepEqual([changed.role, changed.leaderId, changed.commitIndex], ['follower', 'B', undefined]);
});
