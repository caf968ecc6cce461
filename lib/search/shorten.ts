// Shortens a run that goes wrong: leaves out large pieces first, then single acts and pairs of them (delta debugging,
// Zeller and Hildebrandt 2002), then nodes. No act of the result can be left out.

import type { Start } from '../cluster/cluster.ts';
import type { Violation } from '../checks/property.ts';
import type { RunOptions } from '../cluster/run.ts';
import { Run } from '../cluster/run.ts';
import type { Act, Step } from '../cluster/step.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';

/** Which nodes act, from which states, and what must hold. */
export interface ReplaySetup extends Pick<RunOptions, 'nodes' | 'start' | 'properties'> {
  readonly node: RaftNode;
  /** A correct node, which must not go wrong in the shortened run. */
  readonly correct?: RaftNode;
  /** Ends the shortening with what it has reached. An attempt during which this becomes true does not count. */
  readonly isSpent?: () => boolean;
}

export interface Schedule {
  readonly nodes: readonly NodeId[];
  /** What is on the disks at the start; nothing if not given. */
  readonly start?: Start;
  readonly acts: readonly Act[];
}

export interface ViolatingSchedule extends Schedule {
  readonly violation: Violation;
}

/**
 * An act, and the move that sent its message. This way, a message stays the same if older ones are left out. Without a
 * source, its address counts.
 */
interface TracedAct {
  readonly act: Act;
  readonly source?: TracedAct;
}

/** A smaller cluster would tell the reader less. */
const fewestNodes = 3;

/** Shortening a run ends after this many acts, with what it has reached by then. */
const mostActs = 300_000;

/** Pairs of acts are tried only in runs up to this length. */
const longestForPairs = 40;

/** Carries out the acts that are possible, up to the first violation. */
export function runActs(setting: ReplaySetup, acts: readonly Act[]): Run {
  const run = new Run(setting.node, setting);
  for (const act of acts) {
    run.attempt(act);
    if (run.violation) break;
  }
  return run;
}

/** The run without the acts and the nodes that it does not need. Throws if these acts do not violate the property. */
export function shortenViolatingRun(
  setting: ReplaySetup,
  acts: readonly Act[],
  property: string,
): ViolatingSchedule {
  return new Shortening(setting, acts, property).run();
}

/** Carries out the moves that are possible, up to the first violation. Each message of the result has its source. */
function follow(
  setting: ReplaySetup,
  moves: readonly TracedAct[],
): { moves: TracedAct[]; violation?: Violation } {
  const run = new Run(setting.node, setting);
  const { cluster } = run;
  const done: TracedAct[] = [];
  /** What each of the given moves has become in this run. */
  const renewed = new Map<TracedAct, TracedAct>();
  const senders = new Map<number, TracedAct>();
  const attempt = ({ act, source }: TracedAct): Step | undefined => {
    if (!source || !('message' in act)) return run.attempt(act);
    const { type, from, to } = act.message;
    const envelope = cluster.inFlight.find(
      ({ id, message }) =>
        senders.get(id) === renewed.get(source) &&
        message.type === type &&
        message.from === from &&
        message.to === to,
    );
    return envelope && run.attempt({ ...act, message: cluster.addressOf(envelope) });
  };
  for (const move of moves) {
    const step = attempt(move);
    if (!step) continue;
    const source = step.envelope && senders.get(step.envelope.id);
    const now: TracedAct = { act: step.act, ...(source && { source }) };
    done.push(now);
    renewed.set(move, now);
    for (const { id } of step.sent ?? []) senders.set(id, now);
    if (step.copy) senders.set(step.copy.id, now);
    if (run.violation) return { moves: done, violation: run.violation };
  }
  return { moves: done };
}

class Shortening {
  private setting: ReplaySetup;
  private moves: readonly TracedAct[] = [];
  private violation: Violation | undefined;
  private acts = 0;
  private readonly property: string;

  constructor(setting: ReplaySetup, acts: readonly Act[], property: string) {
    this.setting = setting;
    this.property = property;
    if (!this.accept(setting, literally(acts))) {
      throw new Error(`the run to be shortened does not violate ${property}`);
    }
  }

  run(): ViolatingSchedule {
    this.dropPieces();
    if (!this.setting.start) this.dropNodes();
    do this.dropSingles();
    while (this.dropPair());
    if (!this.violation) throw new Error('a shortened run still goes wrong');
    const { nodes } = this.setting;
    return { nodes, acts: this.moves.map(({ act }) => act), violation: this.violation };
  }

  private get isOver(): boolean {
    return this.acts > mostActs || this.setting.isSpent?.() === true;
  }

  /** Keeps the moves if they still violate the property. Returns whether they do. */
  private accept(setting: ReplaySetup, moves: readonly TracedAct[]): boolean {
    try {
      return !this.isOver && this.attempt(setting, moves);
    } catch (error) {
      // A node whose budget is spent cannot even start. What has been reached still holds.
      if (setting.isSpent?.()) return false;
      throw error;
    }
  }

  private attempt(setting: ReplaySetup, moves: readonly TracedAct[]): boolean {
    this.acts += moves.length;
    // Most attempts fail, and that one property is checked in a third of the time that all of them take.
    const properties = setting.properties?.filter(({ name }) => name === this.property) ?? [];
    if (!follow({ ...setting, properties }, moves).violation) return false;
    const { moves: done, violation } = follow(setting, moves);
    if (violation?.property !== this.property) return false;
    const { correct: node } = setting;
    if (node && follow({ ...setting, node }, literally(done.map(({ act }) => act))).violation) {
      return false;
    }
    if (setting.isSpent?.()) return false;
    this.setting = setting;
    this.moves = done;
    this.violation = violation;
    return true;
  }

  /** Tries without some moves: with each message known by its sender, and then by its address. */
  private dropped(isKept: (move: TracedAct, place: number) => boolean): boolean {
    const kept = this.moves.filter(isKept);
    return (
      this.accept(this.setting, kept) ||
      this.accept(this.setting, literally(kept.map(({ act }) => act)))
    );
  }

  private dropPieces(): void {
    for (let size = this.moves.length >> 1; size > 1 && !this.isOver; size >>= 1) {
      for (let end = this.moves.length; end > 0; end = Math.min(end - size, this.moves.length)) {
        const start = end - size;
        this.accept(
          this.setting,
          this.moves.filter((_, place) => place < start || place >= end),
        );
      }
    }
    this.dropSingles();
  }

  /** Leaves out single acts until each of the others is needed. */
  private dropSingles(): void {
    let before: number;
    do {
      before = this.moves.length;
      for (let at = before - 1; at >= 0 && !this.isOver; at = Math.min(at, this.moves.length) - 1) {
        this.dropped((_, place) => place !== at);
      }
    } while (this.moves.length < before);
  }

  /** Leaves out two acts at once if possible, such as sending a message and losing it. */
  private dropPair(): boolean {
    const { length } = this.moves;
    if (length > longestForPairs) return false;
    for (let second = length - 1; second > 0; second--) {
      for (let first = second - 1; first >= 0; first--) {
        if (this.dropped((_, place) => place !== first && place !== second)) return true;
      }
    }
    return false;
  }

  /** Leaves out nodes. */
  private dropNodes(): void {
    for (const node of [...this.setting.nodes].reverse()) {
      if (this.setting.nodes.length <= fewestNodes) return;
      const names = this.setting.nodes.filter((name) => name !== node);
      const moves = this.moves.flatMap((move) => withoutNode(move, node));
      if (this.accept({ ...this.setting, nodes: names }, moves)) this.dropPieces();
    }
  }
}

const literally = (acts: readonly Act[]): readonly TracedAct[] => acts.map((act) => ({ act }));

/** The move without a node; none if it was about that node. */
function withoutNode(move: TracedAct, node: NodeId): TracedAct[] {
  const { act } = move;
  if (act.type === 'partition') {
    const groups = act.groups.map((group) => group.filter((name) => name !== node));
    return [{ act: { ...act, groups } }];
  }
  const { from, to } = 'message' in act ? act.message : { from: undefined, to: undefined, ...act };
  const isAbout = from === node || to === node || ('node' in act && act.node === node);
  return isAbout ? [] : [move];
}
