// Tells a step in plain sentences. The browser, the terminal, and the pages all get theirs from here.

import type { StepSummary } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import { describeAct } from '../../trace/format-values.ts';
import { describeConsequence, describeTooFewCopies } from './consequence.ts';
import { listStepPhrases, describeStepOutcome } from './outcome.ts';
import { findStepRefusal } from './refusals.ts';

export interface NarratedStep {
  /** `B receives RequestVote from A.` */
  readonly what: string;
  /** What has come of it, and why that matters: `B moves to term 1 and votes for A.` It may be empty. */
  readonly outcome: string;
  /** True if the outcome is empty, or only repeats the message or the reset of a timer. */
  readonly isRoutine: boolean;
}

export const describeDiskFault = ({ node, disk }: StepSummary): string =>
  disk ? `${node}'s disk ${disk === 'stalls' ? disk : 'is gone for good'}.` : '';

export function narrateStep({
  lastStep: happened,
  before,
  world,
  shows,
}: Pick<Moment, 'lastStep' | 'before' | 'world' | 'shows'>): NarratedStep {
  if (!happened) return { what: 'Nothing has happened yet.', outcome: '', isRoutine: true };
  const { act, node = '' } = happened;
  const what = describeAct({ act, node }).replace(/\.?$/, '.');
  // What a log shows is a sentence already, and the rest of the world is known only in part.
  if (act.type === 'observed') return { what, outcome: '', isRoutine: true };
  const was = before.states[node];
  const is = world.states[node];
  const tooFew = act.type === 'deliver' && was && is && describeTooFewCopies(was, is, shows);
  const more = [
    describeConsequence(before, world, node, shows),
    describeDiskFault(happened),
  ].filter(Boolean);
  const outcome = [tooFew || describeStepOutcome(happened, was, is), ...more]
    .filter(Boolean)
    .join(' ');
  const hasActed =
    was && is && (listStepPhrases(happened, was, is).length > 0 || findStepRefusal(happened, is));
  return { what, outcome, isRoutine: !tooFew && !hasActed && more.length === 0 };
}
