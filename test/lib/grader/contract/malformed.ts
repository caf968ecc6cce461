// A fuzzer for the grader. From a seed, it makes a node that is correct, except that one part of
// its state or effects sometimes has a wrong value. Then it takes that node through all of the
// grading, from the runs to every report format. Nothing on the way may throw.

import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { writeRunTrace } from '../../../../apps/grader/debug/write-run.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { listRubricTests } from '../../../../lib/grader/score/score.ts';
import { recordFailureTrace } from '../../../../lib/grader/render/trace.ts';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';
import { assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { inside } from '../../../../lib/student-code/guest-runtime.ts';
import { JsonNode } from '../../../../lib/student-code/json-node.ts';

const assignments = [
  '01-roles',
  '03-voting',
  'capstone-replicate',
  'figure-2',
  '09-clients',
  '10-snapshots',
  '11-membership',
  '12-paxos',
].map(assignmentNamed);

// No cluster has a node Z, and the last string needs escaping in XML.
const scalars = [undefined, null, true, false, -1, 0, 1.5, 1e12, Number.NaN, '', 'Z', '1', '<&\n'];
export const wrongValues = [...scalars, [], [null], [1], [['Z']], {}, { entries: 1 }, { A: null }];

/** Values that JSON can't carry, so only a node outside of the sandbox can return them. */
const nonJsonValues = [1n, () => 1, new Map(), new Set(['A'])];

export const throughJson = (value) => JSON.parse(JSON.stringify(value));

/**
 * Lists all parts of a value, each as `[kind, keys]`. The keys lead to the part, as in
 * `['effects', '0', 'fields']`. The kind is a dotted path in which an item of a list goes by its
 * `type`, or else by `*`, as in `effects.persist.fields`.
 */
export function pathsIn(value) {
  if (typeof value !== 'object' || value === null) return [];

  return Object.entries(value).flatMap(([key, inner]) => {
    const name = Array.isArray(value) ? (inner?.type ?? '*') : key;
    const innerPaths = pathsIn(inner).map(([kind, keys]) => [`${name}.${kind}`, [key, ...keys]]);
    return [[name, [key]], ...innerPaths];
  });
}

/** Stands in for a random number, because a node must return the same for the same input. */
function hashOf(text) {
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = (hash * 31 + text.charCodeAt(at)) % 1_000_003;
  return hash;
}

/** Wraps a node so that its input and output go through JSON, as they do in the sandbox. */
class NodeBehindJson extends JsonNode {
  constructor(node) {
    super();
    this.program = inside({ default: node });
  }

  ask(question) {
    return this.parseGuestAnswer(this.program(this.formatGuestRequest(question)));
  }
}

/** Checks read these fields of the state in any chapter, even if its node has no such field. */
const alwaysReadFields = [
  'log',
  'snapshot',
  'configuration',
  'nextIndex',
  'votedFor',
  'commitIndex',
];

const kindsByAssignment = new Map();

/**
 * Plays some runs with the assignment's correct node, and lists the kinds of parts that it returns,
 * such as `effects.persist.fields.log.from`.
 */
function collectKinds(assignment) {
  if (kindsByAssignment.has(assignment)) return kindsByAssignment.get(assignment);

  const found = new Set();
  const seenShapes = new Set();
  const recordingNode = {
    init: assignment.node.init,
    step(state, event) {
      const result = assignment.node.step(state, event);
      const json = JSON.stringify({ state: result.state, effects: result.effects });

      // Most outputs differ from an earlier one only in numbers, as in `"term":2`.
      const shape = json.replace(/":\d+/g, '');
      if (seenShapes.has(shape)) return result;
      seenShapes.add(shape);

      // One peer stands for all, so `state.nextIndex.C` counts as `state.nextIndex.A`.
      for (const [kind] of pathsIn(JSON.parse(json))) found.add(kind.replace(/\.[A-G]\b/, '.A'));
      return result;
    },
  };
  const plans = planRuns(assignment, 1).filter(({ goal, seed }) => goal && seed === 0);
  computeVerdict(assignment, recordingNode, 1, { plans });

  const kinds = [...found, ...alwaysReadFields.map((field) => `state.${field}`)];
  kindsByAssignment.set(assignment, kinds);
  return kinds;
}

/**
 * Returns a copy of a node's output in which the first part of this kind has this value. If there
 * is no such part, it is added only if it is a field of the state itself, such as `state.log`.
 */
function replacePart(output, kind, value) {
  const copy = throughJson(output);
  const existingKeys = pathsIn(copy).find(([candidate]) => candidate === kind)?.[1];
  const isStateField = /^state\.\w+$/.test(kind);
  if (!existingKeys && !isStateField) return output;

  const keys = existingKeys ?? kind.split('.');
  const parent = keys.slice(0, -1).reduce((part, key) => part[key], copy);
  parent[keys.at(-1)] = value;
  return copy;
}

/** Returns a node that returns a wrong value in one kind of part, and a description of that. */
function makeMalformedNode(assignment, random) {
  const usesJson = random.chance(0.5);
  const kind = random.pick(collectKinds(assignment));
  const values = usesJson ? wrongValues : [...wrongValues, ...nonJsonValues];
  const value = values[random.between(0, values.length - 1)];
  const callsPerWrongValue = random.pick([1, 3, 20]);
  const spoilsInit = random.chance(0.2);

  function spoilSometimes(output, input) {
    const isSpoiled = hashOf(JSON.stringify(input)) % callsPerWrongValue === 0;
    return isSpoiled ? replacePart(output, kind, value) : output;
  }

  const node = {
    init(...args) {
      const state = assignment.node.init(...args);
      return spoilsInit ? spoilSometimes({ state }, args).state : state;
    },
    step(before, event) {
      const { state, effects } = assignment.node.step(before, event);
      return spoilSometimes({ state, effects }, [before.id, before.currentTerm, event]);
    },
  };

  const valueText = typeof value === 'object' ? JSON.stringify(value) : `${typeof value} ${value}`;
  return {
    node: usesJson ? new NodeBehindJson(node) : node,
    description: `${kind} = ${valueText}`,
  };
}

/**
 * A run catches what is thrown in it, and records it as the node's failure. If that is a TypeError
 * or a RangeError, and the verdict has no advice about the contract (the required shapes), then the
 * wrong value got past the grader's validation.
 */
function rethrowUnexplainedError(verdict) {
  const failures = [...verdict.missed.values(), ...verdict.departures];
  const crash = failures.find(
    ({ error }) => error instanceof TypeError || error instanceof RangeError,
  );
  if (crash && verdict.contract === undefined) throw crash.error;
}

/**
 * Grades the malformed node of this seed, and writes its failing run into `folder`. Returns what
 * went wrong in the grader, or undefined if nothing did.
 */
export function findGraderProblem(seed, folder) {
  const random = randomFrom(seed);
  const assignment = random.pick(assignments);
  const { node, description } = makeMalformedNode(assignment, random);
  const allPlans = planRuns(assignment, seed);
  const plans = [allPlans[0], random.pick(allPlans), random.pick(allPlans)];

  try {
    const verdict = computeVerdict(assignment, node, seed, { plans });
    rethrowUnexplainedError(verdict);

    const diagnosis = diagnoseWorstFailure(assignment, node, verdict);
    const trace = diagnosis && recordFailureTrace(assignment, node, diagnosis.shortest);
    const shown = trace && writeRunTrace(trace, { folder });
    if (shown && !shown.picture) throw new Error(shown.notes?.[0] ?? 'the diagram is missing');

    const results = buildTestResults(assignment, verdict, { diagnosis, shown });
    if (results.length !== listRubricTests(assignment).length) {
      throw new Error('a result is missing');
    }

    const tests = assignPoints(resolveAssignmentPoints([assignment]), [assignment.name], results);
    for (const { write } of Object.values(reportFormats)) {
      write({ submission: description, seed, tests });
    }
    return undefined;
  } catch (error) {
    return `seed ${seed}, ${assignment.name}, ${description}: ${error.stack}`;
  }
}
