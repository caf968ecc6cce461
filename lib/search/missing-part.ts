// Finds out what goes wrong if a node lacks a part of its rules: a run that violates a property, or a trial that it fails.

import type { Property } from '../checks/property.ts';
import type { Start } from '../cluster/cluster.ts';
import { Run } from '../cluster/run.ts';
import type { Act } from '../cluster/step.ts';
import type { NodeId } from '../node/contract.ts';
import type { Part, RuleNode } from '../rules/node.ts';
import { lacking, partsOf } from '../rules/node.ts';
import { parseChapterNumber } from '../chapter/files.ts';
import { recordScenario, listAllScenarios, listChapterProperties } from '../chapter/scenario.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { Trial } from '../trials/trial.ts';
import { firstNodeIds, playTrial } from '../trials/trial.ts';
import { searchInPasses } from './exhaustive/passes.ts';
import { runSearchToEnd } from './run-to-end.ts';
import { searchRandomly } from './random.ts';
import { runActs, shortenViolatingRun } from './shorten.ts';

interface Missing extends Part {
  /** Another rule that is also as the chapter before had it, because both were changed together. */
  readonly besides?: string;
}

/** A short run that violates a property without the part, and none with it. */
export interface ViolatingRun {
  readonly violates: string;
  readonly nodes: readonly NodeId[];
  readonly start?: Start;
  readonly acts: readonly Act[];
}

/** A trial that fails without the part, and not with it. */
export interface FailedTrial {
  readonly trial: string;
  readonly seed: number;
  /** What went wrong. */
  readonly problem: string;
  /** The same in general, if something did not happen in time. */
  readonly harm?: string;
}

/** Nothing was found; and where. */
interface Nothing {
  readonly searched: string;
}

export type MissingPartResult = Missing & (ViolatingRun | FailedTrial | Nothing);

/** How much is searched for each part. */
const states = 100_000;
const randomRuns = 500;
const trialSeeds = 25;

/** The node without the part, and the node to compare it with. */
export function buildNodesForMissingPart(
  { node }: Chapter,
  missing: Missing,
): { node: RuleNode; whole: RuleNode } {
  const { besides: rule } = missing;
  const whole = rule === undefined ? node : lacking(node, { rule, asBefore: true });
  return { node: lacking(whole, missing), whole };
}

/** `without the rule`, `without “is a candidate”`, `with the rule as it was before chapter 4`. */
export function describeMissingPart(
  { name: chapter }: Chapter,
  { condition, asBefore, besides }: MissingPartResult,
): string {
  if (condition !== undefined) return `without “${condition}”`;
  if (!asBefore) return 'without the rule';
  const rules =
    besides === undefined ? 'the rule as it was' : `the rule and ${besides} as they were`;
  return `with ${rules} before chapter ${parseChapterNumber(chapter)}`;
}

/** The properties by which a run is judged: the safety properties of the chapter, and the one that it violates. */
export const listPropertiesForViolation = (
  chapter: Chapter,
  violates: string,
): readonly Property[] =>
  listChapterProperties(chapter).filter(
    (each) => chapter.properties.includes(each) || each.name === violates,
  );

/** The parts of the rules that a chapter adds or changes. */
export function listNewParts(chapters: readonly Chapter[], chapter: Chapter): Part[] {
  const { node, beside } = chapter;
  const earlier = beside ? [] : chapters.slice(0, chapters.indexOf(chapter));
  const known = new Set(earlier.flatMap((each) => each.node.rules));
  const rules = node.rules.filter((rule) => !known.has(rule));
  const names = rules.map(({ name }) => name);
  const changed = beside ? [] : rules.filter((rule) => rule.earlier);
  return [
    ...partsOf(node).filter(({ rule }) => names.includes(rule)),
    ...changed
      .map(({ name }): Part => ({ rule: name, asBefore: true }))
      .filter((part) => isComparable(node, lacking(node, part))),
  ];
}

/** True if an earlier node sends no messages that this one does not know. */
function isComparable(node: RuleNode, earlier: RuleNode): boolean {
  const known = messagesOf(node);
  return [...messagesOf(earlier)].every((message) => known.has(message));
}

/** The types of the messages that nodes send in a long run, each with its fields. */
function messagesOf(node: RuleNode): ReadonlySet<string> {
  const messages = new Set<string>();
  const run = new Run(node, { nodes: firstNodeIds(3), seed: 1 });
  run.listen(({ sent = [] }) => {
    for (const { message } of sent) messages.add(Object.keys(message).sort().join() + message.type);
  });
  run.runFor(20_000, { drop: 0.1, partitionEveryMs: 400, requestEveryMs: 50 });
  return messages;
}

/** Checks what is known about a part. Searches only if nothing is known, or if it no longer holds. */
export function investigateMissingPart(
  chapter: Chapter,
  part: Part,
  known?: MissingPartResult,
): MissingPartResult {
  const missing = { ...part, ...(known?.besides !== undefined && { besides: known.besides }) };
  const search = new Search(chapter, missing);
  return { ...missing, ...((known && search.check(known)) ?? search.find()) };
}

class Search {
  private readonly chapter: Chapter;
  private readonly node: RuleNode;
  private readonly whole: RuleNode;

  constructor(chapter: Chapter, missing: Missing) {
    this.chapter = chapter;
    const { node, whole } = buildNodesForMissingPart(chapter, missing);
    this.node = node;
    this.whole = whole;
  }

  /** What is known, as it is now; undefined if it no longer holds. */
  check(known: MissingPartResult): ViolatingRun | FailedTrial | Nothing | undefined {
    if ('searched' in known) return { searched: known.searched };
    if ('acts' in known) {
      return this.shortRun(known, listPropertiesForViolation(this.chapter, known.violates));
    }
    const trial = this.chapter.trials.find(({ name }) => name === known.trial);
    return (trial && this.failed(trial, known.seed)) ?? this.inTrials();
  }

  find(): ViolatingRun | FailedTrial | Nothing {
    const { properties } = this.chapter;
    const searched =
      `${states.toLocaleString('en')} states of three nodes, ${randomRuns} random runs, ` +
      `and ${trialSeeds} runs of each trial`;
    return (
      this.inEveryOrder() ??
      this.inScenarios() ??
      this.atRandom(properties) ??
      this.inTrials() ??
      this.atRandom(listChapterProperties(this.chapter)) ??
      this.onTheWayToGoals() ?? { searched }
    );
  }

  private inEveryOrder(): ViolatingRun | undefined {
    const { chapter, node } = this;
    const { properties, beside } = chapter;
    const { restarts, changes } = chapter.rubric.abilities;
    const bounds = {
      terms: 3,
      log: 2,
      requests: beside ? 2 : Infinity,
      restarts: restarts ? 1 : 0,
      changes: changes ? 1 : 0,
      depth: Infinity,
    };
    const nodes = firstNodeIds(3);
    const results = runSearchToEnd(
      searchInPasses({ node, nodes, properties, bounds, limit: states }),
    );
    const { acts } = results.at(-1)?.counterexample ?? {};
    return acts && this.shortRun({ nodes, acts });
  }

  /** Carries out the acts of the chapter's scenarios. */
  private inScenarios(): ViolatingRun | undefined {
    for (const scenario of listAllScenarios(this.chapter)) {
      const acts = recordScenario(this.chapter, scenario).trace.steps.map(({ act }) => act);
      const found = this.shortRun({ ...scenario, acts });
      if (found) return found;
    }
    return undefined;
  }

  private atRandom(properties: readonly Property[]): ViolatingRun | undefined {
    const { node } = this;
    const search = {
      node,
      properties,
      firstSeed: 1,
      runs: randomRuns,
      abilities: this.chapter.rubric.abilities,
    };
    const { best } = runSearchToEnd(searchRandomly(search));
    return best && this.shortRun(best, properties);
  }

  private inTrials(): ViolatingRun | FailedTrial | undefined {
    for (const trial of this.chapter.trials) {
      for (let seed = 0; seed < trialSeeds; seed++) {
        const found = this.failed(trial, seed);
        if (!found) continue;
        const { run } = this.tryOut(trial, this.node, seed);
        return this.shortRun({ nodes: run.cluster.nodes, acts: run.acts }) ?? found;
      }
    }
    return undefined;
  }

  /** Some obligations are broken only in situations that a trial brings about. */
  private onTheWayToGoals(): ViolatingRun | undefined {
    const { trials, rubric } = this.chapter;
    const properties = listChapterProperties(this.chapter);
    for (const trial of trials) {
      const { run } = playTrial(trial, this.node, 0, properties, rubric.abilities);
      const found = this.shortRun({ nodes: run.cluster.nodes, acts: run.acts }, properties);
      if (found) return found;
    }
    return undefined;
  }

  private tryOut(trial: Trial, node: RuleNode, seed: number) {
    const { properties, rubric } = this.chapter;
    return playTrial(trial, node, seed, properties, rubric.abilities);
  }

  private failed(trial: Trial, seed: number): FailedTrial | undefined {
    const { problem, harm } = this.tryOut(trial, this.node, seed);
    if (problem === undefined || this.tryOut(trial, this.whole, seed).problem !== undefined) {
      return undefined;
    }
    return { trial: trial.name, seed, problem, ...(harm !== undefined && { harm }) };
  }

  /** The run without the acts that do not matter; undefined if it violates nothing, or if the whole node does so, too. */
  private shortRun(
    { nodes, start, acts, violates }: Omit<ViolatingRun, 'violates'> & { violates?: string },
    properties = this.chapter.properties,
  ): ViolatingRun | undefined {
    const setting = { node: this.node, nodes, properties, ...(start && { start }) };
    const { violation, steps } = runActs(setting, acts);
    if (!violation) return undefined;
    const { property } = violation;
    const isShort = property === violates && steps === acts.length;
    const short = isShort ? { nodes, acts } : shortenViolatingRun(setting, acts, property);
    if (runActs({ ...setting, ...short, node: this.whole }, short.acts).violation) return undefined;
    return { violates: property, nodes: short.nodes, ...(start && { start }), acts: short.acts };
  }
}
