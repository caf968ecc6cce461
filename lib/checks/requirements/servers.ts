// The paper's requirements for terms, votes, RPC arguments, and restarts. Like all properties in
// this folder, they only explain a run that has already failed, by pointing to the step with the
// mistake. Each returns two sentences that show the mistake, or undefined if the step is fine.
// Under `unlessCrashed`, `before` is the node's state before the step. If the node crashes during a
// step, `lost` is the state that it would have reached. `startedTermOf` is a message's term, unless
// a pre-vote only proposes that term.

import { voteOf } from '../../node-readers/fields.ts';
import {
  messageField,
  isGrantedVote,
  isPreVote,
  isPositiveReply,
  startedTermOf,
} from '../../node-readers/messages.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { list } from '../../trace/format-values.ts';
import { listSentMessages } from '../effects.ts';
import { describeLogBehindSnapshot } from '../properties/log.ts';
import { repliesCarryCurrentTerm, votesAreNotRefused } from '../properties/rpc-handling.ts';
import type { Contradiction, Fact, Property } from '../property.ts';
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
      `${node} is a ${before.role} in term ${termOf(before)}`,
      `${node} adopts term ${term} and is a ${state.role} in that term`,
    ];
  }),
});

/**
 * `newerTermIsAdopted` skips replies with the flag `preVote`, because a node may learn the term in
 * another way. But if its cluster stalls, an ignored refusal with the voter's real term explains
 * it.
 */
export const refusedPreVoteTeachesTerm = everyStep({
  name: 'A refused pre-vote brings the newer term',
  paper: '§5.1, Fig. 2 All Servers 2, thesis §9.6',
  says: "If a node's pre-vote request is refused by a node in a newer term, the requesting node adopts that newer term.",
  needsHistory: true,
  breaks: unlessCrashed(({ node, state, event, received }) => {
    if (!event || !received) return undefined;
    const isRefusedPreVote = isPreVote(event) && !isPositiveReply(event) && isReply(event);
    if (!isRefusedPreVote) return undefined;

    const term = termOf(received.sender);
    if (messageField(event, 'term') !== term || term <= termOf(state)) return undefined;
    return [`${node} receives a refusal from term ${term}`, `${node} is in term ${termOf(state)}`];
  }),
});

export const newerTermFreesVote = everyStep({
  name: 'A new term begins without a vote',
  paper: '§5.2, Fig. 2 votedFor',
  says: 'votedFor records the vote in the current term, so a node clears votedFor when it adopts a newer term.',
  breaks: unlessCrashed(({ node, state, event }, before) => {
    const { votedFor, role } = state;
    if (!event || !isMessage(event) || termOf(state) <= termOf(before)) return undefined;
    if (role !== 'follower' || !votedFor) return undefined;

    // A request may get its sender a new vote, but a reply can't.
    if (votedFor === event.from && !isReply(event)) return undefined;

    const keepsOldVote = votedFor === before.votedFor;
    if (!keepsOldVote) return undefined;
    const isTermFromMessage = startedTermOf(event) === termOf(state);
    if (!isTermFromMessage) return undefined;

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

/**
 * `repliesCarryCurrentTerm` for granted votes only. A vote with a wrong term counts in another
 * election, and can explain a second leader.
 */
export const votesCarryCurrentTerm: Property = {
  ...repliesCarryCurrentTerm,
  watch() {
    const check = repliesCarryCurrentTerm.watch();
    return (now, before) =>
      listSentMessages(now.effects).some(isGrantedVote) ? check(now, before) : undefined;
  },
};

/**
 * `votesAreNotRefused` for candidates that have entries, with a sentence about comparing logs. The
 * original can't mention logs, because it also grades nodes that have none.
 */
export const upToDateLogsGetVotes: Property = {
  ...votesAreNotRefused,
  says: `A node that is free to vote does so if the candidate's log is at least as up to date as its own. ${howLogsCompare}`,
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
    /** The voters so far, by candidate and term. */
    const votes = new Map<string, Set<NodeId>>();

    return unlessCrashed(({ node, state, event, effects }, before) => {
      const election = `${node} ${termOf(state)}`;
      if (termOf(state) > termOf(before)) votes.set(election, new Set([node]));
      // A candidate that asks for pre-votes again has given this election up.
      if (listSentMessages(effects).some(isPreVote)) votes.delete(election);

      if (state.role !== 'candidate' || !event || !isMessage(event)) return undefined;
      if (!isGrantedVote(event) || messageTermOf(event, state) !== termOf(state)) return undefined;
      const voters = votes.get(election);
      if (!voters) return undefined;
      voters.add(event.from);

      if (!isMajority(groupsOf(state), voters)) return undefined;
      return [
        `${node} has votes from a majority (${list([...voters].sort())}) in term ${termOf(state)}`,
        `${node} stays a candidate`,
      ];
    });
  },
});

export const leadersStartNoElection = everyStep({
  name: 'A leader starts no election',
  paper: '§5.2, Fig. 2 Followers 2, Candidates 4',
  says: 'Only followers and candidates start an election when their election timer runs out.',
  breaks: unlessCrashed(({ node, state, event }, before) => {
    if (event?.type !== 'ElectionTimeout' || before.role !== 'leader') return undefined;
    const startsElection = state.role === 'candidate' && termOf(state) > termOf(before);
    if (!startsElection) return undefined;
    return [`${node} leads term ${termOf(before)}`, `${node} starts term ${termOf(state)}`];
  }),
});

/** Describes a numeric field with a wrong value: `lastLogTerm 2`. Undefined if right or absent. */
function describeWrongField(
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
  breaks(now) {
    const { node, effects } = now;
    const state = now.lost ?? now.state;
    const { lastIndex, lastTerm } = logOf(state);
    const request = listSentMessages(effects).find(({ type }) => type === 'RequestVote');
    if (!request) return undefined;

    // A sole voter wins in the step in which it asks, so its log may have grown since the request.
    if (state.role === 'leader') return undefined;

    const wrongField =
      describeWrongField(request, 'lastLogIndex', lastIndex) ??
      describeWrongField(request, 'lastLogTerm', lastTerm);
    return wrongField
      ? [describeNodeLogEnd(state), `${node} asks for votes with ${wrongField}`]
      : undefined;
  },
});

export const appendEntriesDescribesLog = everyStep({
  name: "AppendEntries describes the leader's log",
  paper: '§5.3, Fig. 2 AppendEntries Arguments',
  says: "prevLogTerm is the term of the leader's entry at prevLogIndex, the entries start right after that index, and leaderCommit is the leader's commitIndex.",
  breaks({ node, state, lost, effects }) {
    for (const message of listSentMessages(effects)) {
      if (message.type !== 'AppendEntries') continue;
      const contradiction = findWrongArgument(message, node, lost ?? state);
      if (contradiction) return contradiction;
    }
    return undefined;
  },
});

/** Compares an AppendEntries with its sender's state. Fields with other names are not checked. */
function findWrongArgument(
  message: Message,
  node: NodeId,
  state: NodeState,
): Contradiction | undefined {
  const sends = `${node} sends ${message.to}`;
  // Without a field of this name, the value is NaN, and the comparison is false.
  const leaderCommit = Number(messageField(message, 'leaderCommit'));
  if (leaderCommit > (state.commitIndex ?? 0)) {
    return [
      `${node} has commitIndex ${state.commitIndex}`,
      `${sends} leaderCommit ${leaderCommit}`,
    ];
  }

  const log = logOf(state);
  const index = findPrevLogIndex(message);
  if (index === undefined) return undefined;
  if (index > log.lastIndex) return [describeNodeLogEnd(state), `${sends} prevLogIndex ${index}`];

  const term = Number.isInteger(index) ? log.termAt(index) : undefined;
  if (term === undefined) return undefined;

  // There is no entry at index 0, so a design may send any prevLogTerm for it.
  const wrongField = index > 0 && describeWrongField(message, 'prevLogTerm', term);
  if (wrongField) {
    return [
      `entry ${index} of ${node} has term ${term}`,
      `${sends} prevLogIndex ${index} with ${wrongField}`,
    ];
  }

  const entries = messageField(message, 'entries');
  const firstEntry: unknown = Array.isArray(entries) ? entries[0] : undefined;
  if (!firstEntry || typeof firstEntry !== 'object' || !('command' in firstEntry)) return undefined;
  const storedCommand = log.entryAt(index + 1)?.command;
  if (firstEntry.command === storedCommand) return undefined;
  return [
    `${node} has ${storedCommand ?? 'no entry'} at index ${index + 1}`,
    `${sends} prevLogIndex ${index}, followed by ${String(firstEntry.command)}`,
  ];
}

/** A leader may recover from going too far back, so this objects only once a log is changed. */
export const prevLogIndexIsNotNegative = everyStep({
  name: 'A leader backs up no further than its first entry',
  paper: '§5.3, Fig. 2 nextIndex',
  says: 'The first entry has index 1, so nextIndex is at least 1, and prevLogIndex is at least 0.',
  watch() {
    /** The step in which nextIndex fell below 1, by leader and follower. */
    const underflows = new Map<string, Fact>();

    return unlessCrashed(({ step, node, state, event }, before) => {
      if (!event || !isMessage(event)) return undefined;
      const { type, from } = event;

      // As a leader, the node may lower its nextIndex for the sender too far.
      const oldNext = before.nextIndex?.[from];
      const next = state.nextIndex?.[from];
      // The defaults make this false if either value is missing.
      const fallsBelowOne = (next ?? 1) < 1 && (oldNext ?? 0) >= 1;
      if (fallsBelowOne) {
        underflows.set(`${node} ${from}`, {
          step,
          says: `${node} lowers its nextIndex for ${from} to ${next}`,
        });
      }

      // As a follower, it may get a request from a leader that has done so.
      const since = underflows.get(`${from} ${node}`);
      if (!since || type !== 'AppendEntries') return undefined;
      const index = findPrevLogIndex(event) ?? 0;
      const isHarmful = index < 0 && persistentFieldDiffers('log', state, before);
      if (!isHarmful) return undefined;
      return [since, `a request with prevLogIndex ${index} changes the log of ${node}`];
    });
  },
});

export const restartCommitsNothing = everyStep({
  name: 'A restart commits nothing',
  paper: 'Fig. 2 Volatile state on all servers',
  says: 'A stored entry is not necessarily committed, so a restarted node waits to learn which entries are committed.',
  watch() {
    let highestCommitIndex = 0;
    return ({ step, node, state, lost, restarted }) => {
      const { commitIndex = 0 } = lost ?? state;
      // What a snapshot covers is committed, even if no step of this run has shown that.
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
  says: "If a node's snapshot extends past the end of its log, the node discards the log. The next entry that the node appends comes right after the snapshot.",
  breaks(now) {
    const says = describeLogBehindSnapshot(now);
    // A violation shows a repeated sentence only once.
    return says === undefined ? undefined : [says, says];
  },
});
