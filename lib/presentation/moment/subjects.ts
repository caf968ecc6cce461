// Finds the messages that a picture of a turning point (a key step of a run, with a caption) should
// draw. The author can name them, as `A>B` or `RequestVote A>B`. By default, the subject is the
// step that the turning point's title describes. A "moment" is the cluster's state after a step.

import { linkKey } from '../../cluster/network.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { TurningPoint } from '../../trace/trace.ts';
import type { Moment } from './moment.ts';

export type TurningPointAnchor = Omit<TurningPoint, 'title' | 'says'>;

export interface SubjectMessages {
  /** The moments at which the delivered messages arrived. */
  readonly arrivals: readonly Moment[];
  /** For each arrival: itself, preceded by any duplicates that arrived right before it. */
  readonly copies: readonly (readonly Moment[])[];
  /** Undefined if the turning point leaves it to the picture which losses to draw. */
  readonly lost: readonly Message[] | undefined;
  /** The ids of the named messages that are still in flight. */
  readonly inFlight: readonly number[];
}

export function deliveredMessageOf({ lastStep }: Moment): Message | undefined {
  const event = lastStep?.event;
  return event && isMessage(event) ? event : undefined;
}

const matchesName = (name: string, message: Message | undefined): boolean => {
  const link = message && linkKey(message.from, message.to);
  return name === link || name === `${message?.type} ${link}`;
};

/**
 * Looks up the names in the point's lists `arrived`, `lost`, and `inFlight`. A name stands for the
 * latest message that matches it. A name without a match is skipped, because edited rules may send
 * other messages in the same run.
 */
export function findSubjectMessages(
  point: TurningPointAnchor,
  moments: readonly Moment[],
  isOpening: boolean,
): SubjectMessages {
  const { step, stepsAgo = 0, arrived, lost, inFlight = [] } = point;
  const history = moments.slice(0, step + 1);
  const nowInFlight = history.at(-1)?.world.inFlight ?? [];

  const findArrival = (name: string) =>
    history.findLast((moment) => matchesName(name, deliveredMessageOf(moment)));
  const findLost = (name: string) =>
    history.flatMap((moment) => moment.lost).findLast((message) => matchesName(name, message));
  const findInFlight = (name: string) =>
    nowInFlight.findLast(({ message }) => matchesName(name, message));

  const listArrivals = (): Moment[] => {
    if (arrived) return arrived.flatMap((name) => findArrival(name) ?? []);
    // The point that opens a run describes no step, so it has no default subject.
    if (isOpening) return [];

    // The title may describe a step that lies `stepsAgo` steps before the point.
    const titleMoment = history[step - stepsAgo];
    return titleMoment ? [titleMoment] : [];
  };

  const arrivals = listArrivals();
  return {
    arrivals,
    copies: arrivals.map((arrival) => listRepeatedArrivals(arrival, history)),
    lost: lost?.flatMap((name) => findLost(name) ?? []),
    inFlight: inFlight.flatMap((name) => findInFlight(name)?.id ?? []),
  };
}

function listRepeatedArrivals(arrival: Moment, history: readonly Moment[]): Moment[] {
  const previous = history[arrival.step - 1];
  const previousMessage = previous && deliveredMessageOf(previous);
  if (!previous || !previousMessage) return [arrival];
  if (!sameContent(previousMessage, deliveredMessageOf(arrival))) return [arrival];
  return [...listRepeatedArrivals(previous, history), arrival];
}
