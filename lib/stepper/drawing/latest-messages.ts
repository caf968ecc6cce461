// Draws the latest delivered messages as a small sequence diagram for the terminal. Each node has a
// vertical lane, and each message is a line with an arrow between two lanes:
//
//    step  A    B    C    latest messages
//       2  ├─────────▶    RequestVote: vote for me

import { isMessage } from '../../node/contract.ts';
import type { Moment } from '../../presentation/moment/moment.ts';
import { formatShortLabel } from '../../presentation/narrator/messages.ts';
import { padToWidth, applyStyle, displayWidthOf } from '../../terminal/text.ts';

/** `history` ends with the step in view. The result, with its heading, has at most `maxRows`. */
export function drawLatestMessages(history: readonly Moment[], maxRows: number): string[] {
  const nodes = history[0]?.world.nodes ?? [];
  const laneWidth = Math.max(5, ...nodes.map((id) => displayWidthOf(id) + 1));
  const deliveries = history.flatMap(({ step, lastStep }) =>
    lastStep?.event && isMessage(lastStep.event) ? { step, message: lastStep.event } : [],
  );
  if (maxRows < 3 || deliveries.length === 0) return [];

  const lines = deliveries.slice(-(maxRows - 1)).map(({ step, message }) => {
    const fromColumn = laneWidth * nodes.indexOf(message.from);
    const toColumn = laneWidth * nodes.indexOf(message.to);
    const pointsRight = fromColumn < toColumn;
    const cells = Array.from({ length: laneWidth * nodes.length }, (_, column) => {
      if (column === toColumn) return pointsRight ? '▶' : '◀';
      if (column === fromColumn) return pointsRight ? '├' : '┤';
      const isBetween =
        column > Math.min(fromColumn, toColumn) && column < Math.max(fromColumn, toColumn);
      if (isBetween) return '─';
      return column % laneWidth === 0 ? '│' : ' ';
    });
    return `${String(step).padStart(5)}  ${cells.join('')}${message.type}: ${formatShortLabel(message)}`;
  });

  const laneNames = nodes.map((id) => padToWidth(id, laneWidth)).join('');
  return [applyStyle('quiet', ` step  ${laneNames}latest messages`), ...lines];
}
