// A challenge: the player is the network, and has to bring the nodes to a goal.

import type { Property } from '../checks/property.ts';
import type { ClusterOptions } from '../cluster/cluster.ts';
import type { Powers } from '../cluster/moves.ts';
import type { Run } from '../cluster/run.ts';
import type { Step } from '../cluster/step.ts';
import type { World } from '../cluster/world.ts';
import type { Part } from '../rules/node.ts';
import type { Need } from './needs.ts';

/** Something to bring about. Goals count in their order, and each stays reached once it is. */
export type Goal = {
  readonly says: string;
  /** What it can't be reached without. If one of these is gone before the goal is reached, the challenge is lost. */
  readonly needs?: readonly Need[];
} &
  /** With `where`, not every violation counts. */
  (
    | { readonly breaks: Property; readonly where?: (steps: readonly Step[]) => boolean }
    /** `steps` are those of the player so far, with the latest one last. */
    | { readonly holds: (world: World, steps: readonly Step[]) => boolean }
  );

export interface Challenge extends ClusterOptions {
  /** Its name in links and commands, unique among all chapters: `two-leaders`. */
  readonly name: string;
  /** The goal, as an order: `Elect two leaders in the same term`. */
  readonly title: string;
  /** The situation, in two sentences at most. */
  readonly about: string;
  /** What the nodes lack. Without this and `variant`, they follow the chapter's rules. */
  readonly without?: Part;
  /** A variant of the chapter's rules, and the rule in which it differs. */
  readonly variant?: { readonly name: string; readonly rule: string };
  /** What has happened before the player takes over. It must also be possible with the chapter's rules. */
  readonly setup?: (run: Run) => void;
  readonly powers: Powers;
  readonly goals: readonly Goal[];
  /**
   * From a nudge to nearly the answer. One with `untilMove` is left out once the player has done as much as that many moves of the solution.
   * A last hint, with the next move, is added for you.
   */
  readonly hints: readonly (string | { readonly says: string; readonly untilMove: number })[];
  /** The names of the moves of the best solution that we know. Its length is the par. */
  readonly solution: readonly string[];
  /** What a win teaches, with the place in the paper. */
  readonly lesson: string;
}

/** The rule that the nodes of a challenge lack or get wrong; undefined if they follow the chapter's rules. */
export const findChallengeFlaw = ({ without, variant }: Challenge): Part | undefined =>
  without ?? (variant && { rule: variant.rule });

/** Which node of its chapter plays a challenge, as `nodeOf` and the header of a trace take it. */
export const selectChallengeNode = ({ without, variant }: Challenge) => ({
  ...(without && { without }),
  ...(variant && { variant: variant.name }),
});
