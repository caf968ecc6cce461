// Makes a database of a node that has only Figure 2. The adapter keeps the key-value store, and finds out which request an applied
// entry belongs to. It is as pure as the node, so a replay uses it, too.

import { clientOf, configurationOf, normalizeEffects } from '../../lib/meaning/fields.ts';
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

/** A request that the leader has taken. */
interface Waiting {
  readonly request: Omit<ClientCommand, 'read'>;
  /** Where the log ended when it arrived. An equal command up to there belongs to somebody else. */
  readonly after: number;
}

interface Kept {
  /** The store after the entries up to `applied`. After a restart, the node applies them again. */
  readonly machine: KeyValues;
  readonly applied: number;
  /** Oldest first, all from the current term. */
  readonly waiting: readonly Waiting[];
}

export interface AdaptedState extends NodeState {
  /** The node never sees this field. */
  readonly adapter: Kept;
}

export const isAdapted = (state: NodeState): state is AdaptedState => 'adapter' in state;

export const adaptToDatabase = (node: RaftNode): RaftNode<AdaptedState> => ({
  init(id, peers, saved) {
    const state = node.init(id, peers, copyOf(saved));
    if (saved) mustFit(state, saved);
    const empty = { machine: tableOf({}), applied: 0, waiting: [] };
    return { ...state, adapter: restored(empty, state) };
  },

  step({ adapter, ...before }, event) {
    const request = requestIn(event);
    const taken = request ? [{ request, after: logOf(before).lastIndex }] : [];
    // Without `read`, a read goes through the log like any other command.
    const plain: NodeEvent = request ? { type: 'ClientRequest', command: request.command } : event;
    const result = node.step(copyOf(before), copyOf(plain));
    const [state, effects] = [result.state, normalizeEffects(result)];
    const others = effects.filter(({ type }) => type !== 'answer');
    const refusal = effects
      .filter((effect) => effect.type === 'answer')
      .find(({ applied, command }) => !applied && command === request?.command);
    // Once another node may have led, an equal command at the same index may be somebody else's. So the outcome stays unknown.
    const stillLeads = state.role === 'leader' && state.currentTerm === before.currentTerm;
    const waiting = stillLeads ? [...adapter.waiting, ...(refusal ? [] : taken)] : [];
    const { kept, answers } = afterApplying({ ...adapter, waiting }, state, effects);
    if (request && refusal) answers.push({ ...refusal, ...request });
    // The answers come last, so they wait for every write of this step.
    return { state: { ...state, adapter: kept }, effects: [...others, ...answers] };
  },
});

function requestIn(event: NodeEvent): Waiting['request'] | undefined {
  if (isMessage(event) || event.type !== 'ClientRequest') return undefined;
  const { type: _, read: __, ...request } = event;
  return request;
}

/** In grading, a node gets copies, so it passes even if it changes them. A Log cannot be changed. */
function copyOf<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || value instanceof Log) return value;
  // To copy each entry of a long log, too, would take much longer than the step.
  if (Array.isArray(value)) return value.slice() as Value;
  const copy = { ...value };
  for (const field in copy) copy[field] = copyOf(copy[field]);
  return copy;
}

/** Executes what a step has applied, and answers the requests that it belongs to. */
function afterApplying(before: Kept, state: NodeState, effects: readonly Effect[]) {
  const { lastIncludedIndex = 0 } = state.snapshot ?? {};
  const fromSnapshot = restored(before, state);
  const answers: Effect[] = [];
  let kept = before;
  const skipTo = (index: number) => {
    if (fromSnapshot === before || kept.applied > lastIncludedIndex) return;
    if (index > lastIncludedIndex) kept = { ...fromSnapshot, waiting: kept.waiting };
  };
  for (const effect of effects) {
    if (effect.type !== 'apply') continue;
    const { index, command } = effect;
    skipTo(index);
    const { store, result } = execute(kept.machine, command);
    const own = kept.waiting.find((each) => each.after < index && each.request.command === command);
    const waiting = kept.waiting.filter((each) => each !== own);
    kept = { ...kept, machine: store, applied: index, waiting };
    if (own) {
      answers.push({ type: 'answer', ...own.request, applied: true, leaderId: state.id, result });
    }
  }
  skipTo(Infinity);
  return { kept, answers };
}

/** A node that also has snapshots never applies the entries that one has replaced. */
const restored = (kept: Kept, { snapshot }: NodeState): Kept =>
  snapshot && snapshot.lastIncludedIndex > kept.applied
    ? { ...kept, machine: tableOf(snapshot.machine), applied: snapshot.lastIncludedIndex }
    : kept;

/** Without sessions, snapshots, and changes of members, the node would misread what our rules have written. */
function mustFit(state: NodeState, saved: Saved): void {
  const log = logOf(saved);
  const isMisread =
    log.lastIncludedIndex > logOf(state).lastIncludedIndex ||
    log.entriesFrom(1).some((entry) => clientOf(entry) ?? configurationOf(entry));
  if (isMisread) {
    throw new UsageError('Its disk is from a node with more than Figure 2. Choose another --data.');
  }
}
