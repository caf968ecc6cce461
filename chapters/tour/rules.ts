// The nodes that a reader of the tour can try: real Raft, and variants that make one decision
// differently. A node is a list of named rules with named conditions. `refine` overrides a rule's
// condition by its name, and `replacing` swaps the result into a node. So a condition below keeps
// its name even where its new code means something else.

import type { ReplicationState } from '../04-replication/state.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import type { Partitions } from '../06-partitions/partitions.ts';
import { replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';

const { refine } = rulesFor<Partitions>();

/**
 * Chapter 6's Raft. As in Figure 2, a new leader appends no no-op entry, which would be one more
 * thing to explain.
 */
export const raft = replacing(chapter6.partitions, chapter4.becomeLeader);

/** A candidate wins with this many votes, whether or not they are a majority. */
export const needingVotes = (votes: number) =>
  replacing(
    chapter3.voting,
    rulesFor<chapter3.Voting>().refine(chapter3.becomeLeader, {
      when: { 'has votes from a majority': (me) => me.votesGranted.length >= votes },
    }),
  );

/**
 * A leader commits an entry of its term once this many servers have it, including the leader
 * itself.
 */
export function needingCopies(copies: number) {
  // With three copies, logs that match the leader's up to 5, 4, 2, 2, and 0 give index 2.
  function highestIndexWithEnoughCopies(me: ReplicationState): number {
    const storedUpTo = [me.log.lastIndex, ...me.peers.map((peer) => me.matchIndex[peer] ?? 0)];
    if (me.role !== 'leader') return 0;

    const highestFirst = storedUpTo.sort((a, b) => b - a);
    return highestFirst[copies - 1] ?? 0;
  }

  return replacing(
    raft,
    refine(chapter6.advanceCommitIndex, {
      when: {
        'a majority has stored an uncommitted entry from the current term': (me) => {
          const index = highestIndexWithEnoughCopies(me);
          return index > me.commitIndex && me.log.termAt(index) === me.currentTerm;
        },
      },
      then(me) {
        me.commitIndex = highestIndexWithEnoughCopies(me);
      },
    }),
  );
}

/** The opposite of Raft: a node adopts an older term instead of a newer one. */
export const obeyingOlderTerms = replacing(
  raft.without('refuse-stale-leader'),
  refine(chapter6.adoptNewerTerm, {
    when: { 'the message has a newer term': (me, { term }) => term < me.currentTerm },
  }),
);

const upToDateCondition = "the candidate's log is at least as up to date";

/** A voter does not compare the candidate's log with its own. */
export const votingForAnyLog = raft.without('grant-vote', upToDateCondition);

/**
 * A voter asks `accepts` about the candidate's log. The comparison is negative if that log is
 * behind the voter's, zero if it is equally up to date, and positive if it is ahead. The last terms
 * decide, and the lengths break a tie (§5.4.1).
 */
export const votingIf = (accepts: (comparison: number) => boolean) =>
  replacing(
    raft,
    refine(chapter4.grantVote, {
      when: {
        [upToDateCondition]: ({ log }, { lastLogTerm, lastLogIndex }) =>
          accepts(lastLogTerm - log.lastTerm || lastLogIndex - log.lastIndex),
      },
    }),
  );
