// Finds evidence that each part of a chapter's Raft is needed, for the website to show. A "part" is
// a rule, one of its conditions, or the change that the chapter makes to an earlier rule. We remove
// the part, and search for a run that then violates a property (an invariant of Raft), or for a
// "trial" (a seeded run with a goal and a deadline) that then fails.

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

interface MissingPart extends Part {
  /** A second rule to revert to its earlier version, because the two were changed together. */
  readonly besides?: string;
}

/** A short run that violates a property without the part, and none with it. */
export interface ViolatingRun {
  /** The name of the violated property. */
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
  /** If a goal was not reached in time, the same problem in general terms. */
  readonly harm?: string;
}

interface NothingFound {
  /** A description of the search that found nothing. */
  readonly searched: string;
}

export type MissingPartResult = MissingPart & (ViolatingRun | FailedTrial | NothingFound);

// The search budget for each part.
const maxStates = 100_000;
const maxRandomRuns = 500;
const seedsPerTrial = 25;

/** Builds `node`, which lacks the part, and `whole`, which has it, for comparison. */
export function buildNodesForMissingPart(
  { node }: Chapter,
  missing: MissingPart,
): { node: RuleNode; whole: RuleNode } {
  const { besides: rule } = missing;
  // `asBefore` puts back an earlier chapter's version of a rule, instead of removing the rule.
  const whole = rule === undefined ? node : lacking(node, { rule, asBefore: true });
  return { node: lacking(whole, missing), whole };
}

/**
 * Returns a phrase such as `without the rule`, `without “is a candidate”`, or `with the rule as it
 * was before chapter 4`.
 */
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

/** Lists the chapter's safety properties, and the property that a run is known to violate. */
export const listPropertiesForViolation = (
  chapter: Chapter,
  violates: string,
): readonly Property[] =>
  listChapterProperties(chapter).filter(
    (each) => chapter.properties.includes(each) || each.name === violates,
  );

/** The parts of the rules that a chapter adds or changes. */
export function listNewParts(chapters: readonly Chapter[], chapter: Chapter): Part[] {
  // A chapter that is `beside` the others teaches another protocol, and inherits nothing.
  const { node, beside } = chapter;
  const earlierChapters = beside ? [] : chapters.slice(0, chapters.indexOf(chapter));
  const earlierRules = new Set(earlierChapters.flatMap((each) => each.node.rules));
  const newRules = node.rules.filter((rule) => !earlierRules.has(rule));
  const newNames = newRules.map(({ name }) => name);
  const removals = partsOf(node).filter(({ rule }) => newNames.includes(rule));

  // A rule that has an `earlier` version can also be reverted to it.
  const changedRules = beside ? [] : newRules.filter((rule) => rule.earlier);
  const reversions = changedRules
    .map(({ name }): Part => ({ rule: name, asBefore: true }))
    .filter((part) => isComparable(node, lacking(node, part)));
  return [...removals, ...reversions];
}

/** True if the node with a reverted rule sends only kinds of messages that `node` sends, too. */
function isComparable(node: RuleNode, earlier: RuleNode): boolean {
  const known = collectMessageShapes(node);
  return [...collectMessageShapes(earlier)].every((message) => known.has(message));
}

/** Collects the kinds of messages sent in a long run, each as its field names and its type. */
function collectMessageShapes(node: RuleNode): ReadonlySet<string> {
  const messages = new Set<string>();
  const run = new Run(node, { nodes: firstNodeIds(3), seed: 1 });
  run.listen(({ sent = [] }) => {
    for (const { message } of sent) messages.add(Object.keys(message).sort().join() + message.type);
  });
  run.runFor(20_000, { drop: 0.1, partitionEveryMs: 400, requestEveryMs: 50 });
  return messages;
}

/** Rechecks an earlier result for a part, and searches only if there is none or it is outdated. */
export function investigateMissingPart(
  chapter: Chapter,
  part: Part,
  known?: MissingPartResult,
): MissingPartResult {
  const missing = { ...part, ...(known?.besides !== undefined && { besides: known.besides }) };
  const search = new Search(chapter, missing);
  const confirmed = known && search.recheck(known);
  return { ...missing, ...(confirmed ?? search.find()) };
}

class Search {
  private readonly chapter: Chapter;
  /** The node that lacks the part. */
  private readonly node: RuleNode;
  private readonly wholeNode: RuleNode;

  constructor(chapter: Chapter, missing: MissingPart) {
    this.chapter = chapter;
    const { node, whole } = buildNodesForMissingPart(chapter, missing);
    this.node = node;
    this.wholeNode = whole;
  }

  /** Brings an earlier result up to date. Returns undefined if it does not hold anymore. */
  recheck(known: MissingPartResult): ViolatingRun | FailedTrial | NothingFound | undefined {
    // A search that found nothing is not repeated.
    if ('searched' in known) return { searched: known.searched };
    if ('acts' in known) {
      return this.toCounterexample(known, listPropertiesForViolation(this.chapter, known.violates));
    }

    // If the trial is gone, or passes with that seed, another trial or seed may still fail.
    const trial = this.chapter.rubric.goals.find(({ name }) => name === known.trial);
    const sameFailure = trial && this.findTrialFailure(trial, known.seed);
    return sameFailure ?? this.searchTrials();
  }

  /**
   * Tries the kinds of search in turn. `chapter.properties` has the safety properties, and the last
   * two searches use all of the chapter's properties.
   */
  find(): ViolatingRun | FailedTrial | NothingFound {
    const { properties } = this.chapter;
    const searched =
      `${maxStates.toLocaleString('en')} states of three nodes, ${maxRandomRuns} random runs, ` +
      `and ${seedsPerTrial} runs of each trial`;
    return (
      this.searchAllOrders() ??
      this.searchScenarios() ??
      this.searchRandomRuns(properties) ??
      this.searchTrials() ??
      this.searchRandomRuns(listChapterProperties(this.chapter)) ??
      this.searchTrialsWithAllProperties() ?? { searched }
    );
  }

  private searchAllOrders(): ViolatingRun | undefined {
    const { chapter, node } = this;
    const { properties, beside } = chapter;
    const { restarts, changes } = chapter.rubric.abilities;
    const bounds = {
      terms: 3,
      log: 2,
      // With `Infinity`, all requests carry the same command. A chapter about another protocol
      // (`beside`) gets two distinct commands instead.
      requests: beside ? 2 : Infinity,
      restarts: restarts ? 1 : 0,
      changes: changes ? 1 : 0,
      depth: Infinity,
    };

    const nodes = firstNodeIds(3);
    const results = runSearchToEnd(
      searchInPasses({ node, nodes, properties, bounds, limit: maxStates }),
    );
    const acts = results.at(-1)?.counterexample?.acts;
    return acts && this.toCounterexample({ nodes, acts });
  }

  /** Replays the chapter's scripted scenarios on the node that lacks the part. */
  private searchScenarios(): ViolatingRun | undefined {
    for (const scenario of listAllScenarios(this.chapter)) {
      const acts = recordScenario(this.chapter, scenario).trace.steps.map(({ act }) => act);
      const found = this.toCounterexample({ ...scenario, acts });
      if (found) return found;
    }
    return undefined;
  }

  private searchRandomRuns(properties: readonly Property[]): ViolatingRun | undefined {
    const { node } = this;
    const search = {
      node,
      properties,
      firstSeed: 1,
      runs: maxRandomRuns,
      abilities: this.chapter.rubric.abilities,
    };
    const { best } = runSearchToEnd(searchRandomly(search));
    return best && this.toCounterexample(best, properties);
  }

  /** Finds a failing trial. If its run also violates a property, that run is the result. */
  private searchTrials(): ViolatingRun | FailedTrial | undefined {
    for (const trial of this.chapter.rubric.goals) {
      for (let seed = 0; seed < seedsPerTrial; seed++) {
        const found = this.findTrialFailure(trial, seed);
        if (!found) continue;
        const { run } = this.runTrial(trial, this.node, seed);
        return this.toCounterexample({ nodes: run.cluster.nodes, acts: run.acts }) ?? found;
      }
    }
    return undefined;
  }

  /** Some properties are violated only in situations that a trial brings about. */
  private searchTrialsWithAllProperties(): ViolatingRun | undefined {
    const { rubric } = this.chapter;
    const properties = listChapterProperties(this.chapter);
    for (const trial of rubric.goals) {
      const { run } = playTrial(trial, this.node, 0, properties, rubric.abilities);
      const found = this.toCounterexample({ nodes: run.cluster.nodes, acts: run.acts }, properties);
      if (found) return found;
    }
    return undefined;
  }

  private runTrial(trial: Trial, node: RuleNode, seed: number) {
    const { properties, rubric } = this.chapter;
    return playTrial(trial, node, seed, properties, rubric.abilities);
  }

  /** Returns a failure only if the whole node passes the same trial with the same seed. */
  private findTrialFailure(trial: Trial, seed: number): FailedTrial | undefined {
    const { problem, harm } = this.runTrial(trial, this.node, seed);
    if (problem === undefined) return undefined;
    if (this.runTrial(trial, this.wholeNode, seed).problem !== undefined) return undefined;
    return { trial: trial.name, seed, problem, ...(harm !== undefined && { harm }) };
  }

  /**
   * Shortens a run to a counterexample. Returns undefined if the run violates nothing, or if the
   * whole node also fails the shortened run.
   */
  private toCounterexample(
    { nodes, start, acts, violates }: Omit<ViolatingRun, 'violates'> & { violates?: string },
    properties = this.chapter.properties,
  ): ViolatingRun | undefined {
    const setup = { node: this.node, nodes, properties, ...(start && { start }) };
    const { violation, steps } = runActs(setup, acts);
    if (!violation) return undefined;

    // Only an earlier result comes with `violates`. It has been shortened already, and can stay if
    // it still violates that property at its last act.
    const { property } = violation;
    const isAlreadyShort = property === violates && steps === acts.length;
    const short = isAlreadyShort ? { nodes, acts } : shortenViolatingRun(setup, acts, property);

    const comparison = runActs({ ...setup, ...short, node: this.wholeNode }, short.acts);
    if (comparison.violation) return undefined;
    return { violates: property, nodes: short.nodes, ...(start && { start }), acts: short.acts };
  }
}
