// Chooses the size of the cluster's picture. The picture is laid out for some width, and then
// scaled by a zoom factor. To reduce its height, we zoom out and lay it out wider. The size stays
// the same from one scene (the input of a picture) to the next, unless a scene needs more height.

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
  /** True for the tighter layout of a small phone. */
  readonly isCompact: boolean;
}

/** A picture is enlarged only as far as its layout keeps this width. */
const comfortableWidthsPx = { withLogs: 800, withoutLogs: 620 };
/** In less space than this, the picture is zoomed out instead of being laid out narrower. */
const minLayoutWidthPx = 340;
/** To make room for the caption, a small phone may zoom out until the layout is this wide. */
const maxPhoneLayoutWidthPx = 550;
/**
 * If the picture is too tall even at `inPage`, the page grows. A stage that can't grow zooms out to
 * `alone`, so that only tiny windows cut the picture off.
 */
const minZooms = { inPage: 0.6, alone: 0.25 };
/** On a large screen, the picture takes up to this much height beyond what it needs. */
const maxSpareHeightPx = 70;
const zoomOutFactor = 0.96;

interface Limits {
  /** A page that would rather grow sets a higher value with `--stage-least-zoom`. */
  readonly minZoom: number;
  /** How much the stage can grow before the picture and its caption don't fit on one screen. */
  readonly overflowPx: number;
}

function readLimits(element: HTMLElement | null, mustFit: boolean): Limits {
  // A property that is not set reads as 0.
  const read = (name: string) =>
    Number(element && getComputedStyle(element).getPropertyValue(name));
  return {
    minZoom: mustFit ? minZooms.alone : read('--stage-least-zoom') || minZooms.inPage,
    overflowPx: read('--stage-overflow-px') || Infinity,
  };
}

/** Zooms out in small steps until the tallest scene fits, or the zoom reaches its minimum. */
function computeFit(
  scenes: readonly Scene[],
  space: PixelSize,
  limits: Limits,
  isCompact: boolean,
): Fit {
  const hasLogs = scenes.some(({ features }) => features.logs);
  const comfortableWidthPx = hasLogs
    ? comfortableWidthsPx.withLogs
    : comfortableWidthsPx.withoutLogs;
  const isLargeScreen = space.width > comfortableWidthsPx.withLogs;
  const phoneMinZoom = Math.max(minZooms.inPage, space.width / maxPhoneLayoutWidthPx);

  const enlargement = Math.max(1, space.width / comfortableWidthPx);
  let zoom = Math.min(enlargement, space.width / minLayoutWidthPx);
  for (;;) {
    const width = Math.floor(space.width / zoom);
    const height = Math.max(
      ...scenes.map((scene) => measurePictureHeight({ ...scene, isCompact }, width)),
    );

    // A phone that would push the caption off its screen uses the phone's minimum zoom instead.
    const hidesCaption = isCompact && height * zoom > space.height + limits.overflowPx;
    const minZoom = hidesCaption ? phoneMinZoom : limits.minZoom;
    if (height * zoom <= space.height || zoom <= minZoom) {
      const sparePx = isLargeScreen ? clamp(space.height / zoom - height, 0, maxSpareHeightPx) : 0;
      return { width, height: Math.floor(height + sparePx), zoom, isCompact };
    }

    // A phone may go below the page's minimum zoom, but only after trying exactly that minimum.
    const nextMinZoom = zoom > limits.minZoom ? limits.minZoom : minZoom;
    zoom = Math.max(nextMinZoom, zoomOutFactor * zoom);
  }
}

const fitsInto = (scene: Scene, { isCompact, width, height }: Fit): boolean =>
  !(measurePictureHeight({ ...scene, isCompact }, width) > height);

/**
 * `others` are scenes that will be shown in the same element. Returns undefined until that element
 * has been measured.
 */
export function usePictureFit(
  scene: Scene,
  others: readonly Scene[] | undefined,
  box: RefObject<HTMLElement | null>,
  mustFit: boolean,
) {
  const space = useSize(box);
  // This cache lasts across renders, and is emptied when a dependency changes.
  const cache = useMemo<{ fit?: Fit; tallest?: Scene }>(
    () => ({}),
    [others, mustFit, space.width, space.height, scene.moment.world.nodes.length],
  );
  if (space.width === 0) return undefined;
  if (cache.fit && fitsInto(scene, cache.fit)) return cache.fit;

  // `tallest` is the scene that last needed a new fit. The next fit must hold it, too.
  const scenes = [scene];
  if (cache.tallest) scenes.push(cache.tallest);
  if (others) scenes.push(...others);
  cache.fit = computeFit(
    scenes,
    space,
    readLimits(box.current, mustFit),
    isOnSmallPhone(box.current),
  );
  cache.tallest = scene;
  return cache.fit;
}
