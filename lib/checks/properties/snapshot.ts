// Checks log compaction and InstallSnapshot (§7): a snapshot equals the entries that it replaces,
// and no other entry is lost. A check sees one step of one node, and that node's previous step or
// state (`before`). It returns two sentences that contradict each other, or undefined if all is
// well. With `valuesAgree`, it lists values that must agree across the run. See ../property.ts.

import { snapshotOf } from '../../node-readers/fields.ts';
import { isRecord, sameContent } from '../../node/canonical.ts';
import type { NodeId, NodeState, Saved, Snapshot } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import { afterWrite } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { isTable } from '../../node/table.ts';
import { formatValue } from '../../trace/format-values.ts';
import { CommittedEntries } from '../committed.ts';
import type { ShownValue } from '../differences.ts';
import { valuesAgree } from '../differences.ts';
import { resetsElectionTimer } from '../effects.ts';
import type { Fact, NodeStep } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';

const describeSnapshotEnd = (node: NodeId, { lastIncludedIndex, lastIncludedTerm }: Snapshot) =>
  `${node} has a snapshot up to index ${lastIncludedIndex} (term ${lastIncludedTerm})`;

/**
 * Invariant: there is no gap between the snapshot and the log (§7), in memory or on stable storage.
 */
export const snapshotCoversLog = everyStep({
  name: 'The snapshot covers what the log lacks',
  paper: '§7, Fig. 12',
  says: 'A node discards only entries that its snapshot covers. This applies both in memory and on disk.',
  isAboutDisks: true,
  breaks({ node, state, diskBefore, diskAfter, effects = [] }) {
    const copies: [string, NodeState | Saved][] = [['in memory', state]];
    if (diskAfter) copies.push(['on disk', diskAfter.synced]);

    // A node may also crash between two writes of a step.
    let disk = diskBefore;
    for (const effect of effects) {
      if (effect.type !== 'persist' || !disk) continue;
      disk = afterWrite(disk, effect);
      copies.push(['on disk between two writes, when a crash could occur', disk.synced]);
    }

    for (const [where, copy] of copies) {
      const { lastIncludedIndex } = logOf(copy);
      const snapshotIndex = copy.snapshot?.lastIncludedIndex ?? 0;
      if (lastIncludedIndex <= snapshotIndex) continue;

      // The report names the storage twice, since the other copy may well have the snapshot.
      const storage = copy === state ? 'in memory' : 'on disk';
      const begins = `${where}, the log of ${node} begins after index ${lastIncludedIndex}`;
      return [
        begins,
        snapshotIndex === 0
          ? `${node} has no snapshot ${storage}`
          : `${node}'s snapshot ${storage} ends at index ${snapshotIndex}`,
      ];
    }
    return undefined;
  },
});

/**
 * Invariant: lastIncludedTerm is the term of the committed entry at lastIncludedIndex (§7). It
 * stands in for that entry in elections.
 */
export const lastIncludedTermIsCorrect = everyStep({
  name: 'A snapshot has the term of its last entry',
  paper: '§7, Fig. 12, Fig. 13',
  says: 'lastIncludedTerm is the term of the last entry that a snapshot replaces.',
  watch() {
    const committed = new CommittedEntries();

    return (now, before) => {
      committed.see(now, before);
      const { node, state } = now;

      // A snapshot and a compacted log each record the index and term of the last discarded entry.
      const boundaries = [
        ['snapshot', snapshotOf(state)],
        ['log', logOf(state)],
      ] as const;
      for (const [name, boundary] of boundaries) {
        if (!boundary) continue;

        const { lastIncludedIndex, lastIncludedTerm } = boundary;
        const term = committed.termAt(lastIncludedIndex);
        if (term === undefined || term === lastIncludedTerm) continue;

        return [
          `the committed entry at index ${lastIncludedIndex} has term ${term}`,
          `the ${name} of ${node} has lastIncludedIndex ${lastIncludedIndex} and lastIncludedTerm ${formatValue(lastIncludedTerm)}`,
        ];
      }
      return undefined;
    };
  },
});

/**
 * How many heartbeats a node that is behind its snapshot may go without applying anything, since it
 * may defer the load.
 */
const heartbeatsToLoad = 3;

/** A period during which a node's lastApplied is behind its snapshot. */
interface PendingLoad {
  readonly since: Fact;
  /** The heartbeats since the node last applied anything. */
  heartbeats: number;
}

export const snapshotIsApplied = everyStep({
  name: 'A snapshot is applied',
  paper: '§7, Fig. 13 InstallSnapshot 8',
  says: 'A node that has a snapshot goes on to load that snapshot into its state machine.',
  watch() {
    const pendingLoads = new Map<NodeId, PendingLoad>();

    return unlessCrashed((now, before) => {
      const { step, node, state, effects = [], restarted } = now;
      const { snapshot, lastApplied = 0 } = state;

      // A node that has yet to load its snapshot must not apply the entries that it has discarded.
      const earlierLoad = pendingLoads.get(node);
      const discardedApply = effects
        .filter((each) => each.type === 'apply')
        .find(({ index }) => index <= logOf(before).lastIncludedIndex);
      if (earlierLoad && discardedApply) {
        return [earlierLoad.since, `${node} applies the discarded entry ${discardedApply.index}`];
      }

      // A pending load ends when the node catches up. After a restart, its count begins anew.
      const isBehind = snapshot && lastApplied < snapshot.lastIncludedIndex;
      if (!isBehind || restarted) pendingLoads.delete(node);
      if (!isBehind) return undefined;

      const load = pendingLoads.get(node) ?? {
        since: { step, says: describeSnapshotEnd(node, snapshot) },
        heartbeats: 0,
      };
      pendingLoads.set(node, load);

      const hasApplied = lastApplied > (before.lastApplied ?? 0);
      if (hasApplied) load.heartbeats = 0;
      else if (isHeartbeat(now)) load.heartbeats += 1;

      // If the state machine has just taken the snapshot's state, the node is not deferring the
      // load: it forgot to update lastApplied.
      const forgotLastApplied = !hasApplied && !restarted && hasJustLoaded(snapshot, before, state);
      if (!forgotLastApplied && load.heartbeats < heartbeatsToLoad) return undefined;

      return [load.since, `${node} has lastApplied ${lastApplied}`];
    });
  },
});

/**
 * Whether a step counts toward `heartbeatsToLoad`. If the node's heartbeat timer runs, its timeouts
 * count, since the node may load its snapshot on one of them. Otherwise, each AppendEntries counts.
 */
function isHeartbeat({ event, isRunning }: NodeStep): boolean {
  const heartbeatType = isRunning?.('heartbeat') ? 'HeartbeatTimeout' : 'AppendEntries';
  return event?.type === heartbeatType;
}

function hasJustLoaded(snapshot: Snapshot, before: NodeState, after: NodeState): boolean {
  const holdsSnapshotState = (state: NodeState) =>
    'machine' in state && sameContent(state.machine, snapshot.machine);
  return holdsSnapshotState(after) && !holdsSnapshotState(before);
}

function isFlatRecord(machine: unknown): boolean {
  if (!isRecord(machine)) return false;
  // A table holds only strings, and may be too large to read in every step.
  return isTable(machine) || !Object.values(machine).some((value) => value instanceof Object);
}

/**
 * Yields the state machine and the sessions of a state or a snapshot, if they have the format of
 * the reference solution. In any other format, only the answers to clients reveal them.
 */
function* listReplicatedState(holder: object): Generator<readonly [name: string, value: unknown]> {
  const { machine, sessions }: { machine?: unknown; sessions?: unknown } = holder;
  if (isFlatRecord(machine)) yield ['machine', machine];

  if (!isRecord(sessions)) return;
  const parsedSessions: [client: string, session: unknown][] = [];
  for (const [client, session] of Object.entries(sessions)) {
    if (!isRecord(session) || !('sequence' in session)) return;
    parsedSessions.push([client, { sequence: session.sequence, result: session.result ?? null }]);
  }
  yield ['sessions', Object.fromEntries(parsedSessions)];
}

/**
 * Invariant: a snapshot equals the state after its last entry (§7). By Log Matching, an index and a
 * term identify that state.
 */
export const snapshotMatchesAppliedState = valuesAgree({
  name: 'A snapshot is the state after its last entry',
  paper: '§7, §8, thesis §6.3',
  says: 'Nodes that have applied the same entries, whether one by one or from a snapshot, have the same state and the same sessions.',
  showsValues({ node, state, lost }, before) {
    // `lost` is set if the node crashed during the step.
    if (lost) return [];

    const claims: ShownValue[] = [];
    const addClaims = (holder: object, index: number, term: number | undefined, intro: string) => {
      for (const [name, value] of listReplicatedState(holder)) {
        const about = `${name} after entry ${index} of term ${term}`;
        const verb = name === 'machine' ? 'holds' : 'hold';
        const path = holder === state ? name : `snapshot.${name}`;
        // A violation completes the sentence with the values that differ.
        claims.push({ about, says: `${intro} ${name} ${verb}`, value, path });
      }
    };

    const snapshot = snapshotOf(state);
    if (snapshot && before?.state.snapshot !== snapshot) {
      const { lastIncludedIndex, lastIncludedTerm } = snapshot;
      const intro = `${node} has a snapshot up to index ${lastIncludedIndex} whose`;
      addClaims(snapshot, lastIncludedIndex, lastIncludedTerm, intro);
    }

    if (!('machine' in state)) return claims;
    const { lastApplied = 0 } = state;
    const isSameMachine =
      before && 'machine' in before.state && before.state.machine === state.machine;
    if (lastApplied > 0 && !isSameMachine) {
      const intro = `${node} has lastApplied ${lastApplied}, and its`;
      addClaims(state, lastApplied, logOf(state).termAt(lastApplied), intro);
    }
    return claims;
  },
});

/**
 * Invariant: a snapshot of a prefix of the log leaves the rest in place (Fig. 13). The node may
 * have acknowledged those entries.
 */
export const snapshotKeepsLogSuffix = everyStep({
  name: 'A snapshot deletes no entry that follows it',
  paper: '§7, Fig. 13 InstallSnapshot 6',
  says: "If a node receives a snapshot whose last entry is already in the node's log, the node keeps the entries after that one.",
  breaks({ node, state, event }, before) {
    if (!before || event?.type !== 'InstallSnapshot') return undefined;

    const log = logOf(state);
    const oldLog = logOf(before.state);
    if (log.lastIndex >= oldLog.lastIndex) return undefined;

    // Entries that come with the snapshot may replace conflicting entries. Then the new log is not
    // a prefix of the old log.
    const isPrefix = oldLog.termAt(log.lastIndex) === log.lastTerm;
    if (!isPrefix) return undefined;

    const ended = {
      step: before.step,
      says: `the log of ${node} ends at index ${oldLog.lastIndex}`,
    };
    return [ended, `${node} has a snapshot, and its log ends at index ${log.lastIndex}`];
  },
});

export const chunkResetsElectionTimer = everyStep({
  name: 'A chunk is a sign of life',
  paper: '§7, Fig. 13, §5.2',
  says: 'A node that receives a snapshot chunk from the leader of its term follows that leader and resets its election timer.',
  breaks({ node, state: { role, currentTerm = 0 }, event, effects }) {
    if (event?.type !== 'InstallSnapshot' || !('term' in event)) return undefined;
    if (event.term !== currentTerm) return undefined;

    const resets = resetsElectionTimer(effects);
    if (resets && role === 'follower') return undefined;

    const receives = `${node} receives InstallSnapshot from the leader of term ${currentTerm}`;
    return [
      receives,
      resets ? `${node} is a ${role}` : `${node} does not reset its election timer`,
    ];
  },
});

/**
 * Invariant: no entry survives a snapshot that conflicts with the log (Fig. 13). It would follow a
 * different prefix than before.
 */
export const snapshotsReplaceConflicts = everyStep({
  name: 'A snapshot replaces a log that conflicts with it',
  paper: '§7, Fig. 13 InstallSnapshot 7',
  says: "If a node installs a snapshot whose last entry is not in the node's log, the node discards its whole log.",
  needsHistory: true,
  breaks: unlessCrashed(({ event, state, received }, before) => {
    const log = logOf(state);
    const oldLog = logOf(before);
    const { lastIndex, lastIncludedIndex, lastIncludedTerm } = log;
    const isInstalled =
      event?.type === 'InstallSnapshot' && lastIncludedIndex > oldLog.lastIncludedIndex;
    if (!isInstalled) return undefined;

    const hadLastEntry = oldLog.termAt(lastIncludedIndex) === lastIncludedTerm;
    if (hadLastEntry) return undefined;

    const hasLaterEntries = lastIndex !== lastIncludedIndex;
    if (!hasLaterEntries) return undefined;

    // Excuse entries that the leader sent with its snapshot. They are in the sender's log, and by
    // Log Matching, the old log has none of them.
    const areNew = oldLog.termAt(lastIncludedIndex + 1) !== log.termAt(lastIncludedIndex + 1);
    if (areNew && received && logOf(received.sender).mayHold(lastIndex, log.lastTerm)) {
      return undefined;
    }

    return [
      `${state.id} installs a snapshot up to index ${lastIncludedIndex}, where its log had a different entry or none`,
      `${state.id} keeps the later entries, up to index ${lastIndex}`,
    ];
  }),
});

export const repliesDoNotMultiplyChunks = everyStep({
  name: 'Replies do not multiply chunks',
  paper: '§7, Fig. 13; our own addition',
  says: 'When two replies in a row ask for the same chunk, a leader does not send that chunk twice in response.',
  watch() {
    /**
     * For each leader, follower, and term: the chunk that was sent in response to the latest reply.
     */
    const latestChunks = new Map<string, { readonly step: number; readonly chunk: string }>();

    return ({ step, node, state, event, effects = [] }) => {
      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'InstallSnapshot') continue;
        const { message } = effect;
        if (!('offset' in message && 'lastIncludedIndex' in message)) continue;

        const link = `${node} ${message.to} ${state.currentTerm}`;
        const chunk = `the chunk at offset ${formatValue(message.offset)} of its snapshot up to index ${formatValue(message.lastIncludedIndex)}`;
        const previous = latestChunks.get(link);
        const isSameChunk = previous?.chunk === chunk;

        if (event?.type !== 'InstallSnapshotReply') {
          // Only a chunk that answers a reply is checked or recorded. But if the leader sends a
          // different chunk unasked, as when it starts over, it may later repeat the recorded one.
          if (!isSameChunk) latestChunks.delete(link);
          continue;
        }

        // The first chunk may repeat, because a follower that has lost the others starts over.
        if (isSameChunk && message.offset !== 0) {
          const sends = { step: previous.step, says: `${node} sends ${message.to} ${chunk}` };
          return [sends, `after another reply, ${node} sends the same chunk again`];
        }
        latestChunks.set(link, { step, chunk });
      }
      return undefined;
    };
  },
});

/**
 * Invariant: a stale or duplicate InstallSnapshot never rolls the state machine back behind
 * lastApplied.
 */
export const oldSnapshotsChangeNothing = everyStep({
  name: 'An old snapshot changes nothing',
  paper: '§7, Fig. 13 InstallSnapshot 6',
  says: 'A node that has applied entries beyond a snapshot does not roll back its state machine if that snapshot arrives again.',
  watch() {
    /**
     * A design may keep its state machine in a field of any name. So these are the fields that were
     * equal to a snapshot's machine when a node had just taken or installed that snapshot.
     */
    let machineFields: readonly string[] = [];

    return unlessCrashed(({ node, event, state }, before) => {
      const snapshot = snapshotOf(state);
      if (!snapshot) return undefined;

      // An empty state machine could equal any empty field, so it identifies nothing.
      const { machine, lastIncludedIndex } = snapshot;
      const isAtNewSnapshot =
        before.snapshot !== snapshot && state.lastApplied === lastIncludedIndex;
      if (isAtNewSnapshot && Object.keys(machine).length > 0) {
        machineFields = Object.entries(publicPart(state))
          .filter(([, value]) => sameContent(value, machine))
          .map(([name]) => name);
      }

      // Only a node that had applied more than the snapshot holds can be rolled back by it.
      const { lastApplied = 0 } = before;
      if (event?.type !== 'InstallSnapshot' || lastApplied <= lastIncludedIndex) return undefined;

      // Entries that are applied in this step may rightly lead to the snapshot's state again.
      if ((state.lastApplied ?? 0) > lastApplied) return undefined;

      const isRolledBack = machineFields.some(
        (name) =>
          sameContent(Reflect.get(state, name), machine) &&
          !sameContent(Reflect.get(before, name), machine),
      );
      if (!isRolledBack) return undefined;

      return [
        `${node} has lastApplied ${lastApplied}`,
        `${node} goes back to the state of a snapshot up to index ${lastIncludedIndex}`,
      ];
    });
  },
});
