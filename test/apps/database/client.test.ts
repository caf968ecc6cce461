// What the client does when a cluster has forgotten it, is full, or registers nobody.

import { once } from 'node:events';
import { createServer } from 'node:http';
import test from 'tape';
import { Client, OutcomeUnknown } from '../../../apps/database/client.ts';
import { longTest } from '../../tiers.ts';

/** A client of a server that gives these replies in turn, and the requests that it got. */
async function clientOf(t, replies) {
  const asked = [];
  const server = createServer(({ method, url }, response) => {
    asked.push(`${method} ${url.replace('key=x&exact&', '')}`);
    const [status, text] = replies.shift() ?? [400, 'One request too many.'];
    response.writeHead(status, { Connection: 'close' }).end(text);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close());
  const url = `http://127.0.0.1:${server.address().port}/`;
  return { asked, url, client: new Client([url]) };
}

longTest(
  'if its session is gone, the client says that the outcome is unknown, and does not send the write again',
  async (t) => {
    const { client, asked } = await clientOf(t, [
      [200, 'one\n'],
      [504],
      [410],
      [200, 'two\n'],
      [200],
    ]);
    t.ok((await client.set('x', '1').catch((error) => error)) instanceof OutcomeUnknown);
    await client.set('x', '2');
    t.deepEqual(asked, [
      'POST /?session',
      'PUT /?client=one&sequence=1',
      'PUT /?client=one&sequence=1',
      'POST /?session',
      'PUT /?client=two&sequence=2',
    ]);
  },
);

test('the client names itself if it cannot register, and gives up on a full store', async (t) => {
  const { client, asked } = await clientOf(t, [[400], [507, 'Full.\n']]);
  t.equal(await client.set('x', '1').catch((error) => error.message), 'Full.');
  t.match(asked[1], /client=c[0-9a-f]{32}&sequence=1$/);
});

test('a refusal after an attempt without a result leaves the outcome unknown', async (t) => {
  const { client } = await clientOf(t, [[200, 'one\n'], [504], [403, 'Wrong host.\n']]);

  const error = await client.set('x', '1').catch((thrown) => thrown);

  t.ok(error instanceof OutcomeUnknown);
  t.match(error.message, /^Wrong host\. However, an earlier attempt/);
});

test('a refusal is final if each earlier attempt was refused or reached no node', async (t) => {
  const { url } = await clientOf(t, [[200, 'one\n'], [503], [413, 'Too long.\n']]);
  const stopped = createServer();
  await once(stopped.listen(0, '127.0.0.1'), 'listening');
  const client = new Client([url, `http://127.0.0.1:${stopped.address().port}/`]);
  await once(stopped.close(), 'close');

  const error = await client.set('x', '1').catch((thrown) => thrown);

  t.equal(error.message, 'Too long.');
});
