// The base class for a student's node that the grader talks to in JSON: in the sandbox, directly in
// V8, or as a process. A subclass delivers the requests. This class limits the size of the answers,
// and caches them, because shrinking a failing run repeats most of its steps many times. In the
// sandbox and in V8, the answers come from the "guest", guest-runtime.ts, which wraps the node.
//
// `$private` is a field of the state in which a node may keep data that the grader doesn't judge.

import { GapError } from '../exercise/todo.ts';
import type {
  NodeEvent,
  NodeId,
  NodeState,
  RaftNode,
  Saved,
  StepResult,
} from '../node/contract.ts';
import { publicPart } from '../node/contract.ts';
import type { PlainLog } from '../node/log.ts';
import { Log } from '../node/log.ts';
import type { ByRule } from '../rules/by-rule.ts';
import { byRule } from '../rules/by-rule.ts';
import type { Fallback } from '../rules/fallback.ts';
import { fallbackOf } from '../rules/fallback.ts';
import type { ProgramCrash, SourceLocation } from './errors.ts';
import { ContractError, LimitError, formatOverLimit, ThrownError } from './errors.ts';
import type { AskForStandIn, StandInRequest, StepMode } from './guest-runtime.ts';

const limits = {
  answerCharacters: 300_000,
  answerCharactersInAll: 300_000_000,
  /**
   * A node may keep its history in `$private`. Each answer repeats it, so the sum grows with the
   * square of a run's length.
   */
  privateCharactersInAll: 1_500_000_000,
  answerLevels: 40,
  cachedCharacters: 20_000_000,
};

/** A node that breaks its contract shows it early, so only the first steps get extra checks. */
const carefulSteps = 200;

/** A request to start a node, or to take one step. */
export interface NodeRequest {
  readonly id: NodeId;
  /** The JSON of the node's state, or of the arguments of `init`. */
  readonly state: string;
  /** The JSON of the event. Empty if the node starts, and `{}` if the mode needs no event. */
  readonly event: string;
  /** The state as an object. The result reuses those of its fields that have not changed. */
  readonly before?: NodeState;
  /** Asks the guest for something other than an ordinary step, such as the list of rules. */
  readonly mode?: StepMode;
  /** Takes over for a rule that reaches a todo. */
  readonly fallback?: Fallback | undefined;
}

/** Formats a request as a line for a node that runs as a process (docs/protocol.md). */
export const encodeNodeRequest = ({ state, event }: NodeRequest): string =>
  event === '' ? `{"init":${state}}` : `{"step":{"state":${state},"event":${event}}}`;

export type NodeOutput = StepResult<NodeState>;

/** What an answer of guest-runtime.ts may contain instead of, or besides, a state and effects. */
interface GuestAnswerFields {
  /** The message of an error that the node threw. */
  readonly threw?: string;
  readonly stack?: string;
  /** The unwritten part of the exercise that the step has reached. */
  readonly gap?: string;
  /** How the node broke its contract, and the forbidden global that it used, if any. */
  readonly broken?: string;
  readonly refused?: string;
  readonly mutates?: true;
  /** This field and the next two answer the requests that have a matching StepMode. */
  readonly rules?: ByRule['rules'];
  readonly conditions?: ReturnType<ByRule['conditionsOf']>;
  readonly returned?: string;
}

export abstract class JsonNode implements RaftNode {
  /** Whether the node is an external program, which may be written in any language. */
  readonly isExternal: boolean = false;
  /**
   * Whether a step has modified its state or event. The node gets copies, so only it can tell us.
   */
  mutates = false;
  /** Where the program crashed while starting, if it did. */
  startCrashLocation: SourceLocation | undefined;
  /** The program's first crash, if it runs as a process. */
  crash: ProgramCrash | undefined;
  /** The first forbidden global that the node has used, such as `Date`. */
  refused: string | undefined;
  /** Whether a step has run into a limit on time. */
  wasTooSlow = false;
  /** Whether one of the node's processes was killed, as when the computer runs out of memory. */
  wasKilled = false;
  /** The total length of `$private` in all answers so far. */
  protected privateCharacters = 0;
  private publicCharacters = 0;
  /** The number of ordinary requests that were sent to guest-runtime.ts. */
  private guestSteps = 0;
  /** Maps each Log to the plain form in which the node wrote it, and expects it back. */
  private readonly writtenLogs = new WeakMap<object, PlainLog>();
  private readonly stateTexts = new WeakMap<object, string>();
  /** The result or the error of earlier requests, by their text. */
  private readonly answerCache = new Map<string, StepResult<NodeState> | Error>();
  private cachedCharacters = 0;

  init(id: NodeId, peers: readonly NodeId[], saved?: Saved): NodeState {
    return this.askWithCache({ id, state: JSON.stringify({ id, peers, saved }), event: '' }).state;
  }

  step(state: NodeState, event: NodeEvent): StepResult<NodeState> {
    return this.askWithCache(this.buildStepRequest(state, event));
  }

  /** Undefined unless the node is a list of rules. */
  byRule(): ByRule | undefined {
    // This request is about no node and no step, so all but its mode are placeholders.
    const { rules }: NodeOutput & GuestAnswerFields = this.ask({
      id: '',
      state: '{}',
      event: '{}',
      mode: { rules: true },
    });
    if (!rules) return rules;

    return {
      rules,
      stepBy: (ruleName, state, event) =>
        this.askWithCache({ ...this.buildStepRequest(state, event), mode: { stepBy: ruleName } }),
      conditionsOf: (ruleName, state, event) => {
        const request = {
          ...this.buildStepRequest(state, event),
          mode: { conditionsOf: ruleName },
        };
        const { conditions = [] }: NodeOutput & GuestAnswerFields = this.ask(request);
        return conditions;
      },
    };
  }

  /**
   * Calls a function that the program exports with a state, and returns the result as text, or
   * undefined if there is no such function. Throws if the function throws.
   */
  callExport(name: string, state: NodeState): string | undefined {
    const request = { id: state.id, state: this.textOf(state), event: '{}', mode: { call: name } };
    const { returned }: NodeOutput & GuestAnswerFields = this.ask(request);
    return returned;
  }

  /** The line that a program gets for this step (docs/protocol.md). */
  formatStepRequest(state: NodeState, event: NodeEvent): string {
    return encodeNodeRequest(this.buildStepRequest(state, event));
  }

  /** Forces the program to really take the next step. */
  clearAnswerCache(): void {
    this.answerCache.clear();
    this.cachedCharacters = 0;
  }

  /** How much the node has used of its limits on all steps together: 0 at first, 1 at a limit. */
  shareUsed(): number {
    return Math.max(
      this.publicCharacters / limits.answerCharactersInAll,
      this.privateCharacters / limits.privateCharactersInAll,
    );
  }

  /** Whether the next step is among the first ones, which are checked more closely. */
  get isCareful(): boolean {
    return this.guestSteps < carefulSteps;
  }

  /**
   * The judge takes whatever a step throws for the node's mistake. So call this before a result is
   * used: it throws if the node has failed while the disk was full.
   */
  throwIfDiskWasFull(): void {}

  /** Ends the processes that the node runs in, if it has any. */
  stop(): void {}

  /** Sends a request to the program, bypassing the cache. Throws if there is no answer. */
  protected abstract ask(request: NodeRequest): NodeOutput;

  /** Parses an answer, and throws if it exceeds a limit or could harm the grader. */
  protected parse(text: string): unknown {
    // The whole text counts as public at first. Once it is parsed, its `$private` part is moved.
    this.publicCharacters += text.length;
    if (text.length > limits.answerCharacters) {
      throw new LimitError(
        `the node's state and effects are too large: ${formatOverLimit(limits.answerCharacters, 'characters')} of JSON in one answer`,
      );
    }
    if (this.publicCharacters > limits.answerCharactersInAll) {
      throw new LimitError(
        `the node's states are too large: ${formatOverLimit(limits.answerCharactersInAll, 'characters')} of JSON across all answers`,
        { isFinal: true },
      );
    }

    if (mayContainProtoKey(text)) {
      throw new Error('the field name `__proto__` is not allowed');
    }

    const value: unknown = JSON.parse(text);
    // A short answer cannot be nested so deeply that it does harm.
    if (text.length > 4000 && isDeeperThan(limits.answerLevels, value)) {
      throw new LimitError(
        `the node's state and effects are nested too deeply: ${formatOverLimit(limits.answerLevels, 'levels')}`,
      );
    }

    this.countPrivateCharacters(value, text.length);
    return value;
  }

  /** Counts an answer's `$private` toward its own limit, instead of the limit on all answers. */
  private countPrivateCharacters(answer: unknown, characters: number): void {
    if (!hasPrivate(answer)) return;

    const publicLength = JSON.stringify({ ...answer, state: publicPart(answer.state) }).length;
    const privateLength = characters - publicLength;
    this.publicCharacters -= privateLength;
    this.privateCharacters += privateLength;

    if (this.privateCharacters > limits.privateCharactersInAll) {
      throw new LimitError(
        `the node's $private field is too large: ${formatOverLimit(limits.privateCharactersInAll, 'characters')} of JSON across all answers`,
        { isFinal: true },
      );
    }
  }

  /**
   * Formats a request for guest-runtime.ts, and counts it unless it has a mode. The first requests
   * are marked as careful, so that the guest checks for mutations and for data that isn't plain.
   */
  protected formatGuestRequest({ state, event, mode }: NodeRequest): string {
    if (mode) return `${state}\n${event}\n${JSON.stringify(mode)}`;

    const isCareful = this.guestSteps < carefulSteps;
    this.guestSteps += 1;
    return isCareful ? `${state}\n${event}\n{"careful":true}` : `${state}\n${event}`;
  }

  /** Parses an answer of guest-runtime.ts, and throws the error that it reports, if any. */
  protected parseGuestAnswer(
    text: string,
    findLocations?: (stack: string) => readonly SourceLocation[],
  ): NodeOutput {
    const {
      threw,
      stack = '',
      gap,
      broken,
      refused,
      mutates,
      ...answer
    } = this.parse(text) as NodeOutput & GuestAnswerFields;

    if (gap !== undefined) throw new GapError(gap);
    this.refused ??= refused;
    if (broken !== undefined) throw new ContractError(broken);
    if (threw !== undefined) throw new ThrownError(threw, findLocations?.(stack) ?? []);

    if (mutates) this.mutates = true;
    return answer;
  }

  /** Lets the guest call a fallback, which runs out here. */
  protected serveFallback(fallback: Fallback): AskForStandIn {
    return (request) => {
      const { gap, rule, state, event } = this.parse(request) as StandInRequest;
      try {
        return JSON.stringify(fallback(new GapError(gap), rule, state, event));
      } catch (error) {
        if (error instanceof GapError) return '';
        throw error;
      }
    };
  }

  private buildStepRequest(before: NodeState, event: NodeEvent): NodeRequest {
    const state = this.textOf(before);
    return {
      id: before.id,
      state,
      event: JSON.stringify(event),
      before,
      fallback: fallbackOf(event),
    };
  }

  private askWithCache(request: NodeRequest): StepResult<NodeState> {
    const { state, event, mode, fallback } = request;
    const key = `${state}\n${event}${mode ? JSON.stringify(mode) : ''}`;
    // An answer also depends on the fallback, which is not part of the key.
    const cached = fallback ? undefined : this.answerCache.get(key);
    const result = cached ?? this.askOrCatch(request);
    if (!cached && !fallback) this.addToCache(key, result);

    if (result instanceof Error) throw result;
    return result;
  }

  private askOrCatch(request: NodeRequest): StepResult<NodeState> | Error {
    try {
      const { state, ...result } = this.ask(request);
      return { ...result, state: this.reuseUnchangedFields(state, request) };
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    }
  }

  private addToCache(key: string, result: StepResult<NodeState> | Error): void {
    // The result is about as long as the request, so an entry counts twice its key.
    this.cachedCharacters += 2 * key.length;
    if (this.cachedCharacters > limits.cachedCharacters) this.clearAnswerCache();
    this.answerCache.set(key, result);
  }

  /**
   * Parsing JSON makes every object new. This puts back the old object for each field that has not
   * changed, and returns the old state itself if no field has. A changed log becomes a Log.
   */
  private reuseUnchangedFields(state: NodeState, { before }: NodeRequest): NodeState {
    if (!isObject(state)) return state;

    // Go writes an empty list as null, and a single node has no peers.
    const after = { ...state, ...(Object.is(state.peers, null) && { peers: [] }) };

    // With the same number of fields, the state is unchanged unless the loop finds a difference.
    let isUnchanged =
      before !== undefined && Object.keys(before).length === Object.keys(after).length;
    for (const field of Object.keys(after)) {
      const value: unknown = Reflect.get(after, field);
      const oldValue: unknown = before && Reflect.get(before, field);
      if (value === oldValue) continue;

      // An old log is compared in the form in which the node wrote it.
      if (isObject(oldValue) && isSameJson(value, this.writtenLogs.get(oldValue) ?? oldValue)) {
        Reflect.set(after, field, oldValue);
        continue;
      }

      isUnchanged = false;
      if (field === 'log' && isLog(value)) {
        after.log = Log.of(value);
        this.writtenLogs.set(after.log, value);
      }
    }
    return before && isUnchanged ? before : after;
  }

  /** The JSON of a state, as the node wrote it. */
  protected textOf(state: NodeState): string {
    const log = state.log && this.writtenLogs.get(state.log);
    const text = this.stateTexts.get(state) ?? JSON.stringify(log ? { ...state, log } : state);
    this.stateTexts.set(state, text);
    return text;
  }
}

/**
 * JSON may spell the letters of `__proto__` as escapes, such as `\u005f` for `_`, so any escape of
 * `_`, `o`, `p`, `r`, or `t` counts. `includes` spares most answers the regular expression.
 */
function mayContainProtoKey(text: string): boolean {
  if (text.includes('"__proto__"')) return true;
  return text.includes('\\u00') && /\\u00(5f|6f|7[024])/i.test(text);
}

/** Whether two values have the same JSON. A node may rely on the order of its fields. */
function isSameJson(one: unknown, other: unknown): boolean {
  if (!isObject(one) || !isObject(other)) return one === other;
  const fields = Object.keys(one);
  const otherFields = Object.keys(other);
  return (
    Array.isArray(one) === Array.isArray(other) &&
    fields.length === otherFields.length &&
    fields.every(
      (field, position) =>
        field === otherFields[position] &&
        isSameJson(Reflect.get(one, field), Reflect.get(other, field)),
    )
  );
}

export const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null;

const hasPrivate = (answer: unknown): answer is Pick<NodeOutput, 'state'> =>
  isObject(answer) && 'state' in answer && isObject(answer.state) && '$private' in answer.state;

/** A malformed log is not converted to a Log, so that the grader can say what is wrong with it. */
function isLog(log: unknown): log is PlainLog {
  const isCompacted = isObject(log) && 'lastIncludedIndex' in log && 'entries' in log;
  const entries = isCompacted ? (log.entries ?? []) : log;
  return Array.isArray(entries) && entries.every(isObject);
}

const isDeeperThan = (levels: number, value: unknown): boolean =>
  isObject(value) &&
  (levels === 0 || Object.values(value).some((inner) => isDeeperThan(levels - 1, inner)));

/**
 * Gives access to a node's rules one by one, even in a sandbox. Returns undefined if the node isn't
 * a list of rules.
 */
export const getSubmittedRules = (node: RaftNode): ByRule | undefined =>
  node instanceof JsonNode ? node.byRule() : byRule(node);
