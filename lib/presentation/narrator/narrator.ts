// Describes one step of a run in plain sentences: what happened to a node, and what came of it.
// The browser, the terminal, and the generated pages share this narration.

import type { StepSummary } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { describeAct } from '../../trace/format-values.ts';
import { describeConsequence, describeTooFewCopies } from './consequence.ts';
import { listStepPhrases, describeStepOutcome } from './outcome.ts';
import { findStepRefusal } from './refusals.ts';

export interface NarratedStep {
  /** `B receives RequestVote from A.` */
  readonly what: string;
  /** The result and why it matters: `B moves to term 1 and votes for A.` It may be empty. */
  readonly outcome: string;
  /** True if the outcome is empty, or only repeats the message or the reset of a timer. */
  readonly isRoutine: boolean;
}

export function describeDiskFault({ node, disk }: StepSummary): string {
  if (!disk) return '';
  return disk === 'stalls' ? `${node}'s disk stalls.` : `${node}'s disk is gone for good.`;
}

export function narrateStep({
  lastStep,
  before,
  world,
  shows,
}: Pick<Moment, 'lastStep' | 'before' | 'world' | 'shows'>): NarratedStep {
  if (!lastStep) return { what: 'Nothing has happened yet.', outcome: '', isRoutine: true };
  const { act, node = '' } = lastStep;
  const action = describeAct({ act, node });
  const what = action.endsWith('.') ? action : `${action}.`;

  // A step from a real system's log is a full description already, and the state of the cluster
  // is known only in part.
  if (act.type === 'observed') return { what, outcome: '', isRoutine: true };

  const oldState = before.states[node];
  const newState = world.states[node];
  const hasStates = oldState && newState;
  const canCountCopies = act.type === 'deliver' && hasStates;

  // A sentence such as "A knows that x=1 is on 2 of 5 nodes" replaces the usual result. This and
  // the other `describe…` functions return an empty string if they have nothing to say.
  const tooFewCopies = canCountCopies ? describeTooFewCopies(oldState, newState, shows) : '';
  const remarks = [
    describeConsequence(before, world, node, shows),
    describeDiskFault(lastStep),
  ].filter(Boolean);
  const result = tooFewCopies || describeStepOutcome(lastStep, oldState, newState);
  const outcome = [result, ...remarks].filter(Boolean).join(' ');

  // The node has acted if it has changed, granted, answered, or refused something.
  const hasActed =
    hasStates &&
    (listStepPhrases(lastStep, oldState, newState).length > 0 ||
      findStepRefusal(lastStep, newState));
  return { what, outcome, isRoutine: !tooFewCopies && !hasActed && remarks.length === 0 };
}
