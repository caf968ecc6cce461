// Reduces the thousands of events in a trace ("observations") to the few that a person wants to
// step through: who stood for election, who voted, who led, what was committed, and what failed.
// These are the "key events". A run of appends and commits between two of them is summarized in at
// most two more. trace.ts turns the result into steps.

import type { NodeId } from '../../lib/node/contract.ts';
import type { LogCheckContext } from './check.ts';
import { findFirstReplacedIndex } from './log-terms.ts';
import type { Observation } from './observation.ts';
import { isFromLeader } from './observation.ts';
import type { LeadershipTimeline } from './timeline.ts';

/** What is known of a node. */
export type KnownNodeState = Readonly<
  Pick<
    Observation,
    'role' | 'currentTerm' | 'votedFor' | 'commitIndex' | 'lastIndex' | 'configuration'
  >
>;

export type KnownNodeStates = ReadonlyMap<NodeId, KnownNodeState>;

export interface KeyEvent {
  readonly line: number;
  readonly says: string;
  readonly node?: NodeId;
  /** The states of all nodes right after the event. If absent, they are unchanged. */
  readonly states?: KnownNodeStates;
  /** The last entry of a leader that has not committed it yet. */
  readonly uncommitted?: number;
  /** Who asked for the vote that the node gives. */
  readonly votesFor?: NodeId;
  /** Whose vote makes the node leader. */
  readonly electedBy?: NodeId | undefined;
  /** A failure or a recovery. An array is a network partition, and lists the nodes on each side. */
  readonly fault?: 'crash' | 'restart' | 'heal' | Partition;
}

type Partition = readonly (readonly NodeId[])[];
type EventDescription = Omit<KeyEvent, 'line'>;

/** Once there are more than twice this many key events, this many of the oldest are dropped. */
const trimCount = 300;

export class KeyEventCollector {
  /** The key events, in the order of the trace. */
  keyEvents: KeyEvent[] = [];
  /** The states of the nodes before the first key event. */
  initial: KnownNodeStates = new Map();
  private states: KnownNodeStates = new Map();
  /** These two summarize the commits and the uncommitted appends since the last key event. */
  private pendingCommit: KeyEvent | undefined;
  private pendingAppend: KeyEvent | undefined;
  private readonly lastLines = new Map<NodeId, number>();
  private partition: Partition | undefined;

  /** `before` is the node's previous observation, or undefined after a start or missing events. */
  observe(
    now: Observation,
    before: Observation | undefined,
    context: LogCheckContext,
    timeline: LeadershipTimeline,
  ): void {
    const { node, line, currentTerm } = now;
    if (currentTerm === undefined) return;

    const oldState = this.states.get(node);
    const keyEvent =
      this.recordRecovery(now, before) ?? describeEvent(now, before, oldState, context, timeline);
    if (keyEvent) {
      if (now.role === 'candidate') this.recordPartition(node, timeline);
      this.flushLogChanges();
    }

    let state = stateOf(now);
    // The step that shows a vote must also show it in the voter's state.
    if (keyEvent?.votesFor) state = { ...state, votedFor: keyEvent.votesFor };
    const hasChanged = !oldState || stateFields.some((field) => oldState[field] !== state[field]);
    if (hasChanged) {
      this.states = new Map([...this.states, [node, state]]);
      const isPresentFromStart = this.keyEvents.length === 0 && !oldState;
      if (isPresentFromStart) this.initial = this.states;
      if (oldState && !keyEvent) this.recordLogChange(now, oldState);
    }

    if (keyEvent) this.append({ line, node, states: this.states, ...keyEvent });
    this.lastLines.set(node, line);
  }

  /** Turns the pending commits and appends into key events. Call it at the end of a trace, too. */
  flushLogChanges(): void {
    if (this.pendingCommit) {
      this.append(this.pendingCommit);
      this.dropAppendsCoveredBy(this.pendingCommit);
    }
    if (this.pendingAppend) this.append(this.pendingAppend);
    this.pendingCommit = undefined;
    this.pendingAppend = undefined;
  }

  /** An append is worth showing only if its leader never commits it. */
  private dropAppendsCoveredBy({ node, states }: KeyEvent): void {
    if (node === undefined) return;
    const commitIndex = states?.get(node)?.commitIndex ?? 0;
    const isCovered = (event: KeyEvent) =>
      event.node === node && event.uncommitted !== undefined && event.uncommitted <= commitIndex;
    this.keyEvents = this.keyEvents.filter((event) => !isCovered(event));
  }

  /**
   * Folds a commit or an append into the pending event of its kind. A leader's change supplies the
   * wording. A follower's change keeps the pending wording, and just moves that event later. If
   * nothing is pending, a follower's commit gets its own wording, and its append is left out.
   */
  private recordLogChange(now: Observation, oldState: KnownNodeState): void {
    const { node, line, role, commitIndex = 0, lastIndex = 0 } = now;
    const { states } = this;

    if (commitIndex > (oldState.commitIndex ?? 0)) {
      let wording: EventDescription | undefined = this.pendingCommit;
      if (role === 'leader') wording = { node, says: `${node} commits up to ${commitIndex}` };
      wording ??= { node, says: `${node} learns that ${commitIndex} is committed` };
      this.pendingCommit = { ...wording, line, states };
      this.pendingAppend = undefined;
    } else if (lastIndex > (oldState.lastIndex ?? 0)) {
      const says = `The log of ${node} grows to ${lastIndex}, but ${node} commits only up to ${commitIndex}`;
      const wording =
        role === 'leader' ? { node, says, uncommitted: lastIndex } : this.pendingAppend;
      if (wording) this.pendingAppend = { ...wording, line, states };
    }
  }

  /**
   * Notices that a node has restarted, or that a partition has healed, and returns that event. A
   * restart also reveals a crash, which is inserted at the node's last line before it.
   */
  private recordRecovery(
    { node, line, event, message }: Observation,
    before: Observation | undefined,
  ): EventDescription | undefined {
    // A 'start' event has no term and is skipped, so a restart shows at the event after it.
    const hasRunBefore = this.states.has(node);
    if (before?.event === 'start' && hasRunBefore) {
      const crashLine = this.lastLines.get(node) ?? line;
      this.insertByLine({ line: crashLine, node, says: `${node} crashes`, fault: 'crash' });
      return { says: `${node} restarts`, fault: 'restart' };
    }

    const { partition } = this;
    if (!partition || event !== 'receive' || !message) return undefined;
    // A node that joined after the split counts as being on the first side, which is the leader's.
    const sideOf = (id: NodeId) => partition.find((side) => side.includes(id)) ?? partition[0];
    if (sideOf(message.from) === sideOf(message.to)) return undefined;
    this.partition = undefined;
    return { says: 'The network heals', fault: 'heal' };
  }

  /** A partition shows only when a node stands for election because of it. */
  private recordPartition(candidate: NodeId, timeline: LeadershipTimeline): void {
    const split = timeline.findPartitionBefore(candidate);
    if (!split || this.partition) return;
    this.partition = split.sides;
    this.insertByLine({ line: split.line, says: 'The network splits', fault: split.sides });
  }

  private append(event: KeyEvent): void {
    this.keyEvents.push(event);
    if (this.keyEvents.length <= 2 * trimCount) return;
    const dropped = this.keyEvents.splice(0, trimCount);
    this.initial = dropped.findLast(({ states }) => states)?.states ?? this.initial;
  }

  /** Adds an event that was noticed only after later ones. */
  private insertByLine(event: KeyEvent): void {
    this.flushLogChanges();
    const position = this.keyEvents.findLastIndex(({ line }) => line <= event.line) + 1;
    this.keyEvents.splice(position, 0, event);
  }
}

const stateFields = [
  'role',
  'currentTerm',
  'votedFor',
  'commitIndex',
  'lastIndex',
  'configuration',
] as const;

function stateOf(observation: Observation): KnownNodeState {
  const { role, currentTerm, votedFor, commitIndex, lastIndex, configuration } = observation;
  return { role, currentTerm, votedFor, commitIndex, lastIndex, configuration };
}

/** Describes what a node does, if that is a key event. */
function describeEvent(
  now: Observation,
  before: Observation | undefined,
  oldState: KnownNodeState | undefined,
  { logs }: LogCheckContext,
  timeline: LeadershipTimeline,
): EventDescription | undefined {
  const { node, role, event, message, configuration } = now;
  if (event === 'send' && message?.type === 'RequestVoteReply' && message.to !== node) {
    if (!message.voteGranted) return undefined;
    return { says: `${node} votes for ${message.to}`, votesFor: message.to };
  }

  const received = before?.event === 'receive' ? before.message : undefined;
  const roleChange = describeRoleChange(now, oldState, received, timeline);
  if (roleChange) return roleChange;

  const oldConfiguration = oldState?.configuration;
  const haveVotersChanged = configuration && oldConfiguration && configuration !== oldConfiguration;
  if (role === 'leader' && haveVotersChanged) {
    const voters = configuration.map((group) => group.join(' ')).join(' and ');
    return { says: `The voters are now ${voters}` };
  }

  const firstReplaced = findFirstReplacedIndex(logs.previousLog, logs.of(node));
  if (firstReplaced === undefined) return undefined;
  const leader = received?.from ?? 'the leader';
  return { says: `${node} replaces its entries from ${firstReplaced} on with those of ${leader}` };
}

/** `received` is the message that the node has just handled, if any. */
function describeRoleChange(
  { node, role, currentTerm: term }: Observation,
  oldState: KnownNodeState | undefined,
  received: Observation['message'],
  timeline: LeadershipTimeline,
): EventDescription | undefined {
  const oldRole = oldState?.role;
  if (role === 'candidate' && (oldRole !== 'candidate' || oldState?.currentTerm !== term)) {
    return { says: `${node} stands for election in term ${term}` };
  }
  if (role === 'leader' && oldRole !== 'leader') {
    const electedBy = received?.type === 'RequestVoteReply' ? received.from : undefined;
    return { says: `${node} becomes leader of term ${term}`, electedBy };
  }
  if (role !== 'leader' && oldRole === 'leader') {
    return { says: timeline.describeLeadershipEnd(node) };
  }
  if (role === 'follower' && oldRole === 'candidate' && received && isFromLeader(received)) {
    return { says: `${node} hears from ${received.from} and follows it` };
  }
  return undefined;
}
