// Tests the myths: searches for a run that violates a property, or counts in seeded runs what a myth costs.

import {
  leaderAppendOnly,
  leaderCompleteness,
  logMatching,
  stateMachineSafety,
} from '../../lib/checks/properties/log.ts';
import { electionSafety } from '../../lib/checks/properties/election.ts';
import type { Property } from '../../lib/checks/property.ts';
import { Run } from '../../lib/cluster/run.ts';
import type { Act, Step } from '../../lib/cluster/step.ts';
import type { SearchProblem } from '../../lib/search/exhaustive/problem.ts';
import { runExhaustiveSearch } from '../../lib/search/exhaustive/search.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { recordActs, recordRun } from '../../lib/chapter/scenario.ts';
import type { Trace, TraceStep } from '../../lib/trace/trace.ts';
import type {
  RefutedByFigures,
  RefutedByScript,
  RefutedBySearch,
  UnsafeMyth,
  VariantMyth,
} from './myth.ts';

/** The properties of Figure 3: what the paper promises. */
export const paperProperties: readonly Property[] = [
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
];

const threeNodes = ['A', 'B', 'C'];

/** The search that tests a myth. */
export function problemOf({ node, bounds, filter }: RefutedBySearch): SearchProblem {
  return {
    node,
    nodes: threeNodes,
    properties: paperProperties,
    bounds: { ...bounds, requests: bounds.log > 0 ? 2 : 0, restarts: 0, depth: Infinity },
    filter: filter ?? 'none',
    limit: 5_000_000,
  };
}

/** Searches, and gives the counterexample as a trace. Throws when the claim breaks nothing, or something else. */
export function searchedTrace(myth: RefutedBySearch): Trace {
  const problem = problemOf(myth);

  const { outcome, counterexample } = runExhaustiveSearch(problem);
  if (counterexample?.violation.property !== myth.breaks) {
    throw new Error(`${myth.name} should break ${myth.breaks}, but the search was ${outcome}`);
  }
  return refutingTrace(myth, counterexample.acts);
}

/** The trace of the acts that a search has found. The first election only sets them up, unless a note is about it. */
export function refutingTrace(myth: RefutedBySearch, acts: readonly Act[]): Trace {
  const recorded = recordActs(aboutViolation(myth), myth.node, { nodes: threeNodes }, acts);
  const { header, steps } = told(myth, recorded.trace);
  const elected = steps.findIndex(({ changed }) => changed?.['role'] === 'leader');
  const folded = steps.map((step, place): TraceStep =>
    place <= elected && step.note === undefined ? { ...step, prologue: true } : step,
  );
  return { header, steps: folded };
}

export const scriptedTrace = (myth: RefutedByScript): Trace =>
  told(myth, recordRun(aboutViolation(myth), myth.node, { nodes: threeNodes }, myth.script).trace);

const aboutViolation = (myth: UnsafeMyth) => ({
  ...aboutOf(myth),
  outcome: { says: `This violates ${myth.breaks}.`, nodes: {}, violates: myth.breaks },
});

/** A run that shows what a myth costs. Steps in which nothing changes are folded. */
export function shownTrace(myth: RefutedByFigures): Trace {
  const { node, nodes, shown, costs } = myth;
  const about = { ...aboutOf(myth), outcome: { says: `It costs ${costs}.`, nodes: {} } };
  const { trace } = recordRun(
    about,
    node,
    { nodes, ...shown, properties: paperProperties },
    shown.script,
  );
  const { header, steps } = told(myth, trace);
  const folded = steps.map((step): TraceStep => {
    const isDull = Object.keys(step.changed ?? {}).length === 0 && step.act.type !== 'crash';
    return isDull && step.note === undefined ? { ...step, prologue: true } : step;
  });
  return { header, steps: folded };
}

const told = ({ turningPoints, notes = {} }: VariantMyth, { header, steps }: Trace): Trace => ({
  header: { ...header, turningPoints: [...turningPoints] },
  steps: steps.map((step) => {
    const note = notes[step.step];
    return note === undefined ? step : { ...step, note };
  }),
});

const aboutOf = ({ name, claim, chapter, happens, truth, paper, shows }: VariantMyth) => ({
  chapter,
  scenario: name,
  title: claim,
  about: happens,
  myth: name,
  story: { stake: happens, teaches: `${truth} (${paper})` },
  ...(shows && { shows }),
});

/** What is counted in a run. */
export interface Figures {
  /** The highest term that any node has reached. There were at least this many elections. */
  readonly terms: number;
  /** How many commands of clients some node has applied. */
  readonly applied: number;
}

/** Counts what happens with each seed, with the rules of the myth or with others. */
export function measure(myth: RefutedByFigures, node: RaftNode): Figures[] {
  return Array.from({ length: myth.seeds }, (_, index) => measureSeed(myth, node, index + 1));
}

function measureSeed(
  { nodes, milliseconds, load, down }: RefutedByFigures,
  node: RaftNode,
  seed: number,
): Figures {
  const applied = new Set<string>();
  const see = ({ effects = [] }: Step) => {
    for (const effect of effects) {
      if (effect.type === 'apply' && effect.command.includes('=')) applied.add(`${effect.index}`);
    }
  };
  const run = new Run(node, { nodes, seed });
  run.listen(see);
  for (const id of down) run.crash(id);
  run.runFor(milliseconds, load);
  const terms = Math.max(...nodes.map((id) => run.stateOf(id).currentTerm ?? 0));
  return { terms, applied: applied.size };
}
