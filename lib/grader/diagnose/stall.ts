// Describes a stall: what a cluster does while a test waits in vain for a goal. It finds a request
// and reply that keep repeating, the values that don't move, and a related message that was lost
// before. These are observations of the run, and blame nobody. "Late" steps are those in the second
// half of the wait, by when a healthy cluster has settled.

import { messageField, isVoteReply, voteGrantedOf } from '../../node-readers/messages.ts';
import { listSentMessages } from '../../checks/effects.ts';
import type { Fact } from '../../checks/property.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { isUpToDate, termOf } from '../../checks/steps.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Step } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { messageContentOf, list, formatMessage, formatVoters } from '../../trace/format-values.ts';
import type { Stall } from '../judge/verdict.ts';
import type { Shows } from '../../trace/trace.ts';

/** A request that arrives, and what its receiver sends back in that step. */
interface Exchange {
  readonly step: number;
  readonly request: Message;
  readonly reply: Message | undefined;
}

/** A leader or would-be leader, and a peer with which it makes no progress. */
interface StuckPair {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly stuck: readonly StuckValue[];
}

/** A value in a node's state that doesn't move in the late steps. */
interface StuckValue {
  readonly node: NodeId;
  readonly read: (state: NodeState) => unknown;
  /** A clause such as `B's commitIndex stays at 1, short of 3`. */
  readonly says: string;
}

/** An exchange must occur this often among the late steps to count as repeating. */
const minRepeats = 3;

/** `abbreviateMessage` leaves out a value, other than a list, whose JSON is longer than this. */
const maxValueCharacters = 40;

/** Finds the exchange that repeats without progress, if any. `cluster` is in its final state. */
export function findStall(
  steps: readonly Step[],
  waitBeginsAfter: number,
  cluster: Cluster,
  shows?: Shows,
): Stall | undefined {
  const midpoint = Math.ceil((waitBeginsAfter + steps.length) / 2);

  for (const { from, to, stuck } of listStuckPairs(cluster, steps.slice(midpoint), shows)) {
    // The exchange may have begun to repeat while the values still moved. The stall begins later.
    const lastMove = Math.max(...stuck.map((value) => findLastMove(steps, value, cluster)));
    const exchanges = listExchanges(steps, from, to).filter(({ step }) => step > lastMove);
    const repeats = findRepeats(exchanges, midpoint);
    const [first, second] = repeats;
    if (!first || !second) continue;

    const { step, request, reply } = first;
    const answer = reply ? `replies with ${abbreviateMessage(reply)}` : 'sends nothing back';
    // Mention at most one lost message. A lost reply matters more than a lost request, because the
    // two nodes then disagree about what has happened.
    const lostRequest = listLosses(steps, step, request).at(-1);
    const lostReply = listLosses(steps, step, reply).at(-1);
    const loss = lostReply ?? lostRequest;
    return {
      says: `From step ${step} on, ${to} receives ${request.type} from ${from} ${repeats.length} times, but ${stuck[0]?.says}.`,
      facts: [
        ...(loss ? [loss] : []),
        { step, says: `${to} receives ${abbreviateMessage(request)}, and ${answer}` },
      ],
      stuck: stuck.map(({ says }) => says),
      shownBy: second.step,
    };
  }
  return undefined;
}

/** Returns the number of the step that gives a value its final state, or 0 if it never moves. */
function findLastMove(steps: readonly Step[], stuck: StuckValue, cluster: Cluster): number {
  const finalValue = stuck.read(cluster.stateOf(stuck.node));
  const position = steps.findLastIndex(
    ({ node, before }) => node === stuck.node && before && stuck.read(before) !== finalValue,
  );
  return position + 1;
}

/**
 * Lists the pairs that make no progress in the late steps, those with the most stuck values first.
 */
function listStuckPairs(cluster: Cluster, lateSteps: readonly Step[], shows?: Shows): StuckPair[] {
  const upNodes = cluster.nodes.filter((id) => cluster.isUp(id));
  const isLeader = ({ role }: NodeState) => role === 'leader';
  const lateStatesOf = (id: NodeId): NodeState[] => {
    const nodeSteps = lateSteps.filter(({ node }) => node === id);
    const states = nodeSteps.map(({ before }) => before).filter((state) => state !== undefined);
    return [...states, cluster.stateOf(id)];
  };

  const pairs: StuckPair[] = [];
  for (const from of upNodes) {
    const peers = upNodes.filter(
      (to) => to !== from && cluster.connected(from, to) && cluster.connected(to, from),
    );
    const connectedNodes = [from, ...peers];
    const finalState = cluster.stateOf(from);
    // A node that is cut off from a majority has every reason to stand still.
    if (!isMajority(groupsOf(finalState), new Set(connectedNodes))) continue;

    const hasLeader = connectedNodes.flatMap(lateStatesOf).some(isLeader);
    if (!hasLeader) {
      // The election is stuck: pair this node with each peer that could vote for it.
      // A voter with a more up-to-date log is right to refuse.
      const voters = peers.filter((to) => isUpToDate(finalState, cluster.stateOf(to)));
      for (const to of voters) {
        const says = describeUnelected(finalState, lateSteps, shows);
        pairs.push({ from, to, stuck: [{ node: from, read: isLeader, says }] });
      }
      continue;
    }

    // There is a leader, so replication may be stuck. Only a steady leader can show that.
    const states = lateStatesOf(from);
    const leadsThroughout = states.every(
      (state) => isLeader(state) && termOf(state) === termOf(finalState),
    );
    if (!leadsThroughout) continue;
    for (const to of peers) {
      pairs.push({ from, to, stuck: listStuckIndexes(states, lateStatesOf(to)) });
    }
  }

  return pairs
    .filter(({ stuck }) => stuck.length > 0)
    .toSorted((a, b) => b.stuck.length - a.stuck.length);
}

/**
 * Says that a candidate isn't elected. No message shows whose votes it needs, so the voters are
 * named if it has enough votes anyway, or if the cluster's members can change.
 */
function describeUnelected(state: NodeState, lateSteps: readonly Step[], shows?: Shows): string {
  const { id } = state;
  const replies = listDecidingVotes(id, lateSteps);
  const alwaysGrants = (peer: NodeId) => {
    const peerReplies = replies.filter(({ from }) => from === peer);
    return peerReplies.length > 0 && peerReplies.every(voteGrantedOf);
  };

  // There are two groups of voters during joint consensus, and one otherwise.
  const groups = groupsOf(state);
  const supporters = new Set(groups.flat().filter((voter) => voter === id || alwaysGrants(voter)));
  const otherSupporters = [...supporters].filter((voter) => voter !== id);

  const label = groups.length > 1 ? 'its joint configuration,' : 'the voters';
  const voters = `${label} ${formatVoters(groups)}`;
  const stuck = `${id} does not become leader`;
  if (otherSupporters.length > 0 && isMajority(groups, supporters)) {
    const despiteVotes = `${stuck}, although it gets a yes vote from ${list(otherSupporters)}`;
    if (shows?.countsOnly) return despiteVotes;

    const quorum = list([...supporters].sort());
    return `${despiteVotes}, and ${quorum} form a quorum of ${voters}`;
  }
  return state.configuration ? `${stuck}; to win, it needs a quorum of ${voters}` : stuck;
}

/** Lists the replies that a candidate receives to its requests for votes or pre-votes. */
function listDecidingVotes(candidate: NodeId, steps: readonly Step[]): Message[] {
  const replies: Message[] = [];
  let asksForRealVotes = false;
  for (const { node, event } of steps) {
    if (!event || !isMessage(event)) continue;
    if (node === candidate && isVoteReply(event)) replies.push(event);
    if (event.type === 'RequestVote' && event.from === candidate) asksForRealVotes = true;
  }

  // Once the candidate asks for real votes, a yes to its pre-vote proves nothing.
  return asksForRealVotes ? replies.filter(({ type }) => type === 'RequestVoteReply') : replies;
}

/** Lists the indexes that lag without ever moving, in the order in which an entry passes them. */
function listStuckIndexes(
  leaderStates: readonly NodeState[],
  followerStates: readonly NodeState[],
): StuckValue[] {
  const [leader] = leaderStates;
  const [follower] = followerStates;
  if (!leader || !follower) return [];

  const stuck: StuckValue[] = [];
  // Adds the index that `read` returns if it stays at one value below `target`.
  const addIfStuck = (
    states: readonly NodeState[],
    name: string,
    read: (state: NodeState) => number | undefined,
    target = 0,
  ) => {
    const [value, ...laterValues] = states.map(read);
    const isBehind = typeof value === 'number' && value < target;
    const node = states[0]?.id;
    if (node !== undefined && isBehind && laterValues.every((each) => each === value)) {
      stuck.push({ node, read, says: `${node}'s ${name} stays at ${value}, short of ${target}` });
    }
  };

  const { lastIndex } = logOf(leader);
  const { id } = follower;
  addIfStuck(followerStates, 'last log index', (state) => logOf(state).lastIndex, lastIndex);
  addIfStuck(leaderStates, `matchIndex for ${id}`, (state) => state.matchIndex?.[id], lastIndex);
  addIfStuck(leaderStates, 'commitIndex', (state) => state.commitIndex, lastIndex);
  addIfStuck(followerStates, 'commitIndex', (state) => state.commitIndex, leader.commitIndex);
  addIfStuck(leaderStates, 'lastApplied', (state) => state.lastApplied, leader.commitIndex);
  addIfStuck(followerStates, 'lastApplied', (state) => state.lastApplied, follower.commitIndex);
  return stuck;
}

function listExchanges(steps: readonly Step[], from: NodeId, to: NodeId): Exchange[] {
  const exchanges: Exchange[] = [];
  for (const [position, { node, event, effects }] of steps.entries()) {
    if (node !== to || !event || !isMessage(event)) continue;
    if (event.from !== from || isReply(event)) continue;
    const reply = listSentMessages(effects).find((message) => message.to === from);
    exchanges.push({ step: position + 1, request: event, reply });
  }
  return exchanges;
}

/**
 * Returns the last exchanges, as far back as they are alike. A field that still changes after the
 * step `midpoint`, such as a counter, is ignored in that comparison.
 */
function findRepeats(allExchanges: readonly Exchange[], midpoint: number): Exchange[] {
  const last = allExchanges.at(-1);
  if (!last) return [];
  const exchanges = allExchanges.filter(({ request }) => request.type === last.request.type);
  const lateExchanges = exchanges.filter(({ step }) => step > midpoint);
  if (lateExchanges.length < minRepeats) return [];

  // For each field that is constant in the late exchanges, keep a test for that constant value.
  const fieldTests: ((exchange: Exchange) => boolean)[] = [];
  for (const side of ['request', 'reply'] as const) {
    for (const name of ['type', ...Object.keys(last[side] ?? {})]) {
      const readField = (exchange: Exchange) => {
        const message = exchange[side];
        return message && messageField(message, name);
      };
      const matchesLast = (exchange: Exchange) => sameContent(readField(exchange), readField(last));
      if (lateExchanges.every(matchesLast)) fieldTests.push(matchesLast);
    }
  }

  const lastDifferent = exchanges.findLastIndex((each) => !fieldTests.every((test) => test(each)));
  return exchanges.slice(lastDifferent + 1);
}

/**
 * Lists the messages lost up to `lastStep` that have the type, sender, receiver, and term of the
 * repeating message, but other content.
 */
function listLosses(
  steps: readonly Step[],
  lastStep: number,
  repeating: Message | undefined,
): Fact[] {
  if (!repeating) return [];
  const hasSameHeader = (message: Message) =>
    ['type', 'from', 'to', 'term'].every(
      (name) => messageField(message, name) === messageField(repeating, name),
    );

  const facts: Fact[] = [];
  for (const [position, { act, envelope, sent = [] }] of steps.slice(0, lastStep).entries()) {
    // A message is either dropped by an act, or lost as soon as it is sent.
    const lost = act.type === 'drop' && envelope ? [envelope] : sent.filter((each) => each.lost);
    for (const { message } of lost) {
      if (!hasSameHeader(message) || sameContent(message, repeating)) continue;
      const says = `${abbreviateMessage(message)} from ${message.from} to ${message.to} is lost`;
      facts.push({ step: position + 1, says });
    }
  }
  return facts;
}

/** Formats a message briefly. A long list shows only its length, and a snapshot becomes `…`. */
export function abbreviateMessage(message: { readonly type: string }, maxItems = 2): string {
  const abbreviate = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.length > maxItems ? `[${value.length} of them]` : value;
    return JSON.stringify(value ?? null).length > maxValueCharacters ? '…' : value;
  };
  const fields = Object.entries(messageContentOf(message)).map(
    ([name, value]): [string, unknown] => [name, abbreviate(value)],
  );
  return formatMessage({ ...Object.fromEntries(fields), type: message.type });
}
