// Defines the colors and CSS of a diagram, for light and dark mode. Shapes and words carry the
// meaning, and color only helps.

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

/**
 * Each rule must stay on one line, because rules are filtered by line. An element in the color of
 * a Raft term gets that color as an attribute, which CSS would override, so no rule may set it.
 */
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

/** Returns `diagramCss` without the rules for classes that this SVG text does not use. */
export function selectUsedCss(elements: string): string {
  const classLists = Array.from(elements.matchAll(/ class="([^"]*)"/g), ([, names = '']) => names);
  // The panel is added behind the elements later.
  const usedClasses = new Set(['panel', ...classLists.flatMap((names) => names.split(' '))]);

  const isNeeded = (rule: string) => {
    if (!rule.startsWith('.')) return true;
    const selectors = rule.slice(0, rule.indexOf('{')).split(',');
    return selectors.some((selector) => usedClasses.has(selector.slice(1)));
  };
  return diagramCss.split('\n').filter(isNeeded).join('\n');
}
