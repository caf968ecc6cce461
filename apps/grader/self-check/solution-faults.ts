// Lists everything in a chapter that its own solution fails. A student's verdict shows only the
// worst failure, but the author of a variant of Raft needs all of them, to decide which inherited
// checks and goals no longer apply.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { replayBehavior } from '../../../lib/chapter/replay.ts';
import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { listChapterProperties, recordScenario } from '../../../lib/chapter/scenario.ts';
import { describeViolationFacts } from '../../../lib/checks/property.ts';
import { isAboutSafety } from '../../../lib/checks/stakes.ts';
import { playAttack } from '../../../lib/grader/judge/attacks.ts';
import { computeVerdict } from '../../../lib/grader/judge/judge.ts';
import type { BrokenCheck, Failure, Verdict } from '../../../lib/grader/judge/verdict.ts';
import { differences } from '../../../lib/node/canonical.ts';

/** Returns a line for each failure. It names a check or a goal as `without` expects it. */
export function listSolutionFaults(chapter: Assignment, seed: number): string[] {
  const scenarioFaults = chapter.scenarios.flatMap((scenario) =>
    listOutcomeFaults(chapter, scenario).map(
      (fault) => `The scenario '${scenario.name}': ${fault}`,
    ),
  );
  return [...listRubricFaults(chapter, seed), ...listAttackFaults(chapter), ...scenarioFaults];
}

/** Checking stops at the first violation of safety, so we grade again without the broken checks. */
function listRubricFaults(chapter: Assignment, seed: number): string[] {
  const verdict = computeVerdict(chapter, chapter.node, seed);
  const broken = [verdict.unsafe, ...verdict.departures, ...verdict.differences].filter(
    (failure) => failure?.kind === 'check',
  );
  const faults = broken.map(describeBrokenCheck);
  if (!verdict.unsafe) return [...faults, ...listFaultsBesideChecks(verdict)];

  const { rubric } = chapter;
  const checks = rubric.checks.filter((each) => !broken.some(({ check }) => check === each));
  return [...faults, ...listRubricFaults({ ...chapter, rubric: { ...rubric, checks } }, seed)];
}

function describeBrokenCheck({ check, violation }: BrokenCheck): string {
  const fault = `The check '${check.property.name}': ${describeViolationFacts(violation)}`;
  return isAboutSafety(check) ? `${fault} This is a check of safety.` : fault;
}

const describeFailedRun = (failure: Failure): string =>
  failure.kind === 'miss' ? failure.problem : failure.harm;

function listFaultsBesideChecks(verdict: Verdict): string[] {
  const { contract, gap, exhausted, missed, departures, noProgress } = verdict;
  if (contract !== undefined) return [`The node's interface: ${contract}`];
  if (gap !== undefined) return [`The rule '${gap}' still has a todo.`];

  const faults = [...missed].map(
    ([goal, failure]) => `The goal '${goal.name}': ${describeFailedRun(failure)}`,
  );
  for (const failure of departures.filter(({ kind }) => kind !== 'check')) {
    faults.push(`The run '${failure.plan.script.name}': ${describeFailedRun(failure)}`);
  }
  if (noProgress) faults.push(`Progress in random runs: ${noProgress.says}`);
  if (exhausted !== undefined) faults.push(`Safety can't be determined, because ${exhausted}.`);
  return faults;
}

function listAttackFaults({ attacks = [], node }: Chapter): string[] {
  return attacks.flatMap((attack) => {
    const story = playAttack(attack, node)?.story;
    if (!story) return [];

    const whatHappened = `${story.network} ${story.node}`.trim();
    return [`The attack '${attack.name}': ${whatHappened}`];
  });
}

function listOutcomeFaults(chapter: Chapter, scenario: Scenario): string[] {
  const { run, trace } = recordScenario(chapter, scenario);

  const { violates } = scenario.outcome;
  if (violates !== undefined) {
    const promised = listChapterProperties(chapter).filter(({ name }) => name === violates);
    const { violation } = replayBehavior(trace, chapter.node, promised);
    if (!violation) return [`The outcome says that it violates '${violates}', but it does not.`];
  }

  return Object.entries(scenario.outcome.nodes).flatMap(([id, fields]) =>
    differences(fields, run.stateOf(id)).map(
      ({ field, expected, actual }) =>
        `${id} ends with ${field} ${JSON.stringify(actual)}, but the outcome says ${JSON.stringify(expected)}.`,
    ),
  );
}
