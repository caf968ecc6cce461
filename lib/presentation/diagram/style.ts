// Defines the look of a diagram in light and dark mode. Shapes and words carry the meaning; color only helps.

import type { ColorPairs } from './svg.ts';

export const diagramColors: ColorPairs = {
  panel: ['#ffffff', '#0f141b'],
  edge: ['#d0d7de', '#3d444d'],
  text: ['#1f2328', '#f0f3f6'],
  muted: ['#59636e', '#a3adb8'],
  faint: ['#eaeef2', '#1d242d'],
  band: ['#f6f1e4', '#26210f'],
  wall: ['#8a6d1f', '#d6b656'],
  lost: ['#c02222', '#ff8a80'],
};

/** What has the color of a term gets it as an attribute, so no rule here may set that. */
export const diagramCss = `
svg{font:12px Helvetica,Arial,'Liberation Sans',sans-serif}
text:not([fill]){fill:var(--text)}
text.time{fill:var(--muted);font-size:11px}
text.on-mark{fill:var(--panel);font-weight:bold}
.middle{text-anchor:middle}
.end{text-anchor:end}
.name{font-size:15px;font-weight:bold}
.point{font-weight:bold}
.gist{font-size:11px}
.panel{fill:var(--panel);stroke:var(--edge)}
.guide{stroke:var(--faint)}
.box{fill:var(--panel);stroke:var(--text);stroke-width:1.5}
.follower{stroke-width:2}
.candidate,.pre-candidate{stroke-width:1.6;fill:var(--panel)}
.pre-candidate{stroke-dasharray:5 3}
.down{stroke-width:1.5;stroke-dasharray:1 6;stroke-linecap:round}
.mark{stroke:var(--panel);stroke-width:1.5}
.message{fill:none;stroke-width:1.4}
.client{fill:none;stroke:var(--text)}
.lane{stroke:var(--muted)}
.thin{fill:none;stroke-width:.9}
.quiet{opacity:.42}
.delayed{fill:none;stroke-dasharray:3 3}
.fold{fill:var(--faint);stroke:var(--muted);stroke-dasharray:2 3}
.open{fill:var(--panel);stroke-width:1.4}
.cross{stroke:var(--lost);stroke-width:2.4;stroke-linecap:round}
.band{fill:var(--band)}
.wall{stroke:var(--wall);stroke-width:1.5;stroke-dasharray:7 4}
`.trim();

/** Without the rules for classes that neither these elements nor the panel behind them have. */
export function selectUsedCss(elements: string): string {
  const lists = Array.from(elements.matchAll(/ class="([^"]*)"/g), ([, names = '']) => names);
  const used = new Set(['panel', ...lists.flatMap((names) => names.split(' '))]);
  const isNeeded = (rule: string) =>
    !rule.startsWith('.') ||
    rule
      .slice(0, rule.indexOf('{'))
      .split(',')
      .some((selector) => used.has(selector.slice(1)));
  return diagramCss.split('\n').filter(isNeeded).join('\n');
}
