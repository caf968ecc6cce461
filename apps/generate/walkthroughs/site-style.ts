// Some interactive figures of the website also exist as still SVG files, for the Markdown lessons.
// Those files can't use the website's style sheet, so they embed these colors and fonts.

import type { ColorPairs } from '../../../lib/presentation/diagram/svg.ts';

/** Each pair has the color for light mode, and then the color for dark mode. */
export const siteColors: ColorPairs = {
  page: ['#ffffff', '#0f141b'],
  text: ['#1f2328', '#e6ebf1'],
  muted: ['#59636e', '#a3adb8'],
  line: ['#d0d7de', '#38414b'],
  soft: ['#f3f5f8', '#1a212a'],
  link: ['#0a55b5', '#79b8ff'],
  accent: ['#8a6d1f', '#d6b656'],
  bad: ['#c02222', '#ff8a80'],
};

export const siteStyle = `
svg{font:13px Helvetica,Arial,'Liberation Sans',sans-serif}
text{fill:var(--text)}
.panel{fill:var(--page);stroke:var(--line)}
.heading{font-size:16px;font-weight:bold}
`.trim();
