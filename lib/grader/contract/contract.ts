// The grader's checks read a node's state and messages by name, so a student's node must use the
// names and shapes of the chapter's reference node. That is the contract. A node that breaks it
// would be misread and fail for confusing reasons, so it gets one sentence of advice instead, such
// as "rename the field voted_for of the state to votedFor".

import { closest, distance } from 'fastest-levenshtein';
import { normalizeEffects } from '../../node-readers/fields.ts';
import { isPreVote } from '../../node-readers/messages.ts';
import { isRecord } from '../../node/canonical.ts';
import { GapError } from '../../exercise/todo.ts';
import type {
  Effect,
  Message,
  NodeEvent,
  NodeId,
  NodeState,
  RaftNode,
  StepResult,
} from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import { ContractError, LimitError } from '../../student-code/errors.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import { FirstIndexValidator } from './first-index.ts';
import { MissingFieldDetector } from './missing-fields.ts';
import { isStringArray, previewValue, ShapeValidator } from './shapes.ts';

/** A node can't be judged without these state fields, if the reference node has them. */
const requiredFields: readonly string[] = [
  'role',
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'lastApplied',
];

/**
 * The state fields whose names are fixed, if the reference node has them. A node may leave out
 * those that are not required, but is asked to rename a field with a similar name (except for
 * `leaderOnlyFields`). It may add other fields.
 */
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

/**
 * Fields that only leaders use. Other roles may keep any values there (Fig. 2, Volatile state on
 * leaders).
 */
export const leaderOnlyFields: readonly string[] = ['matchIndex', 'nextIndex'];

/** The types of the message fields that checks read. */
const messageFields: Readonly<Record<string, 'number' | 'boolean'>> = {
  term: 'number',
  voteGranted: 'boolean',
  success: 'boolean',
};

const roles: readonly unknown[] = ['follower', 'pre-candidate', 'candidate', 'leader'];
const timers: readonly unknown[] = ['election', 'heartbeat', 'contact'];

/**
 * Wraps a node, validates every state and effect that it returns, and records why it can't be
 * judged.
 */
export class ValidatingNode implements RaftNode {
  /** The node's first violation of the contract, as a sentence that says what to change. */
  broken: string | undefined;
  /** Whether the node's sandbox or process has reported a breach. A process then stops for good. */
  hasContractError = false;
  /** The name of the first unwritten rule (a `todo` in an exercise) that the node reached. */
  gap: string | undefined;
  /** The latest limit of time, memory, or size that the node exceeded. */
  limit: LimitError | undefined;
  /** Every LimitError so far by its message, because a run keeps only an error's message. */
  readonly limitsByMessage = new Map<string, LimitError>();

  private readonly node: RaftNode;
  private readonly chapter: Chapter;
  /** An initial state of the reference node, which shows the fields that the chapter uses. */
  private readonly referenceState: object;
  private readonly shapes: ShapeValidator;
  private readonly missingFields: MissingFieldDetector;
  private readonly firstIndex = new FirstIndexValidator();
  private readonly nodeIds = new Set<NodeId>();
  private readonly sentTypes = new Set<string>();

  constructor(node: RaftNode, chapter: Chapter) {
    this.node = node;
    this.chapter = chapter;
    this.referenceState = chapter.node.init('A', ['B', 'C']);
    this.shapes = new ShapeValidator(this.referenceState);
    this.missingFields = new MissingFieldDetector(chapter.rubric.abilities);
  }

  init(...args: Parameters<RaftNode['init']>): NodeState {
    // The names are noted first, so that they are known even if `init` throws.
    this.addNodeIds(args);
    const state = this.recordErrors(() => this.node.init(...args));
    this.validateInit(args, state);
    return state;
  }

  step(before: NodeState, event: NodeEvent): StepResult<NodeState> {
    const result = this.recordErrors(() => this.node.step(before, event));
    this.validateStep(before, event, result);
    return result;
  }

  /** Throws if the state that `init` has returned for these arguments breaks the contract. */
  validateInit(args: Parameters<RaftNode['init']>, state: NodeState): void {
    const [id, , saved] = args;
    this.addNodeIds(args);
    this.checkState(state, id, 'init');

    const shapeAdvice = this.shapes.checkState(state);
    // Only a fresh log, and not a log from the disk, shows how the node numbers its entries.
    const indexAdvice = saved ? undefined : this.firstIndex.checkInitialState(state);

    // A dummy first entry may be why the state is malformed, so that advice comes first.
    if (shapeAdvice) this.fail(indexAdvice ?? shapeAdvice);
    // Otherwise, the numbering matters only in chapters that have a log.
    if ('log' in this.referenceState) this.failIfAdvised(indexAdvice);
  }

  /** Throws if the result that `step` has returned breaks the contract. */
  validateStep(before: NodeState, event: NodeEvent, result: StepResult<NodeState>): void {
    if (!isRecord(result)) this.fail('`step` must return `{ state, effects }`');

    const { state } = result;
    const effects = normalizeEffects(result);
    if (state !== before) {
      this.checkState(state, before.id, 'step');
      this.failIfAdvised(this.shapes.checkState(state, before));
    }

    if (!isList(effects)) {
      this.fail('`step` must return `{ state, effects }`, where `effects` is an array');
    }
    for (const effect of effects) {
      this.checkEffect(effect, before.id);
      // Without a log in the chapter, the numbering of entries matters only in a write to disk.
      if (effect.type === 'persist' || 'log' in this.referenceState) {
        this.failIfAdvised(this.firstIndex.checkEffect(effect, state));
      }
    }

    this.missingFields.recordStep(before, event, { state, effects: result.effects ?? [] });
  }

  /**
   * Call this after all runs. It sets `broken` if a node that failed lacks a field, or if a message
   * type seems misnamed: the node sent an unknown type, such as `VoteRequest`, and one of the
   * expected types was never sent. Extra types alone are fine.
   */
  checkNamesAfterRuns(hasFailed: boolean): void {
    if (hasFailed) this.broken ??= this.missingFields.advice;

    const { node, rubric } = this.chapter;
    const isKnownType = (type: string) =>
      node.rules.some(({ on }) => on === type) || type in rubric.messages;
    const unknownType = [...this.sentTypes].find((type) => !isKnownType(type));
    const unsentTypes = Object.keys(rubric.messages).filter((type) => !this.sentTypes.has(type));
    if (unknownType === undefined || unsentTypes.length === 0) return;

    const nearest = closest(unknownType, unsentTypes);
    this.broken ??= `the message type ${previewValue(unknownType)} is unknown; you might mean ${nearest}`;
  }

  /**
   * Whether the node has so far kept the contract and its limits, reached no `todo`, and does not
   * seem to lack a field.
   */
  get isFaultless(): boolean {
    const firstFault = this.broken ?? this.gap ?? this.limit ?? this.missingFields.advice;
    return firstFault === undefined;
  }

  /** Whether every message type that the chapter prescribes has been sent. */
  get hasSentAll(): boolean {
    return Object.keys(this.chapter.rubric.messages).every((type) => this.sentTypes.has(type));
  }

  private addNodeIds([id, peers]: Parameters<RaftNode['init']>): void {
    for (const name of [id, ...peers]) this.nodeIds.add(name);
  }

  private recordErrors<T>(call: () => T): T {
    try {
      return call();
    } catch (error) {
      if (error instanceof ContractError) {
        this.hasContractError = true;
        this.fail(error.message);
      }
      if (error instanceof GapError) this.gap ??= error.gap;
      if (error instanceof LimitError) {
        // A node rethrows cached errors, which must not replace a final limit: the limit that
        // stopped the node for good.
        if (!this.limit?.isFinal) this.limit = error;
        this.limitsByMessage.set(error.message, error);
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

  private checkState(state: NodeState, id: NodeId, returnedBy: 'init' | 'step'): void {
    if (!isRecord(state)) this.fail(`a state must be an object, not ${previewValue(state)}`);
    this.checkFieldNames(state);

    const { role, peers } = state;
    if (state.id !== id) {
      this.fail(
        returnedBy === 'init'
          ? `\`init(id, peers, saved)\` must return a state whose \`id\` is ${previewValue(id)}, not ${previewValue(state.id)}`
          : `node ${id} changed its \`id\` to ${previewValue(state.id)}, but the ID must never change`,
      );
    }
    if (!roles.includes(role)) {
      this.fail(`\`role\` must be one of ${roles.join(', ')}, not ${previewValue(role)}`);
    }
    if (!isStringArray(peers)) {
      this.fail(`\`peers\` must be an array of node names, not ${previewValue(peers)}`);
    }
    for (const field of ['currentTerm', 'commitIndex', 'lastApplied'] as const) {
      if (state[field] !== undefined && !Number.isSafeInteger(state[field])) {
        this.fail(`\`${field}\` must be an integer, not ${previewValue(state[field])}`);
      }
    }
  }

  private checkFieldNames(state: NodeState): void {
    for (const field of contractFields) {
      if (field in state) continue;
      if (!(field in this.referenceState) || leaderOnlyFields.includes(field)) continue;

      const extraFields = Object.keys(publicPart(state)).filter(
        (name) => !(name in this.referenceState),
      );
      const similar = findSimilarName(field, extraFields);
      if (similar !== undefined) {
        this.fail(`the state has no field \`${field}\`; rename \`${similar}\` to \`${field}\``);
      }

      // Some JSON libraries, such as Gson, leave out a field that is null.
      const nullHint = field === 'votedFor' ? ', even if it is null' : '';
      if (requiredFields.includes(field)) {
        this.fail(`the state needs the field \`${field}\`${nullHint}`);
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
          this.fail(
            `the timer ${previewValue(effect.timer)} is unknown; the timers are ${timers.join(', ')}`,
          );
        }
        return;
      case 'persist':
        if (!isRecord(effect.fields)) {
          this.fail('a `persist` effect needs `fields`, an object with the values to write');
        }
        return this.failIfAdvised(this.shapes.checkWrite(effect.fields));
      case 'apply':
        if (!Number.isSafeInteger(effect.index)) {
          this.fail(
            `the \`index\` of an \`apply\` effect must be an integer, not ${previewValue(effect.index)}`,
          );
        }
        if (typeof effect.command !== 'string') {
          this.fail(
            `the \`command\` of an \`apply\` effect must be a string, such as "no-op", not ${previewValue(effect.command)}`,
          );
        }
        return;
      case 'answer':
        if (typeof effect.command !== 'string' || typeof effect.applied !== 'boolean') {
          this.fail('an `answer` effect needs `command` (a string) and `applied` (a boolean)');
        }
        return;
      default:
        this.fail(`the effect type ${previewValue(fieldOf(effect, 'type'))} is unknown`);
    }
  }

  private checkMessage(message: Message, id: NodeId): void {
    if (!isRecord(message)) {
      this.fail('a `send` effect needs the field `message`, which must be an object');
    }

    const { type, from, to } = message;
    if (typeof type !== 'string') {
      this.fail(`the \`type\` of a message must be a string, not ${previewValue(type)}`);
    }
    this.sentTypes.add(type);
    if (from !== id) {
      this.fail(
        `in a message that node ${id} sends, \`from\` must be ${previewValue(id)}, not ${previewValue(from)}`,
      );
    }
    if (!this.nodeIds.has(to)) {
      this.fail(`a message is addressed to ${previewValue(to)}, but there is no such node`);
    }

    const { messages } = this.chapter.rubric;
    const expectedFields = Object.hasOwn(messages, type) ? messages[type] : undefined;
    if (!expectedFields) return;
    // A design may send a pre-vote as a RequestVote with a flag. Its fields are not prescribed.
    if (isPreVote(message) && 'preVote' in message) return;

    this.checkMessageFields(message, expectedFields);
  }

  private checkMessageFields(message: Message, expectedFields: readonly string[]): void {
    for (const [field, valueType] of Object.entries(messageFields)) {
      if (!expectedFields.includes(field)) continue;

      const value = fieldOf(message, field);
      if (value === undefined) {
        this.failIfAdvised(adviseOnAbsentField(message, field, valueType, expectedFields));
      } else if (typeof value !== valueType) {
        this.fail(
          `the field \`${field}\` of ${message.type} must be a ${valueType}, not ${previewValue(value)}`,
        );
      }
    }
  }
}

/** Matches the other numbers of Figure 2's messages, such as lastLogTerm and prevLogIndex. */
const logFieldPattern = /^(last|prev)Log|^leaderCommit$/;

/**
 * A message may omit a field, as Go's `omitempty` does with 0 and false. But if it has an
 * unexpected field of the same type, the field was probably misnamed or forgotten.
 */
function adviseOnAbsentField(
  message: Message,
  field: string,
  valueType: string,
  expectedFields: readonly string[],
): string | undefined {
  const extraFields = Object.keys(message).filter(
    (name) => !expectedFields.includes(name) && typeof fieldOf(message, name) === valueType,
  );
  if (extraFields.length === 0) return undefined;

  // A field that Figure 2 has for another purpose is no misnaming. If just one other field is left,
  // it is taken to be the absent field, however different its name.
  const candidates = extraFields.filter((name) => !logFieldPattern.test(name));
  const misnamed = candidates.length === 1 ? candidates[0] : findSimilarName(field, candidates);
  if (misnamed === undefined) return `${message.type} needs the field \`${field}\``;
  return `${message.type} has no field \`${field}\`; rename \`${misnamed}\` to \`${field}\``;
}

const fieldOf = (value: object, name: string): unknown => Reflect.get(value, name);

/** Returns the closest candidate, if it probably means `name`, as `voted_for` means `votedFor`. */
function findSimilarName(name: string, candidates: readonly string[]): string | undefined {
  if (candidates.length === 0) return undefined;

  const normalize = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  const nearest = closest(name, candidates);
  const wanted = normalize(name);
  const actual = normalize(nearest);
  if (actual === '') return undefined;

  const isSimilar =
    wanted.includes(actual) || actual.includes(wanted) || distance(wanted, actual) <= 3;
  return isSimilar ? nearest : undefined;
}

/** Unlike `Array.isArray`, this does not narrow a readonly array to `any[]`. */
const isList = (value: unknown): boolean => Array.isArray(value);
