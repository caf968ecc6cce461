// A real follower loses its disk, and the leader's advice repairs the cluster.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { withCluster } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';

test('the status names a follower that has lost its disk, until a new node has replaced it', async (t) => {
  const data = createEmptyFolder(t);
  await withCluster(data, [], async (processes, client) => {
    const warningsOf = async (id: string): Promise<string[]> => {
      const status = await (await fetch(processes.urlOf(id))).json();
      return (status as { warnings?: string[] }).warnings ?? [];
    };
    let [victim, warnings] = ['', [] as string[]];
    // An election on a busy computer hides the loss. Then it takes another one.
    for (let attempt = 0; attempt < 5 && warnings.length === 0; attempt++) {
      await client.set('x', '1');
      const { id } = await processes.leader();
      victim = id === 'C' ? 'B' : 'C';
      await until(async () => {
        const states = await processes.states();
        return (states[victim]?.commitIndex ?? 0) >= (states[id]?.commitIndex ?? Infinity);
      });
      await processes.crash(victim);
      for (const name of [victim, `${victim}.receipt`])
        rmSync(join(data, name), { recursive: true });
      processes.start(victim);
      await until(async () => {
        warnings = await warningsOf(id);
        return warnings.length > 0 || Boolean((await processes.states())[victim]?.commitIndex);
      });
    }
    t.match(warnings.join(), new RegExp(`^Node ${victim} has lost log entries`));

    await processes.crash(victim);
    // A leader that was just elected refuses a change.
    await until(() => succeeds(processes.remove(victim)));
    await until(() => succeeds(processes.add('D')));
    const { id, voters } = await processes.leader();
    t.deepEqual(
      voters,
      ['A', 'B', 'C', 'D'].filter((voter) => voter !== victim),
    );
    t.deepEqual(await warningsOf(id), []);
    t.equal(await client.get('x'), '1');
  });
});

const succeeds = (order: Promise<void>) =>
  order.then(
    () => true,
    () => false,
  );

async function until(isDone: () => Promise<boolean>): Promise<void> {
  const end = performance.now() + 40_000;
  while (!(await isDone())) {
    if (performance.now() > end) throw new Error('It never happened.');
    await setTimeout(50);
  }
}
