// Finds the messages that the text of a turning point is about: those that it names, or else those of the step in its title.

import { linkKey } from '../../cluster/network.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { TurningPoint } from '../../trace/trace.ts';
import type { Moment } from './moment.ts';

export type TurningPointAnchor = Omit<TurningPoint, 'title' | 'says'>;

export interface SubjectMessages {
  /** The moments at which the delivered ones arrived. */
  readonly arrivals: readonly Moment[];
  /** For each of those, the moments in a row at which the same message arrived. */
  readonly copies: readonly (readonly Moment[])[];
  /** Undefined if the turning point leaves it to the picture which losses to draw. */
  readonly lost: readonly Message[] | undefined;
  /** The ids of those that are still on their way. */
  readonly inFlight: readonly number[];
}

export function deliveredMessageOf({ lastStep: happened }: Moment): Message | undefined {
  const event = happened?.event;
  return event && isMessage(event) ? event : undefined;
}

const isNamed = (name: string, message: Message | undefined): boolean => {
  const way = message && linkKey(message.from, message.to);
  return name === way || name === `${message?.type} ${way}`;
};

/** A name that fits no message is skipped, because other rules may send other messages in the same run. */
export function findSubjectMessages(
  point: TurningPointAnchor,
  moments: readonly Moment[],
  isOpening: boolean,
): SubjectMessages {
  const { step, stepsAgo = 0, arrived, lost, inFlight = [] } = point;
  const past = moments.slice(0, step + 1);
  const flying = past.at(-1)?.world.inFlight ?? [];
  const titled = isOpening ? undefined : past[step - stepsAgo];
  const arrivals =
    arrived?.flatMap(
      (name) => past.findLast((each) => isNamed(name, deliveredMessageOf(each))) ?? [],
    ) ?? (titled ? [titled] : []);
  const copiesAt = (arrival: Moment): Moment[] => {
    const last = past[arrival.step - 1];
    return last &&
      deliveredMessageOf(last) &&
      sameContent(deliveredMessageOf(last), deliveredMessageOf(arrival))
      ? [...copiesAt(last), arrival]
      : [arrival];
  };
  return {
    arrivals,
    copies: arrivals.map(copiesAt),
    lost: lost?.flatMap(
      (name) => past.flatMap((each) => each.lost).findLast((each) => isNamed(name, each)) ?? [],
    ),
    inFlight: inFlight.flatMap(
      (name) => flying.findLast(({ message }) => isNamed(name, message))?.id ?? [],
    ),
  };
}
