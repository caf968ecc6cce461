// Defines a property: a condition that is checked after every step of a simulated run. Most state a
// safety invariant or a rule of the paper. There are two ways to write one:
// - `everyStep` checks each step as it comes. An exhaustive search, which explores every reachable
//   state instead of one run, starts such a property anew for each step, so it remembers nothing.
// - `claimsAgree` lists what each step claims ("A leads term 2"), and no two claims may contradict
//   each other. An exhaustive search remembers claims, so use this across nodes or a whole run.
//
// A property sees only steps that happened, and can't ask a node what it would do. If a mistake
// shows only in a rare situation, a run in lib/trials sets that situation up. Liveness is tested
// there, too, as goals with deadlines.

import type { Effect, NodeEvent, NodeId, NodeState, TimerName } from '../node/contract.ts';
import type { Disk } from '../node/disk.ts';

/** What one node did in one step, as properties see it. */
export interface NodeStep {
  /** The step's number, counted from 1. Step 0 is the start of the run. */
  readonly step: number;
  readonly node: NodeId;
  /** The state of the node after the step. */
  readonly state: NodeState;
  /** The event that the node handled. Absent if it crashed during the step. */
  readonly event?: NodeEvent | undefined;
  /**
   * Where the handled message came from, if it was sent during the run. A property that reads this
   * or `contact` must set `needsHistory`.
   */
  readonly received?: MessageOrigin | undefined;
  /** Whether the node had recently heard from a leader, before the step. See `needsHistory`. */
  readonly contact?: LeaderContact | undefined;
  /** The event that the node was handling when it crashed. */
  readonly interrupted?: NodeEvent | undefined;
  /** The step's effects, up to the crash if there was one. Check them against `lost ?? state`. */
  readonly effects?: readonly Effect[] | undefined;
  /** The state that the node would have reached if it had not crashed during the step. */
  readonly lost?: NodeState | undefined;
  /** Its disk before and after the step. */
  readonly diskBefore?: Disk | undefined;
  readonly diskAfter?: Disk | undefined;
  /** True when the node has just restarted after a crash. */
  readonly restarted?: boolean | undefined;
  /** Whether one of its timers is running after the step. */
  readonly isRunning?: ((timer: TimerName) => boolean) | undefined;
}

/** Where a message came from: its sender's state right after the step that sent it. */
export interface MessageOrigin {
  readonly sender: NodeState;
  /** If the message is an RPC reply: the requester's state when it sent the request. */
  readonly asked?: NodeState;
  /** The event that the sender handled in the sending step, and its state before that step. */
  readonly handled?: NodeEvent | undefined;
  readonly senderBefore?: NodeState | undefined;
}

export interface LeaderContact {
  /** The node may have heard from a leader since its last election or contact timeout. */
  readonly hears: boolean;
  /** It has certainly heard from the leader of its term since then. */
  readonly follows: boolean;
}

/**
 * Something that was true at a step, as a sentence. A faulty node may send other values than it
 * holds. So for a value from `received.sender`, write "B was in term 2 when it sent this", and not
 * "the message has term 2".
 */
export interface Fact {
  readonly step: number;
  readonly says: string;
}

/** Two sentences that show a violation. A plain string is about the current step. */
export type Contradiction = readonly [earlier: string | Fact, later: string];

export interface Violation {
  /** The name of the violated property. */
  readonly property: string;
  readonly paper: string;
  readonly earlier: Fact;
  readonly later: Fact;
}

/**
 * Checks one step after another, and returns a contradiction if the step violates the property.
 * `before` is the previous step of the same node.
 */
export type Watch = (now: NodeStep, before: NodeStep | undefined) => Contradiction | undefined;

export interface Property {
  readonly name: string;
  /** Where the paper or the dissertation states the property, such as `§5.2`. */
  readonly paper: string;
  /** The property as a sentence for people. */
  readonly says: string;
  /** True if the pictures of a violation must show the disks, even in a run without a crash. */
  readonly isAboutDisks?: true;
  /** Starts watching a run. */
  watch(): Watch;
  /** True if the property reads `received` or `contact`. Tracking them costs time and memory. */
  readonly needsHistory?: true;
  /**
   * What an exhaustive search must remember of earlier steps. Without it, the search judges each
   * step only together with the previous step of the same node.
   */
  readonly remembers?: ClaimInvariant;
}

/** A fact that a step establishes, as a key and a value. It stays true for the rest of the run. */
export interface Claim {
  /** The key, such as `the leader of term 2`. */
  readonly about: string;
  /** The value, such as `A`. */
  readonly is: string;
  /** The claim as a sentence: `A leads term 2`. */
  readonly says: string;
}

interface Conflict<F extends Claim = Claim> {
  /** The known claim that the new claim contradicts. */
  readonly by: F;
  /** Sentences that replace the `says` of the known claim and of the new one in the report. */
  readonly earlier?: string;
  readonly later?: string;
}

/** An invariant over a whole run, stated as claims that must not contradict each other. */
interface ClaimInvariant<F extends Claim = Claim> {
  /** Lists the claims that a step establishes. */
  shows(now: NodeStep, before: NodeStep | undefined): readonly F[];
  /**
   * Finds a known claim that a new claim contradicts. By default, two claims contradict each other
   * if they have the same `about` and a different `is`, such as two leaders of term 2.
   */
  contradicted?(known: readonly F[], claim: F): Conflict<F> | undefined;
  /** Returns sentences that replace the `says` of two claims that conflict by that default. */
  contrast?(known: F, claim: F): readonly [earlier: string, later: string];
  /**
   * True if a search may forget the claims that the node's state stops showing in this step. That
   * shrinks the state space.
   */
  forgets?(now: NodeStep, before: NodeStep): boolean;
}

type Description = Pick<Property, 'name' | 'paper' | 'says'>;

/** Makes a property that holds as long as no two claims of a run contradict each other. */
export function claimsAgree<F extends Claim>(
  definition: Description & ClaimInvariant<F>,
): Property {
  const { name, paper, says } = definition;
  return { name, paper, says, remembers: definition, watch: () => watchClaims(definition) };
}

function watchClaims<F extends Claim>({ shows, contradicted, contrast }: ClaimInvariant<F>): Watch {
  const known = new Map<string, { readonly step: number; readonly claim: F }>();
  /** The claims in `known`, cached until it changes. */
  let claims: readonly F[] | undefined;

  const findConflict = (claim: F): Conflict<F> | undefined => {
    if (contradicted) {
      claims ??= [...known.values()].map((each) => each.claim);
      return contradicted(claims, claim);
    }

    const knownClaim = known.get(claim.about)?.claim;
    if (!knownClaim || knownClaim.is === claim.is) return undefined;
    const [earlier, later] = contrast?.(knownClaim, claim) ?? [knownClaim.says, claim.says];
    return { by: knownClaim, earlier, later };
  };

  return (now, before) => {
    const { step } = now;
    for (const claim of shows(now, before)) {
      const conflict = findConflict(claim);
      if (conflict) {
        const earlierStep = known.get(conflict.by.about)?.step ?? step;
        const earlier = { step: earlierStep, says: conflict.earlier ?? conflict.by.says };
        return [earlier, conflict.later ?? claim.says];
      }

      // A repeated claim keeps the step that first made it.
      if (known.get(claim.about)?.claim.is === claim.is) continue;
      known.set(claim.about, { step, claim });
      claims = undefined;
    }
    return undefined;
  };
}

/**
 * A property has either `breaks`, which is stateless, or `watch`, which makes a closure for each
 * run. It needs the closure to remember more than the node's previous step.
 */
type StepCheck =
  | { readonly breaks: Watch; readonly watch?: never }
  | { readonly watch: () => Watch; readonly breaks?: never };

/** Makes a property from a function that checks one step at a time. */
export const everyStep = ({
  breaks,
  watch,
  ...description
}: Description & Pick<Property, 'needsHistory' | 'isAboutDisks'> & StepCheck): Property => ({
  ...description,
  watch: breaks ? () => breaks : watch,
});

/**
 * Checks only restarts and completed steps, which have an `event`. It skips crashes and the start
 * of the run. Unlike a `Watch`, `judge` gets the node's previous state, and not its previous step.
 */
export const unlessCrashed =
  (judge: (now: NodeStep, before: NodeState) => Contradiction | undefined): Watch =>
  (now, before) =>
    before && (now.restarted || now.event) ? judge(now, before.state) : undefined;

/** The two facts of a violation, or only the later fact if it repeats the earlier one. */
export const listViolationFacts = ({ earlier, later }: Violation) =>
  later.says.includes(earlier.says) ? [later] : [earlier, later];

/** The facts of a violation as sentences, worded as if the violating step were now. */
export function describeViolationFacts(violation: Violation): string {
  // Only a plain word is capitalized. A command or a field (x=1, matchIndex) keeps its spelling.
  const capitalize = (word: string) => word.charAt(0).toUpperCase() + word.slice(1);
  return `${joinFacts(violation).replace(/^[a-z]+ /, capitalize)}.`;
}

function joinFacts(violation: Violation): string {
  const { earlier, later } = violation;
  if (listViolationFacts(violation).length === 1) return later.says;
  if (earlier.step === later.step) return `${earlier.says}, but ${later.says}`;

  const when = earlier.step === 0 ? 'At the start' : `In step ${earlier.step}`;
  return `${when}, ${earlier.says}. But now ${later.says}`;
}

/** A violation as two or three lines for a person. */
export function describeViolation(violation: Violation): string {
  const { property, paper, later } = violation;
  const facts = listViolationFacts(violation).map(({ step, says }) => `\n  step ${step}: ${says}`);
  return `${property} (${paper}) is violated at step ${later.step}:${facts.join('')}`;
}
