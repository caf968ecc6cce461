// Three real processes: what clients are told, and what survives `kill -9`.

import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { chapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { replayBehavior } from '../../../lib/chapter/replay.ts';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { port, prepareProcesses, withProcesses } from './clusters.ts';

const data = mkdtempSync(join(tmpdir(), 'cluster-'));
// The operating system gives higher ports to connections.
const cluster = createClusterConfig(3, port);
const processes = prepareProcesses(cluster, data);
const urls = cluster.voters.map((id) => processes.urlOf(id));
const [url = ''] = urls;

/**
 * The status and the text of a reply, without its line break. On a busy machine, the node may still be starting, or there is no
 * leader for a moment. Then it asks again.
 */
async function ask(path: string, options?: RequestInit): Promise<[status: number, text: string]> {
  for (;;) {
    const response = await fetch(url + path, options).catch(() => undefined);
    if (response && response.status < 500)
      return [response.status, (await response.text()).trimEnd()];
    await setTimeout(50);
  }
}
const put = (path: string, body: string) => ask(path, { method: 'PUT', body });

/** Where a node that does not lead sends its clients. */
async function redirect(): Promise<string> {
  for (;;) {
    for (const each of urls) {
      const request = fetch(`${each}x`, { redirect: 'manual' });
      const location = await request
        .then(({ headers }) => headers.get('location'))
        .catch(() => null);
      if (location !== null && !location.startsWith(each)) return location;
    }
    await setTimeout(50);
  }
}

test('a real cluster keeps what it has acknowledged', { timeout: 120_000 }, async (t) => {
  t.teardown(() => rmSync(data, { recursive: true }));
  await withProcesses(processes, async (_, client) => {
    t.deepEqual(await put('x', 'a = b?'), [200, 'a = b?']);
    t.deepEqual(await ask('x'), [200, 'a = b?']);
    const location = await redirect();
    t.ok(urls.includes(location.slice(0, -1)), `a follower sends clients to ${location}`);

    t.equal((await ask('constructor'))[0], 404, 'a key without a value');
    t.equal((await put('x?if=c', 'd'))[0], 412, 'not the expected value');
    t.equal((await ask('x', { method: 'PATCH' }))[0], 405, 'an unknown method');
    t.equal((await put('x', 'a'.repeat(100_000)))[0], 413, 'a value that is too long');
    const again = 'x?if=a%20%3D%20b%3F&client=ann&sequence=1';
    t.deepEqual(
      [await put(again, '1'), await put(again, '1')],
      [
        [200, 'OK'],
        [200, 'OK'],
      ],
      'once',
    );

    const { clients, peers } = cluster.nodes.A ?? {};
    const stranger = connect(peers?.port ?? 0, peers?.host);
    stranger.write('{"secret":"","from":"B","to":"A","life":1}\n[1,{"type":"x","term":99}]\n');
    await once(stranger, 'close');
    const malformed = connect(clients?.port ?? 0, clients?.host);
    malformed.end('PUT // HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n1');
    await once(malformed.resume(), 'close');
    t.equal((await ask('', { method: 'POST', body: 'null' }))[0], 400, 'an order without sense');
    t.equal((await ask('', { method: 'POST', body: '{"voters":["Z"]}' }))[0], 400);
    const website = { method: 'POST', body: '{}', headers: { origin: 'https://example.org' } };
    t.equal((await ask('', website))[0], 403, 'an order from a website');
    t.ok((await processes.leader()).currentTerm < 99, 'strangers change nothing');

    const { id } = await processes.leader();
    await processes.fill(id);
    await client.set('x', '2');
    t.equal(await client.get('x'), '2', 'after the disk of the leader was full');
    t.doesNotThrow(() => processes.start(id), 'it has ended');

    await processes.stop();
    for (const each of cluster.voters) processes.start(each);
    t.equal(await client.get('x'), '2', 'after a restart of all');

    await processes.stop();
    const { problem, steps, trace } = replayRecords(data, 100);
    t.equal(problem, undefined, `the rules do the same in ${steps} steps`);
    const { title } = trace.header;
    t.deepEqual(replayBehavior(trace, chapter.node, []).skipped, [], `${title} can be opened`);
  });
});
