// Defines a property: a condition that is checked after every step of a run, given all earlier steps. Most state a safety
// invariant, or a rule of the paper. Liveness itself is tested in lib/trials, as goals with deadlines.
//
// There are two ways to write one:
// - `everyStep` checks each step as it comes. An exhaustive search restarts it for each step of a node, so there it
//   knows nothing of the rest of the run.
// - `claimsAgree` lists what each step claims, and no two claims may contradict each other. An exhaustive search remembers claims,
//   so this is the way for a property that it must check across nodes or across a whole run.
//
// A property sees only steps that happened, and has no way to ask a node what it would do. If a mistake shows only in a rare
// situation, a short run in lib/trials sets that situation up.

import type { Effect, NodeEvent, NodeId, NodeState, TimerName } from '../node/contract.ts';
import type { Disk } from '../node/disk.ts';

/** What one node did in one step, as properties see it. */
export interface NodeStep {
  /** From 1; 0 for the start of the run. */
  readonly step: number;
  readonly node: NodeId;
  /** The state of the node after the step. */
  readonly state: NodeState;
  /** The event that the node handled. Absent if it crashed during the step. */
  readonly event?: NodeEvent | undefined;
  /** If the node handled a message that was sent during the run: the sender's state at that time. */
  readonly received?: MessageOrigin | undefined;
  /** Whether the node had recently heard from a leader, before the step. */
  readonly contact?: LeaderContact | undefined;
  /** The event that the node was handling when it crashed. */
  readonly interrupted?: NodeEvent | undefined;
  /** If it crashed during the step, only the effects before the crash. Check them against `lost ?? state`. */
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
 * Something that was true at a step. A faulty node may send other values than it holds, so a value from `received.sender` is
 * worded as the sender's, never as the message's.
 */
export interface Fact {
  readonly step: number;
  readonly says: string;
}

/** Two sentences that cannot both be true. The first may be about an earlier step. */
export type Contradiction = readonly [earlier: string | Fact, later: string];

export interface Violation {
  readonly property: string;
  readonly paper: string;
  readonly earlier: Fact;
  readonly later: Fact;
}

/**
 * Checks one step after another, and returns a contradiction if the step violates the property. `before` is the previous step of
 * the same node.
 */
export type Watch = (now: NodeStep, before: NodeStep | undefined) => Contradiction | undefined;

export interface Property {
  readonly name: string;
  readonly paper: string;
  readonly says: string;
  /** True if the pictures of a violation must show the disks, even in a run without a crash. */
  readonly isAboutDisks?: true;
  /** Starts watching a run. */
  watch(): Watch;
  /** True if it reads `received` or `contact`. Tracking every message costs time and memory, so that is opt-in. */
  readonly needsHistory?: true;
  /**
   * What an exhaustive search must remember of earlier steps. Without it, the search judges each step only together with
   * the previous step of the same node.
   */
  readonly remembers?: ClaimInvariant;
}

/** A fact that a step establishes, as a key (`about`) and a value (`is`). It stays true for the rest of the run. */
export interface Claim {
  /** `the leader of term 2` */
  readonly about: string;
  /** `A` */
  readonly is: string;
  /** The claim as a sentence: `A leads term 2`. */
  readonly says: string;
}

interface Conflict<F extends Claim = Claim> {
  readonly by: F;
  /** Sentences that replace the `says` of the known claim and of the new one in the report. */
  readonly earlier?: string;
  readonly later?: string;
}

/** An invariant over a whole run, stated as claims that must not contradict each other. */
interface ClaimInvariant<F extends Claim = Claim> {
  shows(now: NodeStep, before: NodeStep | undefined): readonly F[];
  /**
   * Finds a known claim that a new one contradicts. By default, two claims contradict each other if they have the same `about` and
   * a different `is`, such as two leaders of term 2.
   */
  contradicted?(known: readonly F[], claim: F): Conflict<F> | undefined;
  /** Words two claims that contradict each other by that default, in place of their `says`. */
  contrast?(known: F, claim: F): readonly [earlier: string, later: string];
  /** True if a search may forget the claims that the node's state no longer shows after this step. That shrinks the state space. */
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
    const by = known.get(claim.about)?.claim;
    if (!by || by.is === claim.is) return undefined;
    const [earlier, later] = contrast?.(by, claim) ?? [by.says, claim.says];
    return { by, earlier, later };
  };
  return (now, before) => {
    const { step } = now;
    for (const claim of shows(now, before)) {
      const conflict = findConflict(claim);
      if (conflict) {
        const { by: knownClaim, earlier = knownClaim.says, later = claim.says } = conflict;
        return [{ step: known.get(knownClaim.about)?.step ?? step, says: earlier }, later];
      }
      if (known.get(claim.about)?.claim.is === claim.is) continue;
      known.set(claim.about, { step, claim });
      claims = undefined;
    }
    return undefined;
  };
}

/** `breaks` is stateless. A check that needs more than the node's previous step has `watch` make a closure for each run. */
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

/** Checks only completed steps and restarts, not the start of a run or a crash, so there is always a previous state. */
export const unlessCrashed =
  (judge: (now: NodeStep, before: NodeState) => Contradiction | undefined): Watch =>
  (now, before) =>
    before && (now.restarted || now.event) ? judge(now, before.state) : undefined;

/** The facts that contradict each other, without the earlier one if the later one repeats it. */
export const listViolationFacts = ({ earlier, later }: Violation) =>
  later.says.includes(earlier.says) ? [later] : [earlier, later];

/** The facts of a violation as sentences, worded as if the violating step were now. */
export function describeViolationFacts(violation: Violation): string {
  const { earlier, later } = violation;
  const when = earlier.step === 0 ? 'At the start' : `In step ${earlier.step}`;
  const says =
    listViolationFacts(violation).length === 1
      ? later.says
      : earlier.step === later.step
        ? `${earlier.says}, but ${later.says}`
        : `${when}, ${earlier.says}. But now ${later.says}`;
  // A command or a field, such as x=1 or matchIndex, keeps its spelling.
  return `${says.replace(/^[a-z]+ /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;
}

/** A violation as two or three lines for a person. */
export function describeViolation(violation: Violation): string {
  const { property, paper, later } = violation;
  const facts = listViolationFacts(violation).map(({ step, says }) => `\n  step ${step}: ${says}`);
  return `${property} (${paper}) is violated at step ${later.step}:${facts.join('')}`;
}
