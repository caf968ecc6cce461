// Shrinks a run that violates a property (an invariant of Raft) to a short counterexample. A run is
// a list of "acts", such as delivering a message or crashing a node. This is delta debugging
// (Zeller and Hildebrandt, 2002): it removes ever smaller chunks of acts, then nodes, then pairs of
// acts. Unless the budget runs out first, no single act of the result can be left out.

import type { Start } from '../cluster/cluster.ts';
import type { Violation } from '../checks/property.ts';
import type { RunOptions } from '../cluster/run.ts';
import { Run } from '../cluster/run.ts';
import type { Act, Step } from '../cluster/step.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';

/** What a replay needs: the node's code, the cluster, and the properties to check. */
export interface ReplaySetup extends Pick<RunOptions, 'nodes' | 'start' | 'properties'> {
  readonly node: RaftNode;
  /** A correct node. A shorter run is rejected if this node violates a property in it, too. */
  readonly correct?: RaftNode;
  /** True once the caller's budget is used up. The attempt under way is then discarded. */
  readonly isSpent?: () => boolean;
}

/** A run as plain data, from which it can be replayed. */
export interface Schedule {
  readonly nodes: readonly NodeId[];
  /** What is on the disks at the start. By default, they are empty. */
  readonly start?: Start;
  readonly acts: readonly Act[];
}

export interface ViolatingSchedule extends Schedule {
  readonly violation: Violation;
}

/**
 * An act, and the act that sent its message. An act names a message by an address such as "the
 * second RequestVote from A to B", which shifts when earlier acts are removed. With its `source`,
 * the same message can still be found. Without a source, the address is used.
 */
interface TracedAct {
  readonly act: Act;
  readonly source?: TracedAct;
}

/** A smaller cluster would tell the reader less. */
const minNodes = 3;

/** After replaying this many acts in all, the shortening settles for its best run so far. */
const maxReplayedActs = 300_000;

/** Pairs of acts are tried only in runs up to this length. */
const maxLengthForPairs = 40;

/** Plays acts up to the first violation, and skips any act that is impossible. */
export function runActs(setup: ReplaySetup, acts: readonly Act[]): Run {
  const run = new Run(setup.node, setup);
  for (const act of acts) {
    run.attempt(act);
    if (run.violation) break;
  }
  return run;
}

/** Removes needless acts and nodes. Throws if the given acts don't violate `property`. */
export function shortenViolatingRun(
  setup: ReplaySetup,
  acts: readonly Act[],
  property: string,
): ViolatingSchedule {
  return new Shortening(setup, acts, property).run();
}

/** Like `runActs`, but returns the acts that were possible, each with its source in this run. */
function replayTraced(
  setup: ReplaySetup,
  tracedActs: readonly TracedAct[],
): { tracedActs: TracedAct[]; violation?: Violation } {
  const run = new Run(setup.node, setup);
  const { cluster } = run;
  const replayed: TracedAct[] = [];
  // The replay makes a new `TracedAct` for each given one. The given acts' sources still point to
  // given acts, so this map translates them.
  const replayedByOriginal = new Map<TracedAct, TracedAct>();
  // For each message in this run, the replayed act that sent or duplicated it.
  const sourceByMessageId = new Map<number, TracedAct>();

  const attempt = ({ act, source }: TracedAct): Step | undefined => {
    if (!source || !('message' in act)) return run.attempt(act);

    // Find the message that the same act has sent in this run. If there is none, skip the act.
    const replayedSource = replayedByOriginal.get(source);
    const { type, from, to } = act.message;
    const envelope = cluster.inFlight.find(
      ({ id, message }) =>
        sourceByMessageId.get(id) === replayedSource &&
        message.type === type &&
        message.from === from &&
        message.to === to,
    );
    return envelope && run.attempt({ ...act, message: cluster.addressOf(envelope) });
  };

  for (const traced of tracedActs) {
    const step = attempt(traced);
    if (!step) continue;

    // `envelope` is the message that the step delivered, dropped, or duplicated (as `copy`).
    const source = step.envelope && sourceByMessageId.get(step.envelope.id);
    const current: TracedAct = { act: step.act, ...(source && { source }) };
    replayed.push(current);
    replayedByOriginal.set(traced, current);
    for (const { id } of step.sent ?? []) sourceByMessageId.set(id, current);
    if (step.copy) sourceByMessageId.set(step.copy.id, current);
    if (run.violation) return { tracedActs: replayed, violation: run.violation };
  }
  return { tracedActs: replayed };
}

/** Holds the shortest failing run so far, and tries to remove more from it. */
class Shortening {
  private setup: ReplaySetup;
  private tracedActs: readonly TracedAct[] = [];
  private violation: Violation | undefined;
  private replayedActCount = 0;
  private readonly property: string;

  constructor(setup: ReplaySetup, acts: readonly Act[], property: string) {
    this.setup = setup;
    this.property = property;
    if (!this.tryCandidate(setup, withoutSources(acts))) {
      throw new Error(`the run to be shortened does not violate ${property}`);
    }
  }

  run(): ViolatingSchedule {
    this.dropChunks();
    // A given start state was made for this set of nodes.
    if (!this.setup.start) this.dropNodes();
    this.dropSingles();
    while (this.dropPair()) this.dropSingles();

    if (!this.violation) throw new Error('a shortened run still goes wrong');
    const { nodes } = this.setup;
    return { nodes, acts: this.tracedActs.map(({ act }) => act), violation: this.violation };
  }

  private get isOutOfBudget(): boolean {
    return this.replayedActCount > maxReplayedActs || this.setup.isSpent?.() === true;
  }

  /** Adopts a candidate run if it still violates the property, and returns whether it did. */
  private tryCandidate(setup: ReplaySetup, tracedActs: readonly TracedAct[]): boolean {
    try {
      return !this.isOutOfBudget && this.adoptIfViolating(setup, tracedActs);
    } catch (error) {
      // A node whose budget is spent can't even start. The best run so far is still valid.
      if (setup.isSpent?.()) return false;
      throw error;
    }
  }

  private adoptIfViolating(setup: ReplaySetup, tracedActs: readonly TracedAct[]): boolean {
    this.replayedActCount += tracedActs.length;

    // Most candidates are rejected, so first replay with only the wanted property. That takes a
    // third of the time.
    const properties = setup.properties?.filter(({ name }) => name === this.property) ?? [];
    if (!replayTraced({ ...setup, properties }, tracedActs).violation) return false;

    // Then replay with all properties, because another one may be violated first.
    const { tracedActs: replayed, violation } = replayTraced(setup, tracedActs);
    if (violation?.property !== this.property) return false;

    if (setup.correct) {
      const acts = withoutSources(replayed.map(({ act }) => act));
      if (replayTraced({ ...setup, node: setup.correct }, acts).violation) return false;
    }
    if (setup.isSpent?.()) return false;

    this.setup = setup;
    this.tracedActs = replayed;
    this.violation = violation;
    return true;
  }

  /** Tries a subset of the acts. It finds messages by their sources, or else by their addresses. */
  private tryKeeping(isKept: (traced: TracedAct, position: number) => boolean): boolean {
    const kept = this.tracedActs.filter(isKept);
    return (
      this.tryCandidate(this.setup, kept) ||
      this.tryCandidate(this.setup, withoutSources(kept.map(({ act }) => act)))
    );
  }

  /** Removes chunks from back to front: halves, then quarters, and so on, down to single acts. */
  private dropChunks(): void {
    for (let size = this.tracedActs.length >> 1; size > 1 && !this.isOutOfBudget; size >>= 1) {
      let end = this.tracedActs.length;
      while (end > 0) {
        const start = end - size;
        const kept = this.tracedActs.filter((_, position) => position < start || position >= end);
        this.tryCandidate(this.setup, kept);
        end = Math.min(start, this.tracedActs.length);
      }
    }
    this.dropSingles();
  }

  /** Leaves out single acts until each of the others is needed. */
  private dropSingles(): void {
    let lengthBefore: number;
    do {
      lengthBefore = this.tracedActs.length;
      let dropAt = lengthBefore - 1;
      while (dropAt >= 0 && !this.isOutOfBudget) {
        this.tryKeeping((_, position) => position !== dropAt);
        // Removing one act can make later acts impossible, so the run may shrink by more than one.
        dropAt = Math.min(dropAt, this.tracedActs.length) - 1;
      }
    } while (this.tracedActs.length < lengthBefore);
  }

  /** Leaves out two acts at once if possible, such as sending a message and losing it. */
  private dropPair(): boolean {
    const { length } = this.tracedActs;
    if (length > maxLengthForPairs) return false;
    for (let second = length - 1; second > 0; second--) {
      for (let first = second - 1; first >= 0; first--) {
        if (this.tryKeeping((_, position) => position !== first && position !== second)) {
          return true;
        }
      }
    }
    return false;
  }

  private dropNodes(): void {
    for (const node of [...this.setup.nodes].reverse()) {
      if (this.setup.nodes.length <= minNodes) return;
      const remaining = this.setup.nodes.filter((name) => name !== node);
      const tracedActs = this.tracedActs.flatMap((traced) => withoutNode(traced, node));
      if (this.tryCandidate({ ...this.setup, nodes: remaining }, tracedActs)) this.dropChunks();
    }
  }
}

const withoutSources = (acts: readonly Act[]): readonly TracedAct[] => acts.map((act) => ({ act }));

/** Adapts an act to a cluster without `node`. The result is empty if the act needs that node. */
function withoutNode(traced: TracedAct, node: NodeId): TracedAct[] {
  const { act } = traced;
  if (act.type === 'partition') {
    const groups = act.groups.map((group) => group.filter((name) => name !== node));
    return [{ act: { ...act, groups } }];
  }

  return involvesNode(act, node) ? [] : [traced];
}

function involvesNode(act: Act, node: NodeId): boolean {
  if ('node' in act && act.node === node) return true;
  if ('message' in act) return act.message.from === node || act.message.to === node;

  // An act on a link, such as cutting it, names the link's two ends itself.
  return ('from' in act && act.from === node) || ('to' in act && act.to === node);
}
