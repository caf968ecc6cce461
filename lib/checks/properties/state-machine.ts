// Checks how a node applies committed entries to its state machine, and what it tells its clients.
// The state machine is either the field `machine` of the node's state, or external, in which case
// it sees only the `apply` effects. A check returns two sentences that contradict each other, or
// undefined if all is well (see ../property.ts). `before` is the node's previous step, and `lost`
// is the state that it would have reached, had it not crashed during the step.

import { clientOf, configurationOf } from '../../node-readers/fields.ts';
import type { ClientAnswer, Effect, NodeId, NodeState } from '../../node/contract.ts';
import { isRead, keyOf } from '../../node/key-value.ts';
import type { Entry, Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { CommittedEntries, lastSnapshotIndex } from '../committed.ts';
import { valuesAgree } from '../differences.ts';
import type { Contradiction, NodeStep, Watch } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { isSameConfiguration } from '../quorums.ts';
import { hasResigned } from '../steps.ts';

/**
 * Invariant: a node never truncates its log at or below its commitIndex (§5.3, §5.4). Each change
 * to the log is checked.
 */
export const committedEntriesAreKept = everyStep({
  name: 'A committed entry stays',
  paper: '§5.3, §5.4',
  says: 'A node never deletes or changes an entry that it knows to be committed.',
  breaks({ node, state, restarted }, before) {
    // A restart is exempt: a leader may commit an entry before its own write is durable, if a
    // majority has it (thesis §10.2.1).
    if (!before || restarted || before.state.log === state.log) return undefined;

    const { commitIndex = 0 } = before.state;
    const log = logOf(before.state);
    const index = log.firstDifference(logOf(state));
    if (index > commitIndex || index > log.lastIndex) return undefined;

    const knows = { step: before.step, says: `${node} knows that entry ${index} is committed` };
    return [knows, `${node} no longer stores the same entry at index ${index}`];
  },
});

type ApplyEffect = Extract<Effect, { type: 'apply' }>;

/** The log index that a state machine has reached, and the step in which it did. */
interface MachinePosition {
  readonly step: number;
  readonly index: number;
}

/**
 * Invariant: a state machine gets only committed entries, in log order, and once each since it last
 * started (§5.3).
 */
export const appliesInOrder = everyStep({
  name: 'Each entry is applied once, in order',
  paper: '§5.3, Fig. 2 All Servers 1',
  says: 'A node applies the committed entries of its log in order, each only once.',
  watch() {
    const positions = new Map<NodeId, MachinePosition>();

    /** Checks the step's apply effects, and moves the node's position along with them. */
    const checkApplies = (now: NodeStep, state: NodeState): Contradiction | undefined => {
      const { step, node, effects = [] } = now;
      for (const effect of effects) {
        if (effect.type !== 'apply') continue;

        const previous = positions.get(node);
        positions.set(node, { step, index: effect.index });
        const contradiction =
          checkAppliedEntry(node, state, effect) ?? checkOrder(node, state, effect.index, previous);
        if (contradiction) return contradiction;
      }
      return undefined;
    };

    return (now) => {
      const { step, node, lost, restarted } = now;
      const state = lost ?? now.state;
      const log = logOf(state);
      const { lastApplied = 0 } = state;
      const isExternal = !('machine' in state);
      const snapshotIndex = lastSnapshotIndex(state);

      // A state machine starts at lastApplied. But after a restart, an external one starts from the
      // snapshot, or empty.
      if (restarted || step === 0) {
        const startIndex = restarted && isExternal ? snapshotIndex : lastApplied;
        positions.set(node, { step, index: startIndex });
      }

      const contradiction = checkApplies(now, state);
      if (contradiction) return contradiction;

      // Installing a snapshot counts as applying the entries that the log has discarded. A node
      // that keeps covered entries may apply them one by one, so those count only to lastApplied.
      const appliedOfSnapshot = Math.min(snapshotIndex, lastApplied);
      const installedIndex = Math.max(log.lastIncludedIndex, appliedOfSnapshot);
      if ((positions.get(node)?.index ?? 0) < installedIndex) {
        positions.set(node, { step, index: installedIndex });
      }

      // lastApplied must not run ahead of the apply effects. `machineFollowsLog` checks a state
      // machine inside the node's state.
      if (!isExternal || lost) return undefined;
      const reachedIndex = positions.get(node)?.index ?? lastApplied;
      const skippedIndex = findNextToApply(log, reachedIndex, lastApplied + 1);
      if (skippedIndex > lastApplied) return undefined;

      return [
        `${node} has not applied entry ${skippedIndex}`,
        `${node} has lastApplied ${lastApplied}`,
      ];
    };
  },
});

/** Objects unless the node applies a committed entry, with the command that is in its log. */
function checkAppliedEntry(
  node: NodeId,
  state: NodeState,
  { index, command }: ApplyEffect,
): Contradiction | undefined {
  const log = logOf(state);
  const entry = log.entryAt(index);
  const { commitIndex = 0 } = state;

  // Excuse an entry that was compacted in this step, and a no-op without a command, for which a
  // node may apply any text that names no key.
  const isNoOp = entry !== undefined && !entry.command && keyOf(command) === undefined;
  const isWrongCommand = index > log.lastIncludedIndex && entry?.command !== command && !isNoOp;
  const isUncommitted = index > commitIndex;
  if (!isWrongCommand && !isUncommitted) return undefined;

  return [
    `${node} stores ${entry?.command ?? 'nothing'} at index ${index}, and commitIndex is ${commitIndex}`,
    `${node} applies ${command} at index ${index}`,
  ];
}

/** Objects if applying `index` repeats an entry, or skips one that matters. */
function checkOrder(
  node: NodeId,
  state: NodeState,
  index: number,
  previous: MachinePosition | undefined,
): Contradiction | undefined {
  // A run may begin with entries already applied.
  if (!previous) return undefined;

  // A node may install a snapshot, and go on from there in the same step.
  const coveredBySnapshot = Math.min(lastSnapshotIndex(state), index - 1);
  const appliedIndex = Math.max(previous.index, coveredBySnapshot);

  // The expected index is higher for a repeated entry, and lower if an entry was skipped.
  const expectedIndex = findNextToApply(logOf(state), appliedIndex, index);
  if (index === expectedIndex) return undefined;

  return [
    { step: previous.step, says: `the state machine of ${node} is at index ${previous.index}` },
    `${node} applies entry ${index}`,
  ];
}

/**
 * Returns the next index that must be applied, searching no further than `limit`. A node may skip
 * entries that change nothing: a no-op, a read, or a client's duplicate. Any entry with a client ID
 * may be skipped here; the linearizability check catches a node that skips an entry that was no
 * duplicate.
 */
function findNextToApply(log: Log, lastApplied: number, limit: number): number {
  let next = lastApplied + 1;
  const mayBeSkipped = (index: number) => {
    const entry = log.entryAt(index);
    if (!entry?.command) return true;
    return (
      keyOf(entry.command) === undefined || isRead(entry.command) || clientOf(entry) !== undefined
    );
  };
  while (next < limit && mayBeSkipped(next)) next += 1;
  return next;
}

/**
 * Whether a membership change (`voters A B C`) or a leadership transfer (`leader B`) may be
 * reported as done. Only a change to other voters needs an entry.
 */
function isAdminRequestDone(
  command: string,
  state: NodeState,
  committed: CommittedEntries,
): boolean {
  const [verb, ...voters] = command.split(' ');
  const isKeyValueCommand = keyOf(command) !== undefined;
  if (isKeyValueCommand || !state.configuration) return false;
  if (verb === 'leader') return true;
  if (verb !== 'voters') return false;

  // The requested voters have to be those of some committed configuration.
  const { commitIndex = 0, snapshot, configuration } = state;
  const log = logOf(state);
  const entries = Array.from({ length: commitIndex }, (_, offset) =>
    committed.entryAt(state, offset + 1),
  );
  const configurations = [snapshot, ...entries].map(configurationOf);
  if (log.lastConfigurationIndex <= commitIndex) configurations.push(configuration);
  return configurations.some((each) => each && isSameConfiguration(each, [voters]));
}

/**
 * Checks that a node reports success only for a command that it has applied, or that is in its log
 * up to `limit`. `verb` completes the sentence "A has not … x=1".
 */
function watchAnswersUpTo(limit: 'commitIndex' | 'lastApplied', verb: string): Watch {
  const appliedCommandsByNode = new Map<NodeId, Set<string>>();
  const committed = new CommittedEntries();

  const isJustified = (answer: ClientAnswer, state: NodeState): boolean => {
    // A read needs no entry, because ReadIndex and leases bypass the log.
    const { command } = answer;
    if (isRead(command)) return true;
    if (isInSnapshot(state, answer, committed)) return true;

    const entries = logOf(state)
      .upTo(state[limit] ?? 0)
      .entriesFrom(1);
    if (entries.some((entry) => entry.command === command)) return true;

    // A session knows a request only by its number (thesis §6.3), which a client may have reused.
    const { client, sequence } = answer;
    const hasSameNumber = (entry: Entry) =>
      clientOf(entry) === client && entry.sequence === sequence;
    if (client !== undefined && entries.some(hasSameNumber)) return true;

    return isAdminRequestDone(command, state, committed);
  };

  return (now, before) => {
    committed.see(now, before);
    const { node, effects = [] } = now;

    const appliedCommands = appliedCommandsByNode.get(node) ?? new Set();
    appliedCommandsByNode.set(node, appliedCommands);
    for (const effect of effects) {
      if (effect.type === 'apply') appliedCommands.add(effect.command);
    }

    for (const effect of effects) {
      if (effect.type !== 'answer' || !effect.applied) continue;

      const { command } = effect;
      if (appliedCommands.has(command) || isJustified(effect, now.lost ?? now.state)) continue;
      return [`${node} has not ${verb} ${command}`, `${node} answers that ${command} was applied`];
    }
    return undefined;
  };
}

/**
 * Invariant: a client is told of success only after the commit (§5.3). Until then, a new leader may
 * overwrite the entry.
 */
export const answersFollowCommit = everyStep({
  name: 'A client hears only of committed commands',
  paper: '§5.3, §8, Fig. 2 Leaders 2',
  says: 'A node tells a client that a command was applied only if the command is committed.',
  watch: () => watchAnswersUpTo('commitIndex', 'committed'),
});

export const answersFollowApplying = everyStep({
  name: 'A command is applied before it is answered',
  paper: 'Fig. 2 Leaders 2',
  says: 'A node tells a client that a command was applied only after the node has applied that command.',
  watch: () => watchAnswersUpTo('lastApplied', 'applied'),
});

/** Whether a node's snapshot covers this command, or a later one of the same client. */
function isInSnapshot(
  state: NodeState,
  answer: ClientAnswer,
  committed: CommittedEntries,
): boolean {
  // An answer without a session is recognized only by its command: no entry has the client '', and
  // none reaches the sequence number Infinity.
  const { command, client = '', sequence = Infinity } = answer;

  for (let index = lastSnapshotIndex(state); index > 0; index--) {
    const entry = committed.entryAt(state, index);
    if (!entry) {
      // A sole voter may discard an entry in the step that appends it. We never saw that entry, so
      // assume that it is this command.
      const isFromThisRun = committed.initialSnapshots.every(
        (snapshot) => snapshot.lastIncludedIndex < index,
      );
      if (isFromThisRun) return true;

      // Of entries that were compacted before the run began, only the sessions are left.
      return (state.snapshot?.sessions?.[client]?.sequence ?? 0) >= sequence;
    }

    if (entry.command === command) return true;
    if (clientOf(entry) === client && (entry.sequence ?? 0) >= sequence) return true;
  }
  return false;
}

/** Invariant: state machines are deterministic, so the same entries give the same state (§2). */
export const machinesAgree = valuesAgree({
  name: 'State machines agree',
  paper: '§5.4.3, §2',
  says: 'Two nodes that have applied the same entries are in the same state.',
  showsValues({ node, state }, before) {
    const { lastApplied = 0 } = state;
    if (!('machine' in state) || (before?.state.lastApplied ?? 0) === lastApplied) return [];

    // By Log Matching, an index and its term identify all entries up to there.
    const term = logOf(state).termAt(lastApplied) ?? 0;
    const about = `state after entry ${lastApplied} of term ${term}`;
    const says = `${node} has lastApplied ${lastApplied} and holds`;
    return [{ about, says, value: state.machine, path: 'machine' }];
  },
});

export const onlyOwnClientsAreAnswered = everyStep({
  name: 'A node answers only its own clients',
  paper: '§8, Fig. 2 Leaders 2; our own addition',
  says: 'A node reports the outcome of a command only if the client sent the command to that node.',
  watch() {
    /** By command: the nodes to which a client has sent it. */
    const receivers = new Map<string, Set<NodeId>>();

    return unlessCrashed((now) => {
      const { node, effects = [] } = now;
      const event = now.interrupted ?? now.event;
      if (event?.type === 'ClientRequest' && 'command' in event) {
        const { command } = event;
        receivers.set(command, (receivers.get(command) ?? new Set()).add(node));
      }

      for (const effect of effects) {
        // A client with a session matches answers by sequence number, so any node may answer it.
        if (effect.type !== 'answer' || effect.client !== undefined) continue;
        const nodes = receivers.get(effect.command);
        if (!nodes || nodes.has(node)) continue;
        const others = [...nodes].sort().join(' and ');
        return [`a client has sent ${effect.command} to ${others}`, `${node} answers that client`];
      }
      return undefined;
    });
  },
});

export const clientsAreSentToLeaders = everyStep({
  name: 'Clients are sent to a leader',
  paper: '§5.1, §8',
  says: 'A node that is not the leader redirects clients to the leader that it hears from. If the node hears from no leader, its answer names either an earlier leader or none.',
  needsHistory: true,
  watch() {
    /** The nodes that have led at any time in the run. */
    const leaders = new Set<NodeId>();

    const recordLeaders = ({ node, state, lost, received }: NodeStep, before?: NodeStep) => {
      // A node outside its own configuration may win and resign in one step.
      if (before && hasResigned(before.state, lost ?? state)) leaders.add(node);

      // Count the sender, too: a leader may crash in the step in which it is elected, and then only
      // its messages show that it led.
      for (const each of [before?.state, state, received?.sender]) {
        if (each?.role === 'leader') leaders.add(each.id);
      }
    };

    return (now, before) => {
      recordLeaders(now, before);

      const { node, state, event, contact, effects = [] } = now;
      const isLeader = state.role === 'leader' || before?.state.role === 'leader';
      for (const effect of effects) {
        // An answer that is not `applied` turns the client away.
        if (effect.type !== 'answer' || effect.applied) continue;

        const { leaderId } = effect;
        if (!leaderId) {
          // `contact.follows` means that the node has certainly heard from its leader recently.
          const mustNameLeader = contact?.follows && event?.type === 'ClientRequest' && !isLeader;
          if (!mustNameLeader) continue;
          return [
            `${node} hears from a leader`,
            `${node} does not name that leader in the leaderId of its answer`,
          ];
        }

        if (leaderId === node && !isLeader) {
          return [`${node} is a ${state.role}`, `${node} redirects a client to itself`];
        }
        if (!leaders.has(leaderId)) {
          return [
            `${leaderId} has never been the leader`,
            `${node} redirects a client to ${leaderId}`,
          ];
        }
      }
      return undefined;
    };
  },
});
