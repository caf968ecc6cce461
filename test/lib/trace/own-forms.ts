// Replays a scenario with a node that has a form of its own for one field, and shows that run in every way.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { renderDiagramSvg } from '../../../lib/presentation/diagram/diagram.ts';
import { ValidatingNode } from '../../../lib/grader/contract/contract.ts';
import { buildScenarioHeader, recordScenario, recordRun } from '../../../lib/chapter/scenario.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { formatRunAsText } from '../../../lib/stepper/print.ts';
import { formatTrace, parseTrace } from '../../../lib/trace/format.ts';
import { buildWalkthrough } from '../../../lib/presentation/walkthrough/walkthrough.ts';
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

const kindOf = (path) => path.replace(/\.[A-G]\b/g, '.A');

/** The node, but what it returns has the value at each place of a kind. It reads its own form back. */
function withOwnForm(node, kind, field, value) {
  const usual = new Map();
  const usualOf = (own) => usual.get(JSON.stringify(own)) ?? own;
  const inOwnForm = (result) => {
    const own = throughJson({ state: result.state, effects: result.effects });
    const places = pathsIn(own).filter(([path]) => kindOf(path) === kind);
    for (const [, path] of places) {
      const keys = field ? [...path, field] : path;
      const holder = keys.slice(0, -1).reduce((part, key) => part[key], own);
      if (holder?.constructor === Object || (!field && holder)) holder[keys.at(-1)] = value;
    }
    const given = throughJson(own);
    usual.set(JSON.stringify(given.state), result.state);
    result.effects.forEach(({ message }, place) =>
      usual.set(JSON.stringify(given.effects?.[place]?.message), message),
    );
    return given;
  };
  return {
    init: (...given) => inOwnForm({ state: node.init(...given), effects: [] }).state,
    step: (state, event) => inOwnForm(node.step(usualOf(state), usualOf(event))),
  };
}

/** Why the run of this seed can't be shown. `refused` if the grader doesn't accept the node, and otherwise `shown`. */
export function outcomeOf(seed) {
  const random = randomFrom(seed);
  const chapter = random.pick(chapters);
  const scenario = random.pick(chapter.scenarios.filter(({ variant }) => !variant));
  const { run, trace: ours } = recordScenario(chapter, scenario);
  const paths = ours.steps.flatMap(({ changed, effects }) => pathsIn({ state: changed, effects }));
  const kind = random.pick([...new Set(paths.map(([path]) => kindOf(path)))]);
  const field = random.chance(0.3) ? random.pick(unusedFields) : undefined;
  const value = wrongValues[random.between(0, wrongValues.length - 1)];
  const keeper = new ValidatingNode(withOwnForm(chapter.node, kind, field, value), chapter);
  try {
    const { trace } = recordRun(buildScenarioHeader(chapter, scenario), keeper, scenario, (again) =>
      run.acts.slice(0, 60).forEach((act) => again.attempt(act)),
    );
    if (keeper.broken) return 'refused';
    const opened = parseTrace(formatTrace(trace, 'run'), 'run');
    renderDiagramSvg(opened);
    formatRunAsText(buildLoadedRun(chapter, opened));
    buildWalkthrough(opened, { node: chapter.node, name: 'run' });
    return 'shown';
  } catch (error) {
    if (keeper.broken) return 'refused';
    const place = field ? `${kind}.${field}` : kind;
    return `seed ${seed}, ${chapter.name}, ${place} = ${JSON.stringify(value)}: ${error.stack}`;
  }
}
