// `raft-notebook cluster` as people use it: typed orders, a folder that is opened again, and mistakes.

import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Test } from 'tape';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { startInteractiveCli } from './terminal.ts';

const port = 14_300 + (process.pid % 10) * 10;
const portTaken = /^Port \d+ is already in use/m;

const launch = (t: Test, ...args: string[]) => run(t, 'cluster', '--port', `${port}`, ...args);

const run = (t: Test, ...args: string[]) => startInteractiveCli(t, packageRoot, args);

const folder = mkdtempSync(join(tmpdir(), 'launcher-'));
test.onFinish(() => rmSync(folder, { recursive: true }));

test('the launcher serves only its own users, goes on without a majority, and reopens its folder', async (t) => {
  const flags = ['--data', join(folder, 'first'), '--nodes', '1'];
  const first = launch(t, ...flags);
  await first.type('set x a  b\nget x\n', /^a {2}b$/m);
  await launch(t, 'set', 'a key', ' 1 ').ended;
  t.equal((await launch(t, 'get', 'a key').ended).output, ' 1 \n');
  const status = await (await fetch(`http://localhost:${port + 1}/`)).json();
  t.equal(status.lastApplied, status.commitIndex, 'a node says how far it has applied');

  const watch = (origin: string) => fetch(`http://localhost:${port + 8}/`, { headers: { origin } });
  t.equal((await watch('https://example.org')).status, 403, 'another website');
  const { headers } = await watch('http://localhost:3000');
  t.equal(headers.get('access-control-allow-origin'), 'http://localhost:3000', 'the notebook');

  const second = await launch(t, '--data', join(folder, 'second')).ended;
  t.equal(second.code, 2);
  t.match(second.output, portTaken);
  t.match(second.output, /^.*\n$/, 'in one line');
  t.notOk(existsSync(join(folder, 'second')), 'a second cluster writes nothing');

  await first.type(
    'crash A\nset x 2\nstart A\n',
    /Still waiting.*No node is responding[^]*set x 2: OK/,
  );
  await first.type('add B\nremove A\n', /OK[^]*OK/);
  await first.stop();
  const again = launch(t, ...flags);
  await again.type('get x\n', /^2$/m);
  await again.stop();
});

test('a folder that is in use is refused, also with other ports and by another path', async (t) => {
  const [data, link] = [join(folder, 'used'), join(folder, 'link')];
  const first = launch(t, '--data', data, '--nodes', '1');
  await first.type('set x 1\npause A\n', /OK[^]*OK/);
  const refuses = async ({ ended }: ReturnType<typeof run>, says: RegExp) => {
    const { code, output } = await Promise.race([
      ended,
      setTimeout(40_000, { code: 0, output: '' }, { ref: false }),
    ]);
    t.equal(code, 2);
    t.match(output, says);
    t.doesNotMatch(output, portTaken);
  };
  await refuses(launch(t, '--data', data), /is already running/);
  const file = join(data, 'cluster.json');
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(/(?<="port": )\d+/g, (old) => `${Number(old) + 200}`),
  );
  symlinkSync(data, link);
  await refuses(launch(t, '--data', link, '--port', `${port + 200}`), /is already running/);
  await refuses(run(t, 'node', 'A', '--data', link), /is in use/);
  await first.stop();

  const alone = run(t, 'node', 'A', '--data', link);
  await alone.type('', /A leads/);
  await refuses(launch(t, '--data', data), /is in use/);
  await alone.stop();
});

test('a missing file of a node gets one message', async (t) => {
  t.deepEqual(await launch(t, '--data', join(folder, 'own'), '--node', 'nosuch.ts').ended, {
    code: 2,
    output: 'The file nosuch.ts does not exist.\n',
  });
});
