// Makes the still picture of two majorities that share a node, for the marker `majorities`.

import type { Colors } from '../../../lib/story/diagram/svg.ts';
import { element, picture, textElement } from '../../../lib/story/diagram/svg.ts';
import { pathBetween } from './links.ts';
import type { Picture } from './pictures.ts';

const file = 'traces/06-partitions/majorities.chart.svg';
const title = 'Two majorities share a node';
const says = 'A, B, and C stored the entry. C, D, and E voted for the winner. C did both.';

const colors: Colors = {
  page: ['#ffffff', '#0f141b'],
  text: ['#1f2328', '#e6ebf1'],
  stored: ['#0a55b5', '#79b8ff'],
  voted: ['#8a6d1f', '#d6b656'],
};

const style = `
svg{font:15px Helvetica,Arial,'Liberation Sans',sans-serif}
text{fill:var(--text);text-anchor:middle}
.panel{fill:var(--page)}
circle{fill:var(--page);stroke:var(--text)}
.stored{fill:var(--stored);fill-opacity:.15;stroke:var(--stored)}
.voted{fill:var(--voted);fill-opacity:.15;stroke:var(--voted);stroke-dasharray:6 3}
`.trim();

export function majoritiesPicture(page: string): Picture {
  const size = { width: 240, height: 110, rx: 16 };
  const parts = [
    element('rect', { class: 'stored', x: 12, y: 12, ...size }),
    element('rect', { class: 'voted', x: 172, y: 46, ...size }),
    textElement('text', { x: 132, y: 35 }, 'stored the entry in term T'),
    textElement('text', { x: 292, y: 144 }, 'voted for the winner in term U'),
    ...['A', 'B', 'C', 'D', 'E'].flatMap((node, place) => [
      element('circle', { cx: 52 + 80 * place, cy: 76, r: 21 }),
      textElement('text', { x: 52 + 80 * place, y: 81 }, node),
    ]),
    textElement('text', { x: 212, y: 114 }, 'the voter'),
  ];
  return {
    file,
    svg: picture({ title, says, width: 424, height: 168, style, colors }, parts),
    line: `![${title}. ${says}](${pathBetween(page, file)})`,
  };
}
