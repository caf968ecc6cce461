// A simulated client sends one command at a time, each with a sequence number. Until it gets an
// answer, it sends the command again with the same number.

import test from 'tape';
import { clients } from '../../../chapters/09-clients/clients.ts';
import { Clients } from '../../../lib/cluster/clients.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { Run } from '../../../lib/cluster/run.ts';

// The import `clients` is the Raft node of chapter 9, and `Clients` simulates its users.

const nodes = ['A', 'B', 'C'];

/** Collects a run's client requests. `redirectedTo` is the leader that a refusal named, or null. */
function recordRequests(run) {
  const requests = [];
  run.listen(({ act, effects = [] }) => {
    if (act.type !== 'request') return;

    const { command, sequence = 0 } = act;
    const answer = effects.find((effect) => effect.type === 'answer');
    const redirectedTo = answer && !answer.applied ? answer.leaderId : null;
    requests.push({ command, sequence, redirectedTo });
  });
  return requests;
}

test('despite faults, a client skips no number, and keeps its command when it retries', (t) => {
  const run = new Run(clients, { nodes, seed: 1 });
  const requests = recordRequests(run);
  const faults = { drop: 0.1, crashEveryMs: 500, restartEveryMs: 300 };
  const ann = new Clients(['Ann'], randomFrom(1), { answerLossChance: 0.2 });

  run.runFor(4000, { ...faults, clients: ann });

  const pairs = requests.slice(1).map((next, index) => ({ previous: requests[index], next }));
  const retries = pairs.filter(({ previous, next }) => next.sequence === previous.sequence);
  const redirects = retries.filter(({ previous }) => previous.redirectedTo !== null);
  t.equal(requests[0]?.sequence, 1, 'the numbers start at 1');
  t.ok(retries.length > 0 && retries.length < pairs.length, 'some requests are retries, not all');
  t.ok(
    retries.every(({ previous, next }) => next.command === previous.command),
    'a retry has the same command',
  );
  t.ok(
    pairs.every(({ previous, next }) => next.sequence - previous.sequence <= 1),
    'no number is skipped',
  );
  t.ok(redirects.length > 0, 'some retries follow a redirect');
  t.end();
});

test('a client that is redirected retries at the named node, with the same number', (t) => {
  const { cluster } = new Run(clients, { nodes });
  const ann = new Clients(['Ann'], randomFrom(1));

  // With six redirects, a client that picks nodes at random is unlikely to pass by luck.
  for (const leaderId of ['A', 'B', 'C', 'C', 'B', 'A']) {
    const { command, client, sequence } = ann.ask(cluster);
    const redirect = { type: 'answer', command, client, sequence, applied: false, leaderId };

    ann.see({ node: 'A', time: 0, effects: [redirect] });
    const retry = ann.ask(cluster);

    t.deepEqual([retry.node, retry.sequence], [leaderId, 1], `request 1 goes to ${leaderId}`);
  }
  t.end();
});
