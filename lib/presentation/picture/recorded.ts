// Prepares a recorded run for drawing. The walkthroughs and the website get their scenes here; the
// terminal's stepper gets only the setting.
//
// A `Moment` is the cluster after one step. A `PictureSetting` is what all pictures of a run share,
// and a `Scene` is a setting plus one moment: everything that goes into one picture. The turning
// points are the few steps that the story of a run stops at, each with a title and a text.

import { islandsOf } from '../../cluster/world.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Moment } from '../moment/moment.ts';
import type { TurningPointAnchor } from '../moment/subjects.ts';
import { findSubjectMessages } from '../moment/subjects.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Trace, TurningPoint } from '../../trace/trace.ts';
import { hasDisks, countPrologueSteps } from '../../trace/trace.ts';
import { runEndTitle } from '../narrator/turning-points.ts';
import { fingerprintPicture } from './svg-file.ts';
import type { Scene, PictureSetting } from './scene.ts';
import { detectRunFeatures } from './run-features.ts';

/**
 * Returns the two sides of the run's partition, if the nodes should be drawn on those sides all the
 * time, even while the network is whole. Otherwise, nodes move when a partition begins.
 */
export function findFixedPartitionSides(
  trace: Trace,
  moments: readonly Moment[],
): PictureSetting['sides'] {
  // Only three nodes get fixed sides. They still form a triangle, but more would look lopsided.
  if (moments.at(-1)?.world.nodes.length !== 3) return undefined;

  const partitions = moments
    .slice(countPrologueSteps(trace))
    .map(({ world }) => islandsOf(world))
    .filter((sides) => sides.length > 1);
  const [first, ...later] = partitions;
  if (first?.length !== 2) return undefined;

  // If the partition changes during the run, the reader should see the nodes change sides.
  const isAlwaysSame = later.every((sides) => sameContent(sides, first));
  return isAlwaysSame ? first : undefined;
}

export function buildPictureSetting(
  trace: Trace,
  moments: readonly Moment[],
  node?: RaftNode,
): PictureSetting {
  const { sites, clockRates, shows } = trace.header;
  const inFlightAtEnd = moments.at(-1)?.world.inFlight ?? [];

  return {
    features: detectRunFeatures(moments.slice(countPrologueSteps(trace)), hasDisks(trace), shows),
    sides: findFixedPartitionSides(trace, moments),
    node,
    awaited: findNarratedMessages(trace),
    leftover: new Set(inFlightAtEnd.map(({ id }) => id)),
    ...(sites && { sites }),
    ...(clockRates && { clockRates }),
  };
}

/** Returns the ids of the messages whose arrival or loss the author has written about. */
function findNarratedMessages({ header, steps }: Trace): Set<number> {
  const { turningPoints = [] } = header;

  const narratedSteps = steps.filter(({ act, step, note, question, prologue }) => {
    const endsMessage = act.type === 'deliver' || act.type === 'drop';
    if (!endsMessage || prologue) return false;

    const commentary = note ?? question ?? turningPoints.find((point) => point.step === step);
    return Boolean(commentary);
  });
  return new Set(narratedSteps.flatMap(({ message }) => message ?? []));
}

/**
 * Returns the scene after a step. At a turning point, the picture marks all that has changed since
 * the previous turning point; elsewhere, only what this step changed. Throws if there is no such
 * step.
 */
export function buildSceneAtStep(
  setting: PictureSetting,
  moments: readonly Moment[],
  points: readonly TurningPointAnchor[],
  step: number,
): Scene {
  const moment = moments[step];
  if (!moment) throw new Error(`expected a step from 0 to ${moments.length - 1}, but got ${step}`);

  const pointIndex = points.findIndex((point) => point.step === step);
  const point = points[pointIndex];
  if (!point) {
    return { ...setting, moment, titled: undefined, subjects: undefined, since: undefined };
  }

  // The title of a turning point may be about an event a few steps before its picture.
  const titled = moments[step - (point.stepsAgo ?? 0)];
  const previousPoint = points[pointIndex - 1];
  const isOpening = previousPoint === undefined;
  const subjects = findSubjectMessages(point, moments, isOpening);

  // A story begins with how things stand, so its first picture marks no event and no change.
  if (isOpening) {
    const stillMoment = { ...moment, lastStep: undefined, before: moment.world };
    return { ...setting, titled, subjects, moment: stillMoment };
  }

  return { ...setting, moment, titled, subjects, since: moments[previousPoint.step]?.world };
}

/** Merges neighboring turning points that would have the same picture, and keeps both texts. */
export function mergeRepeatedPictures(
  setting: PictureSetting,
  moments: readonly Moment[],
  points: readonly TurningPoint[],
): readonly TurningPoint[] {
  // We compare without timers and without the highlighted messages. Those nearly always differ,
  // but they alone don't justify another picture.
  const withoutTimers = { ...setting, features: { ...setting.features, timers: false } };
  const pictures = points.map(({ step }) =>
    fingerprintPicture({
      ...buildSceneAtStep(withoutTimers, moments, points, step),
      subjects: undefined,
    }),
  );

  const index = pictures.findIndex((picture, position) => picture === pictures[position + 1]);
  const first = points[index];
  const second = points[index + 1];
  const hasRepeat = first !== undefined && second !== undefined;
  if (!hasRepeat) return points;

  // A picture depends on the turning point before it, so after a merge we compare them all again.
  const merged = mergePoints(first, second, index === 0);
  return mergeRepeatedPictures(setting, moments, points.toSpliced(index, 2, merged));
}

function mergePoints(first: TurningPoint, second: TurningPoint, isOpening: boolean): TurningPoint {
  // The standard title of the last point says nothing, so the first title is the better one there.
  const keepsFirstTitle = second.title === runEndTitle;

  // Otherwise, the first title moves into the text. The opening's doesn't, as it names no event.
  const firstTitleAsText = keepsFirstTitle || isOpening ? '' : `${first.title}.`;

  return {
    step: second.step,
    title: keepsFirstTitle ? first.title : second.title,
    says: [firstTitleAsText, first.says, second.says].filter(Boolean).join(' '),
  };
}
