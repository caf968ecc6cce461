// A challenge is a puzzle in which the player acts as the network: they deliver and drop messages,
// fire timers, and crash nodes until the cluster reaches a goal. The nodes often have a flaw, such
// as a missing rule, so that a win shows why Raft needs that rule.

import type { Property } from '../checks/property.ts';
import type { ClusterOptions } from '../cluster/cluster.ts';
import type { Powers } from '../cluster/moves.ts';
import type { Run } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { World } from '../cluster/world.ts';
import type { Part } from '../rules/node.ts';
import type { Need } from './needs.ts';

/** Something for the player to bring about. Goals count in their order, and stay reached. */
export type Goal = {
  /** The goal as the player reads it. */
  readonly says: string;
  /** Preconditions. If one becomes impossible before the goal is reached, the player has lost. */
  readonly needs?: readonly Need[];
} & (ViolationGoal | StateGoal);

/** A goal that is reached by violating a property, such as Election Safety. */
interface ViolationGoal {
  readonly breaks: Property;
  /** If present, a violation counts only if this returns true for the player's steps. */
  readonly where?: (steps: readonly Step[]) => boolean;
}

interface StateGoal {
  /** Tests the state of the cluster, and the player's steps so far, oldest first. */
  readonly holds: (world: World, steps: readonly Step[]) => boolean;
}

export interface Challenge extends ClusterOptions {
  /** The name in links and commands, such as `two-leaders`. It is unique among all chapters. */
  readonly name: string;
  /** The goal, as an instruction: `Elect two leaders in the same term`. */
  readonly title: string;
  /** The situation, in two sentences at most. */
  readonly about: string;
  /**
   * The rule or condition that the nodes lack. If neither this nor `variant` is set, they follow
   * the chapter's rules.
   */
  readonly without?: Part;
  /** A variant of the chapter's rules, and the rule in which it differs. */
  readonly variant?: { readonly name: string; readonly rule: string };
  /**
   * Plays what happens before the player takes over. It must also work with the chapter's rules.
   */
  readonly setup?: (run: Run) => void;
  /** The kinds of move that the player may make. */
  readonly powers: Powers;
  readonly goals: readonly Goal[];
  /**
   * Hints, from a nudge to nearly the answer. A hint with `untilMove: 3` is about the solution's
   * first three moves, and is left out once the player has gotten that far. The game adds a last
   * hint, which gives the next move.
   */
  readonly hints: readonly (string | { readonly says: string; readonly untilMove: number })[];
  /** The moves of the best known solution, such as `timeout A`. Its length is the par. */
  readonly solution: readonly string[];
  /** What a win teaches, with a reference to the paper. */
  readonly lesson: string;
}

/** Returns the rule that the nodes lack or get wrong, or undefined if they have no flaw. */
export const findChallengeFlaw = ({ without, variant }: Challenge): Part | undefined =>
  without ?? (variant && { rule: variant.rule });

/** Selects a challenge's node, in the form that `resolveChapterNode` and a trace's header take. */
export const selectChallengeNode = ({ without, variant }: Challenge) => ({
  ...(without && { without }),
  ...(variant && { variant: variant.name }),
});
