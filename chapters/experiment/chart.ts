// Draws the downtimes of an experiment as a histogram. Our numbers stand above it, and the paper's below its axis.

import { element, short, textElement } from '../../lib/presentation/diagram/svg.ts';
import { patienceMs } from './durations.ts';
import { inPaper } from './paper.ts';
import type { Result } from './result.ts';
import { sayCrashes, sayDuration, statistics, summarizeDowntimes } from './result.ts';

export const chartHeight = 254;

/** From the top, in pixels. */
const y = { title: 12, worst: 38, median: 56, tallestBar: 70, axis: 192, ticks: 211, paper: 231 };
const lineHeight = 18;

/** No downtime is shorter: a vote alone takes longer. */
const shortestMs = 10;
const ticksMs = [10, 30, 100, 300, 1000, 3000, patienceMs];

/** The room beside the axis for crashes that ended without a leader. */
const beyondWidth = 64;
const barPitch = 5;
/** So that a single crash can be seen beside hundreds. */
const shortestBar = 4;
/** Enough for the average letter of a label. */
const letterWidth = 7.4;

/** Whoever shows the chart defines these colors. */
export const chartStyle = `
.chart text{font-size:13px;fill:var(--text)}
.chart .minor{font-size:12px;fill:var(--muted)}
.chart .count{paint-order:stroke;stroke:var(--page);stroke-width:4px}
.chart .number{font-weight:bold}
.chart .axis{stroke:var(--muted);fill:none}
.chart .guide{stroke:var(--line);stroke-dasharray:2 3;fill:none}
.chart .pointer{stroke:var(--text);fill:none}
.chart .bar{fill:var(--link)}
.chart .beyond{fill:var(--bad)}
.chart .paper{fill:var(--accent)}
.chart path.paper{stroke:var(--page)}
`.trim();

/** The chart as a group of SVG elements. It is drawn for its width, so that its text is as large on a phone as elsewhere. */
export function drawChart(result: Result, width: number): string {
  const left = 18;
  const right = width - beyondWidth - 14;
  const beyondX = width - beyondWidth / 2 + 4;
  const xOf = (ms: number) =>
    ms === Infinity
      ? beyondX
      : left + ((right - left) * Math.log(ms / shortestMs)) / Math.log(patienceMs / shortestMs);
  const ticks = width < 480 ? ticksMs.filter((_, place) => place % 2 === 0) : ticksMs;
  return element(
    'g',
    { class: 'chart' },
    textElement(
      'text',
      { class: 'minor', y: y.title },
      'Time without a leader after each crash (log scale)',
    ),
    ...(result.downtimesMs.length > 0
      ? [...ourMarks(result, xOf, width), ...bars(result, xOf)]
      : []),
    element('path', {
      class: 'axis',
      d: `M${left},${y.axis} H${right} M${beyondX - 20},${y.axis} h40 ${ticksMs.map((ms) => `M${short(xOf(ms))},${y.axis} v4`).join(' ')}`,
    }),
    ...ticks.map((ms) => tickLabel(xOf(ms), sayDuration(ms))),
    tickLabel(beyondX, 'longer'),
    ...paperMarks(result, xOf),
  );
}

const tickLabel = (x: number, text: string) =>
  textElement('text', { class: 'minor', x, y: y.ticks, 'text-anchor': 'middle' }, text);

function bars({ downtimesMs }: Result, xOf: (ms: number) => number): string[] {
  const counts = new Map<number, number>();
  for (const ms of downtimesMs) {
    const x = ms === Infinity ? xOf(ms) : Math.round(xOf(ms) / barPitch) * barPitch;
    counts.set(x, (counts.get(x) ?? 0) + 1);
  }
  const most = Math.max(...counts.values());
  const heightOf = (count: number) => ((y.axis - y.tallestBar) * count) / most;
  const drawn = [...counts]
    .sort(([a], [b]) => a - b)
    .map(([x, count]) => {
      const isBeyond = x === xOf(Infinity);
      const width = isBeyond ? 24 : barPitch - 1;
      const height = Math.max(heightOf(count), shortestBar);
      const box = { x: x - width / 2, y: y.axis - 1 - height, width, height, rx: 2 };
      return element('rect', { class: isBeyond ? 'beyond' : 'bar', ...box });
    });
  const round = [500, 200, 100, 50, 20, 10, 5, 2].find((count) => count <= most) ?? 1;
  const guideY = y.axis - 1 - heightOf(round);
  const label = sayCrashes(round);
  const hasRoomLeft = Math.min(...counts.keys()) > label.length * letterWidth;
  const place = hasRoomLeft ? { x: 0 } : { x: xOf(patienceMs), 'text-anchor': 'end' };
  return [
    element('path', { class: 'guide', d: `M0,${short(guideY)} H${short(xOf(Infinity) + 20)}` }),
    ...drawn,
    textElement('text', { class: 'minor count', ...place, y: guideY - 5 }, label),
  ];
}

function ourMarks({ downtimesMs }: Result, xOf: (ms: number) => number, width: number): string[] {
  const summary = summarizeDowntimes(downtimesMs);
  const mark = (name: 'median' | 'worst', rightEdge: number) => {
    const x = xOf(summary[name]);
    const text = `${name} ${sayDuration(summary[name])}`;
    const half = (text.length * letterWidth) / 2;
    const middle = Math.max(half, Math.min(x, rightEdge - half));
    return [
      element('path', { class: 'pointer', d: `M${short(x)},${y[name] + 5} V${y.axis}` }),
      textElement(
        'text',
        { class: 'number', x: middle, y: y[name], 'text-anchor': 'middle' },
        text,
      ),
    ];
  };
  if (summary.median === Infinity) return mark('median', width);
  return [...mark('median', xOf(summary.worst) - 4), ...mark('worst', width)];
}

/** Each number is a diamond on the axis, and again right below it with its name. */
function paperMarks({ timeout }: Result, xOf: (ms: number) => number): string[] {
  const { measuredMs = {} } = inPaper(timeout) ?? {};
  const numbers = statistics.flatMap((name) => {
    const ms = measuredMs[name];
    return ms === undefined ? [] : { x: xOf(ms), text: `paper’s ${name} ${sayDuration(ms)}` };
  });
  const diamond = (x: number, middleY: number) =>
    element('path', { class: 'paper', d: `M${short(x)},${middleY - 7} l7,7 -7,7 -7,-7z` });
  return numbers.flatMap(({ x, text }, line) => {
    const baseline = y.paper + line * lineHeight;
    return [
      diamond(x, y.axis),
      diamond(x, baseline - 4),
      textElement('text', { class: 'paper', x: x + 10, y: baseline }, text),
    ];
  });
}
