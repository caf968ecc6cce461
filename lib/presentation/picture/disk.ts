// Draws a node's disk, with what is safe on it.

import { fieldOf } from '../moment/step-summary.ts';
import type { Moment } from '../moment/moment.ts';
import type { NodeId, Saved } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { isEntry } from '../../trace/format-values.ts';
import { pictureColor } from './colors.ts';
import { crossIcon } from './icons.ts';
import type { Scene } from './scene.ts';
import type { Shapes } from './shapes.ts';
import { truncateToPixels, path, smallestFontPx, stroke, text, tint } from './shapes.ts';

export const diskSize = { width: 58, height: 60 };

/** What a crash would leave. */
export function durableStateOf(id: NodeId, { world, diskFaults }: Moment): Saved | undefined {
  const fault = diskFaults[id];
  if (fault?.type === 'destroyed') return {};
  return fault?.type === 'stalls' ? fault.safe : world.disks?.[id];
}

export function formatSavedFields(saved: Saved, showsLog: boolean): string[] {
  const { currentTerm = 0, votedFor } = saved;
  const { lastIndex, lastIncludedIndex } = logOf(saved);
  const accepted = fieldOf(saved, 'accepted');
  const snapshot = Math.max(lastIncludedIndex, saved.snapshot?.lastIncludedIndex ?? 0);
  const first = lastIncludedIndex + 1;
  return [
    currentTerm > 0 && `term ${currentTerm}`,
    // There is room for four lines.
    snapshot > 0 && showsLog
      ? saved.snapshot?.lastIncludedIndex
        ? 'snapshot'
        : 'no snap.'
      : votedFor
        ? `voted ${votedFor}`
        : currentTerm > 0 && votedFor === null && 'not voted',
    showsLog && lastIndex >= first && `log ${lastIndex > first ? `${first}–` : ''}${lastIndex}`,
    isEntry(accepted) && accepted.command,
    Number(fieldOf(saved, 'commitIndex')) > 0 && `commit ${String(fieldOf(saved, 'commitIndex'))}`,
  ].filter((line) => line !== false);
}

/** Around its center. */
export function drawDisk(id: NodeId, { moment, features: topics }: Scene): Shapes {
  const { type } = moment.diskFaults[id] ?? {};
  const paint = pictureColor(type === undefined ? 'muted' : type === 'stalls' ? 'slow' : 'bad');
  const isGone = type === 'destroyed';
  const outline = stroke(paint, type ? 2 : 1.3, isGone ? '4 4' : undefined);
  const body = 'M-27 -23a27 6 0 0 1 54 0v46a27 6 0 0 1 -54 0Z';
  const saved = formatSavedFields(durableStateOf(id, moment) ?? {}, topics.logs === true);
  const lines = saved.length > 0 ? saved.slice(0, 4) : ['empty'];
  const linePx = lines.length > 3 ? 10.5 : 12.5;
  const font = {
    size: lines.length > 3 ? smallestFontPx : 11,
    fill: pictureColor(saved.length === 0 && type ? 'bad' : 'text'),
  };
  return [
    path(body, { fill: isGone ? undefined : pictureColor('paper'), ...outline }),
    type === 'stalls' && path(body, tint(paint, 0.12)),
    path('M-27 -23a27 6 0 0 0 54 0', outline),
    isGone
      ? crossIcon({ x: 0, y: 5 }, 10)
      : lines.map((line, place) =>
          text(
            truncateToPixels(line, font, 50),
            { x: 0, y: 5 + linePx * (place - (lines.length - 1) / 2) },
            font,
          ),
        ),
  ];
}
