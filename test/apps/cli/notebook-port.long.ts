// What `notebook` does if its port is taken. test/readme.test.ts starts it on a free port.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import test from 'tape';
import { serveSiteFolder } from '../../../apps/cli/notebook.ts';
import { writeIdentity } from '../../../apps/cli/notebook-port.ts';
import { createEmptyFolder } from '../database/folders.ts';
import { cliPath } from './command.ts';

/** The command has to run beside this process, which is the server in its way. */
const runNotebook = (...args) =>
  new Promise((resolve) => {
    execFile(process.execPath, [cliPath, 'notebook', ...args], (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, stdout, stderr }),
    );
  });

async function startWebServer(t, answer) {
  const server = createServer((_, response) => response.end(answer)).listen(0, '127.0.0.1');
  t.teardown(() => server.close());
  await once(server, 'listening');
  return server.address().port;
}

test('a second `notebook 4` prints the address of lesson 4 in the running one, and exits', async (t) => {
  const folder = createEmptyFolder(t);
  writeIdentity(folder);
  const { address, stop } = await serveSiteFolder(folder);
  t.teardown(stop);

  const { status, stdout } = await runNotebook('4', '--port', new URL(address).port);

  t.equal(status, 0);
  t.equal(
    stdout,
    `The notebook is already running at ${address}chapters/04-replication/index.html\n`,
  );
});

test('if another program has the port, `notebook` says so, and how to find earlier work', async (t) => {
  const port = await startWebServer(t, 'Hello');

  const { status, stdout, stderr } = await runNotebook('--port', `${port}`);

  t.equal(status, 2);
  t.equal(stdout, '');
  t.ok(stderr.includes(`Another program is using port ${port}`));
  t.ok(stderr.includes('`--port 8200`'));
});

test("another folder's notebook is named as such, and is not taken for this one", async (t) => {
  const port = await startWebServer(t, 'raft-notebook 0123');

  const { status, stderr } = await runNotebook('--port', `${port}`);

  t.equal(status, 2);
  t.ok(stderr.includes('The notebook of another folder or release is running'));
});
