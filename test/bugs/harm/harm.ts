// A run in which one mistake breaks an `unsafe` check, and then a guarantee. Says what such a run consists of, and watches it.

import { createChecker } from '../../../lib/checks/checker.ts';
import type { Property, Violation } from '../../../lib/checks/property.ts';
import type { ClusterOptions } from '../../../lib/cluster/cluster.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { nodeStepOf } from '../../../lib/cluster/run.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import type { Part } from '../../../lib/rules/node.ts';
import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { resolveChapterNode, getScenarioByName } from '../../../lib/chapter/scenario.ts';
import { chapterNamed } from '../../support.ts';
import { bugs } from '../bugs.ts';

interface Mistaken {
  readonly chapter: Chapter;
  readonly node: RaftNode;
  /** What the header of a trace calls the node, if the chapter can build it. Then the stepper explains it by its own rules. */
  readonly knownAs?: { readonly variant: string } | { readonly without: Part };
}

/** It has to make sense to a student whose node has no rules, or other ones. */
interface Repair {
  /** What the right code does, in the paper's words. */
  readonly does: string;
  /** What the chapter's own node makes of the same acts. It follows “With that repair,”. */
  readonly here: string;
  /** Where that is written. The Raft paper is the extended one. */
  readonly paper: string;
  /** The rules of the chapter to compare with. None if the repair is outside of the rules. */
  readonly rules: readonly string[];
  /** Where to look for a different mistake that fails the same check. It follows “check”. */
  readonly alsoCheck: string;
}

export interface Harm extends Mistaken, ClusterOptions, Pick<Scenario, 'shows'> {
  /** The check that the mistake breaks on its way to the harm. */
  readonly property: Property;
  /** One sentence: what the node does wrong. */
  readonly mistake: string;
  readonly repair: Repair;
  /** Unless it names its turning points, it has a note on the step that breaks the check. */
  readonly script: (run: Run) => void;
}

/** A node that is written for its run. */
export const inChapter = (name: string, node: RaftNode): Mistaken => ({
  chapter: chapterNamed(name),
  node,
});

/** The node of a chapter without a rule, or without one condition of it. */
export function leavingOut(name: string, without: Part): Mistaken {
  const chapter = chapterNamed(name);
  return { chapter, node: resolveChapterNode(chapter, { without }), knownAs: { without } };
}

/** A mistake of the zoo, with its sentence. */
export function fromZoo(name: string): Mistaken & Pick<Harm, 'mistake'> {
  const bug = bugs.find((each) => each.name === name);
  if (!bug) throw new Error(`the zoo has no mistake named ${name}`);
  return { ...inChapter(bug.chapter, bug.node), mistake: bug.wrong };
}

/** The run in which a lesson shows a mistake, with the node that makes it. */
export function fromLesson(
  name: string,
  scenario: string,
): Omit<Harm, 'property' | 'mistake' | 'repair'> {
  const chapter = chapterNamed(name);
  const { nodes, start, script, variant, shows } = getScenarioByName(chapter, scenario);
  if (variant === undefined) throw new Error(`expected a variant to run ${scenario}`);
  const node = resolveChapterNode(chapter, { variant });
  return {
    chapter,
    node,
    knownAs: { variant },
    nodes,
    ...(start && { start }),
    ...(shows && { shows }),
    script,
  };
}

export const guaranteesOf = ({ rubric }: Chapter): Property[] =>
  rubric.checks.filter(({ stake }) => stake === 'guarantee').map(({ property }) => property);

/** The first violation of each property, in the order in which they happen. It grows while the run goes on. */
export function violationsIn(
  run: Run,
  properties: readonly Property[],
): ReadonlyMap<Property, Violation> {
  const found = new Map<Property, Violation>();
  const check = createChecker(properties, (violation, property) => {
    if (!found.has(property)) found.set(property, violation);
  });
  for (const node of run.cluster.nodes) check({ step: 0, node, state: run.stateOf(node) });
  run.listen((step) => {
    const now = nodeStepOf(run.steps, step, run.cluster);
    if (now) check(now);
  });
  return found;
}
