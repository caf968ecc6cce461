// Draws nodes whose states and effects are malformed now and then, and takes each from judging to every format of a result.

import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { writeRunTrace } from '../../../../apps/grader/debug/write-run.ts';
import { randomFrom } from '../../../../lib/cluster/random.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import { recordFailureTrace } from '../../../../lib/grader/render/trace.ts';
import { reportFormats } from '../../../../lib/grader/report/formats.ts';
import { assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { inside } from '../../../../lib/grader/sandbox/guest-runtime.ts';
import { JsonNode } from '../../../../lib/grader/sandbox/json-node.ts';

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

const scalars = [undefined, null, true, false, -1, 0, 1.5, 1e12, Number.NaN, '', 'Z', '1', '<&\n'];
export const wrongValues = [...scalars, [], [null], [1], [['Z']], {}, { entries: 1 }, { A: null }];

/** What only a node outside of the sandbox can return. */
const unsendable = [1n, () => 1, new Map(), new Set(['A'])];

export const throughJson = (value) => JSON.parse(JSON.stringify(value));

/** The paths to all parts of a value. An effect goes by its type, and other items of a list by `*`. */
export const pathsIn = (value) =>
  Object.entries(typeof value === 'object' && value !== null ? value : {}).flatMap(
    ([key, inner]) => {
      const name = Array.isArray(value) ? (inner?.type ?? '*') : key;
      const within = pathsIn(inner).map(([kind, keys]) => [`${name}.${kind}`, [key, ...keys]]);
      return [[name, [key]], ...within];
    },
  );

/** The same for the same text, because a node must be pure. */
function hashOf(text) {
  let hash = 0;
  for (let at = 0; at < text.length; at++) hash = (hash * 31 + text.charCodeAt(at)) % 1_000_003;
  return hash;
}

/** A node that is asked in JSON, like one in the sandbox. */
class AskedInJson extends JsonNode {
  constructor(node) {
    super();
    this.program = inside({ default: node });
  }

  ask(question) {
    return this.parseGuestAnswer(this.program(this.formatGuestRequest(question)));
  }
}

const kinds = new Map();

/** The kinds of places in what a correct node returns, such as `effects.persist.fields.log.from`. */
function kindsIn(assignment) {
  if (kinds.has(assignment)) return kinds.get(assignment);
  const found = new Set();
  const step = (state, event) => {
    const result = assignment.node.step(state, event);
    for (const [kind] of pathsIn(throughJson({ state: result.state, effects: result.effects })))
      found.add(kind.replace(/\.[A-G]\b/, '.A'));
    return result;
  };
  const plans = planRuns(assignment, 1).filter(({ goal, seed }) => goal && seed === 0);
  computeVerdict(assignment, { init: assignment.node.init, step }, 1, { plans });
  // Checks read these in any chapter.
  const always = ['log', 'snapshot', 'configuration', 'nextIndex', 'votedFor', 'commitIndex'];
  kinds.set(assignment, [...found, ...always.map((field) => `state.${field}`)]);
  return kinds.get(assignment);
}

function malformedNode(assignment, random) {
  const isJson = random.chance(0.5);
  const kind = random.pick(kindsIn(assignment));
  const values = isJson ? wrongValues : [...wrongValues, ...unsendable];
  const value = values[random.between(0, values.length - 1)];
  const oneIn = random.pick([1, 3, 20]);
  const spoiled = (result, given) => {
    if (hashOf(JSON.stringify(given)) % oneIn !== 0) return result;
    const copy = throughJson(result);
    const found = pathsIn(copy).find(([each]) => each === kind)?.[1];
    const keys = found ?? (/^state\.\w+$/.test(kind) ? kind.split('.') : undefined);
    if (!keys) return result;
    keys.slice(0, -1).reduce((part, key) => part[key], copy)[keys.at(-1)] = value;
    return copy;
  };
  const spoilsStart = random.chance(0.2);
  const node = {
    init(...given) {
      const state = assignment.node.init(...given);
      return spoilsStart ? spoiled({ state }, given).state : state;
    },
    step(before, event) {
      const { state, effects } = assignment.node.step(before, event);
      return spoiled({ state, effects }, [before.id, before.currentTerm, event]);
    },
  };
  const shown = typeof value === 'object' ? JSON.stringify(value) : `${typeof value} ${value}`;
  return { node: isJson ? new AskedInJson(node) : node, about: `${kind} = ${shown}` };
}

/** What goes wrong in the grader with the node of this seed. Undefined if nothing does. */
export function findGraderProblem(seed, folder) {
  const random = randomFrom(seed);
  const assignment = random.pick(assignments);
  const { node, about } = malformedNode(assignment, random);
  const all = planRuns(assignment, seed);
  const plans = [all[0], random.pick(all), random.pick(all)];
  try {
    const verdict = computeVerdict(assignment, node, seed, { plans });
    const failures = [...verdict.missed.values(), ...verdict.departures];
    const ours = failures.find(
      ({ error }) => error instanceof TypeError || error instanceof RangeError,
    );
    if (ours && verdict.contract === undefined) throw ours.error;
    const diagnosis = diagnoseWorstFailure(assignment, node, verdict);
    const trace = diagnosis && recordFailureTrace(assignment, node, diagnosis.shortest);
    const shown = trace && writeRunTrace(trace, { folder });
    if (shown && !shown.picture) throw new Error(shown.notes?.[0] ?? 'the diagram is missing');
    const results = buildTestResults(assignment, verdict, { diagnosis, shown });
    if (results.length !== listGradedTests(assignment).length)
      throw new Error('a result is missing');
    const tests = assignPoints(resolveAssignmentPoints([assignment]), [assignment.name], results);
    for (const { write } of Object.values(reportFormats)) write({ submission: about, seed, tests });
    return undefined;
  } catch (error) {
    return `seed ${seed}, ${assignment.name}, ${about}: ${error.stack}`;
  }
}
