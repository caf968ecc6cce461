// Works out what the row of each log shows: what a crash has left, what is not on disk, and what is gone.

import type { World } from '../../cluster/world.ts';
import { listFieldEntries } from '../moment/step-summary.ts';
import { findUnannouncedCommit } from '../moment/run-history.ts';
import type { NodeState } from '../../node/contract.ts';
import { Log, logOf } from '../../node/log.ts';
import type { LogRow } from '../../trace/trace.ts';
import { findNewestLeader, buildLogRows } from '../../trace/trace.ts';
import { durableStateOf } from './disk.ts';
import type { Scene } from './scene.ts';
import { listSceneMarks } from './scene.ts';

export interface NodeLogRow extends LogRow {
  readonly state: NodeState;
  readonly lastNextIndex: number | undefined;
  /** The entries from this index on are only in memory. */
  readonly unsafeFrom: number;
  /** A snapshot of which only a share has arrived. */
  readonly arriving?: { readonly lastIncludedIndex: number; readonly share: number } | undefined;
}

export function buildNodeLogRows(scene: Scene): NodeLogRow[] {
  const { moment, features: topics, since = moment.before } = scene;
  const { states, down } = moment.world;
  const safeLogOf = (id: string) => {
    const safe = topics.disks || moment.diskFaults[id] ? durableStateOf(id, moment) : undefined;
    return safe && (safe.log ?? Log.empty);
  };
  // Of a node that has crashed, only the disk is left.
  const left = Object.entries(states).map(([id, state]): [string, NodeState] => {
    const log = down.has(id) && state.log ? safeLogOf(id) : undefined;
    return [id, log ? { ...state, log } : state];
  });
  const leftStates = Object.fromEntries(left);
  const leaders = buildLogRows(states, states, down);
  const leads = (world: World) => findNewestLeader(world.states, world.down)?.currentTerm;
  const earlier =
    leads(since) === leads(moment.world)
      ? buildLogRows(since.states, since.states, since.down)
      : [];
  // What a node knew to be committed is gone with its memory, but a contradiction or the note below the node may be about just that.
  const forgetful = [...down].filter(
    (id) =>
      listSceneMarks(scene).every(({ node }) => node !== id) &&
      (topics.disks || !findUnannouncedCommit(moment.world, id)),
  );
  return buildLogRows(leftStates, since.states, new Set(forgetful)).flatMap((row, place) => {
    const state = leftStates[row.node];
    if (!state) return [];
    const log = logOf(state);
    // An entry that contradicts another stays in sight after it is gone.
    const gone = listSceneMarks(scene).flatMap(({ node, index = 0, entry }) =>
      node === row.node && entry && !log.mayHold(index, entry.term)
        ? { ...entry, index, committed: true, appended: false }
        : [],
    );
    const isDestroyed = moment.diskFaults[row.node]?.type === 'destroyed';
    const [destroyed] = isDestroyed ? buildLogRows({ [row.node]: state }, states) : [];
    const deleted = [
      ...(destroyed ?? row).deleted.filter(({ index }) =>
        gone.every((each) => each.index !== index),
      ),
      ...gone,
    ];
    // A faulty node keeps its commitIndex when it replaces an entry that it has applied. That says nothing about the new entry.
    const entries = row.entries.map((entry) => {
      const applied = moment.history.applied.findLast(
        ({ node, index }) => node === row.node && index === entry.index,
      );
      return applied && applied.term !== entry.term ? { ...entry, committed: false } : entry;
    });
    const { role = row.role, nextIndex } = leaders[place] ?? {};
    return {
      ...{ ...row, entries, role, nextIndex, state },
      deleted: deleted
        .filter(({ index }) => index > row.lastIncludedIndex)
        // A faulty node can replace an entry and keep those after it.
        .filter(
          ({ index, term, command }) =>
            !row.entries.some(
              (kept) => kept.index === index && kept.term === term && kept.command === command,
            ),
        )
        .sort((a, b) => a.index - b.index),
      lastNextIndex: earlier[place]?.nextIndex,
      unsafeFrom: safeLogOf(row.node)?.firstDifference(log) ?? Infinity,
      arriving: down.has(row.node) ? undefined : arrivingAt(state, Object.values(states)),
    };
  });
}

function arrivingAt(state: NodeState, all: readonly NodeState[]): NodeLogRow['arriving'] {
  const { lastIncludedIndex, data } = Object.fromEntries(listFieldEntries(state, 'receiving'));
  if (typeof lastIncludedIndex !== 'number' || !Array.isArray(data)) return undefined;
  const whole = all.find(
    ({ snapshot }) => snapshot?.lastIncludedIndex === lastIncludedIndex,
  )?.snapshot;
  const pieces =
    listFieldEntries(whole ?? {}, 'machine').length +
    listFieldEntries(whole ?? {}, 'sessions').length;
  return { lastIncludedIndex, share: data.length / Math.max(pieces, data.length + 1) };
}
