// Draws the latest messages that have arrived, in order, with a lane for each node.

import { isMessage } from '../../node/contract.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { formatShortLabel } from '../../presentation/narrator/messages.ts';
import { padToWidth, applyStyle, displayWidthOf } from '../../terminal/text.ts';

/** `past` ends with the moment in view. The result has at most `rows` lines. */
export function drawLatestMessages(past: readonly Moment[], rows: number): string[] {
  const nodes = past[0]?.world.nodes ?? [];
  const lane = Math.max(5, ...nodes.map((id) => displayWidthOf(id) + 1));
  const arrived = past.flatMap(({ step, lastStep: happened }) =>
    happened?.event && isMessage(happened.event) ? { step, message: happened.event } : [],
  );
  if (rows < 3 || arrived.length === 0) return [];
  const lines = arrived.slice(1 - rows).map(({ step, message }) => {
    const [from, to] = [lane * nodes.indexOf(message.from), lane * nodes.indexOf(message.to)];
    const lanes = Array.from({ length: lane * nodes.length }, (_, x) => {
      if (x === to) return from < to ? '▶' : '◀';
      if (x === from) return from < to ? '├' : '┤';
      return (x - from) * (x - to) < 0 ? '─' : x % lane === 0 ? '│' : ' ';
    });
    return `${String(step).padStart(5)}  ${lanes.join('')}${message.type}: ${formatShortLabel(message)}`;
  });
  const head = ` step  ${nodes.map((id) => padToWidth(id, lane)).join('')}latest messages`;
  return [applyStyle('quiet', head), ...lines];
}
