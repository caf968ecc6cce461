// Chooses the few words that stand to the right of a node: what it has just done, what the run is about, and the messages on their way to it.

import type { NodeState } from '../../node/contract.ts';
import { timerShareOf } from '../../story/moment/moment.ts';
import type { Tally } from '../../story/moment/tallies.ts';
import { gistOf } from '../../story/narrator/messages.ts';
import { safeOn, savedWords } from '../../story/picture/disk.ts';
import type { NodeLogRow } from '../../story/picture/log-contents.ts';
import { notesOf, sayStore } from '../../story/picture/notes.ts';
import type { Parcel } from '../../story/picture/parcels.ts';
import type { Scene } from '../../story/picture/scene.ts';
import { hardSpace, plainText, styled } from '../../terminal/text.ts';
import { leaderIn } from '../../trace/trace.ts';

const timerCells = 6;

/** How much of the election timeout is left. */
export function timerOf({ id, role }: NodeState, { topics, moment }: Scene): string {
  const { world } = moment;
  const due = world.due[id]?.election;
  if (!topics.timers || due === undefined || role === 'leader' || world.down.has(id)) return '';
  // Only a reader's moves can take the clock past a timer.
  if (due < world.time) return styled('quiet', 'timeout held');
  const leftMs = Math.round(due - world.time);
  const full = Math.min(timerCells, Math.ceil(timerCells * timerShareOf(moment, id)));
  return `${'━'.repeat(full)}${styled('quiet', '┈'.repeat(timerCells - full))} ${leftMs} ms`;
}

export function notesBeside(
  state: NodeState,
  row: NodeLogRow | undefined,
  scene: Scene,
  tallies: readonly Tally[],
): string[] {
  const { topics, moment, since = moment.before } = scene;
  const { id, commitIndex = 0 } = state;
  const isUp = !moment.world.down.has(id);
  const { nextIndex, lastNextIndex = nextIndex, arriving } = row ?? {};
  const leader = leaderIn(moment.world.states, moment.world.down);
  const commits = row && isUp && commitIndex > (moment.before.states[id]?.commitIndex ?? 0);
  const snapshot = state.snapshot?.lastIncludedIndex ?? 0;
  return [
    commits && styled('good', `commits up to ${commitIndex}`),
    isUp && snapshot > (since.states[id]?.snapshot?.lastIncludedIndex ?? 0) && 'new snapshot',
    arriving && 'has part of a snapshot',
    topics.nextIndex &&
      nextIndex &&
      `${leader?.id}’s nextIndex ${sayChange(lastNextIndex, nextIndex)}`,
    ...notesOf(state, scene, tallies).map(({ says }) => says),
    row && topics.stores && isUp && sayStore(state),
    sayDisk(id, scene, row !== undefined),
  ].filter((each) => typeof each === 'string');
}

/** What a node has safely on disk, if the run is about that. */
export function sayDisk(
  id: string,
  { topics, moment }: Scene,
  hasLog: boolean,
): string | undefined {
  if (!topics.disks || moment.diskFaults[id]?.type === 'destroyed') return undefined;
  return `disk⟨${savedWords(safeOn(id, moment) ?? {}, hasLog).join(', ') || 'empty'}⟩`;
}

/** `1→2`, or only `2`. */
export const sayChange = (was: number | undefined, is: number | undefined): string =>
  was === undefined || was === is ? String(is ?? '') : `${was}→${is}`;

/** The messages to a node that are in flight or were just lost. Those that say the same share an arrow. */
export function messagesTo(id: string, parcels: readonly Parcel[], { moment }: Scene): string[] {
  const arrows = new Map<string, { readonly drawn: string; readonly senders: Set<string> }>();
  const add = (drawn: string, from: string) => {
    const arrow = arrows.get(plainText(drawn)) ?? { drawn, senders: new Set() };
    arrow.senders.add(from);
    arrows.set(plainText(drawn), arrow);
  };
  for (const { shown, fate, label, longLabel } of parcels) {
    if (shown.to !== id || fate === 'lost' || fate === 'ignored') continue;
    const drawn = `◁╌ ${longLabel || label || gistOf(shown)}`;
    // A message without a label is routine.
    add(label ? drawn : styled('quiet', drawn), shown.from);
  }
  for (const each of moment.lost)
    if (each.to === id) add(styled('bad', `✗╌ lost: ${gistOf(each)}`), each.from);
  return [...arrows.values()].map(
    ({ drawn, senders }) =>
      `${drawn} ${styled('quiet', `(from${hardSpace}${[...senders].sort().join(hardSpace)})`)}`,
  );
}
