// Grades a node, which is a student's implementation of Raft. The command line, the API, and the
// editor in the browser share this pipeline, which has two phases.
//
// Judging plays the attacks and the assignment's simulated runs, whose failures make up the
// verdict. Explaining shrinks the worst failure to a short counterexample and finds its cause.
// Either phase can be reported as a list of test results.

import type { Assignment } from '../chapter/assignment.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Schedule } from '../search/shorten.ts';
import { diagnoseContractBreach } from './diagnose/contract-breach.ts';
import type { Diagnosis } from './diagnose/diagnose.ts';
import { diagnoseWorstFailure } from './diagnose/diagnose.ts';
import type { AttackOutcome } from './judge/attacks.ts';
import { canBeAttacked, judgeAttacks } from './judge/attacks.ts';
import type { JudgeOptions } from './judge/judge.ts';
import { computeVerdict } from './judge/judge.ts';
import type { Verdict } from './judge/verdict.ts';
import { findWorstFailure } from './judge/verdict.ts';
import type { AttackContext } from './report/attack-results.ts';
import { addAttackResults, listUnwrittenRules } from './report/attack-results.ts';
import { addFindingsBeforeTimeout } from './report/before-timeout.ts';
import type { UnscoredResult } from './report/report.ts';
import type { ResultContext } from './report/results.ts';
import { buildTestResults } from './report/results.ts';
import { JsonNode } from '../student-code/json-node.ts';

export interface AssessOptions extends JudgeOptions, AttackContext, Pick<ResultContext, 'waived'> {
  /**
   * The outcomes of the attacks, if the caller has played them already. Otherwise `assessNode`
   * plays them, unless `plans` selects only some runs, which can't show that a node is safe.
   */
  readonly attacks?: readonly AttackOutcome[] | undefined;
}

/** What a course's own tests have found. They run after the node has been judged. */
type CourseFindings = Pick<Verdict, 'unsafeInCourse'>;

interface ExplainOptions extends CourseFindings {
  /** A second copy of the node, whose errors say where they were thrown. */
  readonly traced?: ResultContext['traced'];
  /** Saves the counterexample where the student can open it. */
  readonly show?: (diagnosis: Diagnosis) => ResultContext['shown'];
  /** The counterexample for an earlier version of the node, which may spare the shrinking. */
  readonly shrunkBefore?: Schedule;
}

export interface DiagnosedResults {
  /** The counterexample and the cause of the worst failure, if there is one. */
  readonly diagnosis: Diagnosis | undefined;
  readonly results: readonly UnscoredResult[];
}

interface Assessment {
  readonly verdict: Verdict;
  /** Whether the exercise has a todo left. */
  readonly isUnfinished: boolean;
  /** Returns the test results without looking for a counterexample. */
  readonly unexplained: (course?: CourseFindings) => readonly UnscoredResult[];
  /**
   * Returns the test results with a diagnosis. Call this last, because shrinking replays many runs,
   * which can use up what the sandbox's limits allow the node.
   */
  readonly explained: (options?: ExplainOptions) => DiagnosedResults;
}

const mutationNote =
  'During a step, your node modifies the state or the event that it is given. This does not affect grading, because the grader gives your node copies. But the stepper gives your node the original objects, so it might behave differently.';

/** Judges a node, which settles its points. The caller then chooses how to report them. */
export function assessNode(
  assignment: Assignment,
  node: RaftNode,
  seed: number,
  options: AssessOptions = {},
): Assessment {
  const { plans, source } = options;
  const isFullGrading = !plans;
  const playAttacks = () => (isFullGrading ? judgeAttacks(assignment, node, source?.text) : []);
  const attacks = options.attacks ?? playAttacks();
  const verdict = computeVerdict(assignment, node, seed, options);

  // The contract is what every node must do to be simulated at all, such as return a valid state. A
  // node that runs as a process also breaches it by answering too slowly. (A `JsonNode` wraps a
  // submission that runs in the sandbox or as a process.)
  const hasTimedOut = node instanceof JsonNode && node.wasTooSlow && verdict.contract !== undefined;

  const wasAttacked = attacks.length > 0 || (isFullGrading && canBeAttacked(assignment, node));
  const judged = { ...options, assignment, node, verdict, wasAttacked, outcomes: attacks };
  const isUnfinished = listUnwrittenRules(judged).length > 0;

  function buildResults(
    diagnosed: ResultContext,
    course: CourseFindings = {},
  ): readonly UnscoredResult[] {
    const notes = node instanceof JsonNode && node.mutates ? [mutationNote] : [];
    const context = { ...options, ...diagnosed, node, notes };

    const results = buildTestResults(assignment, { ...verdict, ...course }, context);
    // A timeout fails every test, so also report what the runs had found until then.
    const rubricResults = hasTimedOut
      ? addFindingsBeforeTimeout(assignment, results, verdict, node.crash)
      : results;
    return addAttackResults(rubricResults, judged);
  }

  function diagnose(traced: RaftNode | undefined, shrunkBefore?: Schedule): Diagnosis | undefined {
    if (hasTimedOut) return undefined;
    if (verdict.contract !== undefined) return diagnoseContractBreach(assignment, node, verdict);

    // A node that loops has often used up its limits by now, but its traced copy has fresh ones.
    const hasHitLimit = findWorstFailure(verdict)?.kind === 'limit';
    const nodeToDiagnose = hasHitLimit && traced instanceof JsonNode ? traced : node;
    return diagnoseWorstFailure(assignment, nodeToDiagnose, verdict, undefined, shrunkBefore);
  }

  function explain({
    traced: tracedCopy,
    show,
    shrunkBefore,
    ...course
  }: ExplainOptions = {}): DiagnosedResults {
    const traced = isTooSlowToTrace(node) ? undefined : tracedCopy;
    const diagnosis = diagnose(traced, shrunkBefore);
    const shown = diagnosis && show?.(diagnosis);
    return { diagnosis, results: buildResults({ diagnosis, traced, shown }, course) };
  }

  const unexplained = (course?: CourseFindings) => buildResults({}, course);
  return { verdict, isUnfinished, unexplained, explained: explain };
}

/**
 * Repeating a step that has timed out would take seconds again. A node that runs as a process is
 * the exception: its crash is remembered, and the process is not asked again.
 */
function isTooSlowToTrace(node: RaftNode): boolean {
  return node instanceof JsonNode && node.wasTooSlow && !node.crash;
}
