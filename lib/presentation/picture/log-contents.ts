// Works out what each node's row in the table of logs shows, before any drawing. Besides the
// entries, that is what a crash has left, what is not on disk yet, and what has been deleted since
// the previous picture. A mark is a node or entry that the scene highlights as part of a problem.

import type { World } from '../../cluster/world.ts';
import { listFieldEntries } from '../moment/step-summary.ts';
import { findUnannouncedCommit, lastKnownCommitOf } from '../moment/moment.ts';
import type { NodeState } from '../../node/contract.ts';
import { Log, logOf } from '../../node/log.ts';
import type { LogRow } from '../../trace/trace.ts';
import { findNewestLeader, buildLogRows } from '../../trace/trace.ts';
import { durableStateOf } from './disk.ts';
import type { Scene } from './scene.ts';
import { listSceneMarks } from './scene.ts';

export interface NodeLogRow extends LogRow {
  readonly state: NodeState;
  /**
   * The leader's nextIndex for this node in the previous picture, if the same term had a leader.
   */
  readonly lastNextIndex: number | undefined;
  /** The entries from this index on are only in memory. */
  readonly unsafeFrom: number;
  /** A snapshot that is still arriving in chunks. `share` goes from 0 to 1. */
  readonly arriving?: { readonly lastIncludedIndex: number; readonly share: number } | undefined;
}

export function buildNodeLogRows(scene: Scene): NodeLogRow[] {
  const { moment } = scene;
  const { states, down } = moment.world;
  const since = scene.since ?? moment.before;

  const survivingStates = computeSurvivingStates(scene);
  // `buildLogRows` takes the states to show, the states to compare with, and the nodes to treat as
  // crashed, whose entries it never shows as committed. Its rows follow the order of the nodes.
  const rows = buildLogRows(survivingStates, since.states, findNodesWithHiddenCommits(scene));

  // The call above treats some crashed nodes as running, to keep their commits in sight. So roles
  // and nextIndex come from a second call, which knows of all crashes.
  const actualRows = buildLogRows(states, states, down);
  const hasSameLeader = leaderTermOf(since) === leaderTermOf(moment.world);
  const earlierRows = hasSameLeader ? buildLogRows(since.states, since.states, since.down) : [];

  return rows.flatMap((row, position) => {
    const state = survivingStates[row.node];
    if (!state) return [];

    return {
      ...row,
      entries: uncommitReplacedEntries(row, scene),
      role: actualRows[position]?.role ?? row.role,
      nextIndex: actualRows[position]?.nextIndex,
      state,
      deleted: listDeletedEntries(row, state, scene),
      lastNextIndex: earlierRows[position]?.nextIndex,
      // If the disk plays no part in the picture, no entry is shown as unsafe.
      unsafeFrom: findDurableLog(row.node, scene)?.firstDifference(logOf(state)) ?? Infinity,
      arriving: down.has(row.node) ? undefined : findArrivingSnapshot(state, Object.values(states)),
    };
  });
}

const leaderTermOf = (world: World) => findNewestLeader(world.states, world.down)?.currentTerm;

/** Returns the log on a node's disk, or undefined if the picture doesn't deal with that disk. */
function findDurableLog(id: string, { features, moment }: Scene) {
  if (!features.disks && !moment.diskFaults[id]) return undefined;
  const saved = durableStateOf(id, moment);
  return saved && (saved.log ?? Log.empty);
}

/** Gives each crashed node the log on its disk, and the last commit that it knew of. */
function computeSurvivingStates(scene: Scene): Record<string, NodeState> {
  const { states, down } = scene.moment.world;
  const surviving = Object.entries(states).map(([id, state]): [string, NodeState] => {
    if (!down.has(id) || !state.log) return [id, state];

    const log = findDurableLog(id, scene) ?? state.log;
    return [id, { ...state, log, commitIndex: lastKnownCommitOf(scene.moment, id) }];
  });
  return Object.fromEntries(surviving);
}

/**
 * A crashed node has forgotten what was committed. We still show it if the node is marked, or if
 * the note below the node says that it committed an entry that no other node knows is committed.
 */
function findNodesWithHiddenCommits(scene: Scene): Set<string> {
  const { world } = scene.moment;
  const hidden = [...world.down].filter((id) => {
    if (listSceneMarks(scene).some(({ node }) => node === id)) return false;
    // If disks are drawn, the note says that the node's memory is gone instead.
    return scene.features.disks || !findUnannouncedCommit(scene.moment, id);
  });
  return new Set(hidden);
}

/**
 * A faulty node keeps its commitIndex when it replaces an entry that it has applied. That doesn't
 * make the new entry committed.
 */
function uncommitReplacedEntries(row: LogRow, { moment }: Scene): LogRow['entries'] {
  return row.entries.map((entry) => {
    const applied = moment.history.applied.findLast(
      ({ node, index }) => node === row.node && index === entry.index,
    );
    return applied && applied.term !== entry.term ? { ...entry, committed: false } : entry;
  });
}

function listDeletedEntries(row: LogRow, state: NodeState, scene: Scene): LogRow['deleted'] {
  const { diskFaults, world } = scene.moment;

  // A marked entry stays in sight, however long ago it was deleted.
  const log = logOf(state);
  const marked = listSceneMarks(scene).flatMap(({ node, index = 0, entry }) => {
    if (node !== row.node || !entry || log.mayHold(index, entry.term)) return [];
    return { ...entry, index, committed: true, appended: false };
  });

  // With a destroyed disk, everything that the node had when it crashed counts as deleted.
  const isDestroyed = diskFaults[row.node]?.type === 'destroyed';
  // `state` has the emptied log, and `world.states` still has the log at the time of the crash.
  const destroyedRow = isDestroyed
    ? buildLogRows({ [row.node]: state }, world.states)[0]
    : undefined;
  const unmarked = (destroyedRow ?? row).deleted.filter(({ index }) =>
    marked.every((entry) => entry.index !== index),
  );

  // A faulty node can replace an entry and keep the entries after it.
  const isStillInLog = ({ index, term, command }: LogRow['deleted'][number]) =>
    row.entries.some(
      (kept) => kept.index === index && kept.term === term && kept.command === command,
    );

  return [...unmarked, ...marked]
    .filter((entry) => entry.index > row.lastIncludedIndex && !isStillInLog(entry))
    .sort((a, b) => a.index - b.index);
}

function findArrivingSnapshot(
  state: NodeState,
  allStates: readonly NodeState[],
): NodeLogRow['arriving'] {
  const { lastIncludedIndex, data } = Object.fromEntries(listFieldEntries(state, 'receiving'));
  if (typeof lastIncludedIndex !== 'number' || !Array.isArray(data)) return undefined;

  // A snapshot is sent as one piece for each key and each session. The receiver doesn't know the
  // total, so we look at a node that has the snapshot. The `+ 1` keeps the share below 1.
  const owner = allStates.find(({ snapshot }) => snapshot?.lastIncludedIndex === lastIncludedIndex);
  const complete = owner?.snapshot ?? {};
  const pieces =
    listFieldEntries(complete, 'machine').length + listFieldEntries(complete, 'sessions').length;
  return { lastIncludedIndex, share: data.length / Math.max(pieces, data.length + 1) };
}
