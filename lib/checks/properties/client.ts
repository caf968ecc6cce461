// Checks what clients can observe: answers are linearizable, a retried command is executed only once, and no read is stale.

import { clientOf } from '../../meaning/fields.ts';
import { isGrantedVote } from '../../meaning/messages.ts';
import type { Operation } from '../operation.ts';
import { operationIdOf, clientRequestIn, describeClientOutcome } from '../operation.ts';
import { LinearizabilityMonitor } from '../linearizability/monitor.ts';
import type { Entry } from '../../node/log.ts';
import type { KeyValues } from '../../node/key-value.ts';
import { execute, isRead, keyOf } from '../../node/key-value.ts';
import type { CommandResult, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { formatValue } from '../../trace/format-values.ts';
import { CommittedEntries } from '../committed.ts';
import { formatDifferingKeys } from '../differences.ts';
import { listSentMessages } from '../effects.ts';
import type { Fact, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import { TransferTargets, describeSentVote, messageTermOf, termOf } from '../steps.ts';

/** Invariant: the history of requests and answers is linearizable (§8). Only an answer can break that, so each is checked. */
export const linearizability = everyStep({
  name: 'Linearizability',
  paper: '§8, thesis §6.3, §6.4',
  says: 'Each command seems to take effect in a single instant between its request and its answer.',
  watch() {
    const monitor = new LinearizabilityMonitor();
    let newestLeader: NodeState | undefined;
    /** The latest state of each node in which no read was waiting. */
    const idleStates = new Map<NodeId, NodeState>();
    return (now, before) => {
      if (now.step === 0) monitor.start(now.state);
      if (
        now.state.role === 'leader' &&
        (!newestLeader || termOf(now.state) > termOf(newestLeader))
      ) {
        newestLeader = now.state;
      }
      const beforeReads = idleStates.get(now.node);
      if (!hasWaitingReads(now.state)) idleStates.set(now.node, now.state);
      const counterexample = monitor.see(now);
      if (!counterexample) return undefined;
      const { part, unexplained, reason } = counterexample;
      const others = part.filter((each) => each !== unexplained);
      const hasWaited = before && hasWaitingReads(before.state) && isRead(unexplained.command);
      const oldRound = hasWaited ? sayStaleRound(now, beforeReads) : '';
      return [
        describeLatest(others),
        reason.replace(/\.$/, '') + sayDeposedLeader(now, newestLeader) + oldRound,
      ];
    };
  },
});

/** A sentence to append if the answer comes from a leader that has been replaced. The history of the clients doesn't show that. */
function sayDeposedLeader(
  { node, state, event }: NodeStep,
  newestLeader: NodeState | undefined,
): string {
  if (state.role !== 'leader' || !newestLeader || termOf(newestLeader) <= termOf(state)) return '';
  const how = clientRequestIn(event)?.read === 'lease' ? ' by its lease' : '';
  return `. ${node} answered${how} as the leader of term ${termOf(state)}, but ${newestLeader.id} had already won term ${termOf(newestLeader)}`;
}

const hasWaitingReads = (state: NodeState): boolean =>
  'waitingReads' in state && Array.isArray(state.waitingReads) && state.waitingReads.length > 0;

/** A sentence to append if a read is answered on a reply to a round that is older than the read. */
function sayStaleRound({ node, event }: NodeStep, beforeReads: NodeState | undefined): string {
  if (!event || !isMessage(event) || !beforeReads || !('round' in beforeReads)) return '';
  const round = Number(Reflect.get(event, 'round'));
  return Reflect.get(event, 'term') === termOf(beforeReads) && round <= Number(beforeReads.round)
    ? `. ${node} answered on ${event.from}'s reply to round ${round}, which began before the read arrived`
    : '';
}

/** The ID of an operation, such as `K2 #3`; undefined if it has no client ID. */
const operationIdIn = (request: Pick<CommandResult, 'client' | 'sequence'>): string | undefined =>
  clientOf(request) === undefined ? undefined : operationIdOf(request);

/** Describes the latest request or answer among these operations. */
function describeLatest(operations: readonly Operation[]): Fact {
  const facts = operations.map(({ client, command, invoked, answered, result }): Fact => {
    if (answered === undefined) return { step: invoked, says: `${client} asks: ${command}` };
    const says = describeClientOutcome(command, result ?? null);
    return { step: answered, says: `${client} ${says}` };
  });
  return facts.sort((a, b) => b.step - a.step)[0] ?? { step: 0, says: 'nothing is set' };
}

/** A reference model of the state machine. It executes a log and skips duplicates, as client sessions require (thesis §6.3). */
class ReferenceStateMachine {
  index = 0;
  store: KeyValues = {};
  /** By key: the latest entry that was skipped as a duplicate, in words. */
  readonly skipped = new Map<string | undefined, string>();
  private readonly lastSequence = new Map<string, number>();

  private readonly committed: CommittedEntries;

  constructor(committed: CommittedEntries) {
    this.committed = committed;
  }

  /** The next entry to execute, up to `upTo`. If it was compacted before the run began, this first restores the snapshot that covers it. */
  nextEntry(state: NodeState, upTo: number): Entry | undefined {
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

  /** Executes the entry at the next index. Returns its result, or undefined if the command was executed before. */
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

/** The keys and values of a node. Undefined if it has no field `machine`, or keeps something else there, such as a list. */
function machineOf(state: NodeState): Readonly<Record<string, unknown>> | undefined {
  const machine: unknown = Reflect.get(state, 'machine');
  if (typeof machine !== 'object' || machine === null || Array.isArray(machine)) return undefined;
  const isFlat = Object.values(machine).every((value) => typeof value !== 'object' || !value);
  return isFlat ? { ...machine } : undefined;
}

/** Invariant: a state machine is the result of its log up to lastApplied, without duplicates (§8). We replay the log to compare. */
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
      const { lastApplied = 0 } = state;
      if (restarted || lost) models.delete(node);
      if (lost || !('machine' in state)) return undefined;
      const lastModel = models.get(node);
      const isSameMachine = before && Reflect.get(before.state, 'machine') === state.machine;
      if (lastModel?.index === lastApplied && isSameMachine) return undefined;
      const model =
        lastModel && lastModel.index <= lastApplied
          ? lastModel
          : new ReferenceStateMachine(committed);
      models.set(node, model);
      for (let entry; (entry = model.nextEntry(state, lastApplied));) model.executeNext(entry);
      const machine = machineOf(state);
      if (!machine || model.index !== lastApplied) return undefined;
      // Compare as text, and only our keys: a node may store numbers, or store something for a no-op.
      const { store } = model;
      const wrongKeys = Object.keys(store).filter(
        (key) => formatValue(machine[key]) !== formatValue(store[key]),
      );
      if (wrongKeys.length === 0) return undefined;
      const [expected, actual] = formatDifferingKeys(wrongKeys, store, machine);
      const skipped = model.skipped.get(wrongKeys[0]);
      const give = skipped ? `should give ${expected} (${skipped})` : `give ${expected}`;
      return [
        `${node} has lastApplied ${lastApplied}, and the entries up to there ${give}`,
        `the machine of ${node} holds ${actual}`,
      ];
    };
  },
});

/** Invariant: retries are idempotent. Every answer to a write has the result of its first execution (§8, thesis §6.3). */
export const answersMatchFirstExecution = everyStep({
  name: 'An answer is the result of the command',
  paper: '§8, thesis §6.3',
  says: 'A client gets the result that its command had when it was executed, no matter how late the answer is.',
  watch() {
    const results = new Map<string, { readonly result: string | null; readonly fact: Fact }>();
    const models = new Map<NodeId, ReferenceStateMachine>();
    const committed = new CommittedEntries();
    return (now, before) => {
      committed.see(now, before);
      const { step, node, state: after, lost, restarted, effects = [] } = now;
      const state = lost ?? after;
      if (restarted) models.delete(node);
      const model = models.get(node) ?? new ReferenceStateMachine(committed);
      models.set(node, model);
      const { lastApplied = 0 } = state;
      // After a crash during the step, execute only the entries that were applied before the crash.
      const appliedIndexes =
        lost && new Set(effects.map((each) => each.type === 'apply' && each.index));
      for (let entry; (entry = model.nextEntry(state, lastApplied));) {
        if (appliedIndexes && !appliedIndexes.has(model.index + 1)) break;
        const result = model.executeNext(entry);
        const id = operationIdIn(entry);
        if (id === undefined || result === undefined || results.has(id)) continue;
        const says = `${entry.command} of ${entry.client ?? ''} gives ${formatValue(result)}`;
        results.set(id, { result, fact: { step, says } });
      }
      for (const effect of effects) {
        if (effect.type !== 'answer' || !effect.applied || isRead(effect.command)) continue;
        const id = operationIdIn(effect);
        const firstExecution = id === undefined ? undefined : results.get(id);
        if (
          !firstExecution ||
          effect.result === undefined ||
          effect.result === firstExecution.result
        ) {
          continue;
        }
        const says = `${node} answers that ${effect.command} gave ${formatValue(effect.result)}`;
        return [firstExecution.fact, says];
      }
      return undefined;
    };
  },
});

/** Invariant: no read is stale (§8). The answering node has applied up to the highest commitIndex of any node when the read arrived. */
export const readsAreFresh = everyStep({
  name: 'A read sees what was committed before it',
  paper: '§8, thesis §6.4',
  says: 'A node answers a read only after it has applied everything that was committed when the client asked.',
  watch() {
    let committed = { index: 0, fact: { step: 0, says: 'nothing is committed' } };
    const commitAtRequest = new Map<string, typeof committed>();
    return ({ step, node, state: after, event, interrupted, lost, effects = [] }) => {
      const request = clientRequestIn(event ?? interrupted);
      const readId = request && isRead(request.command) ? operationIdIn(request) : undefined;
      if (readId !== undefined && !commitAtRequest.has(readId)) {
        commitAtRequest.set(readId, committed);
      }
      const { lastApplied = 0, commitIndex: index = 0 } = lost ?? after;
      for (const effect of effects) {
        if (effect.type !== 'answer' || !effect.applied || !isRead(effect.command)) continue;
        const required = commitAtRequest.get(operationIdIn(effect) ?? '');
        if (!required || lastApplied >= required.index) continue;
        const says = `${node} answers ${effect.command} with lastApplied ${lastApplied}`;
        return [required.fact, says];
      }
      if (!lost && index > committed.index) {
        committed = { index, fact: { step, says: `${node} has commitIndex ${index}` } };
      }
      return undefined;
    };
  },
});

/**
 * Invariant, for leases: after it answers a leader, a node votes in no later term until a timer fires, except in a leadership
 * transfer (thesis §4.2.3, §6.4.1).
 */
export const votersHonorLeases = everyStep({
  name: 'A node that hears from a leader does not vote',
  paper: 'thesis §4.2.3, §6.4.1; after a restart, our own addition',
  says: 'A node that has replied to a leader does not vote until one of its timers says that it has waited long enough, unless the leader has handed over to that candidate.',
  needsHistory: true,
  watch() {
    const promises = new Map<NodeId, Fact & { readonly term: number }>();
    const successors = new TransferTargets();
    return (now, before) => {
      const { step, node, state: after, lost: state = after, event, interrupted = event } = now;
      successors.see(now, before);
      // A node may measure the lease by any of its timers, and TimeoutNow counts as a timeout.
      if (interrupted?.type.includes('Timeout')) promises.delete(node);
      for (const message of listSentMessages(now.effects)) {
        const promise = promises.get(node);
        const term = messageTermOf(message, state);
        // A late vote in the leader's own term is allowed, because it can't elect anybody else.
        if (promise && isGrantedVote(message) && term !== promise.term) {
          const says = describeSentVote(message, state);
          // A leadership transfer releases the voter from its promise.
          if (
            ![promise.term, term - 1].some((leaderTerm) => successors.has(message.to, leaderTerm))
          ) {
            return [{ step: promise.step, says: promise.says }, says];
          }
          promises.delete(node);
        }
        const request = interrupted && isMessage(interrupted) && interrupted;
        if (message.type !== 'AppendEntriesReply' || !request) continue;
        if (term !== messageTermOf(request, now.received?.sender ?? state)) continue;
        const says = `${node} answers ${message.to}, the leader of term ${term}`;
        promises.set(node, { step, says, term });
      }
      return undefined;
    };
  },
});
