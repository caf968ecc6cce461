// The requirements for terms, votes, and RPC arguments.

import { voteOf } from '../../meaning/fields.ts';
import {
  messageField,
  isGrantedVote,
  isPreVote,
  isPositiveReply,
  startedTermOf,
} from '../../meaning/messages.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { list } from '../../trace/format-values.ts';
import { listSentMessages } from '../effects.ts';
import { describeLogBehindSnapshot } from '../properties/log.ts';
import { repliesCarryCurrentTerm, votesAreNotRefused } from '../properties/rpc-handling.ts';
import type { Fact, Property } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { groupsOf, isMajority } from '../quorums.ts';
import { howLogsCompare, describeNodeLogEnd, messageTermOf, termOf } from '../steps.ts';
import { persistentFieldDiffers } from './disks.ts';
import { findPrevLogIndex } from './requests.ts';

export const newerTermDeposes = everyStep({
  name: 'A newer term makes a follower',
  paper: '§5.1, Fig. 2 All Servers 2',
  says: 'A leader or a candidate that adopts a newer term from a message becomes a follower.',
  breaks: unlessCrashed(({ node, state, event }, before) => {
    const term = termOf(state);
    if (!event || term <= termOf(before) || startedTermOf(event) !== term) return undefined;
    if (state.role !== 'leader' && state.role !== 'candidate') return undefined;
    return [
      `${node} is ${before.role} in term ${termOf(before)}`,
      `${node} adopts term ${term}, and is ${state.role} in it`,
    ];
  }),
});

/**
 * `newerTermIsAdopted` skips replies with the flag `preVote`, because a node may learn the term in another way. But if its cluster
 * stalls, a refusal that carries the voter's real term explains that.
 */
export const refusedPreVoteTeachesTerm = everyStep({
  name: 'A refused pre-vote brings the newer term',
  paper: '§5.1, Fig. 2 All Servers 2, thesis §9.6',
  says: 'A node whose pre-vote is refused by a node in a newer term adopts that term.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, state, event, received }) => {
    if (!event || !received || !isPreVote(event) || isPositiveReply(event) || !isReply(event)) {
      return undefined;
    }
    const term = termOf(received.sender);
    if (messageField(event, 'term') !== term || term <= termOf(state)) return undefined;
    return [`${node} receives a refusal from term ${term}`, `${node} is in term ${termOf(state)}`];
  }),
});

export const newerTermFreesVote = everyStep({
  name: 'A new term begins without a vote',
  paper: '§5.2, Fig. 2 votedFor',
  says: 'votedFor is the vote of the current term, so a node clears it when it adopts a newer one.',
  breaks: unlessCrashed(({ node, state, event }, before) => {
    const { votedFor, role } = state;
    if (!event || !isMessage(event) || termOf(state) <= termOf(before)) return undefined;
    if (role !== 'follower' || !votedFor) return undefined;
    // A request may get its sender a new vote, but a reply can't.
    if (votedFor === event.from && !isReply(event)) return undefined;
    if (votedFor !== before.votedFor || startedTermOf(event) !== termOf(state)) return undefined;
    return [
      `${node} has voted for ${votedFor} in term ${termOf(before)}`,
      `${node} adopts term ${termOf(state)}, and still has votedFor ${votedFor}`,
    ];
  }),
});

export const votesAreRecorded = everyStep({
  name: 'A vote is recorded',
  paper: '§5.2, Fig. 2 votedFor, RequestVote 2',
  says: 'A node that grants its vote records the candidate in votedFor.',
  breaks: unlessCrashed(({ node, state, effects }) => {
    const votedFor = voteOf(state);
    const vote = listSentMessages(effects).find(isGrantedVote);
    if (!vote || votedFor === vote.to) return undefined;
    return [`${node} grants ${vote.to} its vote`, `${node} has votedFor ${votedFor ?? 'none'}`];
  }),
});

/** `repliesCarryCurrentTerm` for granted votes only. A vote with a wrong term counts in another election, and can explain a second leader. */
export const votesCarryCurrentTerm: Property = {
  ...repliesCarryCurrentTerm,
  watch() {
    const check = repliesCarryCurrentTerm.watch();
    return (now, before) =>
      listSentMessages(now.effects).some(isGrantedVote) ? check(now, before) : undefined;
  },
};

/** `votesAreNotRefused` where there are entries to compare. That check can't speak of logs, because it also grades nodes without one. */
export const upToDateLogsGetVotes: Property = {
  ...votesAreNotRefused,
  says: `A node that is free to vote does so if the candidate's log is at least as up to date. ${howLogsCompare}`,
  watch() {
    const check = votesAreNotRefused.watch();
    return (now, before) => {
      const contradiction = check(now, before);
      return now.received && logOf(now.received.sender).lastIndex > 0 ? contradiction : undefined;
    };
  },
};

export const majoritiesElect = everyStep({
  name: 'A candidate with a majority leads',
  paper: '§5.2, Fig. 2 Candidates 2',
  says: 'A candidate becomes the leader once a majority has voted for it. Its own vote counts.',
  watch() {
    const votes = new Map<string, Set<NodeId>>();
    return unlessCrashed(({ node, state, event, effects }, before) => {
      const election = `${node} ${termOf(state)}`;
      if (termOf(state) > termOf(before)) votes.set(election, new Set([node]));
      // A candidate that asks for pre-votes again has given this election up.
      if (listSentMessages(effects).some(isPreVote)) votes.delete(election);
      if (state.role !== 'candidate' || !event || !isMessage(event)) return undefined;
      if (!isGrantedVote(event) || messageTermOf(event, state) !== termOf(state)) return undefined;
      const voters = votes.get(election)?.add(event.from);
      if (!voters || !isMajority(groupsOf(state), voters)) return undefined;
      return [
        `${node} has the votes of ${list([...voters].sort())} in term ${termOf(state)}, a majority`,
        `${node} stays a candidate`,
      ];
    });
  },
});

export const leadersStartNoElection = everyStep({
  name: 'A leader starts no election',
  paper: '§5.2, Fig. 2 Followers 2, Candidates 4',
  says: 'Only followers and candidates start an election when their election timer runs out.',
  breaks: unlessCrashed(({ node, state, event }, before) =>
    event?.type === 'ElectionTimeout' &&
    before.role === 'leader' &&
    state.role === 'candidate' &&
    termOf(state) > termOf(before)
      ? [`${node} leads term ${termOf(before)}`, `${node} starts term ${termOf(state)}`]
      : undefined,
  ),
});

/** Describes a numeric field whose value is not `expected`, such as `lastLogTerm 2`. Undefined if it is right or absent. */
function sayWrongField(
  message: Message,
  name: string,
  expected: number | undefined,
): string | undefined {
  const actual = messageField(message, name);
  return typeof actual === 'number' && actual !== expected ? `${name} ${actual}` : undefined;
}

export const requestVoteDescribesLog = everyStep({
  name: "RequestVote describes the candidate's log",
  paper: '§5.4.1, Fig. 2 RequestVote Arguments',
  says: "lastLogIndex and lastLogTerm are the index and the term of the candidate's last entry.",
  breaks({ node, state: after, lost: state = after, effects }) {
    const { lastIndex, lastTerm } = logOf(state);
    const request = listSentMessages(effects).find(({ type }) => type === 'RequestVote');
    if (!request || state.role === 'leader') return undefined;
    const wrongField =
      sayWrongField(request, 'lastLogIndex', lastIndex) ??
      sayWrongField(request, 'lastLogTerm', lastTerm);
    return wrongField
      ? [describeNodeLogEnd(state), `${node} asks for votes with ${wrongField}`]
      : undefined;
  },
});

export const appendEntriesDescribesLog = everyStep({
  name: "AppendEntries describes the leader's log",
  paper: '§5.3, Fig. 2 AppendEntries Arguments',
  says: "prevLogTerm is the term of the leader's entry at prevLogIndex, the entries are those right after it, and leaderCommit is its commitIndex.",
  breaks({ node, state: after, lost: state = after, effects }) {
    const log = logOf(state);
    for (const message of listSentMessages(effects).filter(
      ({ type }) => type === 'AppendEntries',
    )) {
      const sends = `${node} sends ${message.to}`;
      const leaderCommit = Number(messageField(message, 'leaderCommit'));
      if (leaderCommit > (state.commitIndex ?? 0)) {
        return [
          `${node} has commitIndex ${state.commitIndex}`,
          `${sends} leaderCommit ${leaderCommit}`,
        ];
      }
      const index = findPrevLogIndex(message) ?? NaN;
      if (index > log.lastIndex) {
        return [describeNodeLogEnd(state), `${sends} prevLogIndex ${index}`];
      }
      const term = Number.isInteger(index) ? log.termAt(index) : undefined;
      if (term === undefined) continue;
      const wrongField = index > 0 && sayWrongField(message, 'prevLogTerm', term);
      if (wrongField) {
        return [
          `entry ${index} of ${node} has term ${term}`,
          `${sends} prevLogIndex ${index} with ${wrongField}`,
        ];
      }
      const entries = messageField(message, 'entries');
      const first: unknown = Array.isArray(entries) ? entries[0] : undefined;
      const ownCommand = log.entryAt(index + 1)?.command;
      if (
        first &&
        typeof first === 'object' &&
        'command' in first &&
        first.command !== ownCommand
      ) {
        return [
          `${node} has ${ownCommand ?? 'no entry'} at index ${index + 1}`,
          `${sends} prevLogIndex ${index}, followed by ${String(first.command)}`,
        ];
      }
    }
    return undefined;
  },
});

/** A leader may recover from going too far back, so this objects only once such a request changes a log. */
export const prevLogIndexIsNotNegative = everyStep({
  name: 'A leader backs up no further than its first entry',
  paper: '§5.3, Fig. 2 nextIndex',
  says: 'The first entry has index 1, so nextIndex is at least 1, and prevLogIndex at least 0.',
  watch() {
    const underflows = new Map<string, Fact>();
    return unlessCrashed(({ step, node, state, event }, before) => {
      if (!event || !isMessage(event)) return undefined;
      const { type, from } = event;
      const next = state.nextIndex?.[from] ?? 1;
      if (next < 1 && (before.nextIndex?.[from] ?? 0) >= 1) {
        underflows.set(`${node} ${from}`, {
          step,
          says: `${node} lowers its nextIndex for ${from} to ${next}`,
        });
      }
      const since = underflows.get(`${from} ${node}`);
      const index = findPrevLogIndex(event) ?? 0;
      return since &&
        type === 'AppendEntries' &&
        index < 0 &&
        persistentFieldDiffers('log', state, before)
        ? [since, `a request with prevLogIndex ${index} changes the log of ${node}`]
        : undefined;
    });
  },
});

export const restartCommitsNothing = everyStep({
  name: 'A restart commits nothing',
  paper: 'Fig. 2 Volatile state on all servers',
  says: 'A stored entry need not be committed, so a node that restarts waits to learn which are.',
  watch() {
    let highestCommitIndex = 0;
    return ({ step, node, state, lost: memory = state, restarted }) => {
      const { commitIndex = 0 } = memory;
      highestCommitIndex = Math.max(highestCommitIndex, state.snapshot?.lastIncludedIndex ?? 0);
      if ((restarted || step === 0) && commitIndex > highestCommitIndex) {
        return [
          `no node has committed entry ${commitIndex}`,
          `${node} starts with commitIndex ${commitIndex}`,
        ];
      }
      highestCommitIndex = Math.max(highestCommitIndex, commitIndex);
      return undefined;
    };
  },
});

export const logsFollowSnapshots = everyStep({
  name: 'The log continues after the snapshot',
  paper: '§7, Fig. 13 InstallSnapshot 7',
  says: 'A node discards a log that ends before its snapshot. Its next entry is the one after the snapshot.',
  breaks(now) {
    const says = describeLogBehindSnapshot(now);
    return says === undefined ? undefined : [says, says];
  },
});
