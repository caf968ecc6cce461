// The names that every node of a chapter must use, because properties read them. A node that uses other names, or returns
// something that is no state or effect, gets one sentence that says what to change.

import { closest, distance } from 'fastest-levenshtein';
import { normalizeEffects } from '../../meaning/fields.ts';
import { isPreVote } from '../../meaning/messages.ts';
import { isRecord } from '../../node/canonical.ts';
import { GapError } from '../../exercise/todo.ts';
import type { Effect, Message, NodeId, NodeState, RaftNode } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import { ContractError, LimitError } from '../sandbox/errors.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import { FirstIndexValidator } from './first-index.ts';
import { MissingFieldDetector } from './missing-fields.ts';
import { isStringArray, previewValue, ShapeValidator } from './shapes.ts';

/** The state fields without which a node can't be judged, if the chapter's own node has them. */
const requiredFields: readonly string[] = [
  'role',
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
];

/** The fields that the nodes of a chapter have in common, if its own node has them. A node may add others. */
const contractFields = [
  'currentTerm',
  'role',
  'votedFor',
  'log',
  'matchIndex',
  'nextIndex',
  'commitIndex',
  'lastApplied',
  'snapshot',
  'configuration',
] as const satisfies readonly (keyof NodeState)[];

/** Fields that only leaders use. Other roles may keep any values there (Fig. 2, Volatile state on leaders). */
export const leaderOnlyFields: readonly string[] = ['matchIndex', 'nextIndex'];

/** The fields of messages that properties read. */
const messageFields: Readonly<Record<string, 'number' | 'boolean'>> = {
  term: 'number',
  voteGranted: 'boolean',
  success: 'boolean',
};

const roles: readonly unknown[] = ['follower', 'pre-candidate', 'candidate', 'leader'];
const timers: readonly unknown[] = ['election', 'heartbeat', 'contact'];

/** Wraps a node, validates every state and effect that it returns, and records why it can't be judged. */
export class ValidatingNode implements RaftNode {
  /** The node's first violation of the contract, as a sentence that says what to change. */
  broken: string | undefined;
  /** The rule of the first `todo` that the node reached. */
  gap: string | undefined;
  /** The latest limit of time, memory, or size that the node exceeded. */
  limit: LimitError | undefined;
  /** The message of every LimitError so far, because a run keeps only an error's message. */
  readonly limitMessages = new Set<string>();
  private readonly node: RaftNode;
  private readonly chapter: Chapter;
  private readonly expected: object;
  private readonly shapes: ShapeValidator;
  private readonly missingFields: MissingFieldDetector;
  private readonly firstIndex = new FirstIndexValidator();
  private readonly nodeIds = new Set<NodeId>();
  /** The types of the messages that the nodes have sent. */
  private readonly sent = new Set<string>();

  constructor(node: RaftNode, chapter: Chapter) {
    this.node = node;
    this.chapter = chapter;
    this.expected = chapter.node.init('A', ['B', 'C']);
    this.shapes = new ShapeValidator(this.expected);
    this.missingFields = new MissingFieldDetector(chapter.rubric.abilities);
  }

  init(...args: Parameters<RaftNode['init']>): NodeState {
    const [id, peers, saved] = args;
    for (const name of [id, ...peers]) this.nodeIds.add(name);
    const state = this.recordErrors(() => this.node.init(...args));
    this.checkState(state, id, 'init');
    const misshapen = this.shapes.checkState(state);
    const miscounted = saved ? undefined : this.firstIndex.checkInitialState(state);
    // In chapters without a log, it doesn't matter whether a node counts entries from 0 or 1.
    if (misshapen || 'log' in this.expected) this.failIfAdvised(miscounted ?? misshapen);
    return state;
  }

  step(...[before, event]: Parameters<RaftNode['step']>): ReturnType<RaftNode['step']> {
    const result = this.recordErrors(() => this.node.step(before, event));
    if (!isRecord(result)) this.fail('step must return { state, effects }');
    const { state } = result;
    const effects = normalizeEffects(result);
    if (state !== before) {
      this.checkState(state, before.id, 'step');
      this.failIfAdvised(this.shapes.checkState(state, before));
    }
    if (!isList(effects)) this.fail('step must return { state, effects }');
    for (const effect of effects) {
      this.checkEffect(effect, before.id);
      if (effect.type === 'persist' || 'log' in this.expected) {
        this.failIfAdvised(this.firstIndex.checkEffect(effect, state));
      }
    }
    this.missingFields.recordStep(before, event, { state, effects: result.effects ?? [] });
    return result;
  }

  /**
   * Call after all runs. Sets `broken` if a failed node lacks a field, or if a message type seems misnamed: the node sent
   * an unknown type, such as `VoteRequest`, and never an expected one. Extra types alone are fine.
   */
  checkNamesAfterRuns(hasFailed: boolean): void {
    if (hasFailed) this.broken ??= this.missingFields.advice;
    const { node, rubric } = this.chapter;
    const own = [...this.sent].find(
      (type) => !node.rules.some(({ on }) => on === type) && !(type in rubric.messages),
    );
    const missing = Object.keys(rubric.messages).filter((type) => !this.sent.has(type));
    if (own === undefined || missing.length === 0) return;
    this.broken ??= `there is no message ${previewValue(own)}; the nearest name is ${closest(own, missing)}`;
  }

  /** Whether the runs so far have shown no breach, no `todo`, no exceeded limit, and no field that seems to be lacking. */
  get isFaultless(): boolean {
    return (this.broken ?? this.gap ?? this.limit ?? this.missingFields.advice) === undefined;
  }

  /** Whether the nodes have sent every message whose name is fixed. */
  get hasSentAll(): boolean {
    return Object.keys(this.chapter.rubric.messages).every((type) => this.sent.has(type));
  }

  private recordErrors<T>(call: () => T): T {
    try {
      return call();
    } catch (error) {
      if (error instanceof ContractError) this.fail(error.message);
      if (error instanceof GapError) this.gap ??= error.gap;
      if (error instanceof LimitError) {
        // A node rethrows cached errors, which must not replace the limit that stopped it for good.
        if (!this.limit?.isFinal) this.limit = error;
        this.limitMessages.add(error.message);
      }
      throw error;
    }
  }

  private fail(message: string): never {
    this.broken ??= message;
    throw new Error(message);
  }

  private failIfAdvised(advice: string | undefined): void {
    if (advice !== undefined) this.fail(advice);
  }

  private checkState(state: NodeState, id: NodeId, from: 'init' | 'step'): void {
    if (!isRecord(state)) this.fail(`a state must be an object, not ${previewValue(state)}`);
    for (const field of contractFields) {
      if (field in state || !(field in this.expected) || leaderOnlyFields.includes(field)) continue;
      const others = Object.keys(publicPart(state)).filter((name) => !(name in this.expected));
      const similar = similarTo(field, others);
      if (similar !== undefined) this.fail(`rename the field ${similar} of the state to ${field}`);
      // Some JSON libraries, such as Gson, leave out a field that is null.
      const even = field === 'votedFor' ? ', even if it is null' : '';
      if (requiredFields.includes(field)) this.fail(`the state needs the field ${field}${even}`);
    }
    const { role, peers } = state;
    if (state.id !== id) {
      this.fail(
        from === 'init'
          ? `init(id, peers, saved) must return a state whose id is ${previewValue(id)}, not ${previewValue(state.id)}`
          : `the state of ${id} must keep its id, not change it to ${previewValue(state.id)}`,
      );
    }
    if (!roles.includes(role)) {
      this.fail(`role must be one of ${roles.join(', ')}, not ${previewValue(role)}`);
    }
    if (!isStringArray(peers)) {
      this.fail(`peers must be a list of names, not ${previewValue(peers)}`);
    }
    for (const field of ['currentTerm', 'commitIndex', 'lastApplied'] as const) {
      if (state[field] !== undefined && !Number.isSafeInteger(state[field])) {
        this.fail(`${field} must be a whole number, not ${previewValue(state[field])}`);
      }
    }
  }

  private checkEffect(effect: Effect, id: NodeId): void {
    if (!isRecord(effect as unknown)) {
      this.fail(`an effect must be an object, not ${previewValue(effect)}`);
    }
    switch (effect.type) {
      case 'send':
        return this.checkMessage(effect.message, id);
      case 'restartTimer':
      case 'stopTimer':
        if (!timers.includes(effect.timer)) {
          this.fail(`there is no timer ${previewValue(effect.timer)}`);
        }
        return;
      case 'persist':
        if (!isRecord(effect.fields)) this.fail('persist needs the fields to write');
        return this.failIfAdvised(this.shapes.checkWrite(effect.fields));
      case 'apply':
        if (!Number.isSafeInteger(effect.index)) {
          this.fail(`the index of apply must be a whole number, not ${previewValue(effect.index)}`);
        }
        if (typeof effect.command !== 'string') {
          this.fail(
            `the command of apply must be a string, such as "no-op", not ${previewValue(effect.command)}`,
          );
        }
        return;
      case 'answer':
        if (typeof effect.command !== 'string' || typeof effect.applied !== 'boolean') {
          this.fail('answer needs a command, and whether it was applied');
        }
        return;
      default:
        this.fail(`there is no effect ${previewValue(fieldOf(effect, 'type'))}`);
    }
  }

  private checkMessage(message: Message, id: NodeId): void {
    if (!isRecord(message)) this.fail('send needs a message');
    const { type, from, to } = message;
    if (typeof type !== 'string') this.fail(`a message needs a type, not ${previewValue(type)}`);
    this.sent.add(type);
    if (from !== id) this.fail(`a message from ${id} must say so, not ${previewValue(from)}`);
    if (!this.nodeIds.has(to)) {
      this.fail(`there is no node ${previewValue(to)} to send a message to`);
    }
    // PreVote may also be a flag of RequestVote.
    const { messages } = this.chapter.rubric;
    const fields = Object.hasOwn(messages, type) ? messages[type] : undefined;
    if (!fields || (isPreVote(message) && 'preVote' in message)) return;
    for (const [field, kind] of Object.entries(messageFields)) {
      if (!fields.includes(field)) continue;
      const value = fieldOf(message, field);
      if (value !== undefined && typeof value !== kind) {
        this.fail(`${field} of ${type} must be a ${kind}, not ${previewValue(value)}`);
      }
      if (value !== undefined) continue;
      const others = Object.keys(message).filter(
        (name) => !fields.includes(name) && typeof fieldOf(message, name) === kind,
      );
      if (others.length === 0) continue;
      const unknown = others.filter((name) => !/^(last|prev)Log|^leaderCommit$/.test(name));
      const other = unknown.length === 1 ? unknown[0] : similarTo(field, unknown);
      if (other === undefined) this.fail(`${type} needs the field ${field}`);
      this.fail(`rename the field ${other} of ${type} to ${field}`);
    }
  }
}

const fieldOf = (value: object, name: string): unknown => Reflect.get(value, name);

/** The closest of `others`, if it probably means `name`, as `voted_for` means `votedFor`. */
function similarTo(name: string, others: readonly string[]): string | undefined {
  if (others.length === 0) return undefined;
  const normalize = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  const nearest = closest(name, others);
  const wanted = normalize(name);
  const found = normalize(nearest);
  const isSimilar =
    found !== '' &&
    (wanted.includes(found) || found.includes(wanted) || distance(wanted, found) <= 3);
  return isSimilar ? nearest : undefined;
}

const isList = (value: unknown): boolean => Array.isArray(value);
