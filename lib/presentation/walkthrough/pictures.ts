// Draws the pictures of a walkthrough, a page that explains a recorded run. Each turning point (a
// moment with a title) gets a "scene", a picture of the cluster at that moment, and the whole run
// gets a space-time diagram of its messages.

import type { Violation } from '../../checks/property.ts';
import type { RuleNode } from '../../rules/node.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { Trace } from '../../trace/trace.ts';
import { renderDiagramSvg } from '../diagram/diagram.ts';
import { listTraceMoments, markViolation } from '../moment/moment.ts';
import { listTurningPoints } from '../narrator/turning-points.ts';
import { renderSceneSvg } from '../picture/svg-file.ts';
import {
  buildSceneAtStep,
  buildPictureSetting,
  mergeRepeatedPictures,
} from '../picture/recorded.ts';

export interface WalkthroughPictureOptions {
  /** The rules that explain the steps. A step that doesn't follow them is shown without rules. */
  readonly node: RuleNode;
  /** The prefix of the pictures' file names. The files go in the same folder as the page. */
  readonly name: string;
  /** A violation that a check found. If it `isGuarantee`, the scenes highlight it from then on. */
  readonly broken?: {
    readonly violation: Violation;
    /** What the violated property demands. */
    readonly says?: string;
    readonly isGuarantee: boolean;
  };
}

export const pictureFileName = (name: string, step: number): string => `${name}.step-${step}.svg`;

/** Returns the turning points of a run, each with its scene. */
export function buildTurningPointScenes(trace: Trace, { node, broken }: WalkthroughPictureOptions) {
  const violation = broken?.isGuarantee ? broken.violation : trace.header.violation;
  const moments = markViolation(listTraceMoments(trace), violation);
  const setting = buildPictureSetting(trace, moments, node);

  // If the run's author chose the turning points, each is kept even if its picture repeats.
  const allPoints = listTurningPoints(trace, moments);
  const points = trace.header.turningPoints?.length
    ? allPoints
    : mergeRepeatedPictures(setting, moments, allPoints);
  return points.map((point) => ({
    ...point,
    scene: buildSceneAtStep(setting, moments, points, point.step),
  }));
}

/** Returns the SVG text of each picture, by file name. The default width suits a desktop. */
export function renderWalkthroughPictures(
  recorded: Trace,
  options: WalkthroughPictureOptions,
  widthPx?: number,
) {
  const trace = normalizeTrace(recorded);
  const pictures = new Map<string, string>();
  for (const { step, title, scene } of buildTurningPointScenes(trace, options)) {
    pictures.set(pictureFileName(options.name, step), renderSceneSvg(scene, title, widthPx));
  }
  return pictures.set(`${options.name}.svg`, renderDiagramSvg(trace, [], widthPx));
}
