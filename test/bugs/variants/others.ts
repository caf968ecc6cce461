// Correct nodes that were not written after ours: Figure 2 with each choice of features, and the habits of etcd.

import { followLeader } from '../../../chapters/04-replication/replication.ts';
import { preVote } from '../../../chapters/07-prevote/prevote.ts';
import { persistence } from '../../../chapters/08-persistence/persistence.ts';
import { clients } from '../../../chapters/09-clients/clients.ts';
import type { Effect, RaftNode } from '../../../lib/node/contract.ts';
import { isMessage } from '../../../lib/node/contract.ts';
import figure2 from '../../plain/figure-2.ts';
import { textbookNode } from '../../plain/family/textbook.ts';
import type { Variant } from '../bug.ts';
import { inChapter7 } from '../in-chapter.ts';
import { figure2With, upToOwnLog } from '../plain.ts';

/** An AppendEntries without entries travels as a Heartbeat. */
function withHeartbeats(node: RaftNode): RaftNode {
  const renamed = (effect: Effect): Effect =>
    effect.type === 'send' && 'entries' in effect.message && String(effect.message.entries) === ''
      ? { ...effect, message: { ...effect.message, type: 'Heartbeat' } }
      : effect;
  return {
    init: (...given) => node.init(...given),
    step(before, event) {
      const { state, effects } = node.step(
        before,
        event.type === 'Heartbeat' ? { ...event, type: 'AppendEntries' } : event,
      );
      return { state, effects: effects.map(renamed) };
    },
  };
}

const newerTerm = "the candidate's next term is newer than mine";

const trusting = persistence.edited('grant-pre-vote', (rule) => ({
  ...rule,
  conditions: rule.conditions.map(({ name, holds }) => ({
    name,
    holds: (me, event) =>
      holds(me, event) || (name === newerTerm && isMessage(event) && me.votedFor === event.from),
  })),
}));

const upToChapter8 = ['check-quorum', 'prevote'] as const;

const choices: readonly (readonly [chapter: string, ...Parameters<typeof textbookNode>])[] = [
  ['figure-2', [], { noOp: 'applied' }],
  ['figure-2+check-quorum', ['check-quorum']],
  ['figure-2+prevote', ['prevote']],
  ['figure-2+sessions', ['sessions']],
  ['figure-2+snapshots', ['snapshots']],
  ['figure-2+membership', ['membership']],
  [
    'figure-2+check-quorum+prevote+sessions+snapshots+membership',
    [...upToChapter8, 'sessions', 'snapshots', 'membership'],
    { noOp: 'applied', changes: 'single' },
  ],
  ['08-persistence', upToChapter8, { noOp: 'applied' }],
  ['10-snapshots', [...upToChapter8, 'sessions', 'snapshots'], { noOp: 'applied' }],
];

export const others: readonly Variant[] = [
  ...['05-conflict-backoff', 'figure-2'].map((chapter) => ({
    name: 'plain-figure-2',
    chapter,
    allowed: 'It is Figure 2 as one plain program, without a no-op.',
    origin: 'Fig. 2',
    node: figure2,
  })),
  {
    name: 'plain-commits-its-own-tail',
    chapter: 'figure-2',
    allowed:
      'It caps leaderCommit by its own log. That is safe only because each message of its leaders reaches to the end of their log.',
    origin: 'Fig. 2 AppendEntries 5',
    node: figure2With(upToOwnLog),
  },
  ...choices.map(([chapter, ...design]) => ({
    name: 'plain-with-features',
    chapter,
    allowed: 'It is a plain program with messages and fields of its own.',
    origin: 'Fig. 2, thesis §4 to §6, §9.6',
    node: textbookNode(...design),
  })),
  ...['06-partitions', '08-persistence'].flatMap((chapter) => [
    {
      name: 'heartbeats-have-their-own-type',
      chapter,
      allowed:
        'After a heartbeat that is not called AppendEntries, it refuses a late request for a vote.',
      origin: 'thesis §4.2.3; https://github.com/etcd-io/raft',
      node: withHeartbeats(clients),
    },
    {
      name: 'stale-pre-vote-for-its-own-candidate',
      chapter,
      allowed: 'It grants a stale pre-vote to the node that it has voted for.',
      origin: 'https://github.com/etcd-io/raft',
      node: trusting,
    },
  ]),
  {
    name: 'no-contact-timer',
    allowed:
      'It refuses pre-votes until its own election timer runs out. That is slower, so it gets a note.',
    origin: 'thesis §9.6',
    ...inChapter7(followLeader, {
      also(me) {
        me.hearsLeader = true;
        me.preVotesGranted = [];
      },
    }),
  },
  {
    name: 'pre-vote-without-comparing-terms',
    chapter: '07-prevote',
    allowed: 'It grants a pre-vote in any term, because the election itself compares terms.',
    origin: 'thesis §9.6',
    node: preVote.without('grant-pre-vote', newerTerm),
  },
];
