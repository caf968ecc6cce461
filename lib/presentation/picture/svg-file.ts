// Writes a picture as the text of an SVG file. The same scene gives the same text.

import { element, short, textElement } from '../diagram/svg.ts';
import { computeTallies } from '../moment/tallies.ts';
import { pictureColor, buildDarkModeCss } from './colors.ts';
import { describePicture } from './describe.ts';
import type { PixelSize } from './geometry.ts';
import { boxFrom } from './geometry.ts';
import { drawScenePicture } from './picture.ts';
import type { Scene } from './scene.ts';
import type { Shape } from './shapes.ts';
import { rect } from './shapes.ts';

/** As wide as the text of a lesson. GitHub has a little more. */
const pagePx = 736;
const clusterPx = 576;

function textOf({ tag, attributes, children = [], at }: Shape): string {
  const all = {
    ...attributes,
    class: undefined,
    ...(at && { transform: `translate(${short(at.x)} ${short(at.y)})` }),
  };
  if (typeof children === 'string') return textElement(tag, all, children);
  return tag === 'g' && children.length === 0
    ? ''
    : element(tag, all, children.map(textOf).join(''));
}

/** A file shows one moment, so it keeps no room for what others have. */
function trimmed(scene: Scene): Scene {
  const { moment, features: topics, since = moment.before } = scene;
  const counts = computeTallies(moment, since).length > 0 || moment.world.cut.size > 0;
  const clients = topics.clients === true && moment.exchanges.length > 0;
  return {
    ...scene,
    isQuiet: true,
    features: { ...topics, clients, majorities: topics.majorities === true && counts },
  };
}

/** What a file would draw, for comparing. The glow around the node that has acted is too faint to set two pictures apart. */
export function fingerprintPicture(scene: Scene): string {
  const { shape } = drawScenePicture(trimmed(scene), pagePx);
  return textOf(without('acts', shape));
}

const without = (name: string, { children = [], ...shape }: Shape): Shape => ({
  ...shape,
  children:
    typeof children === 'string'
      ? children
      : children.flatMap((each) => (each.attributes.class === name ? [] : without(name, each))),
});

export function renderSceneSvg(
  scene: Scene,
  title: string,
  width = scene.features.logs ? pagePx : clusterPx,
): string {
  const { height, shape } = drawScenePicture(trimmed(scene), width);
  return renderShapesSvg({ title, says: describePicture(scene), width, height }, [shape]);
}

/** A whole file: a panel with these shapes on it. `says` describes them, and `style` adds to the style sheet. */
export function renderShapesSvg(
  {
    title,
    says,
    width,
    height,
    style = '',
  }: PixelSize & { title: string; says: string; style?: string },
  shapes: readonly Shape[],
): string {
  const panel = rect(boxFrom(0, 0, width, height), 12, { fill: pictureColor('panel') });
  const drawn = [panel, ...shapes].map(textOf);
  const about = {
    xmlns: 'http://www.w3.org/2000/svg',
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
    class: 'picture',
    role: 'img',
  };
  const head = [
    textElement('title', {}, title),
    textElement('desc', {}, says.trim()),
    element('style', {}, buildDarkModeCss(drawn.join('')) + style),
  ];
  return `${element('svg', about, ...head, ...drawn)}\n`;
}
