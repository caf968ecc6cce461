// Runs inside the sandbox, bundled with the student's code. The grader (the host) exchanges only
// strings with the sandbox, so this file parses each request, calls the student's node, and returns
// the result or the error as JSON. json-node.ts is the host's side of this exchange.

import { GapError } from '../exercise/todo.ts';
import type {
  NodeEvent,
  NodeId,
  NodeState,
  RaftNode,
  Saved,
  StepResult,
} from '../node/contract.ts';
import { nodeIn } from '../node/exports.ts';
import { Log } from '../node/log.ts';
import { byRule } from '../rules/by-rule.ts';
import type { Fallback } from '../rules/fallback.ts';
import { withFallback } from '../rules/fallback.ts';

/** What the host wants, if not an ordinary step. */
export type StepMode =
  /** A step that also checks for mutations and non-JSON data. `stack` adds an error's stack. */
  | { readonly careful: true; readonly stack?: true }
  /** The list of the node's rules. */
  | { readonly rules: true }
  /** A step by the named rule alone. */
  | { readonly stepBy: string }
  /** The named rule's conditions for this state and event. */
  | { readonly conditionsOf: string }
  /** A call of the named export, with the state as its argument. */
  | { readonly call: string };

/** A rule that has reached the todo named `gap`, and what that rule was given. */
export interface StandInRequest {
  readonly gap: string;
  readonly rule: string;
  readonly state: NodeState;
  readonly event: NodeEvent;
}

/**
 * The host's side of a fallback. It takes a StandInRequest as JSON, and returns the JSON of what
 * happens in place of the rule, or '' if nothing stands in for it.
 */
export type AskForStandIn = (request: string) => string;

/**
 * Answers a request, which has up to three lines of JSON: the state, the event, and an optional
 * StepMode. To start a node, the first line is an InitArguments, and the second is empty.
 */
export interface JsonStepFunction {
  (request: string, askForStandIn?: AskForStandIn): string;
  /** The node itself, for a host that trusts the program and wants to skip the JSON. */
  readonly node: RaftNode;
  readonly parseState: (text: string) => NodeState;
}

interface InitArguments {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly saved?: Saved;
}

/** Takes the exports of the student's module, and returns the function that the host calls. */
export function inside(submission: unknown): JsonStepFunction {
  const node = nodeIn(submission);
  // Any cluster will do, since we only look at the class of the initial log.
  const usesLogClass = startsWithLogClass(() => node.init('A', ['B', 'C']));

  const init = (text: string) => {
    const { id, peers, saved } = JSON.parse(text) as InitArguments;
    const disk = saved?.log ? { ...saved, log: Log.of(saved.log) } : saved;
    const state = node.init(id, peers, disk);
    assertPlainState(state);
    return { state, effects: [] };
  };

  const restoreLog = (plain: NodeState): NodeState =>
    usesLogClass && plain.log ? { ...plain, log: Log.of(plain.log) } : plain;
  const parseState = (text: string) => restoreLog(JSON.parse(text) as NodeState);

  function createFallback(askForStandIn: AskForStandIn): Fallback {
    return (error, rule, state, event) => {
      if (!(error instanceof GapError)) throw error;

      const request: StandInRequest = { gap: error.gap, rule, state, event };
      const answer = askForStandIn(JSON.stringify(request));
      if (answer === '') throw error;

      const result = JSON.parse(answer) as StepResult<NodeState>;
      return { ...result, state: restoreLog(result.state) };
    };
  }

  const step = (stateText: string, eventText: string, mode?: StepMode, fallback?: Fallback) => {
    // `byRule` gives access to a node's rules one by one, or undefined if it isn't a list of rules.
    if (mode && 'rules' in mode) return { rules: byRule(node)?.rules };

    const before = parseState(stateText);
    const plainEvent = JSON.parse(eventText) as NodeEvent;
    const event = fallback ? withFallback(plainEvent, fallback) : plainEvent;
    if (!mode) return node.step(before, event);
    if ('call' in mode) return { returned: callExport(submission, mode.call, before) };
    if ('stepBy' in mode) return byRule(node)?.stepBy(mode.stepBy, before, event);
    if ('conditionsOf' in mode) {
      return { conditions: byRule(node)?.conditionsOf(mode.conditionsOf, before, event) };
    }

    // The only mode that is left is `careful`.
    const result = node.step(before, event);
    assertPlainState(result.state);
    assertPlain(result.effects, 'the effects');
    const areInputsUnchanged =
      JSON.stringify(before) === stateText && JSON.stringify(event) === eventText;
    return areInputsUnchanged ? result : { ...result, mutates: true };
  };

  const ask = (request: string, askForStandIn?: AskForStandIn) => {
    const [firstLine = '', event = '', modeText] = request.split('\n');
    const mode = modeText ? (JSON.parse(modeText) as StepMode) : undefined;

    try {
      const isInit = event === '';
      if (isInit) return JSON.stringify(init(firstLine));

      const fallback = askForStandIn && createFallback(askForStandIn);
      return JSON.stringify(step(firstLine, event, mode, fallback));
    } catch (error) {
      // The step has reached a gap, a part of the exercise that is still to be written.
      if (error instanceof GapError) return JSON.stringify({ gap: error.gap });

      // assertPlain and the forbidden globals of script.ts mark their errors this way.
      // `refused` then names the global, such as `Date`.
      if (error instanceof Error && 'breaksContract' in error) {
        return JSON.stringify({
          broken: error.message,
          refused: Reflect.get(error, 'refused') as unknown,
        });
      }

      if (!(error instanceof Error)) return JSON.stringify({ threw: String(error) });
      const stack = mode && 'stack' in mode ? error.stack : undefined;
      return JSON.stringify({ threw: error.message, stack });
    }
  };

  return Object.assign(ask, { node, parseState });
}

/**
 * Returns the result as text, because JSON has no NaN and no undefined, which a faulty function
 * often returns. Returns undefined if there is no such function.
 */
function callExport(submission: unknown, name: string, state: NodeState): string | undefined {
  const exported: unknown = Reflect.get(Object(submission) as object, name);
  if (typeof exported !== 'function') return undefined;

  const value: unknown = Reflect.apply(exported, undefined, [state]);
  return typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? typeof value);
}

/** A log arrives as plain JSON, so we must know whether the node expects an instance of Log. */
function startsWithLogClass(init: () => NodeState): boolean {
  try {
    return init().log instanceof Log;
  } catch {
    return false;
  }
}

function assertPlainState(state: NodeState): void {
  // The fields are checked one by one, so that a message names the field. The state as a whole
  // needs a check only if it may be an instance of a class.
  for (const [field, value] of Object.entries(state)) assertPlain(value, field);
  if (Object.getPrototypeOf(state) !== Object.prototype) assertPlain(state, 'the state');
}

const adviceByType: Readonly<Record<string, string>> = {
  Set: "use an array, such as ['A', 'B']",
  Map: 'use an object, such as { A: 1, B: 2 }',
  function: 'store only data there, not functions',
  bigint: 'use a number',
};

/** Throws unless JSON can hold the value. `where` names the value in the message. */
function assertPlain(value: unknown, where: string, depth = 0): void {
  const refuse = (
    foundType: string,
    advice = adviceByType[foundType] ?? 'use an object literal, { … }, instead of a class',
  ) => {
    const place = where.startsWith('the ') ? where : `the state's field ${where}`;
    const error = new Error(`expected plain data in ${place}, but got a ${foundType}; ${advice}`);
    throw Object.assign(error, { breaksContract: true });
  };

  if (['function', 'symbol', 'bigint'].includes(typeof value)) refuse(typeof value);
  if (typeof value !== 'object' || value === null || value instanceof Log) return;

  const prototype: unknown = Object.getPrototypeOf(value);
  if (depth > 20) refuse('value that is nested too deeply', 'check for a circular reference');
  if (prototype !== Object.prototype && prototype !== Array.prototype && prototype !== null) {
    // Minifying can leave a class without its name.
    refuse(value.constructor.name || 'class instance');
  }
  for (const inner of Object.values(value)) assertPlain(inner, where, depth + 1);
}
