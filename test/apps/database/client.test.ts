// What the database's client does when a server refuses a write, or leaves it without a result.
// Before its first write, the client registers a session. Each write then carries the session's
// name and a sequence number, so that the cluster can recognize a retry.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { text as readText } from 'node:stream/consumers';
import test from 'tape';
import { Client, OutcomeUnknown } from '../../../apps/database/client.ts';
import { longTest } from '../../tiers.ts';

/**
 * Starts a server that gives these replies in turn, each as [status, text]. Returns its URL, a
 * client for it, and the list of requests that it gets.
 */
async function startScriptedServer(t, replies) {
  const requests = [];
  const server = createServer(({ method, url }, response) => {
    // All writes are to the key x, so the list leaves that part of the URL out.
    requests.push(`${method} ${url.replace('key=x&exact&', '')}`);
    const [status, text] = replies.shift() ?? [400, 'One request too many.'];
    response.writeHead(status, { Connection: 'close' }).end(text);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close());

  const url = `http://127.0.0.1:${server.address().port}/`;
  return { requests, url, client: new Client([url]) };
}

const registeredAs = (sessionName) => [200, `${sessionName}\n`];

/** The node had no answer in time, so the write may still take effect. */
const timedOut = [504];

longTest(
  'if its session is gone, the client says that the outcome is unknown, and does not send the write again',
  async (t) => {
    const { client, requests } = await startScriptedServer(t, [
      registeredAs('one'),
      timedOut,
      [410], // The retry finds that the session has expired.
      registeredAs('two'),
      [200],
    ]);

    const error = await client.set('x', '1').catch((thrown) => thrown);
    await client.set('x', '2');

    t.ok(error instanceof OutcomeUnknown);
    t.deepEqual(requests, [
      'POST /?session',
      'PUT /?client=one&sequence=1',
      'PUT /?client=one&sequence=1',
      'POST /?session',
      'PUT /?client=two&sequence=2',
    ]);
  },
);

test('the client names itself if it cannot register, and gives up on a full store', async (t) => {
  const { client, requests } = await startScriptedServer(t, [
    [400], // The server refuses to register a session.
    [507, 'Full.\n'],
  ]);

  const error = await client.set('x', '1').catch((thrown) => thrown);

  t.equal(error.message, 'Full.');
  // "PUT /?client=c81e681e0977c463ead90d29f642348bc&sequence=1"
  t.match(requests[1], /client=c[0-9a-f]{32}&sequence=1$/);
});

test('a refusal after an attempt without a result leaves the outcome unknown', async (t) => {
  const { client } = await startScriptedServer(t, [
    registeredAs('one'),
    timedOut,
    [403, 'Wrong host.\n'],
  ]);

  const error = await client.set('x', '1').catch((thrown) => thrown);

  t.ok(error instanceof OutcomeUnknown);
  t.match(error.message, /^Wrong host\. However, an earlier attempt/);
});

test('a refusal is final if each earlier attempt was refused or reached no node', async (t) => {
  const { url } = await startScriptedServer(t, [
    registeredAs('one'),
    [503], // After this refusal, the client tries the stopped server, and then this one again.
    [413, 'Too long.\n'],
  ]);
  const stopped = createServer();
  await once(stopped.listen(0, '127.0.0.1'), 'listening');
  const client = new Client([url, `http://127.0.0.1:${stopped.address().port}/`]);
  await once(stopped.close(), 'close');

  const error = await client.set('x', '1').catch((thrown) => thrown);

  t.equal(error.message, 'Too long.');
});

test('the client follows a redirect to the leader with the same method and body', async (t) => {
  const leader = createServer(async (request, response) => {
    const isRegistration = request.method === 'POST';
    if (!isRegistration) t.deepEqual([request.method, await readText(request)], ['PUT', 'é']);
    response.writeHead(200, { Connection: 'close' }).end('one');
  });
  const follower = createServer(({ url }, response) => {
    const location = `http://127.0.0.1:${leader.address().port}${url}`;
    response.writeHead(307, { Location: location, Connection: 'close' }).end();
  });
  for (const server of [leader, follower]) {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => server.close());
  }
  t.plan(1);

  await new Client([`http://127.0.0.1:${follower.address().port}/`]).set('x', 'é');
});
