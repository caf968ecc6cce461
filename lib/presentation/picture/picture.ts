// Draws the whole picture of a scene (one moment of a run, plus display options): the cluster, the
// logs beside or below it, and a red alarm if a guarantee is broken. The result is plain data, so
// the same code serves the browser and SVG files.
// Below the logs, there may be an "overlap" panel, which shows whether two majorities share a node.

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

/** In a narrower picture, the logs go below the cluster. */
const minSideBySideWidthPx = 640;
const maxClusterWidthPx = 560;
/** The width that the legend below the logs needs. */
const logLegendWidthPx = 264;
const marginPx = 8;
const alarmHeightPx = 28;

/** Returns a picture that is exactly `width` wide, and at least `minHeight` high. */
export function drawScenePicture(scene: Scene, width: number, minHeight = 0): Picture {
  const layout = layOutPicture(scene, width);
  const { rows, overlap, isSideBySide, logs, clusterWidth, left, top } = layout;
  const height = Math.max(layout.height, minHeight);
  const innerHeight = height - top - layout.verticalMarginPx;
  const tallies = selectShownTallies(scene);

  const clusterHeight = isSideBySide ? innerHeight : innerHeight - logs.height;
  const { shapes: clusterShapes, ...clusterPositions }: DrawnCluster = scene.onlyLogs
    ? { shapes: [], nodes: [], messageGroups: [], damage: undefined }
    : drawCluster(scene, tallies, boxFrom(left, top, clusterWidth, clusterHeight));

  const logsArea = isSideBySide
    ? boxFrom(left + clusterWidth + marginPx, top, logs.width, innerHeight - logs.panelPx)
    : boxFrom(
        (width - logs.width) / 2,
        top + clusterHeight,
        logs.width,
        logs.height - logs.panelPx,
      );
  const visibleTallies = scene.onlyLogs || !scene.features.majorities ? [] : tallies;
  // `logs.height` includes the panel, so half of it leads from the table's center to the panel's.
  const panelArea = { ...logsArea, y: logsArea.y + logs.height / 2, height: overlapPanelHeightPx };

  const shape = group(
    {
      fill: 'none',
      'font-family': fontFamily,
      'text-anchor': 'middle',
      'stroke-linecap': 'round',
      'stroke-linejoin': 'round',
    },
    group({}, drawAlarm(scene, { width, height })),
    clusterShapes,
    rows.length > 0 && drawLogs(scene, rows, visibleTallies, logsArea),
    overlap && drawOverlap(overlap, panelArea),
  );
  return { width, height, shape, ...clusterPositions };
}

export const measurePictureHeight = (scene: Scene, width: number): number =>
  layOutPicture(scene, width).height;

/** Divides the width between the cluster and the logs, and works out the height that they need. */
function layOutPicture(scene: Scene, width: number) {
  const { features, onlyLogs, isCompact } = scene;
  const rows = features.logs || onlyLogs ? buildNodeLogRows(scene) : [];
  const innerWidth = width - 2 * marginPx;
  const isSideBySide = rows.length > 0 && width >= minSideBySideWidthPx && !onlyLogs && !isCompact;

  const overlap = selectShownOverlap(scene);
  const panelPx = overlap || reservesPanelSpace(scene, isSideBySide) ? overlapPanelHeightPx : 0;
  const logs = {
    width: chooseLogsWidth(scene, innerWidth, isSideBySide),
    height: rows.length > 0 ? measureLogsHeight(scene, rows, innerWidth) + panelPx : 0,
    panelPx,
  };

  const availableWidth = isSideBySide ? innerWidth - logs.width - marginPx : innerWidth;
  const clusterWidth = Math.min(maxClusterWidthPx, availableWidth);
  const clusterHeight = onlyLogs ? 0 : measureClusterHeight(scene, clusterWidth);
  const left = (width - clusterWidth - (isSideBySide ? marginPx + logs.width : 0)) / 2;

  const verticalMarginPx = isCompact ? 3 : marginPx;
  const top = verticalMarginPx + (scene.moment.contradiction ? alarmHeightPx : 0);
  const contentHeight = isSideBySide
    ? Math.max(clusterHeight, logs.height)
    : clusterHeight + logs.height;
  const height = Math.ceil(top + contentHeight + verticalMarginPx);
  return { rows, overlap, isSideBySide, logs, clusterWidth, left, top, verticalMarginPx, height };
}

/** Reserving space keeps the logs from moving when the panel with two majorities appears. */
const reservesPanelSpace = ({ isCompact, features }: Scene, isSideBySide: boolean) =>
  (isSideBySide || isCompact) && features.overlap;

function chooseLogsWidth(scene: Scene, innerWidth: number, isSideBySide: boolean): number {
  if (isSideBySide) {
    const { clients, members, disks } = scene.features;
    const minClusterWidth = Math.max(clients || members || disks ? 372 : 310, 0.43 * innerWidth);
    return Math.min(measureLogsWidth(scene), innerWidth - minClusterWidth - marginPx);
  }
  if (scene.isCompact) return innerWidth;
  return Math.min(innerWidth, Math.max(logLegendWidthPx, measureLogsWidth(scene)));
}

/** Draws a red frame around the picture, with a banner that names what is broken. */
function drawAlarm({ moment: { contradiction } }: Scene, { width, height }: PixelSize): Shapes {
  if (!contradiction) return [];

  const red = pictureColor('bad');
  const font = { size: 13.5, isBold: true, fill: pictureColor('paper') };
  const title = truncateToPixels(contradiction.title, font, width - 70);
  const banner = { ...origin, width: estimatePictureTextWidth(title, font) + 44, height: 26 };
  return [
    rect(boxFrom(2, 2, width - 4, height - 4), 10, { ...tint(red, 0.04), ...stroke(red, 3) }),
    keyedGroup(
      'alarm',
      '',
      { x: width / 2, y: 16 },
      rect(banner, 8, { fill: red }),
      exclamationIcon({ x: 16 - banner.width / 2, y: 0 }, pictureColor('paper'), red),
      text(title, { x: 10, y: 0 }, font),
    ),
  ];
}
