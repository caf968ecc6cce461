// Runs a submission without the sandbox, for its author: the verdict comes several times as fast.

import { constants, createContext, runInContext } from 'node:vm';
import type { Context } from 'node:vm';
import { GapError } from '../../exercise/todo.ts';
import type { NodeEvent, NodeId, NodeState, StepResult } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { LimitError } from './errors.ts';
import type { JsonStepFunction } from './guest-runtime.ts';
import type { NodeOutput, NodeRequest } from './json-node.ts';
import { JsonNode } from './json-node.ts';
import type { PrintListener } from './sandbox.ts';
import { consoleShim, buildSandboxScript } from './script.ts';

/** Makes each call of the program. Nothing here can end an endless loop, so another thread has to notice one. */
type During = <T>(call: () => T) => T;

const carefulSteps = 100;

/** A program that hides something shows it in its first steps, or in one of many later ones. */
const isAskedAgain = (step: number) => step < carefulSteps || step % 50 === 0;

/** Without this setting, programs would find their global objects more slowly. */
const newGlobals = () => createContext(constants.DONT_CONTEXTIFY);

/** Each version of a program gets the same global objects, because the engine optimizes the judge for them. */
const globals = newGlobals();

export class DirectNode extends JsonNode {
  private readonly script: string;
  private readonly during: During;
  private readonly program: JsonStepFunction;
  /** The states as the program knows them. */
  private readonly own = new WeakMap<NodeState, NodeState>();
  private readonly answers = new Map<string, string>();
  private steps = 0;
  private asking: NodeId | undefined;
  /** Set once the program has reached a limit of V8. That takes long each time, and the sandbox has other limits. */
  private fatal: LimitError | undefined;

  /** Loads a program (bundle.ts). Undefined if that fails. `print` gets only the first lines that it prints. */
  static load(program: string, during: During, print?: PrintListener): DirectNode | undefined {
    try {
      return new DirectNode(buildSandboxScript(consoleShim + program), during, print);
    } catch {
      return undefined;
    }
  }

  private constructor(script: string, during: During, print?: PrintListener) {
    super();
    this.script = script;
    this.during = during;
    this.program = this.load(globals, print);
  }

  /**
   * Whether the sandbox would have come to the same answers: another copy of the program gives them, too, in the opposite order.
   * If not, the program remembers something besides its state, or its state is no plain data.
   */
  isPure(): boolean {
    if (this.fatal) return false;
    try {
      const again = this.load(newGlobals());
      return [...this.answers]
        .reverse()
        .every(([asked, said]) => this.during(() => again(asked)) === said);
    } catch {
      return false;
    }
  }

  override get isCareful(): boolean {
    return this.steps < carefulSteps;
  }

  /** Passes objects, because writing and reading JSON would take longer than the step itself. */
  override step(state: NodeState, event: NodeEvent): StepResult<NodeState> {
    if (this.fatal) throw this.fatal;
    this.asking = state.id;
    const known = this.own.get(state);
    const before = known ?? this.program.parseState(this.textOf(state));
    if (!known) this.own.set(state, before);
    const asked = isAskedAgain(this.steps++) ? questionOf(before, event) : undefined;
    try {
      const result = this.during(() => this.program.node.step(before, event));
      if (asked !== undefined) this.answers.set(asked, JSON.stringify(result));
      if (result.state === before) return { ...result, state };
      const { log } = result.state;
      const after = log ? { ...result.state, log: logOf({ log }) } : { ...result.state };
      this.own.set(after, result.state);
      return { ...result, state: after };
    } catch (error) {
      // The program has classes of its own.
      const { message: threw, gap, name } = error as Partial<GapError>;
      if (name === 'RangeError') this.fatal = new LimitError(threw ?? name, { isFinal: true });
      const said = gap === undefined ? { threw } : { gap };
      this.answers.set(asked ?? questionOf(before, event), JSON.stringify(said));
      throw gap === undefined ? new Error(threw, { cause: error }) : new GapError(gap);
    }
  }

  protected ask(question: NodeRequest): NodeOutput {
    this.asking = question.id;
    const asked = this.formatGuestRequest(question);
    const text = this.during(() => this.program(asked));
    this.answers.set(asked, text);
    return this.parseGuestAnswer(text);
  }

  protected override textOf(state: NodeState): string {
    const known = this.own.get(state);
    return known ? JSON.stringify(known) : super.textOf(state);
  }

  private load(context: Context, print?: PrintListener): JsonStepFunction {
    context.print = (line: string) => print?.(line, this.asking);
    const program: unknown = this.during((): unknown => runInContext(this.script, context));
    if (typeof program === 'function') return program as JsonStepFunction;
    throw new Error(String(program));
  }
}

const questionOf = (before: NodeState, event: NodeEvent) =>
  `${JSON.stringify(before)}\n${JSON.stringify(event)}\n{"careful":true}`;
