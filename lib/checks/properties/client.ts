// Checks what clients can observe: answers are linearizable, a retried command is executed only
// once, and no read is stale. A check sees one step of one node (`now`) and that node's previous
// step (`before`). It returns two sentences that contradict each other, or undefined if all is well
// (see ../property.ts). If a node crashes during a step, `interrupted` is the event that it was
// handling, and `lost` is the state that it would have reached.

import { clientOf } from '../../node-readers/fields.ts';
import { isGrantedVote } from '../../node-readers/messages.ts';
import type { Operation } from '../operation.ts';
import { operationIdOf, clientRequestIn, describeClientOutcome } from '../operation.ts';
import { LinearizabilityMonitor } from '../linearizability/monitor.ts';
import { isRecord } from '../../node/canonical.ts';
import type { Entry } from '../../node/log.ts';
import type { KeyValues } from '../../node/key-value.ts';
import { execute, isRead, keyOf } from '../../node/key-value.ts';
import type { CommandResult, Effect, NodeId, NodeState, TimerName } from '../../node/contract.ts';
import { isMessage, timeoutEvent, timerNames } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { changesSince, isTable, keysOf, tableOf } from '../../node/table.ts';
import { formatValue } from '../../trace/format-values.ts';
import { CommittedEntries } from '../committed.ts';
import { formatDifferingKeys } from '../differences.ts';
import { listSentMessages } from '../effects.ts';
import type { Contradiction, Fact, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import {
  TransferTargets,
  describeSentVote,
  isFromLeader,
  messageTermOf,
  termOf,
} from '../steps.ts';

/**
 * Invariant: the history of requests and answers is linearizable (§8). Only an answer can break
 * that, so each answer is checked. The monitor decides; the other variables only help to explain a
 * violation.
 */
export const linearizability = everyStep({
  name: 'Linearizability',
  paper: '§8, thesis §6.3, §6.4',
  says: 'Each command appears to take effect at a single instant between its request and its answer.',
  watch() {
    const monitor = new LinearizabilityMonitor();
    let newestLeader: NodeState | undefined;
    /** The latest state of each node in which no read was waiting. */
    const statesWithoutReads = new Map<NodeId, NodeState>();

    return (now, before) => {
      const { step, node, state } = now;
      if (step === 0) monitor.start(state);

      const isNewestLeader =
        state.role === 'leader' && (!newestLeader || termOf(state) > termOf(newestLeader));
      if (isNewestLeader) newestLeader = state;

      // Look this up first, because a step that answers the last waiting read replaces it.
      const stateBeforeReads = statesWithoutReads.get(node);
      if (!hasWaitingReads(state)) statesWithoutReads.set(node, state);

      const counterexample = monitor.see(now);
      if (!counterexample) return undefined;

      // `part` is a few operations that contradict each other. `unexplained` is the one among them
      // whose result the others rule out.
      const { part: operations, unexplained, reason } = counterexample;
      const otherOperations = operations.filter((each) => each !== unexplained);
      const hasWaited = before && hasWaitingReads(before.state) && isRead(unexplained.command);
      const staleRound = hasWaited ? describeStaleRound(now, stateBeforeReads) : '';
      const reasonWithoutPeriod = reason.replace(/\.$/, '');
      return [
        describeLatestOperation(otherOperations),
        reasonWithoutPeriod + describeDeposedLeader(now, newestLeader) + staleRound,
      ];
    };
  },
});

/**
 * A sentence to append if the answer comes from a leader that has been replaced. The history of the
 * clients doesn't show that.
 */
function describeDeposedLeader(
  { node, state, event }: NodeStep,
  newestLeader: NodeState | undefined,
): string {
  if (state.role !== 'leader' || !newestLeader || termOf(newestLeader) <= termOf(state)) return '';
  const how = clientRequestIn(event)?.read === 'lease' ? ' using its lease' : '';
  return `. ${node} answered${how} as the leader of term ${termOf(state)}, but ${newestLeader.id} had already won term ${termOf(newestLeader)}`;
}

const hasWaitingReads = (state: NodeState): boolean =>
  'waitingReads' in state && Array.isArray(state.waitingReads) && state.waitingReads.length > 0;

/**
 * A sentence to append if a read is answered on a reply to a round of heartbeats that is older than
 * the read. It needs the fields `waitingReads` and `round`, which not every node has.
 */
function describeStaleRound(
  { node, event }: NodeStep,
  stateBeforeReads: NodeState | undefined,
): string {
  if (!event || !isMessage(event)) return '';
  if (!stateBeforeReads || !('round' in stateBeforeReads)) return '';

  const round = Number(Reflect.get(event, 'round'));
  const isStale =
    Reflect.get(event, 'term') === termOf(stateBeforeReads) &&
    round <= Number(stateBeforeReads.round);
  if (!isStale) return '';
  return `. ${node} answered on receiving ${event.from}'s reply to round ${round}, but that round began before the read arrived`;
}

/** The ID of an operation, such as `K2 #3`; undefined if it has no client ID. */
const operationIdIn = (request: Pick<CommandResult, 'client' | 'sequence'>): string | undefined =>
  clientOf(request) === undefined ? undefined : operationIdOf(request);

/** Describes the latest request or answer among these operations. */
function describeLatestOperation(operations: readonly Operation[]): Fact {
  const facts = operations.map(({ client, command, invoked, answered, result }): Fact => {
    if (answered === undefined) return { step: invoked, says: `${client} asks: ${command}` };
    const says = describeClientOutcome(command, result ?? null);
    return { step: answered, says: `${client} ${says}` };
  });
  return facts.sort((a, b) => b.step - a.step)[0] ?? { step: 0, says: 'nothing is set' };
}

/**
 * A reference model of the state machine. It executes a log and skips duplicates, as client
 * sessions require (thesis §6.3).
 */
class ReferenceStateMachine {
  /** The index of the last entry that was executed or skipped. */
  index = 0;
  /** A table, because a plain record would be copied for each write. */
  store: KeyValues = tableOf({});
  /**
   * For each key of the store, a description of the latest entry that was skipped as a duplicate.
   */
  readonly skipped = new Map<string | undefined, string>();
  /** The highest sequence number that was executed for each client. */
  private readonly lastSequence = new Map<string, number>();

  /** The latest of a node's state machines that passed the comparison, and `store` at that time. */
  lastMatch: { readonly machine: KeyValues; readonly store: KeyValues } | undefined;

  private readonly committed: CommittedEntries;

  constructor(committed: CommittedEntries) {
    this.committed = committed;
  }

  /**
   * Returns the next entry to execute, or undefined once the model has reached `upTo`. If that
   * entry was compacted before the run began, this first restores the snapshot that covers it.
   */
  nextEntry(state: NodeState, upTo: number): Entry | undefined {
    // Look for a snapshot that is ahead of the model, and whose entries this node has discarded.
    const snapshot = this.committed.initialSnapshots.find(
      ({ lastIncludedIndex: end }) => end > this.index && end <= logOf(state).lastIncludedIndex,
    );
    if (snapshot) {
      this.index = snapshot.lastIncludedIndex;
      this.store = snapshot.machine;
      for (const [client, { sequence }] of Object.entries(snapshot.sessions ?? {})) {
        this.lastSequence.set(client, sequence);
      }
    }
    return this.index < upTo ? this.committed.entryAt(state, this.index + 1) : undefined;
  }

  /** Executes a node's entries up to an index, or up to the first entry that is not known. */
  executeUpTo(state: NodeState, upTo: number): void {
    for (let entry = this.nextEntry(state, upTo); entry; entry = this.nextEntry(state, upTo)) {
      this.executeNext(entry);
    }
  }

  /**
   * Executes the entry at the next index. Returns its result, or undefined if the command was
   * executed before.
   */
  executeNext(entry: Entry): string | null | undefined {
    const { command, sequence = 0 } = entry;
    const client = clientOf(entry);
    this.index += 1;

    if (client !== undefined) {
      const last = this.lastSequence.get(client) ?? 0;
      if (last >= sequence) {
        const why = last === sequence ? 'again' : `after #${last}`;
        this.skipped.set(
          keyOf(command ?? ''),
          `entry ${this.index} is ${client} #${sequence} ${why}`,
        );
        return undefined;
      }
      this.lastSequence.set(client, sequence);
    }

    const { store, result } = execute(this.store, command ?? '');
    this.store = store;
    return result;
  }
}

/**
 * The keys and values of a node. Undefined if it has no field `machine`, or keeps something else
 * there, such as a list.
 */
function readKeyValues(state: NodeState): Readonly<Record<string, unknown>> | undefined {
  const machine: unknown = Reflect.get(state, 'machine');
  if (typeof machine !== 'object' || machine === null || Array.isArray(machine)) return undefined;
  const isFlat = Object.values(machine).every((value) => typeof value !== 'object' || !value);
  return isFlat ? { ...machine } : undefined;
}

/**
 * Invariant: a state machine is the result of its log up to lastApplied, without duplicates (§8).
 * We replay the log to compare.
 */
export const machineFollowsLog = everyStep({
  name: 'The state machine follows the log',
  paper: '§2, §5.3, §8, thesis §6.3',
  says: 'The state machine holds the result of the applied entries.',
  watch() {
    const models = new Map<NodeId, ReferenceStateMachine>();
    const committed = new CommittedEntries();

    return (now, before) => {
      committed.see(now, before);
      const { node, state, lost, restarted } = now;
      if (restarted || lost) models.delete(node);
      if (lost || !('machine' in state)) return undefined;

      // Skip the comparison if neither lastApplied nor the machine has changed.
      const { lastApplied = 0 } = state;
      let model = models.get(node);
      const isSameMachine = before && Reflect.get(before.state, 'machine') === state.machine;
      if (model?.index === lastApplied && isSameMachine) return undefined;

      // A model can't go back, so it starts over if lastApplied has fallen.
      if (!model || model.index > lastApplied) model = new ReferenceStateMachine(committed);
      models.set(node, model);
      model.executeUpTo(state, lastApplied);

      // If an entry is not known, the model stops short, and there is nothing to compare.
      return model.index === lastApplied ? compareChangesWithModel(now, model) : undefined;
    };
  },
});

/**
 * Gives the result of `compareWithModel`, but doesn't read all keys of a table after each write.
 * If the state machine matched the model before, only the keys that have changed since can differ.
 */
function compareChangesWithModel(
  now: NodeStep,
  model: ReferenceStateMachine,
): Contradiction | undefined {
  const machine: unknown = Reflect.get(now.state, 'machine');
  if (!isRecord(machine) || !isTable(machine)) return compareWithModel(now, model);

  const contradiction = hasSameChanges(machine, model) ? undefined : compareWithModel(now, model);
  if (!contradiction) model.lastMatch = { machine, store: model.store };
  return contradiction;
}

/** True if a table and the model are known to agree on each key that either one has changed. */
function hasSameChanges(machine: KeyValues, { store, lastMatch }: ReferenceStateMachine): boolean {
  if (!lastMatch) return false;

  const actual = changesSince(lastMatch.machine, machine);
  const expected = changesSince(lastMatch.store, store);
  if (!actual || !expected) return false;

  return [...actual, ...expected].every(([key]) => machine[key] === store[key]);
}

/** Compares a node's state machine with a model that has executed the same entries. */
function compareWithModel(
  { node, state }: NodeStep,
  { index, store, skipped }: ReferenceStateMachine,
): Contradiction | undefined {
  const machine = readKeyValues(state);
  if (!machine) return undefined;

  // Compare as text, and only the model's keys: a node may store numbers, or store something for a
  // no-op.
  const wrongKeys = keysOf(store).filter(
    (key) => formatValue(machine[key]) !== formatValue(store[key]),
  );
  if (wrongKeys.length === 0) return undefined;

  const [expected, actual] = formatDifferingKeys(wrongKeys, store, machine);
  const duplicate = skipped.get(wrongKeys[0]);
  const give = duplicate ? `should produce ${expected} (${duplicate})` : `produce ${expected}`;
  return [
    `${node} has lastApplied ${index}, and the entries up to that index ${give}`,
    `the state machine of ${node} holds ${actual}`,
  ];
}

/**
 * Invariant: retries are idempotent. Every answer to a write has the result of its first execution
 * (§8, thesis §6.3).
 */
export const answersMatchFirstExecution = everyStep({
  name: 'An answer is the result of the command',
  paper: '§8, thesis §6.3',
  says: 'A client gets the result from when its command was executed, no matter how much later the answer is sent.',
  watch() {
    /** The first result of each operation, by its ID. */
    const results = new Map<string, { readonly result: string | null; readonly fact: Fact }>();
    const models = new Map<NodeId, ReferenceStateMachine>();
    const committed = new CommittedEntries();

    /** Lets the node's model execute what the node has applied, and records the new results. */
    const recordResults = (now: NodeStep) => {
      const { step, node, lost, restarted, effects = [] } = now;
      if (restarted) models.delete(node);
      const model = models.get(node) ?? new ReferenceStateMachine(committed);
      models.set(node, model);

      const state = lost ?? now.state;
      const { lastApplied = 0 } = state;
      // After a crash during the step, execute only the entries that were applied before the crash.
      const appliedIndexes = lost && collectAppliedIndexes(effects);
      for (;;) {
        const entry = model.nextEntry(state, lastApplied);
        if (!entry) return;
        if (appliedIndexes && !appliedIndexes.has(model.index + 1)) return;

        const result = model.executeNext(entry);
        const id = operationIdIn(entry);
        if (id === undefined || result === undefined || results.has(id)) continue;
        const says = `${entry.command} from ${entry.client ?? ''} gives ${formatValue(result)}`;
        results.set(id, { result, fact: { step, says } });
      }
    };

    return (now, before) => {
      committed.see(now, before);
      recordResults(now);

      const { node, effects = [] } = now;
      for (const effect of effects) {
        if (effect.type !== 'answer' || !effect.applied || isRead(effect.command)) continue;
        if (effect.result === undefined) continue;

        const id = operationIdIn(effect);
        const firstExecution = id === undefined ? undefined : results.get(id);
        if (!firstExecution || effect.result === firstExecution.result) continue;

        const says = `${node} answers that ${effect.command} gave ${formatValue(effect.result)}`;
        return [firstExecution.fact, says];
      }
      return undefined;
    };
  },
});

function collectAppliedIndexes(effects: readonly Effect[]): Set<number> {
  const applies = effects.filter((effect) => effect.type === 'apply');
  return new Set(applies.map(({ index }) => index));
}

/**
 * Invariant: no read is stale (§8). The answering node has applied up to the highest commitIndex of
 * any node when the read arrived.
 */
export const readsAreFresh = everyStep({
  name: 'A read sees what was committed before it',
  paper: '§8, thesis §6.4',
  says: 'A node answers a read only after it has applied everything that was committed when the client asked.',
  watch() {
    /** The highest commitIndex that any node has had so far. */
    let highestCommit = { index: 0, fact: { step: 0, says: 'nothing is committed' } };
    /** The value of `highestCommit` when each read first arrived, by the read's ID. */
    const commitAtRequest = new Map<string, typeof highestCommit>();

    const recordRead = ({ event, interrupted }: NodeStep) => {
      const request = clientRequestIn(event ?? interrupted);
      if (!request || !isRead(request.command)) return;

      const id = operationIdIn(request);
      if (id !== undefined && !commitAtRequest.has(id)) commitAtRequest.set(id, highestCommit);
    };

    return (now) => {
      recordRead(now);

      const { step, node, state, lost, effects = [] } = now;
      const { lastApplied = 0, commitIndex = 0 } = lost ?? state;
      for (const effect of effects) {
        if (effect.type !== 'answer' || !effect.applied || !isRead(effect.command)) continue;

        const id = operationIdIn(effect);
        const required = id === undefined ? undefined : commitAtRequest.get(id);
        if (!required || lastApplied >= required.index) continue;
        return [required.fact, `${node} answers ${effect.command} with lastApplied ${lastApplied}`];
      }

      if (!lost && commitIndex > highestCommit.index) {
        const says = `${node} has commitIndex ${commitIndex}`;
        highestCommit = { index: commitIndex, fact: { step, says } };
      }
      return undefined;
    };
  },
});

/** A node's latest reply to a leader, which is a promise not to vote for a while. */
interface PromiseNotToVote extends Fact {
  /** The leader's term. */
  readonly term: number;
  /** The timers that the node has started in the step of the reply, or later. */
  readonly freshTimers: Set<TimerName>;
  /** For the report: an election or contact timer from before the reply that has run out since. */
  staleTimer?: TimerName;
}

/**
 * Invariant, for leases: after it answers a leader, a node votes in no later term, not even for
 * itself, until a timer has run out that it started then or later. An older timer may be due at any
 * moment, so it measures nothing. A leadership transfer is an exception (thesis §4.2.3, §6.4.1).
 */
export const votersHonorLeases = everyStep({
  name: 'A node that hears from a leader does not vote',
  paper: 'thesis §4.2.3, §6.4.1; after a restart, our own addition',
  says: 'After replying to a leader, a node does not vote, not even for itself, until a timer runs out that it started with that reply or later. As an exception, the node may vote for the successor that the leader has chosen.',
  needsHistory: true,
  watch() {
    const promises = new Map<NodeId, PromiseNotToVote>();
    const successors = new TransferTargets();

    const recordTimeout = (now: NodeStep) => {
      const promise = promises.get(now.node);
      if (!promise) return;

      // A node may measure its promise by any of its timers, and TimeoutNow counts as a timeout.
      const timer = findExpiredTimer(now);
      const isTransfer = (now.interrupted ?? now.event)?.type === 'TimeoutNow';
      if (isTransfer || (timer && promise.freshTimers.has(timer))) promises.delete(now.node);
      else if (timer && timer !== 'heartbeat') promise.staleTimer = timer;
    };

    const checkVote = (now: NodeStep, before?: NodeStep): Contradiction | undefined => {
      const promise = promises.get(now.node);
      const vote = promise && findVote(now, before);
      // A late vote in the leader's own term is allowed, because it can't elect anybody else.
      if (!vote || vote.term === promise.term) return undefined;

      // A leadership transfer releases the voter from its promise. The candidate may have been
      // chosen by the leader that got the promise, or by the leader just before this election.
      const { candidate, term } = vote;
      if (successors.has(candidate, promise.term) || successors.has(candidate, term - 1)) {
        promises.delete(now.node);
        return undefined;
      }

      const { step, says, staleTimer } = promise;
      const cause = staleTimer ? `, but does not restart its ${staleTimer} timer` : '';
      return [{ step, says: says + cause }, vote.says];
    };

    return (now, before) => {
      successors.see(now, before);
      recordTimeout(now);
      const contradiction = checkVote(now, before);

      const promise = findNewPromise(now) ?? promises.get(now.node);
      if (promise) {
        promises.set(now.node, promise);
        recordStartedTimers(now, promise);
      }
      return contradiction;
    };
  },
});

/** The timer that runs out in this step, if any. */
function findExpiredTimer({ event, interrupted }: NodeStep): TimerName | undefined {
  const type = (interrupted ?? event)?.type;
  return timerNames.find((timer) => timeoutEvent[timer].type === type);
}

function recordStartedTimers(now: NodeStep, promise: PromiseNotToVote): void {
  // The election timer is running when a node starts.
  if (now.restarted) promise.freshTimers.add('election');
  for (const effect of now.effects ?? []) {
    if (effect.type === 'restartTimer') promise.freshTimers.add(effect.timer);
  }
}

/** A reply to AppendEntries makes a new promise, unless it rejects a leader of another term. */
function findNewPromise(now: NodeStep): PromiseNotToVote | undefined {
  const { step, node, received } = now;
  const event = now.interrupted ?? now.event;
  // A node may hold back a reply until a later event, which is no reason to restart a timer.
  if (!event || !isMessage(event) || !isFromLeader({ event, received })) return undefined;

  const state = now.lost ?? now.state;
  const term = messageTermOf(event, received?.sender ?? state);
  const reply = listSentMessages(now.effects).find(
    (message) => message.type === 'AppendEntriesReply' && messageTermOf(message, state) === term,
  );
  if (!reply) return undefined;

  const says = `${node} answers ${reply.to}, the leader of term ${term}`;
  return { step, says, term, freshTimers: new Set() };
}

/** The vote that a node casts in this step: for another node, or by starting an election. */
function findVote(now: NodeStep, before: NodeStep | undefined) {
  const state = now.lost ?? now.state;
  const reply = listSentMessages(now.effects).find(isGrantedVote);
  if (reply) {
    const says = describeSentVote(reply, state);
    return { candidate: reply.to, term: messageTermOf(reply, state), says };
  }

  // The only voter wins in the step in which it starts its election.
  const term = termOf(state);
  const isRunningOrElected = state.role === 'candidate' || state.role === 'leader';
  if (!isRunningOrElected || !before || term <= termOf(before.state)) return undefined;
  return { candidate: now.node, term, says: `${now.node} votes for itself in term ${term}` };
}
