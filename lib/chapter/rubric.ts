// A rubric lists what the grader demands of a node: checks, which are properties that must hold at
// every step, and goals, which the cluster must reach by a deadline. It also lists the simulated
// runs that put them to the test. A rubric is assembled from features, so a node can be graded by a
// chapter's features or by another selection.

import type { Requirement } from '../checks/requirements/requirement.ts';
import type { Property } from '../checks/property.ts';
import type { Check } from '../checks/stakes.ts';
import { isAboutSafety } from '../checks/stakes.ts';
import type { Abilities, Trial } from '../trials/trial.ts';
import type { GradedRun } from './graded-run.ts';
import { findOwnGoal, goalRun } from './graded-run.ts';

/** A part of a protocol, and what the grader demands of every node that implements it. */
export interface Feature {
  /** What the simulated runs may ask of such a node, such as to survive restarts. */
  readonly abilities?: Abilities;
  /** The message types that a node must use, each with the fields that the checks read. */
  readonly messages?: Readonly<Record<string, readonly string[]>>;
  readonly checks?: readonly Check[];
  /** Demands of the paper that serve only to explain a failed run. They never cost points. */
  readonly requirements?: readonly Requirement[];
  /** The simulated runs, each of which says what counts in it. */
  readonly runs?: readonly GradedRun[];
}

export interface Rubric extends Required<Feature> {
  /** The features that a later chapter can build on. */
  readonly features: readonly Feature[];
  /** The goals of `runs`. Each is a test, which is judged only by whether the goal is reached. */
  readonly goals: readonly Trial[];
  /**
   * The goals that measure the chapter's new idea. A node earns the points for safety only if it
   * reaches them.
   */
  readonly idea: readonly Trial[];
  /**
   * A property that the chapter's protocol itself still violates. Whatever goes wrong after such a
   * violation is not the node's fault.
   */
  readonly tolerates?: Property;
}

/** Merges features into a rubric. Later chapters don't inherit what `chapterOnly` adds. */
export function rubricOf(
  features: readonly Feature[],
  chapterOnly: Feature & Pick<Rubric, 'idea' | 'tolerates'>,
): Rubric {
  const { idea, tolerates } = chapterOnly;
  // The goals of the new idea come first in the rubric's list of goals.
  const allFeatures: Feature[] = [{ runs: idea.map(goalRun) }, ...features, chapterOnly];

  function collectDistinct<T>(pick: (feature: Feature) => readonly T[] | undefined): T[] {
    const items = allFeatures.flatMap((feature) => pick(feature) ?? []);
    return [...new Set(items)];
  }

  const abilityEntries = collectDistinct(({ abilities }) => Object.entries(abilities ?? {}));
  const messageEntries = collectDistinct(({ messages }) => Object.entries(messages ?? {}));
  const runs = dropRepeatedScripts(collectDistinct((feature) => feature.runs));
  return {
    features,
    idea,
    ...(tolerates && { tolerates }),
    abilities: Object.fromEntries(abilityEntries),
    messages: Object.fromEntries(messageEntries),
    checks: collectDistinct(({ checks }) => checks),
    requirements: collectDistinct(({ requirements }) => requirements),
    runs,
    goals: runs.flatMap((run) => findOwnGoal(run) ?? []),
  };
}

/**
 * Of several runs of one kind whose scripts have the same name, only the first is kept. So features
 * may share a script, and a goal in `idea` replaces a feature's version of it.
 */
function dropRepeatedScripts(runs: readonly GradedRun[]): GradedRun[] {
  const findFirstLike = ({ kind, script }: GradedRun) =>
    runs.find((other) => other.kind === kind && other.script.name === script.name);
  return runs.filter((run) => run === findFirstLike(run));
}

/** Lists the safety properties that apply to every node, and so have no `appliesTo` filter. */
export const listSafetyProperties = ({ checks }: Rubric): readonly Property[] =>
  checks
    .filter((check) => isAboutSafety(check) && !check.appliesTo)
    .map(({ property }) => property);

/**
 * Returns the sentence that describes the consequence of violating a property, or undefined if the
 * rubric does not check that property.
 */
export const findPropertyHarm = (
  { checks }: Rubric,
  name: string | undefined,
): string | undefined => checks.find(({ property }) => property.name === name)?.harm;
