// The colors of pictures, each as a pair for light and dark mode. A picture is drawn in the light
// colors, so that it opens in any program, and a style sheet replaces them in dark mode.

const namedColors = {
  panel: ['#f3f5f8', '#1a212a'],
  paper: ['#ffffff', '#0f141b'],
  text: ['#1f2328', '#e6ebf1'],
  muted: ['#59636e', '#a3adb8'],
  line: ['#b9c2cc', '#4d5865'],
  faint: ['#dfe4ea', '#2d3641'],
  good: ['#17744a', '#6ccf9c'],
  bad: ['#c02222', '#ff8a80'],
  slow: ['#95590a', '#f0b860'],
  gold: ['#f0b429', '#f0b429'],
  old: ['#1f5fbf', '#8ab6ff'],
} as const;

/** No term is red, because red is reserved for errors. */
const termColors = [
  ['#2563c9', '#7fb0ff'],
  ['#a85f10', '#e8a95c'],
  ['#237a1c', '#7fd66f'],
  ['#7b3fb5', '#c79bf5'],
  ['#07707f', '#4fd3e6'],
  ['#a8338a', '#f59bd9'],
  ['#6f6a00', '#dcd450'],
  ['#3a3f47', '#dfe3e8'],
] as const;

export const pictureColor = (name: keyof typeof namedColors): string => namedColors[name][0];

/**
 * The colors repeat after a few terms, so a term's number must be shown nearby. Nodes without terms
 * get the color of term 1, and an invalid term is gray.
 */
export function termColor(term: unknown = 1): string {
  if (typeof term !== 'number') return pictureColor('muted');
  return termColors[(term - 1) % termColors.length]?.[0] ?? pictureColor('muted');
}

/** Builds the style sheet for dark mode. Given an SVG's text, it covers only the colors in use. */
export function buildDarkModeCss(svgText?: string): string {
  const rules: string[] = [];
  for (const [light, dark] of [...Object.values(namedColors), ...termColors]) {
    for (const property of ['fill', 'stroke']) {
      const attribute = `${property}="${light}"`;
      const isNeeded = svgText?.includes(attribute) ?? true;
      if (isNeeded) rules.push(`.picture [${attribute}]{${property}:${dark}}`);
    }
  }
  return `@media (prefers-color-scheme:dark){${rules.join('')}}`;
}
