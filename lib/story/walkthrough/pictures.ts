// Draws the pictures of a walkthrough: the scene at each turning point, and the diagram of the messages.

import type { Violation } from '../../checks/property.ts';
import type { RuleNode } from '../../rules/node.ts';
import { readable } from '../../trace/readable.ts';
import type { Trace } from '../../trace/trace.ts';
import { diagramOf } from '../diagram/diagram.ts';
import { momentsOf, withViolation } from '../moment/moment.ts';
import { turningPointsOf } from '../narrator/turning-points.ts';
import { svgOf } from '../picture/file.ts';
import { sceneAt, settingOf, withoutRepeats } from '../picture/recorded.ts';

export interface Drawing {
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

export const pictureName = (name: string, step: number): string => `${name}.step-${step}.svg`;

/** The turning points of a run, each with its scene. */
export function scenesOf(trace: Trace, { node, broken }: Drawing) {
  const violation = broken?.isGuarantee ? broken.violation : trace.header.violation;
  const moments = withViolation(momentsOf(trace), violation);
  const setting = settingOf(trace, moments, node);
  const all = turningPointsOf(trace, moments);
  const points = trace.header.turningPoints?.length ? all : withoutRepeats(setting, moments, all);
  return points.map((point) => ({
    ...point,
    scene: sceneAt(setting, moments, points, point.step),
  }));
}

/** The text of each picture, by the name of its file. Without a width, they are as wide as a page on a computer. */
export function picturesOf(recorded: Trace, drawing: Drawing, widthPx?: number) {
  const trace = readable(recorded);
  const pictures = new Map<string, string>();
  for (const { step, title, scene } of scenesOf(trace, drawing))
    pictures.set(pictureName(drawing.name, step), svgOf(scene, title, widthPx));
  return pictures.set(`${drawing.name}.svg`, diagramOf(trace, [], widthPx));
}
