// Picks the step in which a node went wrong, among all those in which it did something different from ours.

import { messagesIn } from '../../checks/effects.ts';
import { differences, sameContent } from '../../node/canonical.ts';
import { isMessage } from '../../node/contract.ts';
import type { Comparison } from './comparison.ts';
import type { ComparedStep } from './difference.ts';
import { sizeOf } from './difference.ts';
import { counterpartOf, pick } from './fields.ts';
import { harmIn, outputsOfEffects } from './harm.ts';
import { withChanges } from './harmless.ts';

export interface WrongStep {
  readonly step: ComparedStep;
  /** A field, or a kind of effect. */
  readonly what: string;
}

/**
 * A check fails at the mistake or soon after it, so the last harmful difference counts. Before a wait in vain, the nodes do the
 * same again and again, so the most frequent one counts.
 */
export function wrongStep(
  comparison: Comparison,
  steps: readonly ComparedStep[],
  isViolation: boolean,
): WrongStep | undefined {
  const wrongs = (among: readonly ComparedStep[]) =>
    among.flatMap((step) =>
      comparison
        .differencesIn(step)
        .slice(0, 1)
        .map((what) => ({ step, what })),
    );
  const choose = (among: readonly ComparedStep[]) =>
    isViolation ? wrongs(among).at(-1) : mostFrequent(wrongs(among));
  const found =
    (isViolation ? wrongWrite(steps.at(-1)) : undefined) ??
    choose(steps.filter((step) => harmIn(step).length > 0)) ??
    choose(steps.filter((step) => sizeOf(step) > 0));
  // Correct nodes differ in nextIndex all the time, so it explains only a check that fails in the same step.
  const isFree = found?.what === 'nextIndex' && harmIn(found.step).length === 0;
  if (isFree && isViolation && found.step !== steps.at(-1)) return undefined;
  if (!found) return undefined;
  return wrongSenderOf(steps, found.step) ?? found;
}

/** A node may apply entries later than ours, and that changes no message. */
const ofApplying = ['lastApplied', 'apply', 'answer'];

/** If a step handles a message that ours would not have sent, after a harmful difference: the step in which that began. */
export function wrongSenderOf(
  steps: readonly ComparedStep[],
  { theirs: { event } }: ComparedStep,
): WrongStep | undefined {
  if (!isMessage(event)) return undefined;
  const step = steps.find(({ theirs }) => messagesIn(theirs.effects).includes(event));
  const what = step && harmIn(step).find((each) => !ofApplying.includes(each));
  if (!step || what === undefined) return undefined;
  // The exact values count here: a -1 where ours says 0 is usually harmless, but not after such a step.
  const ours = counterpartOf(event, step.ours.effects);
  if (ours && differences(pick(ours, Object.keys(event)), event).length === 0) return undefined;
  return wrongSenderOf(steps, step) ?? { step, what };
}

/** A crash can come between two writes, so it may matter how a node writes the same as ours. */
function wrongWrite(step: ComparedStep | undefined): WrongStep | undefined {
  if (!step || sizeOf(step) > 0) return undefined;
  const [ours = [], theirs = []] = [step.ours, step.theirs].map(({ effects }) =>
    withChanges(step.theirs.before, effects).filter(({ type }) => type === 'persist'),
  );
  const at = theirs.findIndex((write, place) => !sameContent(write, ours[place]));
  const [what] = outputsOfEffects(theirs.slice(at, at + 1));
  return what === undefined ? undefined : { step: { ...step, missing: ours, extra: theirs }, what };
}

function mostFrequent(wrongs: readonly WrongStep[]): WrongStep | undefined {
  const kindOf = ({ step, what }: WrongStep) => `${step.event.type} ${what}`;
  const counts = new Map<string, number>();
  for (const kind of wrongs.map(kindOf)) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return wrongs.find((each) => counts.get(kindOf(each)) === most);
}
