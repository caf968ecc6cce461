// Draws answers that contradict each other: a bar for each command, from the request to the answer.

import type { Operation } from '../../checks/operation.ts';
import type { MinimalCounterexample } from '../../checks/linearizability/counterexample.ts';
import { describeCommandResult } from '../../trace/format-values.ts';
import type { LegendItem } from './legend.ts';
import { drawDiagramLegend } from './legend.ts';
import { diagramColors, diagramCss } from './style.ts';
import { element, renderPanelSvg, textElement } from './svg.ts';

/** Narrow enough for a phone. */
const width = 340;
const margin = 14;
/** Where the bars may begin, and where they end at the latest; the numbers of the steps are beside them. */
const left = 46;
const right = 294;
const rowHeight = 46;

const barStyle = `
.bar{fill:var(--panel);stroke:var(--text);stroke-width:1.5}
.bar.wrong{stroke:var(--lost);stroke-width:2.4}
.bar.context{stroke:var(--muted)}
.says{font-size:13px}
`.trimEnd();

const impossible: LegendItem = {
  says: 'an answer that no order of the commands explains',
  width: 20,
  draw: (x, y) =>
    element('rect', { class: 'bar wrong', x, y: y - 5, width: 20, height: 10, rx: 4 }),
};

/** At the same step, what begins comes before what ends. A command without an answer never ends. */
const beginOf = ({ invoked }: Operation) => 2 * invoked;
const endOf = ({ answered = Infinity }: Operation) => 2 * answered + 1;

/** Draws a part of a history. Time is not to scale, so that short bars can be seen. */
export function renderHistorySvg({
  key,
  part,
  context,
  unexplained,
  reason,
}: MinimalCounterexample): string {
  const operations = [...part, ...context].sort((one, other) => one.invoked - other.invoked);
  const moments = [...new Set(operations.flatMap((each) => [beginOf(each), endOf(each)]))];
  moments.sort((one, other) => (one < other ? -1 : 1));
  const xOf = (moment: number) =>
    left + ((right - left) * moments.indexOf(moment)) / (moments.length - 1);
  const top = operations.length * rowHeight + 12;
  const signs = drawDiagramLegend([impossible], width, top, ['The numbers are steps.']);
  const about = {
    title: `What clients were told about ${key}`,
    says: reason,
    width,
    height: top + signs.height,
    style: diagramCss + barStyle,
    colors: diagramColors,
  };
  return renderPanelSvg(about, [
    ...operations.flatMap((each, row) => {
      const look = each === unexplained ? 'wrong' : context.includes(each) ? 'context' : '';
      const from = xOf(beginOf(each));
      const to = xOf(endOf(each));
      const y = 24 + row * rowHeight;
      const { client, command, result, invoked, answered } = each;
      const told =
        answered === undefined ? `${command}, no answer` : describeCommandResult(command, result);
      // What the nodes hold at the start counts as a write that is done at step 0.
      const says = answered === 0 ? `Before the run: ${command}` : `${client}: ${told}`;
      const number = { class: 'time', y: y + 19 };
      return [
        textElement('text', { class: 'says', x: margin, y }, says),
        element('rect', {
          class: `bar ${look}`.trim(),
          x: from,
          y: y + 9,
          width: to - from,
          height: 12,
          rx: 4,
        }),
        textElement('text', { ...number, x: from - 5, 'text-anchor': 'end' }, `${invoked}`),
        textElement('text', { ...number, x: to + 5 }, `${answered ?? ''}`),
      ];
    }),
    ...signs.parts,
  ]);
}
