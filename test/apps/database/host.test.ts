// A host gives a pure Raft node a real disk, network, and timers. It handles the events that arrive
// together as one batch. This test checks in which order it writes, sends, and answers.

import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import test from 'tape';
import { elect } from '../../../chapters/08-persistence/scenarios/lead.ts';
import { database } from '../../../chapters/13-database/database.ts';
import { DiskFile } from '../../../apps/database/disk.ts';
import { Host } from '../../../apps/database/host.ts';
import { NodeRecorder } from '../../../apps/database/record.ts';
import type { RaftNode, Write } from '../../../lib/node/contract.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { createEmptyFolder } from './folders.ts';

/** The node of chapter 13 without its timers, so that nothing depends on the clock. */
const nodeWithoutTimers: RaftNode = {
  init: database.init,
  step(state, event) {
    if (event.type === 'ElectionTimeout') return { state, effects: [] };
    const { effects, ...others } = database.step(state, event);
    return { ...others, effects: effects.filter(({ type }) => type !== 'restartTimer') };
  },
};

/**
 * Hosts a leader that was just elected. `finishBatch` lets the host handle its waiting events, and
 * returns what it did, in order:
 * - "2 written": two changes went to the disk together.
 * - "2 to B": a message with two entries went to B.
 * - "x=1 answered": the client of that command got its answer.
 */
function hostLeader(t, leaderState) {
  const folder = createEmptyFolder(t);
  const actions: string[] = [];

  class ObservedDisk extends DiskFile {
    override write(writes: readonly Write[]) {
      super.write(writes);
      actions.push(`${writes.length} written`);
    }
  }
  const disk = new ObservedDisk(join(folder, 'disk.log'), { node: 'A', cluster: 'ours' });
  // The disk starts with the leader's term and log. That write is not one of the host's actions.
  disk.write([{ currentTerm: 1 }, { log: { from: 1, entries: [{ term: 1, command: 'no-op' }] } }]);
  actions.length = 0;

  const host = new Host(nodeWithoutTimers, leaderState, {
    disk,
    recorder: new NodeRecorder(join(folder, 'record.jsonl')),
    changed: () => undefined,
    answer: ({ command }) => actions.push(`${command} answered`),
    send: ({ entries = [], to }) => actions.push(`${entries.length} to ${to}`),
  });
  const finishBatch = async () => {
    await setImmediate();
    return actions.splice(0);
  };
  return { host, finishBatch };
}

test('a leader sends a command before it writes it, and sends all that wait in one message', async (t) => {
  // A simulated cluster supplies the leader's first state, and later B's reply.
  const run = new Run(database, { nodes: ['A', 'B', 'C'] });
  elect(run, 'A', 'B', 'C');
  run.settle();
  const { host, finishBatch } = hostLeader(t, run.stateOf('A'));

  host.handle({ type: 'ClientRequest', command: 'x=1' });
  const firstBatch = await finishBatch();

  t.deepEqual(firstBatch, ['1 to B', '1 to C', '1 written']);

  // B's acknowledgment of x=1 arrives together with two more commands.
  run.request('A', 'x=1');
  const { effects: effectsOfB = [] } = run.deliver('AppendEntries', 'A', 'B');
  for (const effect of effectsOfB) {
    if (effect.type === 'send') host.handle(effect.message);
  }
  host.handle({ type: 'ClientRequest', command: 'y=2' });
  host.handle({ type: 'ClientRequest', command: 'z=3' });
  const secondBatch = await finishBatch();

  // The host handles the commands first, so B's next message has both. C has not replied yet.
  t.deepEqual(secondBatch, ['2 written', '2 to B', 'x=1 answered']);
});
