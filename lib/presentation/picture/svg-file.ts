// Renders the picture of a scene (one moment of a run, plus display options) as the text of an SVG
// file. The same scene always gives the same text, so the text also serves to compare pictures.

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

/** This is the width of a lesson's text. GitHub's column is a little wider. */
const pageWidthPx = 736;
const widthWithoutLogsPx = 576;

interface SvgFileOptions extends PixelSize {
  readonly title: string;
  /** The description for screen readers. */
  readonly says: string;
  /** CSS to add to the style sheet. */
  readonly style?: string;
}

export function renderSceneSvg(
  scene: Scene,
  title: string,
  width = scene.features.logs ? pageWidthPx : widthWithoutLogsPx,
): string {
  const { height, shape } = drawScenePicture(trimForFile(scene), width);
  return renderShapesSvg({ title, says: describePicture(scene), width, height }, [shape]);
}

/** Renders a complete file, with the shapes on a rounded background. */
export function renderShapesSvg(options: SvgFileOptions, shapes: readonly Shape[]): string {
  const { title, says, width, height, style = '' } = options;
  const background = rect(boxFrom(0, 0, width, height), 12, { fill: pictureColor('panel') });
  const body = [background, ...shapes].map(renderShape);
  const head = [
    textElement('title', {}, title),
    textElement('desc', {}, says.trim()),
    element('style', {}, buildDarkModeCss(body.join('')) + style),
  ];

  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
    class: 'picture',
    role: 'img',
  };
  return `${element('svg', attributes, ...head, ...body)}\n`;
}

/** Returns a string that is equal for two scenes whose files would look the same. */
export function fingerprintPicture(scene: Scene): string {
  const { shape } = drawScenePicture(trimForFile(scene), pageWidthPx);
  // The glow around the node that has just acted is too faint to set two pictures apart.
  return renderShape(removeShapesOfClass('acts', shape));
}

/** A file shows a single moment, so it reserves no space for clients or tallies that come later. */
function trimForFile(scene: Scene): Scene {
  const { moment, features } = scene;
  // A tally is a count toward a majority. The `majorities` feature also labels a partition's sides.
  const tallies = computeTallies(moment, scene.since ?? moment.before);
  const showsCounts = tallies.length > 0 || moment.world.cut.size > 0;
  const clients = features.clients === true && moment.exchanges.length > 0;
  const majorities = features.majorities === true && showsCounts;
  // A quiet picture leaves out the unlabeled messages, which are only there to be clicked.
  return { ...scene, isQuiet: true, features: { ...features, clients, majorities } };
}

function renderShape({ tag, attributes, children = [], at }: Shape): string {
  const fileAttributes: Record<string, string | number | undefined> = {
    ...attributes,
    class: undefined,
  };
  if (at) fileAttributes.transform = `translate(${short(at.x)} ${short(at.y)})`;

  if (typeof children === 'string') return textElement(tag, fileAttributes, children);
  if (tag === 'g' && children.length === 0) return '';
  return element(tag, fileAttributes, children.map(renderShape).join(''));
}

function removeShapesOfClass(className: string, shape: Shape): Shape {
  const { children = [] } = shape;
  if (typeof children === 'string') return shape;

  const kept = children.filter((child) => child.attributes.class !== className);
  return { ...shape, children: kept.map((child) => removeShapesOfClass(className, child)) };
}
