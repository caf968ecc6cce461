// Other correct ways to write to disk: what, and when.

import { noOp } from '../../../lib/node/key-value.ts';
import type { Effect, RaftNode } from '../../../lib/node/contract.ts';
import { Log } from '../../../lib/node/log.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import { sendEntries, startLeading } from '../../../chapters/04-replication/state.ts';
import * as chapter6 from '../../../chapters/06-partitions/partitions.ts';
import type { Persistence } from '../../../chapters/08-persistence/persistence.ts';
import * as chapter8 from '../../../chapters/08-persistence/persistence.ts';
import type { Variant } from '../bug.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { inChapter8 } from '../in-chapter.ts';

const { refine } = rulesFor<Persistence>();

const { persistence: protocol } = chapter8;
const chapter = '08-persistence';

/** The node that writes its whole state at once, before all else that it does in a step. */
function writingAll(always: boolean): RaftNode {
  return {
    init: (id, peers, saved) => protocol.init(id, peers, saved),
    step(before, event) {
      const known = {
        ...protocol.init(before.id, before.peers),
        ...before,
        log: Log.of(before.log ?? []),
      };
      const result = protocol.step(known, event);
      const { state, effects, fired } = result;
      const others = effects.filter(({ type }) => type !== 'persist');
      if (!always && others.length === effects.length) return result;
      const { currentTerm, votedFor, log } = state;
      const fields = {
        currentTerm,
        votedFor,
        log: { upTo: 0, from: 1, entries: log.entriesFrom(1) },
      };
      const whole: Effect = { type: 'persist', fields };
      return { state, effects: [whole, ...others], fired };
    },
  };
}

/** The node that never deletes a vote on its disk, but writes which term it belongs to. */
const notingTheTermOfVotes: RaftNode<Persistence['state'] & { voteTerm?: number }> = {
  init(id, peers, saved) {
    const isOld = saved?.voteTerm !== saved?.currentTerm;
    return protocol.init(id, peers, saved && { ...saved, ...(isOld && { votedFor: null }) });
  },
  step(before, event) {
    const { state, effects } = protocol.step(before, event);
    return {
      state,
      effects: effects.map((effect) => {
        if (effect.type !== 'persist' || effect.fields.votedFor === undefined) return effect;
        const { votedFor, ...fields } = effect.fields;
        const vote = votedFor === null ? {} : { votedFor, voteTerm: state.currentTerm };
        return { ...effect, fields: { ...fields, ...vote } };
      }),
    };
  },
};

export const persistence: readonly Variant[] = [
  {
    name: 'vote-with-its-term',
    chapter,
    allowed: 'A vote of an older term stays on disk, together with its term, and does not count.',
    origin: 'https://github.com/hashicorp/raft/blob/main/raft.go',
    node: notingTheTermOfVotes,
  },
  {
    name: 'all-written-at-once',
    chapter,
    allowed:
      'If a field changes, the node writes all persistent fields, once, before anything else.',
    origin: 'https://pdos.csail.mit.edu/6.824/labs/lab-raft.html',
    node: writingAll(false),
  },
  {
    name: 'written-in-every-step',
    chapter,
    allowed: 'Every step writes all persistent fields, even if none has changed.',
    origin: 'Fig. 2 Persistent state',
    node: writingAll(true),
  },
  {
    name: 'vote-written-then-noted',
    allowed: 'Within one step, the vote is written to disk before it is stored in memory.',
    origin: 'Fig. 2 RequestVote 2',
    ...inChapter8(chapter8.grantVote, {
      then(me, request, act) {
        act.restartElectionTimer();
        if (me.votedFor !== request.from) act.persist({ votedFor: request.from });
        act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
        me.votedFor = request.from;
      },
    }),
  },
  {
    name: 'leader-writes-in-parallel',
    chapter,
    allowed:
      'The leader sends its entries before it writes them, but does not count itself until then.',
    origin: 'thesis §10.2.1',
    node: replacing(
      protocol,
      refine(chapter8.becomeLeader, {
        then(me, event, act) {
          const entry = { term: me.currentTerm, command: noOp };
          startLeading(me);
          me.heardFrom = [];
          me.log = me.log.append([entry]);
          for (const peer of me.peers) sendEntries(me, peer, act);
          act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
          act.restartHeartbeatTimer();
          act.restartElectionTimer();
        },
      }),
      refine(chapter8.appendCommand, {
        then(me, { command }, act) {
          const entry = { term: me.currentTerm, command };
          me.log = me.log.append([entry]);
          for (const peer of me.peers) sendEntries(me, peer, act);
          act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
        },
      }),
    ),
  },
  {
    name: 'commit-index-on-disk',
    chapter,
    allowed: 'commitIndex is written as well, after the entries, and without waiting for the disk.',
    origin: 'thesis §3.8',
    node: replacing(
      protocol,
      refine(chapter4.learnCommitIndex, {
        also(me, append, act) {
          act.persistLazily({ commitIndex: me.commitIndex });
        },
      }),
      refine(chapter6.advanceCommitIndex, {
        also(me, event, act) {
          act.persistLazily({ commitIndex: me.commitIndex });
        },
      }),
    ),
  },
];
