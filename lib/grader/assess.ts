// Grades a node: judges and scores it, shrinks and diagnoses its worst failure, and reports both as test results. The command, the
// API, and the workshop share this pipeline.

import type { Assignment } from '../chapter/assignment.ts';
import type { RaftNode } from '../node/contract.ts';
import { diagnoseContractBreach } from './diagnose/contract-breach.ts';
import type { Diagnosis } from './diagnose/diagnose.ts';
import { diagnoseWorstFailure } from './diagnose/diagnose.ts';
import type { AttackOutcome } from './judge/attacks.ts';
import { judgeAttacks } from './judge/attacks.ts';
import type { JudgeOptions } from './judge/judge.ts';
import { computeVerdict } from './judge/judge.ts';
import { findWorstFailure } from './judge/verdict.ts';
import type { AttackContext } from './report/attack-results.ts';
import { addAttackResults } from './report/attack-results.ts';
import { addFindingsBeforeTimeout } from './report/before-timeout.ts';
import type { UnscoredResult } from './report/manifest.ts';
import type { ResultContext } from './report/results.ts';
import { buildTestResults } from './report/results.ts';
import { JsonNode } from './sandbox/json-node.ts';

export interface AssessOptions extends JudgeOptions, AttackContext, Pick<ResultContext, 'waived'> {
  /**
   * The outcomes of the attacks, if the caller has played them already. Otherwise `assessNode` plays them, unless `plans` selects only
   * some runs: those can't show that a node is safe.
   */
  readonly attacks?: readonly AttackOutcome[] | undefined;
}

interface ExplainOptions extends Pick<ResultContext, 'traced'> {
  /** Saves the counterexample where the student can open it. */
  readonly show?: (diagnosis: Diagnosis) => ResultContext['shown'];
}

export interface DiagnosedResults {
  readonly diagnosis: Diagnosis | undefined;
  readonly results: readonly UnscoredResult[];
}

const mutationNote =
  'A step changes the state or the event that it is given. The grader gives it copies, but the stepper does not.';

/** Judges a node, which settles its points. Call `explained` last, because shrinking can use up the node's limits. */
export function assessNode(
  assignment: Assignment,
  node: RaftNode,
  seed: number,
  options: AssessOptions = {},
) {
  const { plans, source } = options;
  const attacks = options.attacks ?? (plans ? [] : judgeAttacks(assignment, node, source?.text));
  const verdict = computeVerdict(assignment, node, seed, options);
  // A node that runs as a process breaches the contract if it answers too slowly.
  const hasTimedOut = node instanceof JsonNode && node.wasTooSlow && verdict.contract !== undefined;
  const causeOfContract = diagnoseContractBreach(assignment, node, verdict);

  /** Scores the verdict, and describes and renders the failure of each test. */
  function report(context: ResultContext): DiagnosedResults {
    const notes = node instanceof JsonNode && node.mutates ? [mutationNote] : [];
    const all = { ...options, ...context, node, notes, causeOfContract };
    const built = buildTestResults(assignment, verdict, all);
    const ofRubric = hasTimedOut
      ? addFindingsBeforeTimeout(assignment, built, verdict, node.crash)
      : built;
    const results = addAttackResults(assignment, node, ofRubric, attacks, options);
    return { diagnosis: context.diagnosis, results };
  }

  /** Shrinks and diagnoses the worst failure, and then reports. */
  function explain({ traced: given, show }: ExplainOptions = {}) {
    // Tracing a step that has timed out would take seconds again, so such a node is not traced. A process is the exception: its
    // crash is remembered, and it is not asked again.
    const traced = node instanceof JsonNode && node.wasTooSlow && !node.crash ? undefined : given;
    // A node that loops has often used up its limits by now, but its traced copy has fresh ones.
    const needsCopy = findWorstFailure(verdict)?.kind === 'limit' && traced instanceof JsonNode;
    const diagnosis = diagnoseWorstFailure(assignment, needsCopy ? traced : node, verdict);
    return report({ diagnosis, traced, shown: diagnosis && show?.(diagnosis) });
  }

  return { verdict, unexplained: () => report({}).results, explained: explain };
}
