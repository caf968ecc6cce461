// Checks log compaction and InstallSnapshot (§7): a snapshot equals the entries that it replaces, and no other entry is lost.

import { snapshotOf } from '../../meaning/fields.ts';
import { canonical, isRecord, sameContent } from '../../node/canonical.ts';
import type { NodeId, NodeState, Saved, Snapshot } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import { afterWrite } from '../../node/disk.ts';
import { logOf } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';
import { CommittedEntries } from '../committed.ts';
import type { ValueClaim } from '../differences.ts';
import { contrastValueClaims } from '../differences.ts';
import { resetsElectionTimer } from '../effects.ts';
import type { Fact } from '../property.ts';
import { claimsAgree, everyStep, unlessCrashed } from '../property.ts';

const saySnapshotEnd = (node: NodeId, { lastIncludedIndex, lastIncludedTerm }: Snapshot) =>
  `${node} has a snapshot up to ${lastIncludedIndex} of term ${lastIncludedTerm}`;

/** Invariant: there is no gap between the snapshot and the log (§7), in memory or on stable storage. */
export const snapshotCoversLog = everyStep({
  name: 'The snapshot covers what the log lacks',
  paper: '§7, Fig. 12',
  says: 'A node discards only entries that its snapshot covers, in memory and on disk.',
  isAboutDisks: true,
  breaks({ node, state, diskBefore, diskAfter, effects = [] }) {
    const copies: [string, NodeState | Saved][] = [['in memory', state]];
    if (diskAfter) copies.push(['on disk', diskAfter.synced]);
    // A node may also crash between two writes of a step.
    let disk = diskBefore;
    for (const effect of effects) {
      if (effect.type !== 'persist' || !disk) continue;
      disk = afterWrite(disk, effect);
      copies.push(['on disk between two writes, where a crash may come', disk.synced]);
    }
    for (const [where, copy] of copies) {
      const { lastIncludedIndex } = logOf(copy);
      const snapshotIndex = copy.snapshot?.lastIncludedIndex ?? 0;
      if (lastIncludedIndex <= snapshotIndex) continue;
      // The other copy may well have the snapshot.
      const place = copy === state ? 'in memory' : 'on disk';
      const begins = `${where}, the log of ${node} begins after ${lastIncludedIndex}`;
      return [
        begins,
        snapshotIndex === 0
          ? `it has no snapshot ${place}`
          : `its snapshot ${place} ends at ${snapshotIndex}`,
      ];
    }
    return undefined;
  },
});

/** Invariant: lastIncludedTerm is the term of the committed entry at lastIncludedIndex (§7). It stands in for that entry in elections. */
export const lastIncludedTermIsCorrect = everyStep({
  name: 'A snapshot has the term of its last entry',
  paper: '§7, Fig. 12, Fig. 13',
  says: 'lastIncludedTerm is the term of the last entry that a snapshot replaces.',
  watch() {
    const committed = new CommittedEntries();
    return (now, before) => {
      committed.see(now, before);
      const { node, state } = now;
      const ends = [
        ['snapshot', snapshotOf(state)],
        ['log', logOf(state)],
      ] as const;
      for (const [name, end] of ends) {
        const term = end && committed.termAt(end.lastIncludedIndex);
        if (!end || term === undefined || term === end.lastIncludedTerm) continue;
        return [
          `the committed entry at index ${end.lastIncludedIndex} has term ${term}`,
          `the ${name} of ${node} has lastIncludedIndex ${end.lastIncludedIndex} and lastIncludedTerm ${formatValue(end.lastIncludedTerm)}`,
        ];
      }
      return undefined;
    };
  },
});

/** How many heartbeats a node that is behind its snapshot may go without applying anything, since it may defer the load. */
const heartbeatsToLoad = 3;

export const snapshotIsApplied = everyStep({
  name: 'A snapshot is applied',
  paper: '§7, Fig. 13 InstallSnapshot 8',
  says: 'A node that has a snapshot goes on to apply everything in it.',
  watch() {
    /** For each node that is behind its snapshot: since when, and the heartbeats since it last applied anything. */
    const pendingLoads = new Map<NodeId, { readonly since: Fact; heartbeats: number }>();
    return unlessCrashed(
      ({ step, node, state, event, effects = [], restarted, isRunning }, before) => {
        const { snapshot, lastApplied = 0 } = state;
        const pendingLoad = pendingLoads.get(node);
        const discardedApply = effects
          .filter((each) => each.type === 'apply')
          .find(({ index }) => index <= logOf(before).lastIncludedIndex);
        if (pendingLoad && discardedApply) {
          return [pendingLoad.since, `${node} applies the discarded entry ${discardedApply.index}`];
        }
        const isBehind = snapshot && lastApplied < snapshot.lastIncludedIndex;
        if (!isBehind || restarted) pendingLoads.delete(node);
        if (!isBehind) return undefined;
        const wait = pendingLoads.get(node) ?? {
          since: { step, says: saySnapshotEnd(node, snapshot) },
          heartbeats: 0,
        };
        pendingLoads.set(node, wait);
        // Count the node's own heartbeat timeouts if that timer runs, since it may load the snapshot on one of them.
        const heartbeat = isRunning?.('heartbeat') ? 'HeartbeatTimeout' : 'AppendEntries';
        const applies = lastApplied > (before.lastApplied ?? 0);
        if (applies) wait.heartbeats = 0;
        else if (event?.type === heartbeat) wait.heartbeats += 1;
        // If the state machine has just taken the snapshot's state, the node is not deferring the load: it forgot to update
        // lastApplied.
        const holdsSnapshotState = (of: NodeState) =>
          'machine' in of && sameContent(of.machine, snapshot.machine);
        const hasLoaded =
          !applies && !restarted && holdsSnapshotState(state) && !holdsSnapshotState(before);
        if (!hasLoaded && wait.heartbeats < heartbeatsToLoad) return undefined;
        return [wait.since, `${node} has lastApplied ${lastApplied}`];
      },
    );
  },
});

/** The state machine and the sessions in a state or a snapshot, if they are in our format. Otherwise, only answers reveal them. */
function* replicatedState(holder: object): Generator<readonly [name: string, held: unknown]> {
  const { machine, sessions }: { machine?: unknown; sessions?: unknown } = holder;
  if (isRecord(machine) && !Object.values(machine).some((value) => value instanceof Object)) {
    yield ['machine', machine];
  }
  if (!isRecord(sessions)) return;
  const parsedSessions = Object.entries(sessions).flatMap(([client, each]) =>
    isRecord(each) && 'sequence' in each
      ? [[client, { sequence: each.sequence, result: each.result ?? null }] as const]
      : [],
  );
  if (parsedSessions.length === Object.keys(sessions).length) {
    yield ['sessions', Object.fromEntries(parsedSessions)];
  }
}

/** Invariant: a snapshot equals the state after its last entry (§7). By Log Matching, an index and a term identify that state. */
export const snapshotMatchesAppliedState = claimsAgree({
  name: 'A snapshot is the state after its last entry',
  paper: '§7, §8, thesis §6.3',
  says: 'Nodes that have applied the same entries, one by one or with a snapshot, have the same state and the same sessions.',
  shows({ node, state, lost }, before) {
    if (lost) return [];
    const { lastApplied = 0 } = state;
    const snapshot = snapshotOf(state);
    const claims: ValueClaim[] = [];
    const claim = (holder: object, index: number, term: number | undefined, has: string) => {
      for (const [name, value] of replicatedState(holder)) {
        const about = `${name} after entry ${index} of term ${term}`;
        claims.push({
          about,
          is: canonical(value),
          says: `${has} ${name} ${name === 'machine' ? 'holds' : 'hold'}`,
          value,
        });
      }
    };
    if (snapshot && before?.state.snapshot !== snapshot) {
      const { lastIncludedIndex: end, lastIncludedTerm } = snapshot;
      claim(snapshot, end, lastIncludedTerm, `${node} has a snapshot up to ${end} whose`);
    }
    if (!('machine' in state)) return claims;
    const isSameMachine =
      before && 'machine' in before.state && before.state.machine === state.machine;
    if (lastApplied > 0 && !isSameMachine) {
      const has = `${node} has lastApplied ${lastApplied}, and its`;
      claim(state, lastApplied, logOf(state).termAt(lastApplied), has);
    }
    return claims;
  },
  contrast: contrastValueClaims,
});

/** Invariant: a snapshot of a prefix of the log leaves the rest in place (Fig. 13). The node may have acknowledged those entries. */
export const snapshotKeepsLogSuffix = everyStep({
  name: 'A snapshot deletes no entry that follows it',
  paper: '§7, Fig. 13 InstallSnapshot 6',
  says: 'A node that has the last entry of a snapshot keeps the entries after it.',
  breaks({ node, state, event }, before) {
    if (!before || event?.type !== 'InstallSnapshot') return undefined;
    const log = logOf(state);
    const old = logOf(before.state);
    // Entries that come with the snapshot may replace conflicting ones. Then the new log is no prefix of the old one.
    const isPrefix = old.termAt(log.lastIndex) === log.lastTerm;
    if (log === old || !isPrefix || log.lastIndex >= old.lastIndex) return undefined;
    const ended = { step: before.step, says: `the log of ${node} ends at ${old.lastIndex}` };
    return [ended, `${node} has a snapshot, and its log ends at ${log.lastIndex}`];
  },
});

export const chunkResetsElectionTimer = everyStep({
  name: 'A chunk is a sign of life',
  paper: '§7, Fig. 13, §5.2',
  says: 'A node that receives a part of a snapshot from the leader of its term follows it and resets its election timer.',
  breaks({ node, state: { role, currentTerm = 0 }, event, effects }) {
    if (event?.type !== 'InstallSnapshot' || !('term' in event)) return undefined;
    const resets = resetsElectionTimer(effects);
    if (event.term !== currentTerm || (resets && role === 'follower')) return undefined;
    const receives = `${node} receives InstallSnapshot from the leader of term ${currentTerm}`;
    return [receives, resets ? `${node} is ${role}` : `${node} does not reset its election timer`];
  },
});

/** Invariant: no entry survives a snapshot that conflicts with the log (Fig. 13). It would follow a different prefix than before. */
export const snapshotsReplaceConflicts = everyStep({
  name: 'A snapshot replaces a log that conflicts with it',
  paper: '§7, Fig. 13 InstallSnapshot 7',
  says: 'A node that lacks the last entry of a snapshot discards its whole log when it gets the snapshot.',
  needsHistory: true,
  breaks: unlessCrashed(({ event, state, received }, before) => {
    const log = logOf(state);
    const old = logOf(before);
    const { lastIndex, lastIncludedIndex: end, lastIncludedTerm } = log;
    const isInstalled = event?.type === 'InstallSnapshot' && end > old.lastIncludedIndex;
    if (!isInstalled || old.termAt(end) === lastIncludedTerm || lastIndex === end) return undefined;
    // Excuse entries that the leader sent with its snapshot. By Log Matching, the old log has none of them.
    const areNew = old.termAt(end + 1) !== log.termAt(end + 1);
    if (areNew && received && logOf(received.sender).mayHold(lastIndex, log.lastTerm)) {
      return undefined;
    }
    return [
      `${state.id} discards its log up to ${end} for a snapshot, and had another entry there, or none`,
      `${state.id} keeps the entries up to ${lastIndex}`,
    ];
  }),
});

export const repliesDoNotMultiplyChunks = everyStep({
  name: 'Replies do not multiply chunks',
  paper: '§7, Fig. 13; our own addition',
  says: 'A leader does not send a chunk once for each of two replies in a row that ask for it.',
  watch() {
    /** For each leader, follower, and term: the chunk that was sent in response to the latest reply. */
    const latest = new Map<string, { readonly step: number; readonly chunk: string }>();
    return ({ step, node, state, event, effects = [] }) => {
      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'InstallSnapshot') continue;
        const { message } = effect;
        if (!('offset' in message && 'lastIncludedIndex' in message)) continue;
        const link = `${node} ${message.to} ${state.currentTerm}`;
        const chunk = `the chunk at offset ${formatValue(message.offset)} of its snapshot up to ${formatValue(message.lastIncludedIndex)}`;
        const first = latest.get(link);
        if (event?.type !== 'InstallSnapshotReply') {
          // A leader that has gone to another chunk in between, as when it starts over, has to send this one again.
          if (first?.chunk !== chunk) latest.delete(link);
          continue;
        }
        // The first chunk may repeat, because a follower that has lost the others starts over.
        if (first?.chunk === chunk && message.offset !== 0) {
          const sends = { step: first.step, says: `${node} sends ${message.to} ${chunk}` };
          return [sends, `after another reply, ${node} sends it again`];
        }
        latest.set(link, { step, chunk });
      }
      return undefined;
    };
  },
});

/** Invariant: a stale or duplicate InstallSnapshot never rolls the state machine back behind lastApplied. */
export const oldSnapshotsChangeNothing = everyStep({
  name: 'An old snapshot changes nothing',
  paper: '§7, Fig. 13 InstallSnapshot 6',
  says: 'A node that has applied more than a snapshot holds keeps the state of its state machine if the snapshot arrives again.',
  watch() {
    /** The fields that hold the state machine, recognized by being equal to a snapshot that was just taken or installed. */
    let machineFields: readonly string[] = [];
    return unlessCrashed(({ node, event, state }, before) => {
      const snapshot = snapshotOf(state);
      if (!snapshot) return undefined;
      const { machine, lastIncludedIndex: end } = snapshot;
      const isNew = before.snapshot !== snapshot && state.lastApplied === end;
      if (isNew && Object.keys(machine).length > 0) {
        const fields = Object.entries(publicPart(state)).filter(([, value]) =>
          sameContent(value, machine),
        );
        machineFields = fields.map(([name]) => name);
      }
      const { lastApplied = 0 } = before;
      if (event?.type !== 'InstallSnapshot' || lastApplied <= end) return undefined;
      if ((state.lastApplied ?? 0) > lastApplied) return undefined;
      const holdsSnapshotState = (of: NodeState, name: string) =>
        sameContent(Reflect.get(of, name), machine);
      if (
        !machineFields.some(
          (name) => holdsSnapshotState(state, name) && !holdsSnapshotState(before, name),
        )
      ) {
        return undefined;
      }
      return [
        `${node} has lastApplied ${lastApplied}`,
        `${node} goes back to the state of a snapshot up to ${end}`,
      ];
    });
  },
});
