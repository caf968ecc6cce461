// Nobody changes how entries are applied without deciding about `applyVersion`, and clients hear of a node that is refused.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import test from 'tape';
import {
  deletedMarker,
  buildRegisterCommand,
  useLimitsCommand,
} from '../../../apps/database/commands.ts';
import { HttpApi } from '../../../apps/database/http.ts';
import { limitedDatabase } from '../../../apps/database/limits.ts';
import { keepsAllSessions } from '../../../compat/unlimited-sessions.ts';
import { applyVersion } from '../../../apps/database/versions.ts';
import { packageRoot } from '../../../lib/root.ts';
import { longTest } from '../../tiers.ts';

/** What each version makes of the logs below. Add a line for a new version, and never change one. */
const outcomes = { 1: '23c90f6368978f61' };

/** The code of the store, when somebody last decided whether it needs a new version. */
const reviewedCode = 'eb7443d6c7d4f74e';

const hashOf = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** It reaches each limit, and has late copies of commands before and after that. */
function* longLog() {
  const session = `session-${'0'.repeat(32)}`;
  const ann = (command, sequence) => ({ command, client: 'ann', sequence });
  function* crowd(count) {
    yield ann(`long=${'v'.repeat(65)}`, count);
    for (let number = 0; number < count; number++) {
      yield { command: `x=${number} if x=${number - 1}`, client: `c${number}`, sequence: count };
    }
    yield* [ann('again+=1', count), ann('late+=1', 1)];
    yield { command: 'registered+=1', client: session, sequence: count };
  }
  yield { command: 'x=-1' };
  for (const count of [999, 1000]) yield* crowd(count);
  yield* [{ command: useLimitsCommand }, { ...ann(buildRegisterCommand(session), 1001) }];
  for (const count of [1002, 50_000]) yield* crowd(count);
  const large = 'v'.repeat(1_000_000);
  for (let key = 0; key < 101; key++) yield { command: `${key}=${large}` };
  for (let key = 0; key < 12; key++) yield { command: `${key}${large}=${deletedMarker}` };
}

function outcomeOf(commands) {
  const entries = commands.map((each) => ({ term: 1, ...each }));
  const { state } = limitedDatabase.step(limitedDatabase.init('B', ['A', 'C']), {
    ...{ type: 'AppendEntries', from: 'A', to: 'B', term: 1, round: 1 },
    ...{ prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: entries.length },
  });
  if (state.lastApplied < entries.length) throw new Error('Expected it to apply the whole log.');
  const short = (text) => `${text.slice(0, 20)} ${text.length}`;
  const pairs = Object.entries(state.machine).map((pair) => pair.map(short));
  return [state.lastApplied, pairs.sort(), state.sessions];
}

longTest('a version always makes the same of the same entries', (t) => {
  const log = [...longLog()];
  const marked = [{ command: 'no-op', client: keepsAllSessions }, ...log.slice(0, 3000)];
  const outcome = hashOf(JSON.stringify([log, log.slice(0, 3000), marked].map(outcomeOf)));
  t.equal(
    outcome,
    outcomes[applyVersion],
    'otherwise, raise applyVersion in apps/database/versions.ts',
  );
  t.end();
});

test('somebody has decided whether the code of the store needs a new version', (t) => {
  const code = [
    'apps/database/store.ts',
    'compat/unlimited-sessions.ts',
    'apps/database/session-table.ts',
    'apps/database/commands.ts',
    'lib/node/key-value.ts',
  ]
    .map((file) => readFileSync(join(packageRoot, file), 'utf8'))
    .join('')
    .replace(/^\s*(\/\/|\/\*|\*).*$/gm, '')
    .replace(/\s/g, '');
  const advice =
    'otherwise, see whether applyVersion has to be raised, and then update reviewedCode';
  t.equal(hashOf(code), reviewedCode, advice);
  t.end();
});

longTest('no client is sent to a leader that is refused, and the status says why', async (t) => {
  const peers = { life: 1, version: { applyVersion }, refusals: new Map() };
  const host = {
    state: limitedDatabase.init('B', ['A', 'C']),
    handle: (request) => front.answer({ ...request, applied: false, leaderId: 'A' }, request),
  };
  const server = createServer((...both) => front.listener(...both));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close().closeAllConnections());
  const clients = { host: '127.0.0.1', port: server.address().port };
  const cluster = { voters: ['A', 'B'], nodes: { A: { clients, peers: clients } } };
  const front = new HttpApi('B', cluster, host, peers, {}, true);
  const get = (path) => fetch(`http://127.0.0.1:${clients.port}/${path}`, { redirect: 'manual' });
  t.equal((await get('x')).status, 307);
  peers.refusals.set('A', 'B refuses A.');
  const reply = await get('x');
  t.equal(reply.status, 503);
  t.match(await reply.text(), /Try again.\nB refuses A/);
  t.deepEqual((await (await get('')).json()).warnings, ['B refuses A.']);
});
