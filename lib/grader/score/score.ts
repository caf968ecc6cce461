// The grading policy: what counts in each kind of run, and which tests a verdict fails. docs/grader.md says the same for teachers.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Trial } from '../../trials/trial.ts';
import type { RunKind } from '../judge/plans.ts';
import type { LivenessFailure, Verdict } from '../judge/verdict.ts';

interface RunPolicy {
  /** The checks that watch the run. */
  readonly checks: 'all' | 'safety';
  /** What comes of a step that throws or is stopped. Only a run that charges for that also charges for a flood. */
  readonly failedStep: 'charged' | 'ignored' | 'ends the run';
  /** Once a step was stopped, whether the run waits until the end. Many short runs into the same limit would leave nothing for the goals. */
  readonly afterLimit: 'played' | 'postponed';
  /** A last run comes after all else is settled, so using up a limit in it costs nothing, unless a step was stopped before. */
  readonly isLast: boolean;
}

export const runPolicies: Readonly<Record<RunKind, RunPolicy>> = {
  small: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'postponed', isLast: false },
  fixed: { checks: 'all', failedStep: 'charged', afterLimit: 'played', isLast: false },
  drawn: { checks: 'safety', failedStep: 'ignored', afterLimit: 'played', isLast: false },
  heavy: { checks: 'safety', failedStep: 'ends the run', afterLimit: 'played', isLast: true },
};

/** A program in another language starts again after each throw, which takes long. After `throwsInAll`, a run ends at its first. */
export const throwLimits = { throwsPerRun: 100, throwsInAll: 1000 };

/**
 * A flooded run takes long. After this many, a node that has also missed a goal which `safety` asks for is no longer checked, and
 * plays only for its remaining goals.
 */
export const maxFloods = 10;

const unchecked = `It was not checked to the end, because the nodes send more and more messages in ${maxFloods} runs.`;

const nothingReached = 'It reaches no goal, and a node that does nothing breaks nothing.';

const onlyInKnownRuns = ({ says }: LivenessFailure) =>
  `The runs that are the same for everybody count only if it also elects a leader in others. ${says}`;

/** Why a goal earns nothing; undefined if it earns its points. The next two say the same of `paper` and `safety`. */
export const goalFailureReason = (goal: Trial, { missed, noProgress }: Verdict) =>
  missed.get(goal) ?? (noProgress?.isTotal ? onlyInKnownRuns(noProgress) : undefined);

/** A departure that has already cost a goal must not cost more, and nobody can tell which one has. Throwing always costs. */
export function paperFailureReason(goals: readonly Trial[], verdict: Verdict) {
  const { unsafe, threw, noProgress, missed, departures } = verdict;
  if (unsafe) return 'An unsafe node does not keep to the paper.';
  if (verdict.keepsFlooding) return unchecked;
  if (missed.size === goals.length) return nothingReached;
  if (noProgress?.isTotal) return onlyInKnownRuns(noProgress);
  // If a goal has shown that run already, its sentence is enough.
  if (threw && missed.size > 0) return [...missed.values()].includes(threw) ? threw.harm : threw;
  return missed.size > 0 ? undefined : departures[0];
}

export function safetyFailureReason(
  { rubric }: Assignment,
  { unsafe, exhausted, keepsFlooding, noProgress, missed }: Verdict,
  waived: readonly string[] = [],
) {
  if (unsafe) return unsafe;
  if (keepsFlooding) return unchecked;
  if (exhausted !== undefined) return `Its safety is unknown, because ${exhausted}.`;
  if (missed.size === rubric.goals.length) return nothingReached;
  const lacking = rubric.idea.find((goal) => missed.has(goal) && !waived.includes(goal.name));
  if (lacking) return `These points have to be earned with the goal "${lacking.title}".`;
  return (
    noProgress && `These points have to be earned by a node that keeps working. ${noProgress.says}`
  );
}
