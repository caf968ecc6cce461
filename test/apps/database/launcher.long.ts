// The *launcher*, `raft-notebook cluster`, runs a cluster and takes commands such as `set x 1` or
// `crash A`. These tests use it as people do. `type(lines, pattern)` types into a running command,
// and asserts that the output which follows comes to match the pattern.

import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Test } from 'tape';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { createEmptyFolder } from './folders.ts';
import { startInteractiveCli } from './terminal.ts';

const port = 14_300 + (process.pid % 10) * 10;
const urlOfNodeA = `http://localhost:${port + 1}/`;
const urlOfLauncher = `http://localhost:${port + 8}/`;

// "Port 14381 is already in use, possibly by another cluster. …"
const portTaken = /^Port \d+ is already in use/m;

// Two commands have each printed "OK".
const twoOks = /OK[^]*OK/;

const startCli = (t: Test, ...args: string[]) => startInteractiveCli(t, packageRoot, args);

const launch = (t: Test, ...args: string[]) => startCli(t, 'cluster', '--port', `${port}`, ...args);

const folder = mkdtempSync(join(tmpdir(), 'launcher-'));
test.onFinish(() => rmSync(folder, { recursive: true }));

// Starting a cluster is slow, so this test follows one from its start to its restart.
test('a cluster takes commands, outlasts a crash, and has its data after a restart', async (t) => {
  const flags = ['--data', join(folder, 'first'), '--nodes', '1'];
  const first = launch(t, ...flags);

  // A typed value keeps its spaces: `get x` prints the line "a  b".
  await first.type('set x a  b\nget x\n', /^a {2}b$/m);

  // From another terminal, `cluster set` and `cluster get` reach the running cluster.
  await launch(t, 'set', 'a key', ' 1 ').ended;
  const got = await launch(t, 'get', 'a key').ended;
  t.equal(got.output, ' 1 \n');

  const status = await (await fetch(urlOfNodeA)).json();
  t.equal(status.lastApplied, status.commitIndex, 'a node says how far it has applied');

  // The launcher answers a notebook page on this computer, but no other website.
  const fromWebsite = await fetch(urlOfLauncher, { headers: { origin: 'https://example.org' } });
  const fromNotebook = await fetch(urlOfLauncher, { headers: { origin: 'http://localhost:3000' } });
  t.equal(fromWebsite.status, 403);
  t.equal(fromNotebook.headers.get('access-control-allow-origin'), 'http://localhost:3000');

  // A second cluster on the same ports is refused.
  const second = await launch(t, '--data', join(folder, 'second')).ended;
  t.equal(second.code, 2);
  t.match(second.output, portTaken);
  t.match(second.output, /^.*\n$/, 'the refusal is a single line');
  t.notOk(existsSync(join(folder, 'second')), 'a second cluster writes nothing');

  // While a write waits for the only node, the launcher takes the command that starts it again:
  //   Still waiting for "set x 2". No node is responding. You can type more commands …
  //   …
  //   set x 2: OK
  await first.type(
    'crash A\nset x 2\nstart A\n',
    /Still waiting.*No node is responding[^]*set x 2: OK/,
  );

  // B replaces A. After a restart with the same flags, `get x` prints the line "2".
  await first.type('add B\nremove A\n', twoOks);
  await first.stop();
  const restarted = launch(t, ...flags);
  await restarted.type('get x\n', /^2$/m);
  await restarted.stop();
});

/** Asserts that a command ends within 40 seconds with this refusal, and doesn't blame a port. */
async function assertRefused(t: Test, command, expected: RegExp) {
  const stillRunning = setTimeout(40_000, { code: 0, output: '' }, { ref: false });
  const { code, output } = await Promise.race([command.ended, stillRunning]);

  t.equal(code, 2);
  t.match(output, expected);
  t.doesNotMatch(output, portTaken);
}

/** Adds an offset to every port in cluster.json, where each looks like `"port": 14381`. */
function shiftPorts(data: string, offset: number) {
  const file = join(data, 'cluster.json');
  const text = readFileSync(file, 'utf8');
  writeFileSync(
    file,
    text.replace(/(?<="port": )\d+/g, (old) => `${Number(old) + offset}`),
  );
}

test('a folder that is in use is refused, also with other ports and by another path', async (t) => {
  const data = join(folder, 'used');
  const link = join(folder, 'link');
  // "The cluster in the folder … is already running. Use that cluster, or stop it …"
  const clusterIsRunning = /is already running\. Use that cluster/;
  const nodeIsRunning = /is in use by a node that is running or paused/;
  // The node is paused, so it holds its folder without answering any request.
  const first = launch(t, '--data', data, '--nodes', '1');
  await first.type('set x 1\npause A\n', twoOks);

  const onSamePorts = launch(t, '--data', data);
  await assertRefused(t, onSamePorts, clusterIsRunning);

  shiftPorts(data, 200);
  symlinkSync(data, link);
  const onOtherPorts = launch(t, '--data', link, '--port', `${port + 200}`);
  await assertRefused(t, onOtherPorts, clusterIsRunning);

  const secondNodeA = startCli(t, 'node', 'A', '--data', link);
  await assertRefused(t, secondNodeA, nodeIsRunning);
  await first.stop();

  // The other way around, a node that runs without a launcher keeps a launcher out.
  const loneNode = startCli(t, 'node', 'A', '--data', link);
  await loneNode.type('', /A leads term/);
  const lateLauncher = launch(t, '--data', data);
  await assertRefused(t, lateLauncher, nodeIsRunning);
  await loneNode.stop();
});

test('if the file for --node is missing, the launcher says so once, and exits', async (t) => {
  const outcome = await launch(t, '--data', join(folder, 'own'), '--node', 'nosuch.ts').ended;

  t.deepEqual(outcome, { code: 2, output: 'The file nosuch.ts does not exist.\n' });
});

// "Node A has run before, but its files …/A/disk.log and …/A.receipt are gone. …"
const deletedNodeA = /Node A has run before, but its files .* are gone/;

function deleteNodeA(data: string) {
  rmSync(join(data, 'A'), { recursive: true });
  rmSync(join(data, 'A.receipt'));
}

test('a founder whose files were all deleted is not started, by a command or a relaunch', async (t) => {
  const data = createEmptyFolder(t);
  const first = launch(t, '--data', data, '--nodes', '1');
  await first.type('set x 1\ncrash A\n', twoOks);

  deleteNodeA(data);

  // "Node A has run before, …" is the answer, or else "OK".
  for (const order of ['start A\n', 'add A\n']) await first.type(order, /are gone|OK/);
  await first.stop();
  const { output } = await first.ended;
  t.equal(output.split(deletedNodeA).length - 1, 2, 'both commands are refused');
  t.notOk(existsSync(join(data, 'A')), 'A has no new folder');

  await assertRefused(t, launch(t, '--data', data), deletedNodeA);
});

test('an added node whose files were all deleted is not added again', async (t) => {
  const data = createEmptyFolder(t);
  const cluster = launch(t, '--data', data, '--nodes', '1');
  await cluster.type('add B\n', /OK/);
  await cluster.type('crash B\n', /OK/);

  rmSync(join(data, 'B'), { recursive: true });
  rmSync(join(data, 'B.receipt'));

  // B is still a voter, and would vote for a candidate that lacks committed entries.
  await cluster.type('add B\n', /are gone|OK|Still waiting/);
  await cluster.stop();

  t.match((await cluster.ended).output, /Node B has run before, but its files .* are gone/);
  t.notOk(existsSync(join(data, 'B')), 'B has no new folder');
});

test('a cluster works on ports that `fetch` blocks', async (t) => {
  // Node A gets the blocked port 6665.
  const onBlockedPort = ['cluster', '--port', '6664'];
  const cluster = startCli(t, ...onBlockedPort, '--nodes', '1', '--data', createEmptyFolder(t));

  await cluster.type('set x 1\nget x\n', /^1$/m);
});
