// Writes SVG elements as text: one element a line, numbers short, so that a diff stays readable.

import { escapeMarkup } from './markup.ts';
import type { Curve, Point } from '../picture/geometry.ts';

type Attributes = Readonly<Record<string, string | number | undefined>>;

/** An element; the children are elements already. */
export function element(name: string, attributes: Attributes, ...children: string[]): string {
  const written = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(
      ([key, value]) =>
        ` ${key}="${typeof value === 'number' ? short(value) : escapeMarkup(value ?? '')}"`,
    );
  const start = `<${name}${written.join('')}`;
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

/** Writes out each `var(--name)`, because librsvg, for one, paints it black. Browsers also get those rules in the dark colors. */
function withColors(style: string, colors: ColorPairs): string {
  const inMode = (rules: string, mode: 0 | 1) =>
    rules.replace(/var\(--(\w+)\)/g, (found, name: string) => colors[name]?.[mode] ?? found);
  const colored = style.split('\n').filter((rule) => rule.includes('var('));
  return `${inMode(style, 0)}\n@media (prefers-color-scheme:dark){${inMode(colored.join(''), 1)}}`;
}

interface Picture {
  readonly title: string;
  /** What the picture shows, for readers who cannot see it. */
  readonly says: string;
  readonly width: number;
  readonly height: number;
  /** One rule a line. */
  readonly style: string;
  readonly colors: ColorPairs;
}

/** A whole file: a panel with these elements on it. */
export function renderPanelSvg(
  { title, says, width, height, style, colors }: Picture,
  parts: readonly string[],
): string {
  const about = {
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
    about,
    textElement('title', { id: 'title' }, title),
    textElement('desc', { id: 'desc' }, says),
    element('style', {}, withColors(style, colors)),
    element('rect', { class: 'panel', ...panel }),
    ...parts,
  );
  return `${svg}\n`;
}

/** A number with one decimal at most. */
export const short = (value: number) => String(Math.round(value * 10) / 10 + 0);

export const formatCurvePath = ({ from, control, to }: Curve) =>
  `M${formatSvgPoint(from)} Q${formatSvgPoint(control)} ${formatSvgPoint(to)}`;

export const formatSvgPoint = ({ x, y }: Point) => `${short(x)},${short(y)}`;
