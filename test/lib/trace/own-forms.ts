// A fuzzer for the code that shows runs. A student's node may have its own form for a field, such
// as null where we have a list. `outcomeOf` replays a scenario with a node that puts an odd value
// into one field, and then saves, opens, and renders that run.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { renderDiagramSvg } from '../../../lib/presentation/diagram/diagram.ts';
import { ValidatingNode } from '../../../lib/grader/contract/contract.ts';
import { buildScenarioHeader, recordRun } from '../../../lib/chapter/scenario.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { formatRunAsText } from '../../../lib/stepper/print.ts';
import { formatTrace, parseTrace } from '../../../lib/trace/format.ts';
import { memoizePerTrace } from '../../../lib/trace/trace.ts';
import { buildWalkthrough } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { runNamed } from '../../support.ts';
import { pathsIn, throughJson, wrongValues } from '../grader/contract/malformed.ts';

const chapters = [
  '03-voting',
  '05-conflict-backoff',
  '07-prevote',
  '08-persistence',
  '09-clients',
  '10-snapshots',
  '11-membership',
  '12-paxos',
].map(assignmentNamed);

/** Go and Python write all fields of a struct, including those that mean nothing there. */
const unusedFields = [
  ...['lazily', 'timer', 'client', 'sequence', 'result', 'command', 'index', 'upTo', 'from'],
  ...['lastIncludedIndex', 'log', 'snapshot', 'configuration', 'entries', 'success', 'own'],
  ...['voteGranted', 'votedFor', 'commitIndex', 'nextIndex', 'machine', 'sessions'],
];

const maxReplayedActs = 60;

/** Paths that differ only in a node's ID are of one kind, such as `state.nextIndex.A`. */
const kindOf = (path) => path.replace(/\.[A-G]\b/g, '.A');

/** Puts `value` at each path of this kind or, with `extraField`, into that field of the object. */
function plantValue(output, { kind, extraField, value }) {
  const places = pathsIn(output).filter(([path]) => kindOf(path) === kind);
  for (const [, keysOfPlace] of places) {
    const keys = extraField ? [...keysOfPlace, extraField] : keysOfPlace;
    const parent = keys.slice(0, -1).reduce((part, key) => part[key], output);

    // Only a plain object can get an extra field.
    const canHoldValue = extraField ? parent?.constructor === Object : Boolean(parent);
    if (canHoldValue) parent[keys.at(-1)] = value;
  }
}

/**
 * Wraps a node, so that its states and effects have the planted value. It still works, because a
 * state or message that comes back to it is replaced by the original.
 */
function withOwnForm(node, form) {
  const originalsByJson = new Map();
  const toOriginal = (changed) => originalsByJson.get(JSON.stringify(changed)) ?? changed;

  function toOwnForm({ state, effects }) {
    const copy = throughJson({ state, effects });
    plantValue(copy, form);
    // JSON drops undefined, and turns NaN into null.
    const output = throughJson(copy);

    originalsByJson.set(JSON.stringify(output.state), state);
    for (const [index, { message }] of effects.entries()) {
      originalsByJson.set(JSON.stringify(output.effects?.[index]?.message), message);
    }
    return output;
  }

  return {
    init: (...args) => toOwnForm({ state: node.init(...args), effects: [] }).state,
    step: (state, event) => toOwnForm(node.step(toOriginal(state), toOriginal(event))),
  };
}

const listKindsOfPath = memoizePerTrace(({ steps }) => {
  const paths = steps.flatMap(({ changed, effects }) => pathsIn({ state: changed, effects }));
  return [...new Set(paths.map(([path]) => kindOf(path)))];
});

/** Draws a kind of path that occurs in this trace, maybe an extra field there, and an odd value. */
function drawForm(random, trace) {
  const kind = random.pick(listKindsOfPath(trace));
  const extraField = random.chance(0.3) ? random.pick(unusedFields) : undefined;
  const value = wrongValues[random.between(0, wrongValues.length - 1)];
  return { kind, extraField, value };
}

/** Formats and parses a trace, and renders it as a diagram, as text, and as a walkthrough. */
function showInEveryWay(chapter, trace) {
  const opened = parseTrace(formatTrace(trace, 'run'), 'run');
  renderDiagramSvg(opened);
  formatRunAsText(buildLoadedRun(chapter, opened));
  buildWalkthrough(opened, { node: chapter.node, name: 'run' });
}

/**
 * Tries the scenario and the form that this seed draws. Returns 'refused' if the grader doesn't
 * accept what the node returns, 'shown' if all goes well, and otherwise a description of the error.
 */
export function outcomeOf(seed) {
  const random = randomFrom(seed);
  const chapter = random.pick(chapters);
  const scenario = random.pick(chapter.scenarios.filter(({ variant }) => !variant));
  const original = runNamed(chapter.name, scenario.name).trace;
  const form = drawForm(random, original);

  const node = new ValidatingNode(withOwnForm(chapter.node, form), chapter);
  function replay(run) {
    for (const { act } of original.steps.slice(0, maxReplayedActs)) run.attempt(act);
  }

  try {
    const { trace } = recordRun(buildScenarioHeader(chapter, scenario), node, scenario, replay);
    if (node.broken) return 'refused';
    showInEveryWay(chapter, trace);
    return 'shown';
  } catch (error) {
    if (node.broken) return 'refused';
    const { kind, extraField, value } = form;
    const place = extraField ? `${kind}.${extraField}` : kind;
    return `seed ${seed}, ${chapter.name}, ${place} = ${JSON.stringify(value)}: ${error.stack}`;
  }
}
