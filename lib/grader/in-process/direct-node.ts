// Runs a submission directly in V8, which gives a verdict several times as fast as the sandbox
// (sandbox.ts). It offers no protection, so it is for students who run their own code.
//
// Unlike the sandbox, it does not reset the program's memory between steps. So it records a sample
// of the answers, and the caller checks with `isPure` that the verdict can be trusted.

import { constants, createContext, runInContext } from 'node:vm';
import type { Context } from 'node:vm';
import { GapError } from '../../exercise/todo.ts';
import type { NodeEvent, NodeId, NodeState, StepResult } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { fallbackOf } from '../../rules/fallback.ts';
import { LimitError } from '../../student-code/errors.ts';
import type { JsonStepFunction } from '../../student-code/guest-runtime.ts';
import type { NodeOutput, NodeRequest } from '../../student-code/json-node.ts';
import { JsonNode } from '../../student-code/json-node.ts';
import type { PrintListener } from '../sandbox/sandbox.ts';
import { consoleShim, buildSandboxScript } from '../sandbox/script.ts';

/**
 * Wraps each call into the program. Nothing here can end an endless loop, so the wrapper lets
 * another thread notice it.
 */
type CallGuard = <T>(call: () => T) => T;

/** This many steps at the start are all sampled. While they last, `isCareful` is true. */
const carefulSteps = 100;

/** Hidden state shows in the first steps, or in one of many later steps, so we sample both. */
const isSampled = (step: number) => step < carefulSteps || step % 50 === 0;

/** Without DONT_CONTEXTIFY, the program would access its globals more slowly. */
const createGlobals = () => createContext(constants.DONT_CONTEXTIFY);

/**
 * All programs share one set of built-in objects, because V8 optimizes the grader's code for the
 * objects that it has seen.
 */
const sharedGlobals = createGlobals();

export class DirectNode extends JsonNode {
  private readonly script: string;
  private readonly guard: CallGuard;
  private readonly program: JsonStepFunction;
  /**
   * Maps each state that the grader holds to its twin inside the program, which has a `Log` class
   * of its own.
   */
  private readonly programStates = new WeakMap<NodeState, NodeState>();
  /** The answers that `isPure` checks, by request, in the text format of guest-runtime.ts. */
  private readonly recordedAnswers = new Map<string, string>();
  private steps = 0;
  /** The node whose request is running, so that `print` can say who printed a line. */
  private currentNodeId: NodeId | undefined;
  /**
   * Set once the program has reached a limit of V8, such as the stack size. Reaching it again would
   * take long each time, and the limits of the sandbox are different anyway.
   */
  private fatalError: LimitError | undefined;

  /**
   * Loads a script from bundle.ts, or returns undefined if that fails. `print` gets only the first
   * lines that the program prints.
   */
  static load(program: string, guard: CallGuard, print?: PrintListener): DirectNode | undefined {
    try {
      return new DirectNode(buildSandboxScript(consoleShim + program), guard, print);
    } catch {
      return undefined;
    }
  }

  private constructor(script: string, guard: CallGuard, print?: PrintListener) {
    super();
    this.script = script;
    this.guard = guard;
    this.program = this.evaluate(sharedGlobals, print);
  }

  /**
   * Whether the sandbox would have given the same answers. To find out, we send the recorded
   * requests to a fresh copy of the program, in reverse order. If an answer differs, the program
   * remembers something besides its state, or its state is not plain data.
   */
  isPure(): boolean {
    if (this.fatalError) return false;
    try {
      const freshCopy = this.evaluate(createGlobals());
      return [...this.recordedAnswers]
        .reverse()
        .every(([request, answer]) => this.guard(() => freshCopy(request)) === answer);
    } catch {
      return false;
    }
  }

  override get isCareful(): boolean {
    return this.steps < carefulSteps;
  }

  /** Passes objects, because writing and reading JSON would take longer than the step itself. */
  override step(state: NodeState, event: NodeEvent): StepResult<NodeState> {
    if (this.fatalError) throw this.fatalError;
    // A fallback works on the grader's objects, so it is called through JSON, as from the sandbox.
    if (fallbackOf(event)) return super.step(state, event);
    this.currentNodeId = state.id;

    // `state` and `after` are the grader's objects. `before` and `result.state` are their twins.
    const knownState = this.programStates.get(state);
    const before = knownState ?? this.program.parseState(this.textOf(state));
    if (!knownState) this.programStates.set(state, before);

    // Count the step first, because formatting throws on a state that JSON can't hold.
    const isInSample = isSampled(this.steps);
    this.steps += 1;
    const sampledRequest = isInSample ? formatCarefulRequest(before, event) : undefined;

    try {
      const result = this.guard(() => this.program.node.step(before, event));
      if (sampledRequest !== undefined) {
        this.recordedAnswers.set(sampledRequest, JSON.stringify(result));
      }
      if (result.state === before) return { ...result, state };

      // The grader's copy of the new state needs a log of the grader's `Log` class.
      const { log } = result.state;
      const after = log ? { ...result.state, log: logOf({ log }) } : { ...result.state };
      this.programStates.set(after, result.state);
      return { ...result, state: after };
    } catch (error) {
      // The program has its own copy of each error class, so `instanceof` would not work.
      // `gap` is set if the step has reached a part of the exercise that is still to be written.
      const { message, gap, name } = error as Partial<GapError>;
      if (name === 'RangeError') {
        this.fatalError = new LimitError(message ?? name, { isFinal: true });
      }

      // A step that throws is recorded even if it is not in the sample.
      const answer = gap === undefined ? { threw: message } : { gap };
      const request = sampledRequest ?? formatCarefulRequest(before, event);
      this.recordedAnswers.set(request, JSON.stringify(answer));
      throw gap === undefined ? new Error(message, { cause: error }) : new GapError(gap);
    }
  }

  /** Sends every request other than an ordinary step, such as a node's start, as JSON. */
  protected ask(nodeRequest: NodeRequest): NodeOutput {
    this.currentNodeId = nodeRequest.id;
    const request = this.formatGuestRequest(nodeRequest);
    const askForStandIn = nodeRequest.fallback && this.serveFallback(nodeRequest.fallback);
    const text = this.guard(() => this.program(request, askForStandIn));
    // `isPure` has only the text of a request, so it could not repeat one with a fallback.
    if (!askForStandIn) this.recordedAnswers.set(request, text);
    return this.parseGuestAnswer(text);
  }

  protected override textOf(state: NodeState): string {
    const programState = this.programStates.get(state);
    return programState ? JSON.stringify(programState) : super.textOf(state);
  }

  private evaluate(context: Context, print?: PrintListener): JsonStepFunction {
    context.print = (line: string) => print?.(line, this.currentNodeId);
    const program: unknown = this.guard((): unknown => runInContext(this.script, context));

    // If loading fails, the script evaluates to the error's message.
    if (typeof program === 'function') return program as JsonStepFunction;
    throw new Error(String(program));
  }
}

/** A request for guest-runtime.ts that also checks for mutations and for data that isn't plain. */
const formatCarefulRequest = (before: NodeState, event: NodeEvent) =>
  `${JSON.stringify(before)}\n${JSON.stringify(event)}\n{"careful":true}`;
