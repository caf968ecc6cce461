// Runs a cluster of three real processes, and checks what clients are told, and what survives a
// full disk and `kill -9`. Starting a cluster is slow, so one test goes through all of it.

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
const cluster = createClusterConfig(3, port);
const processes = prepareProcesses(cluster, data);
const urls = cluster.voters.map((id) => processes.urlOf(id));

/**
 * Sends a request to node A, and follows redirects. Returns the status, and the text without
 * the line break. Retries while the node is starting or there is no leader, as on a busy machine.
 */
async function ask(path: string, options?: RequestInit): Promise<[status: number, text: string]> {
  for (;;) {
    const response = await fetch(processes.urlOf('A') + path, options).catch(() => undefined);
    if (response && response.status < 500) {
      return [response.status, (await response.text()).trimEnd()];
    }
    await setTimeout(50);
  }
}

const put = (path: string, body: string) => ask(path, { method: 'PUT', body });

/** Sends an administrative request, such as a change of the voters. */
const administer = (body: string, headers = {}) => ask('', { method: 'POST', body, headers });

/** Sends each node a request for the key x until one redirects to another node. Returns where to. */
async function findRedirect(request: RequestInit): Promise<string> {
  for (;;) {
    for (const url of urls) {
      const location = await fetch(`${url}x`, { ...request, redirect: 'manual' })
        .then(({ headers }) => headers.get('location'))
        .catch(() => null);
      if (location !== null && !location.startsWith(url)) return location;
    }
    await setTimeout(50);
  }
}

/** Sends A a message from term 99 without the cluster's secret, and waits until A hangs up. */
async function sendMessageWithoutSecret() {
  const { host, port: peerPort } = cluster.nodes.A.peers;
  const socket = connect(peerPort, host);
  socket.write('{"secret":"","from":"B","to":"A","life":1}\n[1,{"type":"x","term":99}]\n');
  await once(socket, 'close');
}

/** Sends A an HTTP request that ends after one of the five bytes of its body. */
async function sendTruncatedRequest() {
  const { host, port: clientPort } = cluster.nodes.A.clients;
  const socket = connect(clientPort, host);
  socket.end('PUT // HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n1');
  await once(socket.resume(), 'close');
}

test('a real cluster keeps what it has acknowledged', { timeout: 120_000 }, async (t) => {
  t.teardown(() => rmSync(data, { recursive: true }));
  await withProcesses(processes, async (_, client) => {
    // A value comes back unchanged, although `=` and `?` have a meaning in the store's commands.
    const written = await put('x', 'a = b?');
    const read = await ask('x');
    t.deepEqual(written, [200, 'a = b?']);
    t.deepEqual(read, [200, 'a = b?']);

    // A follower redirects to the same key at another node.
    for (const request of [{ method: 'GET' }, { method: 'PUT', body: 'a = b?' }]) {
      const location = await findRedirect(request);
      const withoutKey = location.slice(0, -'x'.length);
      t.ok(urls.includes(withoutKey), `a follower sends a ${request.method} to ${location}`);
    }

    // Each request that can't be executed gets its own status.
    const [missingKey] = await ask('constructor');
    const [failedCondition] = await put('x?if=c', 'd');
    const [unknownMethod] = await ask('x', { method: 'PATCH' });
    const [longValue] = await put('x', 'a'.repeat(100_000));
    t.equal(missingKey, 404, 'a key without a value, although every object has that property');
    t.equal(failedCondition, 412, 'not the expected value');
    t.equal(unknownMethod, 405, 'an unknown method');
    t.equal(longValue, 413, 'a value that is too long');

    // This write requires x to be "a = b?", so it would fail if its retry were executed again.
    const compareAndSet = 'x?if=a%20%3D%20b%3F&client=ann&sequence=1';
    const firstAttempt = await put(compareAndSet, '1');
    const retry = await put(compareAndSet, '1');
    const succeeded = [200, 'OK'];
    t.deepEqual([firstAttempt, retry], [succeeded, succeeded], 'a retry gets the first result');

    // Bad input is refused, and A goes on serving.
    await sendMessageWithoutSecret();
    await sendTruncatedRequest();
    const [notAnObject] = await administer('null');
    const [unknownVoter] = await administer('{"voters":["Z"]}');
    const [fromWebsite] = await administer('{}', { origin: 'https://example.org' });
    const { currentTerm } = await processes.leader();
    t.equal(notAnObject, 400, 'an administrative request that is not an object');
    t.equal(unknownVoter, 400, 'a voter that is not in cluster.json');
    t.equal(fromWebsite, 403, 'an administrative request from a website');
    t.ok(currentTerm < 99, 'the message without the secret was ignored');

    // A leader whose disk is full ends at its next write, and the others take over.
    const { id } = await processes.leader();
    await processes.fill(id);
    await client.set('x', '2');
    t.equal(await client.get('x'), '2', 'after the disk of the leader was full');
    t.doesNotThrow(() => processes.start(id), 'the old leader has ended, so it can be started');

    // The value survives `kill -9` of all nodes.
    await processes.stop();
    for (const voter of cluster.voters) processes.start(voter);
    t.equal(await client.get('x'), '2', 'after a restart of all');

    // The nodes have recorded their events. The simulator repeats them with the same outcome, and
    // makes a trace that chapter 13's node can follow without skipping a step.
    await processes.stop();
    const traceFromStep = 100;
    const { problem, steps, trace } = replayRecords(data, traceFromStep);
    t.equal(problem, undefined, `the rules do the same in ${steps} steps`);
    const { skipped } = replayBehavior(trace, chapter.node, []);
    t.deepEqual(skipped, [], `${trace.header.title} can be opened`);
  });
});
