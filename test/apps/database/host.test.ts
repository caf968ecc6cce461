// In which order a host handles events, writes, and sends.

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
const timeless: RaftNode = {
  init: database.init,
  step(state, event) {
    if (event.type === 'ElectionTimeout') return { state, effects: [] };
    const node: RaftNode = database;
    const { effects, ...others } = node.step(state, event);
    return { ...others, effects: effects.filter(({ type }) => type !== 'restartTimer') };
  },
};

test('a leader sends a command while it writes it, and sends all that wait in one message', async (t) => {
  const run = new Run(database, { nodes: ['A', 'B', 'C'] });
  elect(run, 'A', 'B', 'C');
  run.settle();
  const folder = createEmptyFolder(t);
  const happened: string[] = [];
  const disk = new (class extends DiskFile {
    override write(writes: readonly Write[]) {
      super.write(writes);
      happened.push(`${writes.length} written`);
    }
  })(join(folder, 'disk.log'), { node: 'A', cluster: 'ours' });
  disk.write([{ currentTerm: 1 }, { log: { from: 1, entries: [{ term: 1, command: 'no-op' }] } }]);
  const host = new Host(timeless, run.stateOf('A'), {
    disk,
    recorder: new NodeRecorder(join(folder, 'record.jsonl')),
    changed: () => undefined,
    answer: ({ command }) => happened.push(`${command} answered`),
    send(message) {
      const entries = 'entries' in message && Array.isArray(message.entries) ? message.entries : [];
      happened.push(`${entries.length} to ${message.to}`);
    },
  });
  const afterBatch = async () => {
    await setImmediate();
    return happened.splice(0);
  };

  happened.length = 0;
  host.handle({ type: 'ClientRequest', command: 'x=1' });
  t.deepEqual(await afterBatch(), ['1 to B', '1 to C', '1 written']);

  run.request('A', 'x=1');
  const { effects = [] } = run.deliver('AppendEntries', 'A', 'B');
  for (const effect of effects) if (effect.type === 'send') host.handle(effect.message);
  for (const command of ['y=2', 'z=3']) host.handle({ type: 'ClientRequest', command });
  t.deepEqual(await afterBatch(), ['2 written', '2 to B', 'x=1 answered']);
});
