// Fits a picture into the room that the page gives it, and keeps its size while a run goes on.

import type { RefObject } from 'preact';
import { useMemo } from 'preact/hooks';
import type { PixelSize } from '../../../../lib/presentation/picture/geometry.ts';
import { clamp } from '../../../../lib/presentation/picture/geometry.ts';
import { measurePictureHeight } from '../../../../lib/presentation/picture/picture.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import { useSize } from './pointer.ts';
import { isOnSmallPhone } from './small-phone.ts';

/** The size at which to draw, and how much to enlarge the drawing. */
interface Fit extends PixelSize {
  readonly zoom: number;
  readonly isCompact: boolean;
}

/** A picture is enlarged only if it keeps this width. */
const roomyPx = { withLogs: 800, without: 620 };
const narrowestPx = 340;
/** To make room for its caption, a small phone shrinks a drawing of at most this width to its own. */
const widestOnPhonePx = 550;
/** If the room is lower than even this needs, the page gives way. Where there is no page, only tiny windows cut a picture off. */
const leastZooms = { inPage: 0.6, alone: 0.25 };

interface Limits {
  /** A page that would rather grow says so with `--stage-least-zoom`. */
  readonly leastZoom: number;
  /** It can grow by `--stage-overflow-px` before the picture and its caption no longer share the screen. */
  readonly overflowPx: number;
}

function limitsOf(room: HTMLElement | null, mustFit: boolean): Limits {
  const read = (name: string) => Number(room && getComputedStyle(room).getPropertyValue(name));
  return {
    leastZoom: mustFit ? leastZooms.alone : read('--stage-least-zoom') || leastZooms.inPage,
    overflowPx: read('--stage-overflow-px') || Infinity,
  };
}

function fitOf(scenes: readonly Scene[], room: PixelSize, limits: Limits, isCompact: boolean): Fit {
  const roomy = scenes.some(({ features: topics }) => topics.logs)
    ? roomyPx.withLogs
    : roomyPx.without;
  let zoom = Math.min(Math.max(1, room.width / roomy), room.width / narrowestPx);
  for (;;) {
    const width = Math.floor(room.width / zoom);
    const height = Math.max(
      ...scenes.map((scene) => measurePictureHeight({ ...scene, isCompact }, width)),
    );
    // On a large screen, there is height to spare.
    const sparePx = room.width > roomyPx.withLogs ? clamp(room.height / zoom - height, 0, 70) : 0;
    const isTooTall = isCompact && height * zoom > room.height + limits.overflowPx;
    const leastZoom = isTooTall
      ? Math.max(leastZooms.inPage, room.width / widestOnPhonePx)
      : limits.leastZoom;
    if (height * zoom <= room.height || zoom <= leastZoom) {
      return { width, height: Math.floor(height + sparePx), zoom, isCompact };
    }
    zoom = Math.max(zoom > limits.leastZoom ? limits.leastZoom : leastZoom, 0.96 * zoom);
  }
}

/** `others` are scenes that will be shown in the same place. The fit changes only for a scene that needs more. */
export function usePictureFit(
  scene: Scene,
  others: readonly Scene[] | undefined,
  box: RefObject<HTMLElement | null>,
  mustFit: boolean,
) {
  const room = useSize(box);
  const kept = useMemo<{ fit?: Fit; largest?: Scene }>(
    () => ({}),
    [others, mustFit, room.width, room.height, scene.moment.world.nodes.length],
  );
  if (room.width === 0) return undefined;
  if (
    !kept.fit ||
    measurePictureHeight({ ...scene, isCompact: kept.fit.isCompact }, kept.fit.width) >
      kept.fit.height
  ) {
    const scenes = [scene, ...(kept.largest ? [kept.largest] : []), ...(others ?? [])];
    kept.fit = fitOf(scenes, room, limitsOf(box.current, mustFit), isOnSmallPhone(box.current));
    kept.largest = scene;
  }
  return kept.fit;
}
