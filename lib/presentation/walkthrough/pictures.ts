// Draws the pictures of a walkthrough: the scene at each turning point, and the diagram of the messages.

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
  /** The rules that explain the steps. A step that they would not have taken is told without them. */
  readonly node: RuleNode;
  /** What the names of the pictures begin with. They lie beside the page. */
  readonly name: string;
  /** What a check has found. If it `isGuarantee`, the pictures are alarmed from then on. */
  readonly broken?: {
    readonly violation: Violation;
    readonly says?: string;
    readonly isGuarantee: boolean;
  };
}

export const pictureFileName = (name: string, step: number): string => `${name}.step-${step}.svg`;

/** The turning points of a run, each with its scene. */
export function buildTurningPointScenes(trace: Trace, { node, broken }: WalkthroughPictureOptions) {
  const violation = broken?.isGuarantee ? broken.violation : trace.header.violation;
  const moments = markViolation(listTraceMoments(trace), violation);
  const setting = buildPictureSetting(trace, moments, node);
  const all = listTurningPoints(trace, moments);
  const points = trace.header.turningPoints?.length
    ? all
    : mergeRepeatedPictures(setting, moments, all);
  return points.map((point) => ({
    ...point,
    scene: buildSceneAtStep(setting, moments, points, point.step),
  }));
}

/** The text of each picture, by the name of its file. Without a width, they are as wide as a page on a computer. */
export function renderWalkthroughPictures(
  recorded: Trace,
  drawing: WalkthroughPictureOptions,
  widthPx?: number,
) {
  const trace = normalizeTrace(recorded);
  const pictures = new Map<string, string>();
  for (const { step, title, scene } of buildTurningPointScenes(trace, drawing)) {
    pictures.set(pictureFileName(drawing.name, step), renderSceneSvg(scene, title, widthPx));
  }
  return pictures.set(`${drawing.name}.svg`, renderDiagramSvg(trace, [], widthPx));
}
