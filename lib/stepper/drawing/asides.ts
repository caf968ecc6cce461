// Chooses the few words that stand to the right of a node: what it has just done, what the run is about, and the messages on their way to it.

import type { NodeState } from '../../node/contract.ts';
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

/** How much of the election timeout is left. */
export function drawTimerBar({ id, role }: NodeState, { features: topics, moment }: Scene): string {
  const { world } = moment;
  const due = world.due[id]?.election;
  if (!topics.timers || due === undefined || role === 'leader' || world.down.has(id)) return '';
  // Only a reader's moves can take the clock past a timer.
  if (due < world.time) return applyStyle('quiet', 'timeout held');
  const leftMs = Math.round(due - world.time);
  const full = Math.min(timerCells, Math.ceil(timerCells * electionTimerFraction(moment, id)));
  return `${'━'.repeat(full)}${applyStyle('quiet', '┈'.repeat(timerCells - full))} ${leftMs} ms`;
}

export function listNotesBesideNode(
  state: NodeState,
  row: NodeLogRow | undefined,
  scene: Scene,
  tallies: readonly Tally[],
): string[] {
  const { features: topics, moment, since = moment.before } = scene;
  const { id, commitIndex = 0 } = state;
  const isUp = !moment.world.down.has(id);
  const { nextIndex, lastNextIndex = nextIndex, arriving } = row ?? {};
  const leader = findNewestLeader(moment.world.states, moment.world.down);
  const commits = row && isUp && commitIndex > (moment.before.states[id]?.commitIndex ?? 0);
  const snapshot = state.snapshot?.lastIncludedIndex ?? 0;
  return [
    commits && applyStyle('good', `commits up to ${commitIndex}`),
    isUp && snapshot > (since.states[id]?.snapshot?.lastIncludedIndex ?? 0) && 'new snapshot',
    arriving && 'has part of a snapshot',
    topics.nextIndex &&
      nextIndex &&
      `${leader?.id}’s nextIndex ${formatNumberChange(lastNextIndex, nextIndex)}`,
    ...listNodeNotes(state, scene, tallies).map(({ says }) => says),
    row && topics.stores && isUp && formatStoreContents(state),
    formatDiskContents(id, scene, row !== undefined),
  ].filter((each) => typeof each === 'string');
}

/** What a node has safely on disk, if the run is about that. */
export function formatDiskContents(
  id: string,
  { features: topics, moment }: Scene,
  hasLog: boolean,
): string | undefined {
  if (!topics.disks || moment.diskFaults[id]?.type === 'destroyed') return undefined;
  return `disk⟨${formatSavedFields(durableStateOf(id, moment) ?? {}, hasLog).join(', ') || 'empty'}⟩`;
}

/** `1→2`, or only `2`. */
export const formatNumberChange = (was: number | undefined, is: number | undefined): string =>
  was === undefined || was === is ? String(is ?? '') : `${was}→${is}`;

/** The messages to a node that are in flight or were just lost. Those that say the same share an arrow. */
export function drawIncomingMessages(
  id: string,
  parcels: readonly MessageGroup[],
  { moment }: Scene,
): string[] {
  const arrows = new Map<string, { readonly drawn: string; readonly senders: Set<string> }>();
  const add = (drawn: string, from: string) => {
    const arrow = arrows.get(stripStyles(drawn)) ?? { drawn, senders: new Set() };
    arrow.senders.add(from);
    arrows.set(stripStyles(drawn), arrow);
  };
  for (const { shown, deliveryStatus: fate, label, longLabel } of parcels) {
    if (shown.to !== id || fate === 'lost' || fate === 'ignored') continue;
    const drawn = `◁╌ ${longLabel || label || formatShortLabel(shown)}`;
    // A message without a label is routine.
    add(label ? drawn : applyStyle('quiet', drawn), shown.from);
  }
  for (const each of moment.lost) {
    if (each.to === id) add(applyStyle('bad', `✗╌ lost: ${formatShortLabel(each)}`), each.from);
  }
  return [...arrows.values()].map(
    ({ drawn, senders }) =>
      `${drawn} ${applyStyle('quiet', `(from${nonBreakingSpace}${[...senders].sort().join(nonBreakingSpace)})`)}`,
  );
}
