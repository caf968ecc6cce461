// Simulated clients send one command at a time, and send it again under the same number until they are answered.

import test from 'tape';
import { clients } from '../../../chapters/09-clients/clients.ts';
import { Clients } from '../../../lib/cluster/clients.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { Run } from '../../../lib/cluster/run.ts';

interface Asked {
  readonly node: string;
  readonly command: string;
  readonly sequence: number;
  /** The node that was named instead. */
  readonly sentTo: string | null;
}

test('a client repeats a command until it is answered, and goes where it is sent', (t) => {
  const asked: Asked[] = [];
  const run = new Run(clients, { nodes: ['A', 'B', 'C'], seed: 1 });
  run.listen(({ act, effects = [] }) => {
    if (act.type !== 'request') return;
    const { node, command, sequence = 0 } = act;
    const answer = effects.find((effect) => effect.type === 'answer');
    const sentTo = answer?.type === 'answer' && !answer.applied ? answer.leaderId : null;
    asked.push({ node, command, sequence, sentTo });
  });
  const faults = { drop: 0.1, crashEveryMs: 500, restartEveryMs: 300 };
  run.runFor(4000, {
    ...faults,
    clients: new Clients(['Ann'], randomFrom(1), { answerLossChance: 0.2 }),
  });

  const pairs = asked.slice(1).map((now, place) => ({ now, before: asked[place] ?? now }));
  const repeated = pairs.filter(({ now, before }) => now.sequence === before.sequence);
  t.equal(asked[0]?.sequence, 1);
  t.ok(repeated.length > 0 && repeated.length < pairs.length);
  t.ok(repeated.every(({ now, before }) => now.command === before.command));
  t.ok(pairs.every(({ now, before }) => now.sequence - before.sequence <= 1));
  const sent = repeated.filter(({ before }) => before.sentTo !== null);
  t.ok(sent.length > 0);
  const { cluster } = new Run(clients, { nodes: ['A', 'B', 'C'] });
  const ann = new Clients(['Ann'], randomFrom(1));
  for (const leaderId of 'ABCCBA') {
    const { command, client, sequence } = ann.ask(cluster);
    const refusal = { type: 'answer', command, client, sequence, applied: false, leaderId };
    ann.see({ node: 'A', time: 0, effects: [refusal] });
    const again = ann.ask(cluster);
    t.deepEqual([again.node, again.sequence], [leaderId, 1]);
  }
  t.end();
});
