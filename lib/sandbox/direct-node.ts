// Runs a submission without the sandbox, for its author: the verdict comes several times as fast.

import { constants, createContext, runInContext, runInNewContext } from 'node:vm';
import type { Context } from 'node:vm';
import { GapError } from '../exercise/todo.ts';
import type { NodeEvent, NodeState, StepResult } from '../node/contract.ts';
import { logOf } from '../node/log.ts';
import type { Ask } from './inside.ts';
import type { Answer, Question } from './json-node.ts';
import { JsonNode } from './json-node.ts';
import { scriptOf } from './script.ts';

/** An honest program needs a fifth of this on a quiet machine. */
const maxMs = 5000;

/** A program that hides something shows it in its first steps, or in one of many later ones. */
const isAskedAgain = (step: number) => step < 100 || step % 50 === 0;

/** Without this setting, programs would find their global objects more slowly. */
const newGlobals = () => createContext(constants.DONT_CONTEXTIFY);

/** Each version of a program gets the same global objects, because the engine optimizes the judge for them. */
const globals = newGlobals();

export class DirectNode extends JsonNode {
  private readonly script: string;
  private readonly program: Ask;
  /** The states as the program knows them. */
  private readonly own = new WeakMap<NodeState, NodeState>();
  private readonly answers = new Map<string, string>();
  private steps = 0;

  /** Loads a program (program.ts). Undefined if that fails. */
  static load(program: string): DirectNode | undefined {
    try {
      return new DirectNode(scriptOf(program));
    } catch {
      return undefined;
    }
  }

  private constructor(script: string) {
    super();
    this.script = script;
    this.program = this.load(globals);
  }

  /**
   * The result of a function that steps this node. Undefined if the sandbox may come to another one, because the program takes
   * too long, or remembers something besides its state.
   */
  outcomeOf<T>(play: () => T, limitMs = maxMs): T | undefined {
    const playAndCheck = () => {
      const result = play();
      return this.isPure() ? result : undefined;
    };
    try {
      // The limit also ends an endless loop.
      return runInNewContext('playAndCheck()', { playAndCheck }, { timeout: limitMs }) as T;
    } catch {
      return undefined;
    }
  }

  /** Whether another copy of the program gives the same answers in the opposite order. */
  private isPure(): boolean {
    const again = this.load(newGlobals());
    return [...this.answers].reverse().every(([asked, said]) => again(asked) === said);
  }

  /** Passes objects, because writing and reading JSON would take longer than the step itself. */
  override step(state: NodeState, event: NodeEvent): StepResult<NodeState> {
    const known = this.own.get(state);
    const before = known ?? this.program.stateIn(this.textOf(state));
    if (!known) this.own.set(state, before);
    const asked = isAskedAgain(this.steps++) ? questionOf(before, event) : undefined;
    try {
      const result = this.program.node.step(before, event);
      if (asked !== undefined) this.answers.set(asked, JSON.stringify(result));
      if (result.state === before) return { ...result, state };
      const { log } = result.state;
      const after = log ? { ...result.state, log: logOf({ log }) } : { ...result.state };
      this.own.set(after, result.state);
      return { ...result, state: after };
    } catch (error) {
      // The program has classes of its own.
      const { message: threw, gap } = error as Partial<GapError>;
      const said = gap === undefined ? { threw } : { gap };
      this.answers.set(asked ?? questionOf(before, event), JSON.stringify(said));
      throw gap === undefined ? new Error(threw, { cause: error }) : new GapError(gap);
    }
  }

  protected ask(question: Question): Answer {
    const asked = this.linesFor(question);
    const text = this.program(asked);
    this.answers.set(asked, text);
    return this.answerIn(text);
  }

  private load(context: Context): Ask {
    const program: unknown = runInContext(this.script, context, { timeout: maxMs });
    if (typeof program === 'function') return program as Ask;
    throw new Error(String(program));
  }
}

const questionOf = (before: NodeState, event: NodeEvent) =>
  `${JSON.stringify(before)}\n${JSON.stringify(event)}\n{"careful":true}`;
