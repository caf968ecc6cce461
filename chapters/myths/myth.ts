// What a myth is: something that people often say about Raft, and what shows that it is wrong.

import type { Load } from '../../lib/cluster/schedule.ts';
import type { MessageFilterMode } from '../../lib/search/exhaustive/problem.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { RuleNode } from '../../lib/rules/node.ts';
import type { Scenario } from '../../lib/chapter/scenario.ts';
import type { Shows, TurningPoint } from '../../lib/trace/trace.ts';

/** Stands in place of a section of the paper for a rule that only a myth has. */
export const nowhere = 'not in the paper: a myth';

interface AnyMyth {
  /** The name of its files, and of its variant in a trace: `longest-log-leads`. */
  readonly name: string;
  /** The claim, in the words of someone who believes it. */
  readonly claim: string;
  /** What is true instead, in two or three short sentences. */
  readonly truth: string;
  /** The place that says so: `§5.4.1`, `Fig. 2`, `thesis §9.6`. */
  readonly paper: string;
}

/** The claim as an edit of the rules of a chapter. */
interface Variant {
  /** Why it sounds right. */
  readonly appeal: string;
  /** The chapter whose rules were edited: `04-replication`. */
  readonly chapter: string;
  readonly node: RuleNode;
  /** The rules to compare with, if they are not the ones of the chapter. */
  readonly instead?: RuleNode;
  /** What else to know about the edited rules. */
  readonly written?: string;
  /** The chapter that has the right rule, if it is a later one. */
  readonly answeredIn?: string;
  /** What happens in its run, for the stepper. On its page, the turning points tell that. */
  readonly happens: string;
  /** A search or a seed decides the steps of most runs, so these name them by number. */
  readonly turningPoints: readonly TurningPoint[];
  /** Comments on single steps, by their numbers. */
  readonly notes?: Readonly<Record<number, string>>;
  readonly shows?: Shows;
}

/** A claim that breaks a safety property. A search finds the shortest run that does so. */
export interface RefutedBySearch extends AnyMyth, Variant {
  /** The highest term and the longest log of the search; clients make two requests. */
  readonly bounds: { readonly terms: number; readonly log: number };
  /** Which messages the search leaves out to be fast enough. */
  readonly filter?: MessageFilterMode;
  readonly breaks: string;
}

/** A claim that breaks a safety property, but whose shortest run lacks what the claim is about, such as a longest log. */
export interface RefutedByScript extends AnyMyth, Variant {
  /** A run of A, B, and C that ends with the violation. */
  readonly script: Scenario['script'];
  readonly breaks: string;
}

/** A claim that breaks no safety property, but costs time. Seeded runs show how much. */
export interface RefutedByFigures extends AnyMyth, Variant {
  readonly nodes: readonly NodeId[];
  /** The run that is shown. */
  readonly shown: Pick<Scenario, 'start' | 'seed' | 'script'>;
  /** How many runs are counted, and how long each one takes in virtual milliseconds. */
  readonly seeds: number;
  readonly milliseconds: number;
  /** What clients ask for. */
  readonly load: Load;
  /** Nodes that are down from the start. */
  readonly down: readonly NodeId[];
  /** What it costs, in a few words. */
  readonly costs: string;
}

/** A claim that the recorded runs of the chapters disprove. */
export interface RefutedByRuns extends AnyMyth {
  /** `03-voting/split-vote`. */
  readonly runs: readonly string[];
}

export type Myth = VariantMyth | RefutedByRuns;
/** A myth that changes the rules and has its own run. */
export type VariantMyth = UnsafeMyth | RefutedByFigures;
export type UnsafeMyth = RefutedBySearch | RefutedByScript;

export const isSearched = (myth: Myth): myth is RefutedBySearch => 'bounds' in myth;
export const isUnsafe = (myth: Myth): myth is UnsafeMyth => 'breaks' in myth;
export const isVariant = (myth: Myth): myth is VariantMyth => 'node' in myth;
