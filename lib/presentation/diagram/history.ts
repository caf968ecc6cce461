// Draws a counterexample to linearizability: client operations whose answers no sequential order
// can explain. Each operation is a horizontal bar from its request to its answer.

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
/** The bars stay between these x coordinates, which leaves space for step numbers beside them. */
const left = 46;
const right = 294;
const rowHeight = 46;

const barStyle = `
.bar{fill:var(--panel);stroke:var(--text);stroke-width:1.5}
.bar.wrong{stroke:var(--lost);stroke-width:2.4}
.bar.context{stroke:var(--muted)}
.says{font-size:13px}
`.trimEnd();

const unexplainedLegendItem: LegendItem = {
  says: 'an answer that no order of the commands explains',
  width: 20,
  draw: (x, y) =>
    element('rect', { class: 'bar wrong', x, y: y - 5, width: 20, height: 10, rx: 4 }),
};

// Step n becomes the times 2n and 2n + 1, so that within a step, requests come before answers. An
// operation without an answer never ends.
const beginOf = ({ invoked }: Operation) => 2 * invoked;
const endOf = ({ answered = Infinity }: Operation) => 2 * answered + 1;

export function renderHistorySvg(counterexample: MinimalCounterexample): string {
  // The `part` is the operations on one key that contradict each other, and `unexplained` is the
  // one to blame. The `context` operations, drawn in gray, show where values came from.
  const { key, part, context, unexplained, reason } = counterexample;
  const operations = [...part, ...context].sort((one, other) => one.invoked - other.invoked);

  // The distinct times are spaced evenly instead of to scale, so that short bars can be seen.
  const times = [...new Set(operations.flatMap((each) => [beginOf(each), endOf(each)]))];
  times.sort((one, other) => (one < other ? -1 : 1));
  const xOf = (time: number) => left + ((right - left) * times.indexOf(time)) / (times.length - 1);

  const barClassOf = (operation: Operation) => {
    if (operation === unexplained) return 'bar wrong';
    return context.includes(operation) ? 'bar context' : 'bar';
  };
  const rows = operations.flatMap((operation, row) => {
    const from = xOf(beginOf(operation));
    const to = xOf(endOf(operation));
    const y = 24 + row * rowHeight;
    const bar = { x: from, y: y + 9, width: to - from, height: 12, rx: 4 };
    const stepNumber = { class: 'time', y: y + 19 };
    return [
      textElement('text', { class: 'says', x: margin, y }, describeOperation(operation)),
      element('rect', { class: barClassOf(operation), ...bar }),
      textElement(
        'text',
        { ...stepNumber, x: from - 5, 'text-anchor': 'end' },
        `${operation.invoked}`,
      ),
      textElement('text', { ...stepNumber, x: to + 5 }, `${operation.answered ?? ''}`),
    ];
  });

  const legendTop = operations.length * rowHeight + 12;
  const legend = drawDiagramLegend([unexplainedLegendItem], width, legendTop, [
    'The numbers are steps.',
  ]);
  const panel = {
    title: `What clients were told about ${key}`,
    says: reason,
    width,
    height: legendTop + legend.height,
    style: diagramCss + barStyle,
    colors: diagramColors,
  };
  return renderPanelSvg(panel, [...rows, ...legend.parts]);
}

function describeOperation({ client, command, result, answered }: Operation): string {
  // A value that the nodes hold at the start counts as a write that finished at step 0.
  if (answered === 0) return `Before the run: ${command}`;
  if (answered === undefined) return `${client}: ${command}, no answer`;
  return `${client}: ${describeCommandResult(command, result)}`;
}
