// The picture of a moment: the cluster, and beside or below it the logs. It is a pure function, for the browser and for files alike.

import type { DrawnCluster } from './cluster.ts';
import { measureClusterHeight, drawCluster } from './cluster.ts';
import { pictureColor } from './colors.ts';
import type { PixelSize } from './geometry.ts';
import { boxFrom } from './geometry.ts';
import { exclamationIcon } from './icons.ts';
import { buildNodeLogRows } from './log-contents.ts';
import { drawLogs, measureLogsHeight, measureLogsWidth } from './logs.ts';
import { drawOverlap, overlapPanelHeightPx, selectShownOverlap } from './overlap.ts';
import type { Scene } from './scene.ts';
import type { Shape, Shapes } from './shapes.ts';
import {
  truncateToPixels,
  fontFamily,
  group,
  origin,
  keyedGroup,
  rect,
  stroke,
  text,
  tint,
  estimatePictureTextWidth,
} from './shapes.ts';
import { selectShownTallies } from './tallies.ts';

export interface Picture extends PixelSize, Omit<DrawnCluster, 'shapes'> {
  readonly shape: Shape;
}

/** In a narrower picture, the logs are below the cluster. */
const besidePx = 640;
/** What the cluster keeps beside the logs. */
const clusterPxOf = ({ features: { clients, members, disks } }: Scene) =>
  clients || members || disks ? 372 : 310;
const widestClusterPx = 560;
/** What the key below the logs needs. */
const keyPx = 264;
const marginPx = 8;
const alarmPx = 28;

/** How the room is shared. */
function partsOf(scene: Scene, width: number) {
  const rows = scene.features.logs || scene.onlyLogs ? buildNodeLogRows(scene) : [];
  const inner = width - 2 * marginPx;
  const isBeside = rows.length > 0 && width >= besidePx && !scene.onlyLogs && !scene.isCompact;
  const overlap = selectShownOverlap(scene);
  // The room is kept, so that the logs stay where they are.
  const keepsRoom = (isBeside || scene.isCompact) && scene.features.overlap;
  const belowPx = overlap || keepsRoom ? overlapPanelHeightPx : 0;
  const logs = {
    width: isBeside
      ? Math.min(
          measureLogsWidth(scene),
          inner - Math.max(clusterPxOf(scene), 0.43 * inner) - marginPx,
        )
      : scene.isCompact
        ? inner
        : Math.min(inner, Math.max(keyPx, measureLogsWidth(scene))),
    height: rows.length > 0 ? measureLogsHeight(scene, rows, inner) + belowPx : 0,
    belowPx,
  };
  const clusterWidth = Math.min(widestClusterPx, isBeside ? inner - logs.width - marginPx : inner);
  const left = (width - clusterWidth - (isBeside ? marginPx + logs.width : 0)) / 2;
  const cluster = {
    width: clusterWidth,
    height: scene.onlyLogs ? 0 : measureClusterHeight(scene, clusterWidth),
  };
  const edgePx = scene.isCompact ? 3 : marginPx;
  const top = edgePx + (scene.moment.contradiction ? alarmPx : 0);
  const content = isBeside ? Math.max(cluster.height, logs.height) : cluster.height + logs.height;
  const height = Math.ceil(top + content + edgePx);
  return { rows, overlap, isBeside, logs, cluster, left, top, edgePx, height };
}

/** The height that a picture of this width needs. */
export const measurePictureHeight = (scene: Scene, width: number): number =>
  partsOf(scene, width).height;

/** It is as wide as `width`, and at least `leastHeight` high. */
export function drawScenePicture(scene: Scene, width: number, leastHeight = 0): Picture {
  const { features: topics } = scene;
  const parts = partsOf(scene, width);
  const { rows, overlap, isBeside, logs, cluster, left, top } = parts;
  const height = Math.max(parts.height, leastHeight);
  const inner = height - top - parts.edgePx;
  const tallies = selectShownTallies(scene);
  const above = isBeside ? inner : inner - logs.height;
  const { shapes, ...drawn }: DrawnCluster = scene.onlyLogs
    ? { shapes: [], nodes: [], messageGroups: [], damage: undefined }
    : drawCluster(scene, tallies, boxFrom(left, top, cluster.width, above));
  const logsRoom = isBeside
    ? boxFrom(left + cluster.width + marginPx, top, logs.width, inner - logs.belowPx)
    : boxFrom((width - logs.width) / 2, top + above, logs.width, logs.height - logs.belowPx);
  const shape = group(
    {
      fill: 'none',
      'font-family': fontFamily,
      'text-anchor': 'middle',
      'stroke-linecap': 'round',
      'stroke-linejoin': 'round',
    },
    group({}, drawAlarm(scene, { width, height })),
    shapes,
    rows.length > 0 &&
      drawLogs(scene, rows, scene.onlyLogs || !topics.majorities ? [] : tallies, logsRoom),
    overlap &&
      drawOverlap(overlap, {
        ...logsRoom,
        y: logsRoom.y + logs.height / 2,
        height: overlapPanelHeightPx,
      }),
  );
  return { width, height, shape, ...drawn };
}

/** A red frame, and a sign that names what is broken. */
function drawAlarm({ moment: { contradiction } }: Scene, { width, height }: PixelSize): Shapes {
  if (!contradiction) return [];
  const font = { size: 13.5, isBold: true, fill: pictureColor('paper') };
  const says = truncateToPixels(contradiction.title, font, width - 70);
  const sign = { ...origin, width: estimatePictureTextWidth(says, font) + 44, height: 26 };
  return [
    rect(boxFrom(2, 2, width - 4, height - 4), 10, {
      ...tint(pictureColor('bad'), 0.04),
      ...stroke(pictureColor('bad'), 3),
    }),
    keyedGroup(
      'alarm',
      '',
      { x: width / 2, y: 16 },
      rect(sign, 8, { fill: pictureColor('bad') }),
      exclamationIcon({ x: 16 - sign.width / 2, y: 0 }, pictureColor('paper'), pictureColor('bad')),
      text(says, { x: 10, y: 0 }, font),
    ),
  ];
}
