// Runs inside the sandbox: steps the submitted node, with JSON in and JSON out.

import { GapError } from '../../exercise/todo.ts';
import type { NodeEvent, NodeId, NodeState, RaftNode, Saved } from '../../node/contract.ts';
import { nodeIn } from '../../node/exports.ts';
import { Log } from '../../node/log.ts';
import { byRule } from '../../rules/by-rule.ts';

/** What the host wants, if not an ordinary step. A careful step also checks that the node keeps its contract. */
export type StepMode =
  | { readonly careful: true; readonly stack?: true }
  | { readonly rules: true }
  | { readonly stepBy: string }
  | { readonly conditionsOf: string }
  | { readonly call: string };

/** What the host calls with lines of JSON: a state and an event, or how a node starts and nothing; and maybe a StepMode. */
export interface JsonStepFunction {
  (question: string): string;
  /** The same without JSON, for a host that trusts the program. */
  readonly node: RaftNode;
  readonly parseState: (text: string) => NodeState;
}

interface Start {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly saved?: Saved;
}

export function inside(submission: unknown): JsonStepFunction {
  const node = nodeIn(submission);
  const keepsLog = keepsItsLog(() => node.init('A', ['B', 'C']));
  const init = (text: string) => {
    const { id, peers, saved } = JSON.parse(text) as Start;
    const disk = saved?.log ? { ...saved, log: Log.of(saved.log) } : saved;
    const state = node.init(id, peers, disk);
    mustBePlainState(state);
    return { state, effects: [] };
  };
  const parseState = (text: string): NodeState => {
    const plain = JSON.parse(text) as NodeState;
    return keepsLog && plain.log ? { ...plain, log: Log.of(plain.log) } : plain;
  };
  const step = (stateText: string, eventText: string, want: StepMode | undefined) => {
    if (want && 'rules' in want) return { rules: byRule(node)?.rules };
    const before = parseState(stateText);
    const event = JSON.parse(eventText) as NodeEvent;
    if (!want) return node.step(before, event);
    if ('call' in want) return { returned: callExport(submission, want.call, before) };
    if ('stepBy' in want) return byRule(node)?.stepBy(want.stepBy, before, event);
    if ('conditionsOf' in want) {
      return { conditions: byRule(node)?.conditionsOf(want.conditionsOf, before, event) };
    }
    const result = node.step(before, event);
    mustBePlainState(result.state);
    mustBePlain(result.effects, 'the effects');
    const isKept = JSON.stringify(before) === stateText && JSON.stringify(event) === eventText;
    return isKept ? result : { ...result, mutates: true };
  };
  const ask = (question: string) => {
    const [first = '', event = '', wanted] = question.split('\n');
    const want = wanted ? (JSON.parse(wanted) as StepMode) : undefined;
    try {
      if (event === '') return JSON.stringify(init(first));
      return JSON.stringify(step(first, event, want));
    } catch (error) {
      if (error instanceof GapError) return JSON.stringify({ gap: error.gap });
      if (error instanceof Error && 'breaksContract' in error) {
        return JSON.stringify({
          broken: error.message,
          refused: Reflect.get(error, 'refused') as unknown,
        });
      }
      if (!(error instanceof Error)) return JSON.stringify({ threw: String(error) });
      const stack = want && 'stack' in want ? error.stack : undefined;
      return JSON.stringify({ threw: error.message, stack });
    }
  };
  return Object.assign(ask, { node, parseState });
}

/** The result is text, because JSON has no NaN and no undefined, which a faulty function often returns. */
function callExport(submission: unknown, name: string, state: NodeState): string | undefined {
  const exported: unknown = Reflect.get(Object(submission) as object, name);
  if (typeof exported !== 'function') return undefined;
  const value: unknown = Reflect.apply(exported, undefined, [state]);
  return typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? typeof value);
}

/** JSON knows only plain lists, but a node may keep its log as a Log. */
function keepsItsLog(init: () => NodeState): boolean {
  try {
    return init().log instanceof Log;
  } catch {
    return false;
  }
}

function mustBePlainState(state: NodeState): void {
  for (const [field, value] of Object.entries(state)) mustBePlain(value, field);
  if (Object.getPrototypeOf(state) !== Object.prototype) mustBePlain(state, 'the state');
}

const insteadOf: Readonly<Record<string, string>> = {
  Set: "use a list, such as ['A', 'B']",
  Map: 'use an object, such as { A: 1, B: 2 }',
  function: 'keep functions outside of it',
  bigint: 'use a number',
};

/** Throws unless JSON can hold the value. */
function mustBePlain(value: unknown, where: string, depth = 0): void {
  const refuse = (
    found: string,
    instead = insteadOf[found] ?? 'use an object literal, { … }, without a class',
  ) => {
    const error = new Error(`expected plain data in ${where}, found a ${found}; ${instead}`);
    throw Object.assign(error, { breaksContract: true });
  };
  if (['function', 'symbol', 'bigint'].includes(typeof value)) refuse(typeof value);
  if (typeof value !== 'object' || value === null || value instanceof Log) return;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (depth > 20) refuse('value with too many levels', 'it may contain itself');
  if (prototype !== Object.prototype && prototype !== Array.prototype && prototype !== null) {
    refuse(value.constructor.name);
  }
  for (const inner of Object.values(value)) mustBePlain(inner, where, depth + 1);
}
