// What the first release wrote still gives the state that it gave there, wherever a node has compacted its log.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { executeOnce } from '../../chapters/09-clients/clients.ts';
import { useLimitsCommand } from '../../apps/database/commands.ts';
import {
  formatDiskLine,
  migrateHeaderlessDisk,
  parseDiskFile,
  diskFormatVersion,
} from '../../apps/database/disk-format.ts';
import { LimitedStore } from '../../apps/database/store.ts';
import { withSessionsKept } from '../../compat/unlimited-sessions.ts';
import { withCluster } from '../apps/database/clusters.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { longTest } from '../tiers.ts';

const entries = [
  { command: 'no-op' },
  { command: 'x=first', client: 'ann', sequence: 1 },
  { command: 'x=acknowledged', client: 'ben', sequence: 1 },
  { command: 'y=1', client: 'ann', sequence: 2 },
  ...Array.from({ length: 1100 }, (_, n) => ({ command: 'z=1', client: `c${n}`, sequence: 1 })),
  { command: 'y=2', client: 'c7', sequence: 2 },
  { command: 'x=first', client: 'ann', sequence: 1 },
].map((entry) => ({ term: 1, ...entry }));

/** The first release applied entries as chapter 9 does. */
function diskCompactedAt(index) {
  const state = { machine: {}, sessions: {} };
  for (const entry of entries.slice(0, index)) executeOnce(state, entry);
  const last = { lastIncludedIndex: index, lastIncludedTerm: index && 1 };
  const log = { ...last, from: index + 1, entries: entries.slice(index) };
  // Before the first compaction, a snapshot of no entries names the founders.
  const snapshot = { ...last, ...state, configuration: [['A', 'B', 'C']] };
  return formatDiskLine([1, { currentTerm: 1, votedFor: null, snapshot, log }]);
}

const header = formatDiskLine({ version: diskFormatVersion, node: 'A', cluster: 'ours', first: 1 });
const opened = (text) =>
  migrateHeaderlessDisk(parseDiskFile(Buffer.from(text), 'disk.log'), withSessionsKept);

function stateFrom({ saved: { snapshot, log } }) {
  const store = new LimitedStore(snapshot ?? { machine: {}, sessions: {} });
  for (const entry of log.entriesFrom(log.lastIncludedIndex + 1)) store.executeOnce(entry);
  store.executeOnce({ command: useLimitsCommand });
  return { x: store.machine.x, sessions: JSON.stringify(store.sessions.since()) };
}

longTest(
  'a late copy that the first release skipped is skipped by all nodes, also after a restart',
  (t) => {
    const first = [0, 3, 1000, entries.length].map((index) => opened(diskCompactedAt(index)));
    const states = [...first, ...first.map(({ body }) => opened(header + body))].map(stateFrom);
    t.deepEqual([...new Set(states.map(({ x }) => x))], ['acknowledged']);
    t.equal(
      new Set(states.map(({ sessions }) => sessions)).size,
      1,
      'they forget in the same order',
    );
    t.end();
  },
);

test('a node that joins before the first compaction makes the same of the entries', (t) => {
  const { saved } = opened(diskCompactedAt(0));
  const joined = stateFrom({ saved: { snapshot: undefined, log: saved?.log } });
  t.equal(joined.x, 'acknowledged');
  t.ok(joined.sessions === stateFrom({ saved }).sessions, 'it has the same sessions');
  t.end();
});

test('the second release executed that copy, so it still counts there', (t) => {
  t.equal(stateFrom(opened(header + diskCompactedAt(0))).x, 'first');
  t.end();
});

longTest('a cluster that starts with such disks keeps the acknowledged write', async (t) => {
  const data = createEmptyFolder(t);
  // C has no disk, and gets everything from the leader.
  for (const [node, index] of Object.entries({ A: 0, B: 1000 })) {
    mkdirSync(join(data, node));
    writeFileSync(join(data, node, 'disk.log'), diskCompactedAt(index));
  }
  await withCluster(data, [], async (processes, client) => {
    await client.set('y', '3');
    t.equal(await client.get('x'), 'acknowledged');
    await processes.crash((await processes.leader()).id);
    t.equal(await client.get('x'), 'acknowledged');
  });
});
