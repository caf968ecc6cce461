// Other correct messages: what they look like, who gets them, and in which order. Also the chapters as they are.

import { majority } from '../../../chapters/03-voting/voting.ts';
import type { Partitions } from '../../../chapters/06-partitions/partitions.ts';
import { entriesPerMessage, startLeading } from '../../../chapters/04-replication/state.ts';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import * as chapter6 from '../../../chapters/06-partitions/partitions.ts';
import * as chapter7 from '../../../chapters/07-prevote/prevote.ts';
import * as chapter8 from '../../../chapters/08-persistence/persistence.ts';
import { noOp } from '../../../lib/node/key-value.ts';
import type { Effect, NodeEvent, NodeState, RaftNode } from '../../../lib/node/contract.ts';
import { isMessage } from '../../../lib/node/contract.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import type { Variant } from '../bug.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { commitRule, sendThese } from '../parts.ts';

const { refine } = rulesFor<Partitions>();

/** The node with other effects, or with its events seen in another way. */
const wrapped = <State extends NodeState>(
  node: RaftNode<State>,
  effectsOf: (effects: readonly Effect[], state: State) => readonly Effect[],
  eventOf: (event: NodeEvent) => NodeEvent = (event) => event,
): RaftNode<State> => ({
  init: node.init,
  step(before, event) {
    const { state, effects } = node.step(before, eventOf(event));
    return { state, effects: effectsOf(effects, state) };
  },
});

/** What is sent, last message first, after all other effects. */
const sendingLast = (effects: readonly Effect[]): readonly Effect[] => [
  ...effects.filter(({ type }) => type !== 'send'),
  ...effects.filter(({ type }) => type === 'send').reverse(),
];

const isTrue = (message: object, field: string) =>
  new Map<string, unknown>(Object.entries(message)).get(field) === true;

type Fields = Readonly<Record<string, unknown>>;

/** The node with other fields in some of its messages, and with its own fields in what it receives. */
const saying = <State extends NodeState>(
  node: RaftNode<State>,
  said: (message: Fields, state: State) => Fields,
  meant: (message: Fields) => Fields = (message) => message,
): RaftNode<State> =>
  wrapped(
    node,
    (effects, state) =>
      effects.map((effect) =>
        effect.type === 'send'
          ? { ...effect, message: { ...effect.message, ...said({ ...effect.message }, state) } }
          : effect,
      ),
    (event) => (isMessage(event) ? { ...event, ...meant({ ...event }) } : event),
  );

/** PreVote as a RequestVote with a flag, and its reply likewise. */
const flagged = wrapped(
  chapter7.preVote,
  (effects) =>
    effects.map((effect) => {
      if (effect.type !== 'send' || !effect.message.type.startsWith('PreVote')) return effect;
      const type = effect.message.type.replace('PreVote', 'RequestVote');
      return { ...effect, message: { ...effect.message, type, preVote: true } };
    }),
  (event) =>
    isMessage(event) && isTrue(event, 'preVote')
      ? { ...event, type: event.type.replace('RequestVote', 'PreVote') }
      : event,
);

/** Chapter 6 with a leader that also sends entries to itself and counts itself as a follower. */
const sendingToItself = (() => {
  const sendToAll = (...[me, act]: [Partitions['state'], Parameters<typeof sendThese>[3]]) => {
    for (const node of [...me.peers, me.id]) {
      sendThese(me, node, me.log.entriesFrom(me.nextIndex[node] ?? 1, entriesPerMessage), act);
    }
  };
  return replacing(
    chapter6.partitions,
    refine(chapter6.becomeLeader, {
      then(me, event, act) {
        startLeading(me);
        me.nextIndex = { ...me.nextIndex, [me.id]: me.log.lastIndex + 1 };
        me.heardFrom = [];
        me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);
        sendToAll(me, act);
        act.restartHeartbeatTimer();
        act.restartElectionTimer();
      },
    }),
    refine(chapter4.sendHeartbeats, {
      then(me, timeout, act) {
        sendToAll(me, act);
        act.restartHeartbeatTimer();
      },
    }),
    refine(chapter4.appendCommand, {
      then(me, { command }, act) {
        me.log = me.log.append([{ term: me.currentTerm, command }]);
        sendToAll(me, act);
      },
    }),
    refine(chapter4.followLeader, {
      when: { 'it is another node': (me, append) => append.from !== me.id },
    }),
    refine(chapter6.noteContact, {
      when: { 'it is another node': (me, reply) => reply.from !== me.id },
    }),
    commitRule((me) => {
      const known = [...me.peers, me.id].map((node) => me.matchIndex[node] ?? 0);
      return known.sort((a, b) => b - a)[majority(me) - 1];
    }),
  );
})();

export const messages: readonly Variant[] = [
  ...chapters.map((chapter) => ({
    name: `as-written-in-${chapter.name}`,
    chapter: chapter.name,
    allowed: 'These are the rules of the chapter itself.',
    origin: 'Fig. 2; Fig. 7',
    node: chapter.node,
  })),
  {
    name: 'peers-in-reverse',
    chapter: '06-partitions',
    allowed: 'Messages are sent in another order, and after the timers are restarted.',
    origin: 'Fig. 2 gives no order',
    node: wrapped(chapter6.partitions, sendingLast),
  },
  {
    name: 'peers-in-reverse-with-pre-vote',
    chapter: '07-prevote',
    allowed: 'The same in chapter 7.',
    origin: 'Fig. 2 gives no order',
    node: wrapped(chapter7.preVote, sendingLast),
  },
  {
    name: 'more-fields',
    chapter: '06-partitions',
    allowed: 'Messages and the state have more fields than those of the chapter.',
    origin: 'Fig. 2 AppendEntries: leaderId, which the sender tells as well',
    node: wrapped(countingSteps(chapter6.partitions), (effects, { steps }) =>
      effects.map((effect) =>
        effect.type === 'send'
          ? { ...effect, message: { ...effect.message, leaderId: effect.message.from, steps } }
          : effect,
      ),
    ),
  },
  {
    name: 'pre-vote-as-a-flag',
    chapter: '07-prevote',
    allowed: 'A pre-vote is a RequestVote with a flag, not a message of its own type.',
    origin: 'thesis §9.6; https://github.com/databendlabs/openraft',
    node: flagged,
  },
  {
    name: 'pre-vote-has-the-next-term',
    chapter: '08-persistence',
    allowed: 'The term of a pre-vote is the next one, which nobody has started. Nobody adopts it.',
    origin: 'https://github.com/etcd-io/raft',
    node: saying(
      chapter8.persistence,
      ({ type, nextTerm }) => (type === 'PreVote' ? { term: nextTerm } : {}),
      ({ type }) => (type === 'PreVote' ? { term: 0 } : {}),
    ),
  },
  {
    name: 'pre-vote-has-the-current-term',
    chapter: '08-persistence',
    allowed: 'The term of a pre-vote is that of the candidate. Others adopt it if it is newer.',
    origin: 'Fig. 2 All Servers 2',
    node: saying(chapter8.persistence, ({ type }, { currentTerm }) =>
      type === 'PreVote' ? { term: currentTerm } : {},
    ),
  },
  {
    name: 'own-names-for-fields',
    chapter: '08-persistence',
    allowed: 'AppendEntries has its own names for leaderCommit and for the entry before.',
    origin: 'docs/protocol.md: only some fields have fixed names',
    node: saying(
      chapter8.persistence,
      ({ type, prevLogIndex: index, prevLogTerm: term, leaderCommit: committed }) =>
        type === 'AppendEntries'
          ? { before: { index, term }, committed, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 }
          : {},
      ({ type, before, committed }) => {
        const { index, term }: Fields = { ...(typeof before === 'object' ? before : {}) };
        return type === 'AppendEntries'
          ? { prevLogIndex: index, prevLogTerm: term, leaderCommit: committed }
          : {};
      },
    ),
  },
  {
    name: 'leader-sends-to-itself',
    chapter: '06-partitions',
    allowed:
      'The leader also sends entries to itself, and counts itself when it gets its own reply.',
    origin: 'https://github.com/etcd-io/raft',
    node: sendingToItself,
  },
];

/** The node with a count of its steps in its state. */
function countingSteps<State extends NodeState>(
  node: RaftNode<State>,
): RaftNode<State & { steps: number }> {
  return {
    init: (id, peers) => ({ ...node.init(id, peers), steps: 0 }),
    step(before, event) {
      const { state, effects } = node.step(before, event);
      return { state: { ...before, ...state, steps: before.steps + 1 }, effects };
    },
  };
}
