// When a student's program runs out of time, the timeout alone says little about its bugs. This
// file adds to the test results what the grader had found until then: failing runs, and a crash of
// the program. It changes no points.

import type { Assignment } from '../../chapter/assignment.ts';
import { buildExplanation } from '../describe/describe.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { renderFullText } from '../render/render.ts';
import type { ProgramCrash } from '../../student-code/errors.ts';
import type { GradedTest } from '../score/score.ts';
import { paperTest, safetyTest } from '../score/score.ts';
import type { UnscoredResult } from './report.ts';

/** A failure that was found before the timeout, with the ID of the test that it belongs to. */
interface Finding {
  readonly id: string;
  readonly says: string;
  readonly details: string;
}

/** Adds each failure to its own test, and the crash to every test. */
export function addFindingsBeforeTimeout(
  assignment: Assignment,
  results: readonly UnscoredResult[],
  verdict: Verdict,
  crash: ProgramCrash | undefined,
): UnscoredResult[] {
  const findings = listFindingsWorstFirst(assignment, verdict);
  const location = crash?.locations?.[0];
  const where = location ? ` at ${location.file}:${location.line}` : '';
  const crashFacts = crash
    ? [`Before it timed out, the program crashed${where}: ${crash.says}`]
    : [];

  return results.map((result) => {
    const finding = findings.find(({ id }) => id === result.id);
    const facts = finding ? [...crashFacts, finding.says] : crashFacts;
    if (facts.length === 0) return result;

    // The worst finding becomes the main failure, which reports show first.
    const isWorst = finding !== undefined && finding === findings[0];
    // A test with a failure of its own is not just waiting.
    const { waitsForGoal: _, ...failedResult } = result;
    return {
      ...(finding ? failedResult : result),
      ...location,
      details: [...facts, finding?.details].filter(Boolean).join('\n'),
      problem: { says: result.verdict, facts, code: [] },
      ...(isWorst && { isMain: true }),
    };
  });
}

function listFindingsWorstFirst(
  assignment: Assignment,
  { unsafe, missed, departures }: Verdict,
): Finding[] {
  // First a safety violation, then each missed goal (a test of its own, such as electing a leader),
  // and last a departure from the Raft paper.
  const worstFirst: [GradedTest, Failure | undefined][] = [
    [safetyTest, unsafe],
    ...missed,
    [paperTest, departures.find(isUnrelatedToTimeout)],
  ];

  const findings: Finding[] = [];
  for (const [test, failure] of worstFirst) {
    if (!failure || !isUnrelatedToTimeout(failure)) continue;

    // The program has stopped answering, so the run can't be shrunk or diagnosed.
    const explanation = buildExplanation(assignment, { undiagnosed: failure });
    const { verdict, details } = renderFullText(explanation);
    const says = `This test had already failed before the program timed out: ${verdict}`;
    findings.push({ id: `${assignment.name}/${test.name}`, says, details });
  }
  return findings;
}

function isUnrelatedToTimeout(failure: Failure): boolean {
  // A violated property, such as Election Safety, comes from answers that the program did give.
  if (failure.kind === 'check') return true;
  // A missed goal has a symptom if its simulated deadline passed, and none if an error ended it.
  if (failure.kind === 'miss') return failure.symptom !== undefined;
  // What is left is a failed step, which is also how a run records the timeout itself.
  return false;
}
