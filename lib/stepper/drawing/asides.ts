// Builds the text beside a node in the terminal's drawing of a cluster: its election timer, notes
// on what it has just done, and the messages on their way to it. A `Scene` is the input of a
// drawing: the cluster after a step (`moment`), and the `features` that the run is about.

import type { NodeState, Saved } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { electionTimerFraction } from '../../presentation/moment/moment.ts';
import type { Tally } from '../../presentation/moment/tallies.ts';
import { formatShortLabel } from '../../presentation/narrator/messages.ts';
import { durableStateOf, formatSavedFields } from '../../presentation/picture/disk.ts';
import type { NodeLogRow } from '../../presentation/picture/log-contents.ts';
import { listNodeNotes, formatStoreContents } from '../../presentation/picture/notes.ts';
import type { MessageGroup } from '../../presentation/picture/message-groups.ts';
import type { Scene } from '../../presentation/picture/scene.ts';
import { nonBreakingSpace, stripStyles, applyStyle } from '../../terminal/text.ts';
import { findNewestLeader } from '../../trace/trace.ts';

const timerCells = 6;

/** Draws how much of the election timeout is left, such as `━━━┈┈┈ 140 ms`. */
export function drawTimerBar({ id, role }: NodeState, { features, moment }: Scene): string {
  const { world } = moment;
  const dueMs = world.due[id]?.election;
  if (!features.timers || dueMs === undefined) return '';
  if (role === 'leader' || world.down.has(id)) return '';

  // A reader's moves can advance the clock past a timer without letting it fire.
  if (dueMs < world.time) return applyStyle('quiet', 'timeout held');

  const leftMs = Math.round(dueMs - world.time);
  const fullCells = Math.min(timerCells, Math.ceil(timerCells * electionTimerFraction(moment, id)));
  const emptyPart = applyStyle('quiet', '┈'.repeat(timerCells - fullCells));
  return `${'━'.repeat(fullCells)}${emptyPart} ${leftMs} ms`;
}

/** `row` is the node's log as it is drawn, or undefined if the run shows no logs. */
export function listNotesBesideNode(
  state: NodeState,
  row: NodeLogRow | undefined,
  scene: Scene,
  tallies: readonly Tally[],
): string[] {
  const { features, moment } = scene;
  const isUp = !moment.world.down.has(state.id);
  const notes = isUp ? listProgressNotes(state, scene, row !== undefined) : [];

  // `arriving` is a snapshot of which only some chunks have come.
  if (row?.arriving) notes.push('has part of a snapshot');
  if (features.nextIndex && row?.nextIndex) {
    const leader = findNewestLeader(moment.world.states, moment.world.down);
    notes.push(`${leader?.id}’s nextIndex ${formatNumberChange(row.lastNextIndex, row.nextIndex)}`);
  }
  notes.push(...listNodeNotes(state, scene, tallies).map(({ says }) => says));

  const store = row && features.stores && isUp ? formatStoreContents(state) : undefined;
  const disk = formatDiskContents(state.id, scene, row !== undefined);
  return [...notes, store, disk].filter((note) => note !== undefined);
}

/** Notes a commit and a new snapshot. */
function listProgressNotes(state: NodeState, scene: Scene, hasLog: boolean): string[] {
  const { id, commitIndex = 0 } = state;
  const { before } = scene.moment;
  const notes: string[] = [];
  if (hasLog && commitIndex > (before.states[id]?.commitIndex ?? 0)) {
    notes.push(applyStyle('good', `commits up to ${commitIndex}`));
  }

  // A drawing may cover several steps. Then `since` is the cluster before the first of them.
  const since = scene.since ?? before;
  const oldSnapshotIndex = since.states[id]?.snapshot?.lastIncludedIndex ?? 0;
  if ((state.snapshot?.lastIncludedIndex ?? 0) > oldSnapshotIndex) notes.push('new snapshot');
  return notes;
}

/** What a node has safely on disk, if the run is about that. */
export function formatDiskContents(
  id: string,
  { features, moment }: Scene,
  hasLog: boolean,
): string | undefined {
  if (!features.disks || moment.diskFaults[id]?.type === 'destroyed') return undefined;
  const saved = durableStateOf(id, moment) ?? {};
  const fields = formatSavedFields(saved, hasLog);

  const staleIndex = hasLog ? findStaleIndex(saved, moment.world.states[id]) : undefined;
  if (staleIndex !== undefined) fields.push(`entry ${staleIndex} differs`);
  return `disk⟨${fields.join(', ') || 'empty'}⟩`;
}

/** Finds the first index at which the disk and the node's memory hold different entries. */
function findStaleIndex(saved: Saved, state: Partial<NodeState> = {}): number | undefined {
  const [onDisk, inMemory] = [logOf(saved), logOf(state)];
  const first = Math.max(onDisk.lastIncludedIndex, inMemory.lastIncludedIndex) + 1;
  const last = Math.min(onDisk.lastIndex, inMemory.lastIndex);

  for (let index = first; index <= last; index++) {
    const [written, held] = [onDisk.entryAt(index), inMemory.entryAt(index)];
    if (written?.term !== held?.term || written?.command !== held?.command) return index;
  }
  return undefined;
}

/** Returns `1→2` for a number that has changed, and otherwise just `2`. */
export const formatNumberChange = (before: number | undefined, after: number | undefined): string =>
  before === undefined || before === after ? String(after ?? '') : `${before}→${after}`;

/** Draws the messages to a node that are in flight or were just lost. Equal labels are merged. */
export function drawIncomingMessages(
  id: string,
  messageGroups: readonly MessageGroup[],
  { moment }: Scene,
): string[] {
  const arrows = new Map<string, { readonly drawn: string; readonly senders: Set<string> }>();
  const add = (drawn: string, from: string) => {
    const arrow = arrows.get(stripStyles(drawn)) ?? { drawn, senders: new Set() };
    arrow.senders.add(from);
    arrows.set(stripStyles(drawn), arrow);
  };

  for (const { shown, deliveryStatus, label, longLabel } of messageGroups) {
    // A group stands for similar messages, of which `shown` is the one to draw.
    if (shown.to !== id) continue;

    // An ignored message has arrived already, and the lost messages are added below.
    if (deliveryStatus === 'lost' || deliveryStatus === 'ignored') continue;

    // A picture leaves a routine message unlabeled. Text needs a label, so it gets a quiet one.
    const isRoutine = !label;
    const drawn = `◁╌ ${longLabel || label || formatShortLabel(shown)}`;
    add(isRoutine ? applyStyle('quiet', drawn) : drawn, shown.from);
  }
  for (const each of moment.lost) {
    if (each.to === id) add(applyStyle('bad', `✗╌ lost: ${formatShortLabel(each)}`), each.from);
  }

  return [...arrows.values()].map(({ drawn, senders }) => {
    const origin = ['from', ...[...senders].sort()].join(nonBreakingSpace);
    return `${drawn} ${applyStyle('quiet', `(${origin})`)}`;
  });
}
