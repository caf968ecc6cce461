// Picks the signs that the key of a run's diagram has to explain.

import type { Trace } from '../trace/trace.ts';
import { isReply } from '../node/contract.ts';
import { hasDisks } from '../trace/trace.ts';
import type { Arrow } from './arrows.ts';
import type { Sign } from './key.ts';
import type { Layout } from './layout.ts';
import type { Look } from './lifelines.ts';
import { drawStretch, looksOf } from './lifelines.ts';
import { drawCross, drawDisk, drawHead } from './marks.ts';
import { element } from './svg.ts';

/** The signs in the diagram of a run. */
export function signsOf(trace: Trace, layout: Layout, arrows: readonly Arrow[]): Sign[] {
  const all = looksOf(trace);
  const shown = [layout.start, ...layout.rows.map(({ last }) => last)];
  const looks = new Set(shown.flatMap((step) => Object.values(all[step] ?? {})));
  const messages = arrows.map(({ sent }) => sent);
  const ends = new Set(messages.map(({ end }) => end.type));
  const lifelines = allLooks.filter((look) => looks.has(look)).map(lifelineSign);
  const replies = messages.some(({ message }) => isReply(message));
  const terms = messages.some(({ message }) => message.term !== undefined);
  const line = 26;
  const arrow = (open: boolean): Sign => ({
    says: open ? 'reply' : 'message',
    width: line,
    draw: (x, y) =>
      element('path', { class: 'message other', d: `M${x},${y} h${line - 8}` }) +
      drawHead({ x: x + line, y }, { x: 1, y: 0 }, 'other', open),
  });
  return [
    ...lifelines,
    arrow(false),
    ...(replies ? [arrow(true)] : []),
    ...(ends.has('dropped') || ends.has('cut')
      ? [{ says: 'lost', width: 10, draw: (x: number, y: number) => drawCross({ x: x + 5, y }) }]
      : []),
    ...(ends.has('in flight') ? [flyingSign] : []),
    ...(hasDisks(trace) ? [diskSign] : []),
    ...(terms ? [wordsSign('t1: term 1')] : []),
  ];
}

/** In the order of the key. */
const allLooks: readonly Look[] = [
  ...(['follower', 'pre-candidate', 'candidate', 'leader', 'down'] as const),
];

const diskSign: Sign = {
  says: 'writes to disk',
  width: 10,
  draw: (x, y) => drawDisk({ x: x + 5, y }),
};

const flyingSign: Sign = {
  says: 'in flight at the end',
  width: 40,
  draw: (x, y) => element('path', { class: 'message other flying', d: `M${x},${y} h40` }),
};

const lifelineSign = (look: Look): Sign => ({
  says: look,
  width: 10,
  draw: (x, y) => drawStretch(look, x + 5, y - 8, y + 8),
});

const wordsSign = (number: string): Sign => ({
  says: `m1: message 1, ${number}`,
  width: 0,
  draw: () => '',
});
