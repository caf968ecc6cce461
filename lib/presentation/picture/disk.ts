// Draws a node's disk as a cylinder that lists what would survive a crash. A disk that stalls in a
// write is tinted, and a destroyed disk is crossed out.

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

const maxLines = 4;
const cylinderPath = 'M-27 -23a27 6 0 0 1 54 0v46a27 6 0 0 1 -54 0Z';
const lidPath = 'M-27 -23a27 6 0 0 0 54 0';

/** Returns the state that a crash would leave. A write that is still stalled doesn't count. */
export function durableStateOf(id: NodeId, { world, diskFaults }: Moment): Saved | undefined {
  const fault = diskFaults[id];
  if (fault?.type === 'destroyed') return {};
  // `safe` is what the disk held before the stalled write.
  return fault?.type === 'stalls' ? fault.safe : world.disks?.[id];
}

/** Returns short lines such as `term 2`, `voted A`, and `log 1–3`. */
export function formatSavedFields(saved: Saved, showsLog: boolean): string[] {
  const { currentTerm = 0, votedFor } = saved;
  const { lastIndex, lastIncludedIndex } = logOf(saved);
  const lines: string[] = [];
  if (currentTerm > 0) lines.push(`term ${currentTerm}`);

  // Only four lines fit, so the snapshot takes the line of the vote. If the log has discarded
  // entries but no snapshot is saved, that line points out the missing snapshot.
  const snapshotIndex = saved.snapshot?.lastIncludedIndex ?? 0;
  const hasCompacted = Math.max(lastIncludedIndex, snapshotIndex) > 0;
  if (showsLog && hasCompacted) {
    lines.push(snapshotIndex ? 'snapshot' : 'no snap.');
  } else if (votedFor) {
    lines.push(`voted ${votedFor}`);
  } else if (currentTerm > 0 && votedFor === null) {
    lines.push('not voted');
  }

  const firstIndex = lastIncludedIndex + 1;
  if (showsLog && lastIndex >= firstIndex) {
    lines.push(lastIndex > firstIndex ? `log ${firstIndex}–${lastIndex}` : `log ${lastIndex}`);
  }

  // A Paxos node saves the value that it has accepted.
  const accepted = fieldOf(saved, 'accepted');
  if (isEntry(accepted)) lines.push(accepted.command);

  const commitIndex = fieldOf(saved, 'commitIndex');
  if (Number(commitIndex) > 0) lines.push(`commit ${String(commitIndex)}`);
  return lines;
}

/** Draws the disk centered on the origin. */
export function drawDisk(id: NodeId, scene: Scene): Shapes {
  const fault = scene.moment.diskFaults[id]?.type;
  const isDestroyed = fault === 'destroyed';
  const faultColor = fault === 'stalls' ? 'slow' : 'bad';
  const paint = pictureColor(fault ? faultColor : 'muted');
  const outline = stroke(paint, fault ? 2 : 1.3, isDestroyed ? '4 4' : undefined);

  return [
    path(cylinderPath, { fill: isDestroyed ? undefined : pictureColor('paper'), ...outline }),
    fault === 'stalls' && path(cylinderPath, tint(paint, 0.12)),
    path(lidPath, outline),
    isDestroyed ? crossIcon({ x: 0, y: 5 }, 10) : drawContents(id, scene),
  ];
}

function drawContents(id: NodeId, { moment, features }: Scene): Shapes {
  const saved = formatSavedFields(durableStateOf(id, moment) ?? {}, features.logs === true);
  const lines = saved.length > 0 ? saved.slice(0, maxLines) : ['empty'];
  const lineHeightPx = lines.length === maxLines ? 10.5 : 12.5;
  const isEmptyAfterFault = saved.length === 0 && moment.diskFaults[id] !== undefined;
  const font = { size: smallestFontPx, fill: pictureColor(isEmptyAfterFault ? 'bad' : 'text') };

  return lines.map((line, row) => {
    const y = 5 + lineHeightPx * (row - (lines.length - 1) / 2);
    return text(truncateToPixels(line, font, 50), { x: 0, y }, font);
  });
}
