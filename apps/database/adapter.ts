// A node that implements only Figure 2 of the Raft paper replicates commands, but has no key-value
// store and doesn't know which client sent which command. This adapter wraps such a node, keeps the
// store, and matches each applied entry to the request that waits for it. The adapter is as pure as
// the node, so a replay of a recorded run can use it, too. adapter-sessions.ts recognizes retries.

import { clientOf, configurationOf, normalizeEffects } from '../../lib/node-readers/fields.ts';
import type {
  ClientCommand,
  Effect,
  NodeEvent,
  NodeState,
  RaftNode,
  Saved,
} from '../../lib/node/contract.ts';
import { isMessage } from '../../lib/node/contract.ts';
import type { KeyValues } from '../../lib/node/key-value.ts';
import { execute } from '../../lib/node/key-value.ts';
import { Log, logOf } from '../../lib/node/log.ts';
import { tableOf } from '../../lib/node/table.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import type { AdapterSessions } from './adapter-sessions.ts';
import { noteExecuted, noteRestored } from './adapter-sessions.ts';

/** A request that the leader has accepted, but not yet applied. */
interface PendingRequest {
  readonly request: Omit<ClientCommand, 'read'>;
  /** The last log index when it arrived. An equal command up to there is somebody else's. */
  readonly after: number;
}

interface AdapterState extends AdapterSessions {
  /** The store after the entries up to `applied`. After a restart, the node applies them again. */
  readonly machine: KeyValues;
  readonly applied: number;
  /** Oldest first, all from the current term. */
  readonly waiting: readonly PendingRequest[];
}

export interface AdaptedState extends NodeState {
  /** The node never sees this field. */
  readonly adapter: AdapterState;
}

export const isAdapted = (state: NodeState): state is AdaptedState => 'adapter' in state;

export const adaptToDatabase = (node: RaftNode): RaftNode<AdaptedState> => ({
  init(id, peers, saved) {
    const state = node.init(id, peers, copyOf(saved));
    if (saved) expectReadableDisk(state, saved);

    const empty = { machine: tableOf({}), applied: 0, waiting: [] };
    return { ...state, adapter: restoreNewerSnapshot(empty, state) };
  },

  step({ adapter, ...before }, event) {
    const request = requestIn(event);
    const pending = request && { request, after: logOf(before).lastIndex };

    // The node gets only the command. Without the `read` flag, a read goes through the log, too.
    const nodeEvent: NodeEvent = request
      ? { type: 'ClientRequest', command: request.command }
      : event;
    const result = node.step(copyOf(before), copyOf(nodeEvent));
    const { state } = result;
    const effects = normalizeEffects(result);

    // The adapter replaces the node's answers with answers that name the client.
    const otherEffects = effects.filter(({ type }) => type !== 'answer');
    const refusal = effects
      .filter((effect) => effect.type === 'answer')
      .find(({ applied, command }) => !applied && command === request?.command);
    // A new request waits for its entry, unless the node has refused it at once.
    const accepted = pending && !refusal ? [pending] : [];

    // Once another node may have led, an equal command at the same index may be somebody else's.
    // So the waiting requests are dropped, and their outcome stays unknown.
    const stillLeads = state.role === 'leader' && state.currentTerm === before.currentTerm;
    const waiting = stillLeads ? [...adapter.waiting, ...accepted] : [];
    const { next, answers } = executeApplied({ ...adapter, waiting }, state, effects);
    if (request && refusal) answers.push({ ...refusal, ...request });

    // The answers come last, so they wait for every write of this step.
    return { state: { ...state, adapter: next }, effects: [...otherEffects, ...answers] };
  },
});

function requestIn(event: NodeEvent): PendingRequest['request'] | undefined {
  if (isMessage(event) || event.type !== 'ClientRequest') return undefined;
  const { type: _, read: __, ...request } = event;
  return request;
}

/**
 * Copies a value for the node. The grader gives a node copies, so a node that mutates its arguments
 * passes there, and has to work here as well. A Log is immutable, and needs no copy.
 */
function copyOf<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || value instanceof Log) return value;
  // To copy each entry of a long log, too, would take much longer than the step.
  if (Array.isArray(value)) return value.slice() as Value;
  const copy = { ...value };
  for (const field in copy) copy[field] = copyOf(copy[field]);
  return copy;
}

/** Executes the entries that a step has applied, and answers the requests that they belong to. */
function executeApplied(before: AdapterState, state: NodeState, effects: readonly Effect[]) {
  const snapshotIndex = state.snapshot?.lastIncludedIndex ?? 0;
  const answers: Effect[] = [];
  let next = before;

  // A step may apply entries on both sides of a new snapshot. The snapshot's store takes over just
  // before the first entry that follows it, or else at the end of the step.
  for (const effect of effects) {
    if (effect.type !== 'apply') continue;
    const { index, command } = effect;
    if (index > snapshotIndex) next = restoreNewerSnapshot(next, state);

    const { store, result } = execute(next.machine, command);
    const match = next.waiting.find(
      (pending) => pending.after < index && pending.request.command === command,
    );
    const waiting = next.waiting.filter((pending) => pending !== match);
    next = {
      ...next,
      ...noteExecuted(next, effect, result),
      machine: store,
      applied: index,
      waiting,
    };
    if (match) {
      answers.push({ type: 'answer', ...match.request, applied: true, leaderId: state.id, result });
    }
  }

  return { next: restoreNewerSnapshot(next, state), answers };
}

/** A node with snapshots never applies the entries that a snapshot has replaced. */
function restoreNewerSnapshot(adapter: AdapterState, { snapshot }: NodeState): AdapterState {
  if (!snapshot || snapshot.lastIncludedIndex <= adapter.applied) return adapter;

  const { machine, lastIncludedIndex: applied } = snapshot;
  return { ...adapter, ...noteRestored(machine), machine: tableOf(machine), applied };
}

/** Throws if the node would misread the disk's sessions, snapshot, or changes of members. */
function expectReadableDisk(state: NodeState, saved: Saved): void {
  const log = logOf(saved);
  const hasIgnoredSnapshot = log.lastIncludedIndex > logOf(state).lastIncludedIndex;
  // An entry of Figure 2 names neither a client nor a configuration.
  const hasExtendedEntries = () =>
    log.entriesFrom(1).some((entry) => clientOf(entry) ?? configurationOf(entry));
  if (hasIgnoredSnapshot || hasExtendedEntries()) {
    throw new UsageError(
      "The saved data was written by a node with features beyond Figure 2, so this node can't use it. Use `--data` to choose a different folder.",
    );
  }
}
