// Picks from a log what its story is about, so that thousands of events become a few scenes: who stood for election, who voted,
// who led, what was committed, and what failed.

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
  /** The nodes right after it; as before if it changes none. */
  readonly states?: KnownNodeStates;
  /** The last entry of a leader that has not committed it yet. */
  readonly uncommitted?: number;
  /** Who asked for the vote that the node gives. */
  readonly votesFor?: NodeId;
  /** Whose vote makes the node leader. */
  readonly electedBy?: NodeId | undefined;
  /** How the network or a node fails or recovers. */
  readonly fault?: 'crash' | 'restart' | 'heal' | readonly (readonly NodeId[])[];
}

/** Of a longer story, only the end is told. */
const maxScenes = 300;

export class KeyEventCollector {
  /** In the order of the log. */
  keyEvents: KeyEvent[] = [];
  /** The nodes before the first scene. */
  initial: KnownNodeStates = new Map();
  private states: KnownNodeStates = new Map();
  /** What has happened to the logs since the last scene. */
  private committed: KeyEvent | undefined;
  private grown: KeyEvent | undefined;
  private readonly lastSeen = new Map<NodeId, number>();
  /** The sides of the network while it is split. */
  private sides: readonly (readonly NodeId[])[] | undefined;

  see(
    now: Observation,
    before: Observation | undefined,
    seen: LogCheckContext,
    timeline: LeadershipTimeline,
  ): void {
    const { node, line, currentTerm } = now;
    if (currentTerm === undefined) return;
    const last = this.states.get(node);
    const scene = this.faultIn(now, before) ?? sceneIn(now, before, last, seen, timeline);
    if (scene) {
      const split = now.role === 'candidate' ? timeline.findPartitionBefore(node) : undefined;
      if (split) this.split(split.line, split.sides);
      this.flushLogChanges();
    }
    const state = { ...knownOf(now), ...(scene?.votesFor && { votedFor: scene.votesFor }) };
    if (!last || fields.some((field) => last[field] !== state[field])) {
      this.states = new Map([...this.states, [node, state]]);
      if (this.keyEvents.length === 0 && !last) this.initial = this.states;
      if (last && !scene) this.follow(now, last);
    }
    if (scene) this.add({ line, node, states: this.states, ...scene });
    this.lastSeen.set(node, line);
  }

  /** Tells what has happened to the logs since the last scene. */
  flushLogChanges(): void {
    if (this.committed) this.add(this.committed);
    // It is worth telling that a log has grown only if its leader never commits that.
    const { node, states } = this.committed ?? {};
    const { commitIndex = 0 } = states?.get(node ?? '') ?? {};
    this.keyEvents = this.keyEvents.filter(
      (each) => each.node !== node || (each.uncommitted ?? Infinity) > commitIndex,
    );
    if (this.grown) this.add(this.grown);
    this.committed = undefined;
    this.grown = undefined;
  }

  /** Notes that a log has grown, or that more is committed. */
  private follow(
    { node, line, role, commitIndex = 0, lastIndex = 0 }: Observation,
    last: KnownNodeState,
  ) {
    const { states } = this;
    if (commitIndex > (last.commitIndex ?? 0)) {
      const says = role === 'leader' ? `${node} commits up to ${commitIndex}` : undefined;
      const known = this.committed ?? {
        node,
        says: `${node} learns that ${commitIndex} is committed`,
      };
      this.committed = { ...known, line, states, ...(says !== undefined && { node, says }) };
      this.grown = undefined;
    } else if (lastIndex > (last.lastIndex ?? 0)) {
      const says = `The log of ${node} grows to ${lastIndex}, but ${node} commits only up to ${commitIndex}`;
      const known = role === 'leader' ? { node, says, uncommitted: lastIndex } : this.grown;
      if (known) this.grown = { ...known, line, states };
    }
  }

  private faultIn(
    { node, line, event, message }: Observation,
    before: Observation | undefined,
  ): Omit<KeyEvent, 'line'> | undefined {
    if (before?.event === 'start' && this.states.has(node)) {
      const crashedAt = this.lastSeen.get(node) ?? line;
      this.insert({ line: crashedAt, node, says: `${node} crashes`, fault: 'crash' });
      return { says: `${node} restarts`, fault: 'restart' };
    }
    const sideOf = (id: NodeId) => this.sides?.find((side) => side.includes(id)) ?? this.sides?.[0];
    if (event !== 'receive' || !message || sideOf(message.from) === sideOf(message.to)) {
      return undefined;
    }
    this.sides = undefined;
    return { says: 'The network heals', fault: 'heal' };
  }

  private add(scene: KeyEvent): void {
    this.keyEvents.push(scene);
    if (this.keyEvents.length <= 2 * maxScenes) return;
    const dropped = this.keyEvents.splice(0, maxScenes);
    this.initial = dropped.findLast(({ states }) => states)?.states ?? this.initial;
  }

  /** Adds a scene that is noticed only later. */
  private insert(scene: KeyEvent): void {
    this.flushLogChanges();
    this.keyEvents.splice(
      this.keyEvents.findLastIndex(({ line }) => line <= scene.line) + 1,
      0,
      scene,
    );
  }

  /** A network that is split shows only when a node stands for election because of it. */
  private split(line: number, sides: readonly (readonly NodeId[])[]): void {
    if (this.sides) return;
    this.sides = sides;
    this.insert({ line, says: 'The network splits', fault: sides });
  }
}

const fields = [
  'role',
  'currentTerm',
  'votedFor',
  'commitIndex',
  'lastIndex',
  'configuration',
] as const;

const knownOf = ({
  role,
  currentTerm,
  votedFor,
  commitIndex,
  lastIndex,
  configuration,
}: Observation): KnownNodeState => ({
  role,
  currentTerm,
  votedFor,
  commitIndex,
  lastIndex,
  configuration,
});

/** What a node does that belongs to the story. */
function sceneIn(
  now: Observation,
  before: Observation | undefined,
  last: KnownNodeState | undefined,
  { logs }: LogCheckContext,
  timeline: LeadershipTimeline,
): Omit<KeyEvent, 'line'> | undefined {
  const { node, role, currentTerm: term, event, message, configuration } = now;
  const cause = before?.event === 'receive' ? before.message : undefined;
  if (event === 'send' && message?.type === 'RequestVoteReply' && message.to !== node) {
    return message.voteGranted
      ? { says: `${node} votes for ${message.to}`, votesFor: message.to }
      : undefined;
  }
  if (role === 'candidate' && (last?.role !== 'candidate' || last.currentTerm !== term)) {
    return { says: `${node} stands for election in term ${term}` };
  }
  if (role === 'leader' && last?.role !== 'leader') {
    const electedBy = cause?.type === 'RequestVoteReply' ? cause.from : undefined;
    const says = `${node} becomes leader of term ${term}`;
    return { says, electedBy };
  }
  if (role !== 'leader' && last?.role === 'leader') {
    return { says: timeline.describeLeadershipEnd(node) };
  }
  if (role === 'follower' && last?.role === 'candidate' && cause && isFromLeader(cause)) {
    return { says: `${node} hears from ${cause.from} and follows it` };
  }
  if (
    role === 'leader' &&
    configuration &&
    last?.configuration &&
    configuration !== last.configuration
  ) {
    return {
      says: `The voters are now ${configuration.map((each) => each.join(' ')).join(' and ')}`,
    };
  }
  const from = findFirstReplacedIndex(logs.before, logs.of(node));
  if (from === undefined) return undefined;
  return {
    says: `${node} replaces its entries from ${from} on with those of ${cause?.from ?? 'the leader'}`,
  };
}
