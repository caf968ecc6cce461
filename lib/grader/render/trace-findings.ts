// What the trace of a failure keeps for its walkthrough: what is at stake, and what the grader has found at which step.

import { factsOf } from '../../checks/property.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Cause } from '../diagnose/evidence.ts';
import { harmRunOf } from '../../checks/stakes.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import type { TraceHeader } from '../../trace/trace.ts';
import { hasHarmRun } from '../describe/harm-runs.ts';
import type { Failure } from '../judge/verdict.ts';
import {
  asSentence,
  eitherStep,
  sayAlternative,
  formatFacts,
  sayFacts,
  sayHarm,
  sayRule,
  sayStep,
} from '../describe/sentences.ts';

/** `end` is the last step of the trace. */
export function findingsOf(
  assignment: Assignment,
  failure: Failure,
  end: number,
  cause?: Cause,
): Pick<TraceHeader, 'story' | 'shows' | 'violation' | 'findings'> {
  const { violation, check, plan } = failure;
  const stake = `${sayHarm(failure).replace(/\.?$/, '.')} The grader has found this run, in which every node runs the code that was graded.`;
  const causes = cause
    ? [{ step: cause.step, title: 'This step shows the cause', says: sayCause(cause, failure) }]
    : [];
  if (violation && check) {
    const more = hasHarmRun(assignment, check)
      ? ` To see how this does harm, run “npx raft-notebook run ${harmRunOf(check.property)}”.`
      : '';
    const teaches = `What must hold: ${check.property.says}${more}`;
    return {
      story: { stake, teaches },
      ...(check.property.isAboutDisks && { shows: { disks: true } }),
      violation,
      findings: causes,
    };
  }
  const standstill = failure.kind === 'miss' && failure.standstill;
  const says = [...sayFacts(failure), ...(standstill ? [standstill.says] : [])].join(' ');
  const step = violation?.later.step ?? end;
  const expected = violation ? 'A node never throws.' : plan.goal?.says;
  return {
    story: { stake, teaches: expected === undefined ? '' : `What must hold: ${expected}` },
    findings: [{ step, title: violation ? 'A node throws' : 'The test fails', says }, ...causes],
  };
}

/** A longer line of the verdict would bury the others in a paragraph. */
const maxCharactersOfDetail = 200;

function sayCause(cause: Cause, { violation }: Failure): string {
  const details = sayStep(cause, 'here,')
    .filter((line) => line.length <= maxCharactersOfDetail)
    .slice(0, 4)
    .map(asSentence);
  const { line } = cause;
  // The walkthrough tells of the run's own violation anyway.
  const broken =
    line &&
    line.name !== violation?.property &&
    !(violation && sameContent(line.facts, factsOf(violation)))
      ? [formatFacts(line.facts), `What must hold (${line.paper}): ${line.says}`]
      : [];
  const other =
    line?.otherStep && !cause.isInSubmission ? [eitherStep, formatFacts([line.otherStep])] : [];
  return [
    ...broken,
    ...other,
    sayRule(cause, undefined),
    ...details,
    ...sayAlternative(cause, undefined),
  ].join(' ');
}
