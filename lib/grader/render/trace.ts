// The grader stores a failure as a list of acts, such as "deliver this message" or "crash B". This
// file replays those acts and records a trace, which a student can then open in the stepper.

import type { Cause } from '../diagnose/evidence.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { chapterOf } from '../../chapter/assignment.ts';
import { buildShowsField, recordRun } from '../../chapter/scenario.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import type { Run } from '../../cluster/run.ts';
import type { Trace } from '../../trace/trace.ts';
import { ValidatingNode } from '../contract/contract.ts';
import { renderFindings } from './render.ts';
import type { Failure } from '../judge/verdict.ts';
import { isContractBreach } from '../judge/verdict.ts';
import { paperTest, safetyTest } from '../score/score.ts';
import { buildExplanation } from '../describe/describe.ts';
import { isAboutSafety } from '../../checks/stakes.ts';

/**
 * Returns undefined if there is no run to show, for example because the node cannot start, has
 * stopped answering, or returns a value that JSON cannot hold.
 */
export function recordFailureTrace(...args: Parameters<typeof recordOrThrow>): Trace | undefined {
  try {
    return recordOrThrow(...args);
  } catch {
    return undefined;
  }
}

function recordOrThrow(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
  cause?: Cause,
  /** Is called with 0 once the nodes have started, and then with the number of each step taken. */
  onStep?: (step: number) => void,
): Trace | undefined {
  const { nodes, start, acts, violation, plan } = failure;
  const explanation = buildExplanation(assignment, { shortest: failure, ...(cause && { cause }) });
  const { ending } = explanation;
  if (!ending || acts.length === 0) return undefined;

  const chapter = chapterOf(assignment);
  const { name, title } = findFailedTest(failure);
  const header = {
    chapter: chapter.name,
    scenario: name,
    title: `Failed: ${title}`,
    about: ending.harm,
    outcome: { says: ending.summary, nodes: {} },
  };
  const { script, seed } = plan;
  const timing = script.timing ? { timing: script.timing } : {};
  const setup = {
    nodes,
    // `start` is what the disks hold at first, and `withStartOnDisk` below gives it to the nodes.
    // An empty `start` here only makes the trace say that the nodes do not start fresh.
    ...(start && { start: {} }),
    // A failure without a violation is a missed deadline, which needs the original run's clock.
    ...(!violation && { seed, ...timing }),
  };

  const validated = new ValidatingNode(node, assignment);
  const recorded = withStartOnDisk(start, dropFiredRulesIfDifferent(validated, chapter.node));
  const { trace } = recordRun(header, recorded, setup, (run) => {
    onStep?.(0);
    run.listen(() => onStep?.(run.steps));
    replayActs(run, failure);
  });
  const returnsInvalidValue = validated.broken !== undefined && !isContractBreach(failure);
  const hasStoppedAnswering = validated.limit?.isFinal;
  if (returnsInvalidValue || hasStoppedAnswering) return undefined;

  const { steps } = trace;
  const findings = renderFindings(explanation, steps.length);
  const shows = buildShowsField(chapter, findings.shows);
  return { header: { ...trace.header, ...findings, ...shows }, steps };
}

/** A failure that violates no check counts against its run's goal, or against `paper` if none. */
function findFailedTest(failure: Failure) {
  // A breach of the contract fails every test.
  if (isContractBreach(failure)) return { name: 'contract', title: 'Keeps the contract' };

  const { check, plan } = failure;
  if (!check) return plan.goal ?? paperTest;
  return isAboutSafety(check) ? safetyTest : paperTest;
}

/** Plays the acts. If the failure is a missed deadline, notes explain the wait. */
function replayActs(run: Run, failure: Failure): void {
  const miss = failure.kind === 'miss' ? failure : undefined;
  for (const [position, act] of failure.acts.entries()) {
    const isLast = position === failure.acts.length - 1;
    const startsWait = position === miss?.expectation?.after;
    if (startsWait && !isLast) run.note('From here on, the test waits.');
    if (isLast && miss?.isCut) {
      run.note('The remaining steps are omitted, because they only repeat.');
    }
    run.attempt(act);
  }
}

/**
 * A step that raises `commitIndex` by more than this counts as different, without a comparison.
 * Given such a jump, the reference node might go on applying entries almost forever.
 */
const maxCommitJump = 10_000;

/**
 * Wraps a node so that a step reports which rules `fired` only if the reference node takes exactly
 * the same step. The stepper explains fired rules with the reference's conditions, and for any
 * other step, that explanation could be false.
 */
export const dropFiredRulesIfDifferent = (node: RaftNode, reference: RaftNode): RaftNode => ({
  init: (...args) => node.init(...args),
  step(before, event) {
    const result = node.step(before, event);
    const { state, effects, fired } = result;
    if (!fired) return { state, effects };
    if ((state.commitIndex ?? 0) > (before.commitIndex ?? 0) + maxCommitJump) {
      return { state, effects };
    }

    try {
      return sameContent(result, reference.step(before, event)) ? result : { state, effects };
    } catch {
      return { state, effects };
    }
  },
});
