// Writes SVG as text. Generated pictures are committed, so elements go on separate lines and
// numbers are rounded, which keeps diffs readable.

import { escapeMarkup } from './markup.ts';
import type { Curve, Point } from '../picture/geometry.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Writes an element, without its undefined attributes. The children must be markup already. */
export function element(name: string, attributes: Attributes, ...children: string[]): string {
  let start = `<${name}`;
  for (const [key, value] of Object.entries(attributes)) {
    if (value === undefined) continue;
    const text = typeof value === 'number' ? short(value) : escapeMarkup(value ?? '');
    start += ` ${key}="${text}"`;
  }

  if (children.length === 0) return `${start}/>`;
  if (children.length === 1 && !children[0]?.includes('\n')) {
    return `${start}>${children[0]}</${name}>`;
  }
  return [`${start}>`, ...children, `</${name}>`].join('\n');
}

/** An element with plain text inside. */
export const textElement = (name: string, attributes: Attributes, text: string) =>
  element(name, attributes, escapeMarkup(text));

/** Each color by its name, for light and for dark mode. */
export type ColorPairs = Readonly<Record<string, readonly [light: string, dark: string]>>;

/**
 * Replaces each `var(--name)` with its light color, because some renderers, such as librsvg, paint
 * CSS variables black. A media query then repeats the affected rules with the dark colors.
 */
function inlineColors(style: string, colors: ColorPairs): string {
  const substitute = (rules: string, mode: 0 | 1) =>
    rules.replace(/var\(--(\w+)\)/g, (variable, name: string) => colors[name]?.[mode] ?? variable);
  const coloredRules = style.split('\n').filter((rule) => rule.includes('var('));
  const light = substitute(style, 0);
  const dark = substitute(coloredRules.join(''), 1);
  return `${light}\n@media (prefers-color-scheme:dark){${dark}}`;
}

interface Picture {
  readonly title: string;
  /** What the picture shows, for readers who cannot see it. */
  readonly says: string;
  readonly width: number;
  readonly height: number;
  /** CSS, with one rule on each line. */
  readonly style: string;
  readonly colors: ColorPairs;
}

/** Writes a complete SVG file, with the elements in `parts` on a rounded background panel. */
export function renderPanelSvg(
  { title, says, width, height, style, colors }: Picture,
  parts: readonly string[],
): string {
  const rootAttributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    viewBox: `0 0 ${width} ${height}`,
    width,
    height,
    role: 'img',
    'aria-labelledby': 'title desc',
  };
  const panel = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: 8 };
  const svg = element(
    'svg',
    rootAttributes,
    textElement('title', { id: 'title' }, title),
    textElement('desc', { id: 'desc' }, says),
    element('style', {}, inlineColors(style, colors)),
    element('rect', { class: 'panel', ...panel }),
    ...parts,
  );
  return `${svg}\n`;
}

/** Formats a number with at most one decimal. */
export const short = (value: number) => String(Math.round(value * 10) / 10);

export const formatCurvePath = ({ from, control, to }: Curve) =>
  `M${formatSvgPoint(from)} Q${formatSvgPoint(control)} ${formatSvgPoint(to)}`;

export const formatSvgPoint = ({ x, y }: Point) => `${short(x)},${short(y)}`;
