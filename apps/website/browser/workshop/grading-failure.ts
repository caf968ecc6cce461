// Turns a failed test into plain data that the grading worker can post to the page: what to say,
// and which run to draw. The grader's `Diagnosis` has the shortest run that still fails, and its
// `cause`: the step and the rule that are to blame.

import type { Assignment } from '../../../../lib/chapter/assignment.ts';
import type { Violation } from '../../../../lib/checks/property.ts';
import { harmPagePathOf } from '../../../../lib/checks/stakes.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { buildExplanation } from '../../../../lib/grader/describe/describe.ts';
import { hasHarmRun } from '../../../../lib/grader/describe/harm-runs.ts';
import { describeSymptom } from '../../../../lib/grader/describe/sentences.ts';
import type { Diagnosis } from '../../../../lib/grader/diagnose/diagnose.ts';
import { renderFullText } from '../../../../lib/grader/render/render.ts';
import type { UnscoredResult } from '../../../../lib/grader/report/report.ts';
import type { Schedule } from '../../../../lib/search/shorten.ts';

export interface GradingFailure {
  /** The short explanation, which does not give the fix away. */
  readonly problem: Problem;
  /** The explanation as `grade` prints it. Undefined if `problem` already is that text. */
  readonly fullText: string | undefined;
  /** The page of a "harm run": a stored run that shows what this kind of mistake can lead to. */
  readonly harmPage: string | undefined;
  readonly run: FailingRun | undefined;
}

/** A run that ends with the violation of a property, or else without reaching its goal. */
export interface FailingRun extends Schedule {
  readonly title: string;
  /** What has failed to happen by the end. Empty for a violation, which speaks for itself. */
  readonly outcome: string;
  readonly violation: Violation | undefined;
  /** Whether the explanation opens with that violation, and not with an earlier mistake. */
  readonly opensWithViolation: boolean;
  /** The step to show first. */
  readonly step: number;
  /** The step with the mistake, and its rule if the student's node has that rule. */
  readonly cause?: { readonly step: number; readonly rule?: string };
}

export function describeFailure(
  test: UnscoredResult,
  diagnosis: Diagnosis | undefined,
  assignment: Assignment,
  source: Parameters<typeof buildExplanation>[2],
): GradingFailure {
  const run = diagnosis && buildFailingRun(diagnosis);
  // The diagnosis is about the main failure, so its violated check says nothing about other tests.
  const check = test.isMain ? diagnosis?.shortest.check : undefined;

  let text: Pick<UnscoredResult, 'verdict' | 'details'> = test;
  let harmPage: string | undefined;
  if (diagnosis && check) {
    // The page links to the harm run, so the text leaves out the command that shows it.
    const omittedNote = 'harm run';
    text = renderFullText(buildExplanation(assignment, diagnosis, source), omittedNote);
    if (hasHarmRun(assignment, check)) {
      harmPage = harmPagePathOf(check.property).replace(/md$/, 'html');
    }
  }

  if (!test.problem) {
    // The test has no short explanation, so its verdict serves as the `problem`.
    const problem = { says: test.verdict, facts: test.details ? [test.details] : [], code: [] };
    return { problem, fullText: undefined, harmPage, run };
  }
  const fullText = `${text.verdict}\n${text.details}`.trimEnd();
  return { problem: test.problem, fullText, harmPage, run };
}

function buildFailingRun({ shortest, cause }: Diagnosis): FailingRun | undefined {
  const { nodes, start, acts, violation } = shortest;
  if (acts.length === 0) return undefined;

  const blamed = cause && { step: cause.step, ...(cause.isInSubmission && { rule: cause.rule }) };
  // A cause's `line` is the requirement that it violates, as in a line of Figure 2. The explanation
  // opens with that requirement if there is one, and otherwise with the run's violation.
  const requirement = cause?.line;
  return {
    nodes,
    acts,
    ...(start && { start }),
    ...(blamed && { cause: blamed }),
    title: shortest.harm,
    violation: hideRevealingName(shortest),
    opensWithViolation: !requirement || requirement.name === violation?.property,
    outcome: describeOutcome(shortest),
    // A violation opens at the step that caused it, if that is known. A missed goal opens at the
    // end, because a step in which a rule omits something looks healthy.
    step: violation && cause ? cause.step : acts.length,
  };
}

/**
 * A guarantee, such as Election Safety, keeps its name. The name of a lesser property says what the
 * student's rule has to do, which is for a hint to reveal.
 */
function hideRevealingName({ violation, check }: Diagnosis['shortest']): Violation | undefined {
  if (!violation || !check || check.stake === 'guarantee') return violation;
  return { ...violation, property: 'A rule of the protocol' };
}

function describeOutcome(run: Diagnosis['shortest']): string {
  if (run.violation) return '';
  // The diagnosis cuts a run off where it begins to repeat itself.
  if (run.isCut) return 'From here on, nothing new happens.';
  return describeSymptom(run);
}
