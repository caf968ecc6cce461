// The database needs client sessions, which a node with only the paper's Figure 2 lacks. The
// adapter wraps such a node, keeps the key-value store for it, and answers each client's request.
// The command `x=1` writes a key, and `x?` reads it.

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

/**
 * Creates three adapted nodes, A, B, and C, and has A elected. Messages wait until `deliver` or
 * `timeOut` is called. Both drop the messages from and to the node `cutOff`.
 */
function createCluster(plainNode: RaftNode) {
  const node = adaptToDatabase(plainNode);
  const ids = ['A', 'B', 'C'];
  const othersThan = (id: string) => ids.filter((other) => other !== id);
  const states = Object.fromEntries(ids.map((id) => [id, node.init(id, othersThan(id))]));
  const inFlight: Message[] = [];
  const answers: Extract<Effect, { type: 'answer' }>[] = [];

  function step(id: string, event: NodeEvent) {
    const { state, effects } = node.step(states[id], event);
    states[id] = state;
    for (const effect of effects) {
      if (effect.type === 'send') inFlight.push(effect.message);
      if (effect.type === 'answer') answers.push(effect);
    }
  }

  function deliver({ cutOff = '' } = {}) {
    while (inFlight.length > 0) {
      const message = inFlight.shift();
      if (message.from !== cutOff && message.to !== cutOff) step(message.to, message);
    }
  }

  function timeOut(id: string, type: 'ElectionTimeout' | 'HeartbeatTimeout', { cutOff = '' } = {}) {
    step(id, { type });
    deliver({ cutOff });
  }

  function ask(id: string, client: string, command: string) {
    step(id, { type: 'ClientRequest', command, client, sequence: 1 });
  }

  /** Lists results like "bob: 1", and redirects to the leader like "eve: ask A". */
  const listAnswers = () =>
    answers.map((each) => `${each.client}: ${each.applied ? each.result : `ask ${each.leaderId}`}`);

  timeOut('A', 'ElectionTimeout');
  return { states, deliver, timeOut, ask, listAnswers };
}

test('clients with equal commands each get the result of their own log entry', (t) => {
  for (const node of [figure2, textbookNode([], { noOp: 'applied' }), persistence]) {
    const { ask, deliver, timeOut, listAnswers } = createCluster(node);

    // Eve asks a follower. Ann reads before Bob's write, and Cat reads after it.
    ask('B', 'eve', 'x?');
    ask('A', 'ann', 'x?');
    ask('A', 'bob', 'x=1');
    ask('A', 'cat', 'x?');
    deliver();
    timeOut('A', 'HeartbeatTimeout');

    t.deepEqual(listAnswers(), ['eve: ask A', 'ann: null', 'bob: 1', 'cat: 1']);
  }
  t.end();
});

test("a deposed leader does not answer its client with another leader's equal command", (t) => {
  const { ask, deliver, timeOut, listAnswers, states } = createCluster(figure2);

  // While A is cut off, B becomes leader, and commits a read and a write.
  timeOut('B', 'ElectionTimeout', { cutOff: 'A' });
  ask('B', 'bob', 'x?');
  ask('B', 'cat', 'x=1');
  deliver({ cutOff: 'A' });

  // A still thinks that it leads, and puts Ann's read at the index where B has Bob's.
  ask('A', 'ann', 'x?');
  deliver({ cutOff: 'A' });

  // B's entries replace A's. Bob's result would be stale for Ann, who asked after the write.
  timeOut('B', 'HeartbeatTimeout');

  t.equal(states.A.adapter.applied, 2, "A has applied B's two entries");
  t.deepEqual(listAnswers(), ['bob: null', 'cat: 1'], 'Ann gets no answer');
  t.end();
});

test('a node with snapshots but no sessions gets its store from a snapshot', (t) => {
  const { ask, deliver, timeOut, listAnswers, states } = createCluster(textbookNode(['snapshots']));

  // C misses so many writes that A compacts its log.
  for (let key = 0; key < 40; key++) {
    ask('A', 'ann', `k${key}=${key}`);
    deliver({ cutOff: 'C' });
  }
  t.ok(states.A.snapshot, 'the leader has discarded entries');

  // A few heartbeats bring C up to date. Then C becomes leader, and reads from its own store.
  for (let count = 0; count < 5; count++) timeOut('A', 'HeartbeatTimeout');
  timeOut('C', 'ElectionTimeout');
  ask('C', 'bob', 'k1?');
  ask('C', 'cat', 'k39?');
  deliver();

  t.deepEqual(listAnswers().slice(-2), ['bob: 1', 'cat: 39']);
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

test('a Figure 2 node refuses to start from a saved log with sessions or a snapshot', (t) => {
  const withSession = Log.of([{ term: 1, command: 'x=1', client: 'ann', sequence: 1 }]);
  const compacted = Log.empty.compactedTo(5, 1);

  for (const log of [withSession, compacted]) {
    t.throws(
      () => adaptToDatabase(figure2).init('A', [], { log }),
      /Use `--data` to choose a different folder/,
    );
  }
  t.end();
});

test('probeForSessions tells nodes with sessions from those that need the adapter', (t) => {
  const withoutSessions = [figure2, persistence, textbookNode(['prevote', 'snapshots'])];
  const withSessions = [clients, database, textbookNode(['sessions'])];

  t.deepEqual(withoutSessions.map(probeForSessions), [false, false, false]);
  t.deepEqual(withSessions.map(probeForSessions), [true, true, true]);
  t.end();
});

test("chapter 13's node supports membership changes, unlike an adapted node or chapter 9's", (t) => {
  const nodes: RaftNode[] = [adaptToDatabase(figure2), clients, database];

  const supports = nodes.map((node) => supportsMembershipChanges(node.init('A', ['B', 'C'])));

  t.deepEqual(supports, [false, false, true]);
  t.end();
});

test("if a node accepts a request but refuses another command, the client isn't refused", (t) => {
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
