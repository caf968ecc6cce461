// What many tests need: chapters by name, their runs, and nodes that must not change their inputs.
// A scenario is the script of a run, and a trace is the recording of one.

import { chapters } from '../chapters/chapters.ts';
import type { NodeState, RaftNode } from '../lib/node/contract.ts';
import type { Chapter, Scenario } from '../lib/chapter/scenario.ts';
import { listAllScenarios, recordScenario, getScenarioByName } from '../lib/chapter/scenario.ts';
import type { Trace } from '../lib/trace/trace.ts';

interface Recorded {
  readonly chapter: Chapter;
  readonly scenario: Scenario;
  readonly trace: Trace;
}

const recordedByName = new Map<string, Recorded>();

/** Every run of a chapter, also those that only tests need. */
export const runsOf = (chapter: Chapter): readonly Recorded[] =>
  listAllScenarios(chapter).map((scenario) => recordOnce(chapter, scenario));

/** The runs that a chapter shows. */
export const shownRuns = (chapter: Chapter): readonly Recorded[] =>
  chapter.scenarios.map((scenario) => recordOnce(chapter, scenario));

export function runNamed(chapterName: string, scenario: string): Recorded {
  const chapter = chapterNamed(chapterName);
  return recordOnce(chapter, getScenarioByName(chapter, scenario));
}

/** The trace of a test's own script, with the rules of a chapter. */
export function traceOf(chapter: string, script: Scenario['script'], nodes = ['A', 'B', 'C']) {
  const words = { name: 'own', title: 'A run', about: 'It runs.' };
  const outcome = { says: 'It ends.', nodes: {} };
  return recordScenario(chapterNamed(chapter), { ...words, nodes, script, outcome }).trace;
}

/** Records each run only once, because many tests need it. */
function recordOnce(chapter: Chapter, scenario: Scenario): Recorded {
  const name = `${chapter.name}/${scenario.name}`;
  const run = recordedByName.get(name) ?? {
    chapter,
    scenario,
    trace: recordScenario(chapter, scenario).trace,
  };
  recordedByName.set(name, run);
  return run;
}

/**
 * The traces of a chapter's own rules, without those of its variants (alternative rules). Chapter 5
 * shows its log repairs in the variant `own-term-commits`, but their scripts also work without it,
 * so they are recorded again with the chapter's own rules.
 */
export const ownRuns = (chapter: Chapter): readonly Trace[] =>
  runsOf(chapter).flatMap(({ scenario: { variant, ...scenario }, trace }) => {
    if (variant === 'own-term-commits') return recordScenario(chapter, scenario).trace;
    return variant === undefined ? trace : [];
  });

export function chapterNamed(name: string): Chapter {
  const found = chapters.find((chapter) => chapter.name === name);
  if (!found) throw new Error(`there is no chapter ${name}`);
  return found;
}

/** The same node, but whatever it is given is frozen, so that changing it throws. */
export function withFrozenInputs<State extends NodeState>(node: RaftNode<State>): RaftNode<State> {
  return {
    init: (id, peers, saved) =>
      node.init(id, deepFreeze([...peers]), saved && deepFreeze({ ...saved })),
    step: (state, event) => node.step(deepFreeze(state), deepFreeze(event)),
  };
}

function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    Object.values(value).forEach(deepFreeze);
  }
  return value;
}
