// The colors of a picture. It is drawn in the light ones, so that it opens in any program, and a style sheet turns them dark.

const pairs = {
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

/** None is red, which is kept for what is wrong. */
const termPairs = [
  ['#2563c9', '#7fb0ff'],
  ['#a85f10', '#e8a95c'],
  ['#237a1c', '#7fd66f'],
  ['#7b3fb5', '#c79bf5'],
  ['#07707f', '#4fd3e6'],
  ['#a8338a', '#f59bd9'],
  ['#6f6a00', '#dcd450'],
  ['#3a3f47', '#dfe3e8'],
] as const;

export const pictureColor = (name: keyof typeof pairs): string => pairs[name][0];

/** Terms share a few colors, and always have their number nearby. Nodes without terms have one color. */
export const termColor = (term: unknown = 1): string =>
  (typeof term === 'number' && termPairs[(term - 1) % termPairs.length]?.[0]) ||
  pictureColor('muted');

/** The style sheet for dark mode; with `text`, only for the colors that occur in it. */
export function buildDarkModeCss(text?: string): string {
  const rules = [...Object.values(pairs), ...termPairs].flatMap(([light, dark]) =>
    ['fill', 'stroke'].flatMap((paint) => {
      const attribute = `${paint}="${light}"`;
      return (text?.includes(attribute) ?? true) ? `.picture [${attribute}]{${paint}:${dark}}` : [];
    }),
  );
  return `@media (prefers-color-scheme:dark){${rules.join('')}}`;
}
