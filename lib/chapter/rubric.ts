// How a chapter is graded. A rubric is made of features, so that a node can also be graded by any choice of them.

import type { Requirement } from '../checks/requirements/requirement.ts';
import type { Property } from '../checks/property.ts';
import type { Check } from '../checks/stakes.ts';
import { isAboutSafety } from '../checks/stakes.ts';
import type { Abilities, ShortRun, SmallCases, Trial } from '../trials/trial.ts';

/** A part of a protocol, and what follows from it for every node that has it. */
export interface Feature {
  readonly abilities?: Abilities;
  /** The messages that must have these names, each with the fields that properties read. */
  readonly messages?: Readonly<Record<string, readonly string[]>>;
  readonly checks?: readonly Check[];
  /** They only explain a run that has failed, and never cost points. */
  readonly requirements?: readonly Requirement[];
  /** Each goal is a test. It is judged only by whether it is reached. */
  readonly goals?: readonly Trial[];
  /** Runs that a smoke test leaves out. If they name a goal of an earlier feature, what is missed in them fails that goal. */
  readonly furtherRuns?: readonly { readonly goal?: Trial; readonly script: ShortRun }[];
  readonly smallCases?: readonly SmallCases[];
  readonly shortRuns?: readonly ShortRun[];
  /** They ask more than a node has to carry, so only unsafe behavior counts in them. */
  readonly heavyRuns?: readonly ShortRun[];
}

export interface Rubric extends Required<Feature> {
  /** What a later chapter builds on. */
  readonly features: readonly Feature[];
  /** The goals that measure the new idea. A node earns the points for safety only if it reaches them. */
  readonly idea: readonly Trial[];
  /** A property that the protocol itself still breaks. What goes wrong after that is not the fault of a node. */
  readonly tolerates?: Property;
}

/** The rubric for these features. What `own` adds does not pass to later chapters. */
export function rubricOf(
  features: readonly Feature[],
  own: Feature & Pick<Rubric, 'idea' | 'tolerates'>,
): Rubric {
  const { idea, tolerates } = own;
  const all = [{ goals: idea }, ...features, own] satisfies Feature[];
  const each = <T>(pick: (feature: Feature) => readonly T[] | undefined): T[] => [
    ...new Set(all.flatMap((feature) => pick(feature) ?? [])),
  ];
  return {
    features,
    idea,
    ...(tolerates && { tolerates }),
    abilities: Object.fromEntries(each(({ abilities = {} }) => Object.entries(abilities))),
    messages: Object.fromEntries(each(({ messages = {} }) => Object.entries(messages))),
    checks: each(({ checks }) => checks),
    requirements: each(({ requirements }) => requirements),
    goals: each(({ goals }) => goals),
    furtherRuns: each(({ furtherRuns }) => furtherRuns),
    smallCases: each(({ smallCases }) => smallCases),
    shortRuns: each(({ shortRuns }) => shortRuns),
    heavyRuns: each(({ heavyRuns }) => heavyRuns),
  };
}

/** The fields of a chapter that follow from its rubric. */
export const gradedBy = (rubric: Rubric) => ({
  rubric,
  obligations: rubric.checks.map(({ property }) => property),
  trials: rubric.goals,
});

/** What every node must keep to be safe. */
export const listSafetyProperties = ({ checks }: Rubric): readonly Property[] =>
  checks
    .filter((check) => isAboutSafety(check) && !check.appliesTo)
    .map(({ property }) => property);

/** What is at stake if a node violates the property of that name. Undefined if the rubric does not check it. */
export const findPropertyHarm = (
  { checks }: Rubric,
  name: string | undefined,
): string | undefined => checks.find(({ property }) => property.name === name)?.harm;
