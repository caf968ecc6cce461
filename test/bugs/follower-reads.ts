// Chapter 9 with followers that serve reads (thesis §6.4), and two mistakes in that design. A
// follower asks its leader, which grants the read once a round of heartbeats has confirmed it.

import * as chapter9 from '../../chapters/09-clients/clients.ts';
import type { Clients, ClientsState } from '../../chapters/09-clients/state.ts';
import { confirmedRound, startRound, whose } from '../../chapters/09-clients/state.ts';
import type { ClientCommand, NodeId } from '../../lib/node/contract.ts';
import { execute } from '../../lib/node/key-value.ts';
import { inserting, nodeFromRules, replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';

interface IndexedRead {
  readonly read: ClientCommand;
  readonly readIndex: number;
}

interface FollowerReads {
  state: ClientsState & {
    /** On a leader: the reads of followers that wait for their round. */
    asked: readonly (IndexedRead & { from: NodeId; round: number; term: number })[];
    /** On a follower: the reads that wait until it has applied their index. */
    granted: readonly IndexedRead[];
  };
  messages: Clients['messages'] & {
    AskToRead: { term: number; read: ClientCommand };
    GrantRead: IndexedRead & { term: number; result: string | null };
  };
}

type State = FollowerReads['state'];

const { rule, refine } = rulesFor<FollowerReads>();
const paper = 'thesis §6.4';

const askLeader = rule({
  name: 'ask-leader',
  paper,
  says: 'A follower asks its leader about a read.',
  on: 'ClientRequest',
  when: {
    'is a read': (me, request) => request.read !== undefined,
    'follows a leader': (me) => me.role === 'follower' && me.leaderId !== null,
  },
  then(me, request, act) {
    const read = { command: request.command, ...whose(request) };
    if (me.leaderId) act.send(me.leaderId, { type: 'AskToRead', term: me.currentTerm, read });
  },
  last: true,
});

const noteAsk = rule({
  name: 'note-ask',
  paper,
  says: "A leader starts a round for a follower's read.",
  on: 'AskToRead',
  when: { 'can serve reads': (me) => me.role === 'leader' && chapter9.knowsCommitted(me) },
  then(me, { from, read }, act) {
    startRound(me, act);
    const { commitIndex: readIndex, round, currentTerm: term } = me;
    me.asked = [...me.asked, { from, read, readIndex, round, term }];
  },
});

const grantReadsIf = (isConfirmed: (me: State, round: number) => boolean) =>
  rule({
    name: 'grant-reads',
    paper,
    says: 'A leader grants the reads whose round is confirmed.',
    on: 'any event',
    when: { 'a follower waits': (me) => me.asked.length > 0 },
    then(me, event, act) {
      const current = me.asked.filter(
        ({ term }) => me.role === 'leader' && term === me.currentTerm,
      );
      const confirmed = current.filter(({ round }) => isConfirmed(me, round));
      for (const { from, read, readIndex, term } of confirmed) {
        const { result } = execute(me.machine, read.command);
        act.send(from, { type: 'GrantRead', term, read, readIndex, result });
      }
      me.asked = current.filter((each) => !confirmed.includes(each));
    },
  });

const noteGrant = rule({
  name: 'note-grant',
  paper,
  says: 'A follower notes the index of a granted read.',
  on: 'GrantRead',
  then(me, { read, readIndex }) {
    me.granted = [...me.granted, { read, readIndex }];
  },
});

const answerLocallyIf = (isApplied: (me: State, readIndex: number) => boolean) =>
  rule({
    name: 'answer-locally',
    paper,
    says: 'A follower answers the reads whose index it has applied.',
    on: 'any event',
    when: { 'a read waits': (me) => me.granted.length > 0 },
    then(me, event, act) {
      const ready = me.granted.filter(({ readIndex }) => isApplied(me, readIndex));
      for (const { read } of ready) {
        const { result } = execute(me.machine, read.command);
        act.answer(read.command, true, me.leaderId, { ...whose(read), result });
      }
      me.granted = me.granted.filter((each) => !ready.includes(each));
    },
  });

const withoutAsking = nodeFromRules<FollowerReads>({
  init: (...given) => ({ ...chapter9.clients.init(...given), asked: [], granted: [] }),
  rules: [
    ...chapter9.clients.rules,
    noteAsk,
    grantReadsIf((me, round) => round <= confirmedRound(me)),
    noteGrant,
    answerLocallyIf((me, readIndex) => readIndex <= me.lastApplied),
  ],
});

/** Correct: a follower answers from its own state machine, once that has reached the index. */
export const followerAnswers = inserting(withoutAsking, askLeader, { before: 'append-command' });

/** Correct: a follower passes on the leader's result, however far behind it is itself. */
export const followerRelays = replacing(
  followerAnswers,
  refine(noteGrant, {
    then(me, { read, result }, act) {
      act.answer(read.command, true, me.leaderId, { ...whose(read), result });
    },
  }),
);

export const followerReads: readonly Bug[] = [
  {
    name: 'follower-reads-before-applying',
    chapter: '09-clients',
    wrong: "A follower answers a read before it has applied its leader's read index.",
    origin: paper,
    damages: ['answer-locally'],
    node: replacing(
      followerAnswers,
      answerLocallyIf(() => true),
    ),
    correct: followerAnswers,
  },
  {
    name: 'follower-reads-unconfirmed',
    chapter: '09-clients',
    wrong: 'A leader gives a follower a read index without checking that it still leads.',
    origin: paper,
    damages: ['grant-reads'],
    node: replacing(
      followerAnswers,
      grantReadsIf(() => true),
    ),
    correct: followerAnswers,
  },
];
