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
import { folderInUse } from '../../phrases.ts';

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
  await assertRefused(t, secondNodeA, folderInUse);
  await first.stop();

  // The other way around, a node that runs without a launcher keeps a launcher out.
  const loneNode = startCli(t, 'node', 'A', '--data', link);
  await loneNode.type('', /A leads term/);
  const lateLauncher = launch(t, '--data', data);
  await assertRefused(t, lateLauncher, folderInUse);
  await loneNode.stop();
});

test('if the file for --node is missing, the launcher says so once, and exits', async (t) => {
  const outcome = await launch(t, '--data', join(folder, 'own'), '--node', 'nosuch.ts').ended;

  t.deepEqual(outcome, { code: 2, output: 'The file nosuch.ts does not exist.\n' });
});

// "Node A has run before, but its files …/A/disk.log and …/A.receipt are gone. …"
const filesAreGone = (id: string) =>
  new RegExp(`Node ${id} has run before, but its files .* are gone`);

function deleteNode(data: string, id: string) {
  rmSync(join(data, id), { recursive: true });
  rmSync(join(data, `${id}.receipt`));
}

// The steps share one cluster, which loses more and more of its files.
test('an order that was not carried out gets the reason, as for a node whose files are gone', async (t) => {
  const data = createEmptyFolder(t);
  // Node A gets the port 6665, which `fetch` blocks. The launcher must reach it all the same.
  const flags = ['--port', '6664', '--data', data];
  const cluster = startCli(t, 'cluster', ...flags, '--nodes', '1');
  await cluster.type('set x 1\nget x\n', /^1$/m);
  const order = async (body) =>
    (await fetch('http://localhost:6672/', { method: 'POST', body })).text();

  t.match(await order('remove Z'), /^There is no node Z/);
  t.match(await order('remove G'), /^Node G is not a voter/);
  t.match(await order('cut A A'), /^Node A has no link to itself/);
  t.match(await order('heal A'), /^Nothing was done/);
  t.match(await order('crash A B'), /^Nothing was done/);

  // B is still a voter, and would vote for a candidate that lacks committed entries.
  t.deepEqual([await order('add B'), await order('crash B')], ['OK', 'OK']);
  deleteNode(data, 'B');
  t.match(await order('add B'), filesAreGone('B'));

  // Without its disk file, A itself refuses to start.
  t.equal(await order('crash A'), 'OK');
  rmSync(join(data, 'A', 'disk.log'));
  t.match(await order('start A'), /^Node A is not running/);

  // Without any of its files, it is not started by an order, or by a relaunch.
  deleteNode(data, 'A');
  t.match(await order('start A'), filesAreGone('A'));
  t.match(await order('add A'), filesAreGone('A'));
  await cluster.stop();
  await assertRefused(t, startCli(t, 'cluster', ...flags), filesAreGone('A'));

  t.notOk(existsSync(join(data, 'A')) || existsSync(join(data, 'B')), 'neither has a new folder');
});
