// The adapter gives each request of a node with only Figure 2 its own answer, and leaves nodes with sessions alone.

import test from 'tape';
import { persistence } from '../../../chapters/08-persistence/persistence.ts';
import { clients } from '../../../chapters/09-clients/clients.ts';
import { database } from '../../../chapters/13-database/database.ts';
import { supportsMembershipChanges, probeForSessions } from '../../../apps/database/abilities.ts';
import { adaptToDatabase } from '../../../apps/database/adapter.ts';
import type { Effect, Message, NodeEvent, RaftNode } from '../../../lib/node/contract.ts';
import { Log } from '../../../lib/node/log.ts';
import figure2 from '../../plain/figure-2.ts';
import { textbookNode } from '../../plain/family/textbook.ts';

/** Three adapted nodes, of which A leads. Messages wait until `deliver`. */
function clusterOf(own: RaftNode) {
  const node = adaptToDatabase(own);
  const ids = ['A', 'B', 'C'];
  const othersThan = (id: string) => ids.filter((other) => other !== id);
  const states = Object.fromEntries(ids.map((id) => [id, node.init(id, othersThan(id))]));
  const inFlight: Message[] = [];
  const answers: Extract<Effect, { type: 'answer' }>[] = [];
  const step = (id: string, event: NodeEvent) => {
    const { state, effects } = node.step(states[id], event);
    states[id] = state;
    inFlight.push(...effects.flatMap((effect) => (effect.type === 'send' ? effect.message : [])));
    answers.push(...effects.filter((effect) => effect.type === 'answer'));
  };
  const deliver = (cutOff?: string) => {
    for (let message; (message = inFlight.shift());) {
      if (message.from !== cutOff && message.to !== cutOff) step(message.to, message);
    }
  };
  const timeOut = (id: string, type: 'ElectionTimeout' | 'HeartbeatTimeout', cutOff?: string) => {
    step(id, { type });
    deliver(cutOff);
  };
  timeOut('A', 'ElectionTimeout');
  return {
    states,
    deliver,
    timeOut,
    ask: (id: string, client: string, command: string) =>
      step(id, { type: 'ClientRequest', command, client, sequence: 1 }),
    told: () =>
      answers.map(
        (each) => `${each.client}: ${each.applied ? each.result : `ask ${each.leaderId}`}`,
      ),
  };
}

test('equal commands each get the result of their own entry', (t) => {
  for (const node of [figure2, textbookNode([], { noOp: 'applied' }), persistence]) {
    const { ask, deliver, timeOut, told } = clusterOf(node);
    ask('B', 'eve', 'x?');
    ask('A', 'ann', 'x?');
    ask('A', 'bob', 'x=1');
    ask('A', 'cat', 'x?');
    deliver();
    timeOut('A', 'HeartbeatTimeout');
    t.deepEqual(told(), ['eve: ask A', 'ann: null', 'bob: 1', 'cat: 1']);
  }
  t.end();
});

test("a deposed leader does not take another leader's equal command for its own", (t) => {
  const { ask, deliver, timeOut, told, states } = clusterOf(figure2);
  timeOut('B', 'ElectionTimeout', 'A');
  ask('B', 'bob', 'x?');
  ask('B', 'cat', 'x=1');
  deliver('A');
  ask('A', 'ann', 'x?');
  deliver('A');
  timeOut('B', 'HeartbeatTimeout');
  t.equal(states.A.adapter.applied, 2);
  t.deepEqual(told(), ['bob: null', 'cat: 1']);
  t.end();
});

test('a node with snapshots but no sessions gets its store from a snapshot', (t) => {
  const { ask, deliver, timeOut, told, states } = clusterOf(textbookNode(['snapshots']));
  for (let key = 0; key < 40; key++) {
    ask('A', 'ann', `k${key}=${key}`);
    deliver('C');
  }
  t.ok(states.A.snapshot, 'the leader has discarded entries');
  for (let count = 0; count < 5; count++) timeOut('A', 'HeartbeatTimeout');
  timeOut('C', 'ElectionTimeout');
  ask('C', 'bob', 'k1?');
  ask('C', 'cat', 'k39?');
  deliver();
  t.deepEqual(told().slice(-2), ['bob: 1', 'cat: 39']);
  t.end();
});

test('a node that changes its state in place changes only a copy', (t) => {
  const node = adaptToDatabase({
    init: (id, peers) => ({ id, peers, role: 'leader', log: [] }),
    step(state) {
      if (Array.isArray(state.log)) state.log.push({ term: 1, command: 'x=1' });
      return { state, effects: [] };
    },
  });
  const before = node.init('A', []);
  node.step(before, { type: 'ClientRequest', command: 'x=1' });
  t.deepEqual(before.log, []);
  t.end();
});

test('a disk with sessions or a snapshot is refused', (t) => {
  const entry = { term: 1, command: 'x=1', client: 'ann', sequence: 1 };
  for (const log of [Log.of([entry]), Log.empty.compactedTo(5, 1)])
    t.throws(
      () => adaptToDatabase(figure2).init('A', [], { log }),
      /Use `--data` to choose a different folder/,
    );
  t.end();
});

test('only a node without sessions needs the adapter', (t) => {
  const without = [figure2, persistence, textbookNode(['prevote', 'snapshots'])];
  t.deepEqual(without.map(probeForSessions), [false, false, false]);
  t.deepEqual([clients, database, textbookNode(['sessions'])].map(probeForSessions), [
    true,
    true,
    true,
  ]);
  const nodes: RaftNode[] = [adaptToDatabase(figure2), clients, database];
  const changes = nodes.map((node) => supportsMembershipChanges(node.init('A', ['B', 'C'])));
  t.deepEqual(changes, [false, false, true]);
  t.end();
});

test('the refusal of another command does not answer a request that the node takes', (t) => {
  const node = adaptToDatabase({
    init: (id, peers) => ({ id, peers, role: 'leader', log: [] }),
    step: (state) => ({
      state: { ...state, log: [{ term: 1, command: 'x=1' }] },
      effects: [{ type: 'answer', command: 'y=2', applied: false, leaderId: null }],
    }),
  });

  const { effects } = node.step(node.init('A', []), { type: 'ClientRequest', command: 'x=1' });

  t.deepEqual(effects, []);
  t.end();
});
