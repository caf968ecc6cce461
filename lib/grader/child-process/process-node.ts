// Runs a program in any language as a RaftNode. The program reads a request from each line of its
// input, and answers with a line, as docs/protocol.md describes.
//
// Each node is a process of its own, and a node that restarts is a new process. One more process,
// the verifier, answers some of the requests again. If it answers differently, the program depends
// on something that is not in the request.

import { canonical, differences, isRecord } from '../../node/canonical.ts';
import { compareEffects } from '../../chapter/compare-effects.ts';
import type { NodeAnswer } from '../../trace/trace.gen.ts';
import { describeEffect, formatValue } from '../../trace/format-values.ts';
import { ContractError, LimitError, maxStepsOutOfMemory } from '../../student-code/errors.ts';
import type { NodeOutput, NodeRequest } from '../../student-code/json-node.ts';
import { isObject, JsonNode, encodeNodeRequest } from '../../student-code/json-node.ts';
import { readExceededBudget } from './budget-file.ts';
import type { DiskFullError } from './disk-space.ts';
import { findFullDisk } from './disk-space.ts';
import type { LaunchOptions, SystemLimits } from './pipes.ts';
import {
  spawnWithPipes,
  isOutOfMemory,
  ProgramProcess,
  ProgramCrashed,
  ProgramEnded,
  ProgramKilled,
  truncateOutput,
  StrayOutput,
  TooSlow,
  ProtocolViolation,
} from './process.ts';

/** A node in any language, which runs as a process. */
export interface ExternalProgram extends LaunchOptions {
  readonly kind: 'program';
  /**
   * A command that restarts the program cheaply. It replaces `command` after the first crash, or
   * after the first answer if it `isLoopInterruptible`. See start-over.ts.
   */
  readonly loop?: string;
  /** Whether the `loop` can be interrupted, and so also serves a node that restarts. */
  readonly isLoopInterruptible?: boolean | undefined;
  /** The command that compiles the program, if it has to be compiled. */
  readonly build?: string;
  /** Without it, compiling may take any time. */
  readonly maxBuildSeconds?: number;
  readonly buildLimits?: SystemLimits;
  /** The compiler or interpreter, such as `Go 1.19.8`, if it is known. */
  readonly version?: string | undefined;
  /** The name of the file that was handed in, for messages, if it is known. */
  readonly file?: string;
  /**
   * If this file exists when a process is killed or the build fails, the program has exceeded a
   * budget, and the file's text tells the student so. It must be written before the kill.
   */
  readonly budgetFile?: string;
}

/**
 * A busy machine may need seconds for one answer. An answer to `init` includes the start of a
 * process, such as a JVM, so those answers have their own budget, `secondsForStarts`. Only the time
 * beyond that budget counts toward `secondsInAll`.
 */
export const defaultProcessLimits = {
  secondsPerAnswer: 10,
  secondsInAll: 120,
  secondsForStarts: 300,
  /** How long a restart loop gets to end its program. After that, we launch the program anew. */
  secondsToInterrupt: 0.25,
};

/**
 * Multiplies `secondsInAll` for a node whose state has a `$private` field. Such a node reads,
 * writes, and often replays the history that it keeps there.
 */
const privateTimeFactor = 5;

/**
 * A few slow starts may be chance, so `lacksTimeFor` trusts their pace only once they have used
 * this share of `secondsForStarts`.
 */
const minShareForPace = 0.1;

/** A process takes as long to start as a hundred steps, so this many are started early. */
const spareCount = 4;

export class ProcessNode extends JsonNode {
  override readonly isExternal = true;
  private readonly program: ExternalProgram;
  private readonly limits: typeof defaultProcessLimits;
  private readonly connect: typeof spawnWithPipes;
  /** The process of each node, by its ID, and the verifier. */
  private readonly processes = new Map<string, ProgramProcess>();
  /** Processes that have had no request yet, the oldest first. */
  private readonly spares: ProgramProcess[];
  private requests = 0;
  private waitedMs = 0;
  /** The part of `waitedMs` that ended with an answer to `init`. */
  private startsMs = 0;
  /** The number of answers to `init`. */
  private starts = 0;
  private stepsOutOfMemory = 0;
  /** Whether a loop has failed to restart the program. It would probably fail every time. */
  private hasLoopFailed = false;
  /**
   * Set once the program has broken the protocol or crashed at a start. Later requests throw it.
   */
  private contractError: ContractError | undefined;
  /** Set if the disk was full when the program failed. */
  private fullDisk: DiskFullError | undefined;

  constructor(
    program: ExternalProgram,
    limits: Partial<typeof defaultProcessLimits> = {},
    connect = spawnWithPipes,
  ) {
    super();
    this.connect = connect;
    this.program = program;
    this.limits = { ...defaultProcessLimits, ...limits };
    this.spares = Array.from({ length: spareCount }, () => this.startProcess());
  }

  /** The protocol has no way to run a single rule. */
  override byRule(): undefined {}

  override get isCareful(): boolean {
    return this.requests < carefulRequests;
  }

  override throwIfDiskWasFull(): void {
    if (this.fullDisk) throw this.fullDisk;
  }

  override stop(): void {
    for (const process of [...this.spares, ...this.processes.values()]) process.stop();
  }

  /**
   * Gives a program that crashed while starting another try, since the next test may start it
   * differently.
   */
  forgetFailedStart(): void {
    if (!(this.contractError?.cause instanceof ProgramEnded)) return;
    this.contractError = undefined;
    this.clearAnswerCache();
  }

  /** Whether this many starts would use up all of the time, at the pace of the starts so far. */
  lacksTimeFor(plannedStarts: number): boolean {
    const { secondsForStarts } = this.limits;
    if (this.startsMs <= 1000 * minShareForPace * secondsForStarts) return false;

    const expectedMs = (plannedStarts * this.startsMs) / this.starts;
    return expectedMs > 1000 * (secondsForStarts + this.secondsInAll);
  }

  /**
   * Throws ContractError if the program does not speak the protocol, and ProgramEnded if it crashes
   * in a step.
   */
  protected ask(nodeRequest: NodeRequest): NodeOutput {
    if (this.contractError) throw this.contractError;
    if (this.stepsOutOfMemory >= maxStepsOutOfMemory) {
      throw new LimitError(`the program ran out of memory in ${maxStepsOutOfMemory} steps`, {
        isFinal: true,
      });
    }

    const { id, event } = nodeRequest;
    const isInit = event === '';
    const request = encodeNodeRequest(nodeRequest);
    try {
      // A node that starts or restarts must remember nothing, so it gets a new process.
      if (isInit) this.retireProcess(id);
      const answer = this.askProcess(id, request, isInit);

      const shouldVerify = isVerified(this.requests);
      this.requests += 1;
      if (shouldVerify) this.verifyAnswer(answer, request, isInit);

      // Go writes an empty list as null. The flag lets a verdict show what was really returned.
      if (answer.effects === null) {
        const withFlag = { ...answer, hadNullEffects: true };
        return { ...withFlag, effects: [] };
      }
      return { ...answer, effects: answer.effects ?? [] };
    } catch (error) {
      throw this.recordFailure(error, isInit);
    }
  }

  /**
   * Returns the error to throw. A crash in a step fails only that step. Anything else, including a
   * crash at a start, becomes the `contractError`, which also fails all later requests.
   */
  private recordFailure(error: unknown, isInit: boolean): Error {
    if (error instanceof ProgramKilled) this.wasKilled = true;
    if (error instanceof ProgramEnded) {
      this.crash ??= {
        during: isInit ? 'start' : 'step',
        says: error.message,
        locations: error.locations,
      };
      if (!isInit) {
        if (isOutOfMemory(error.message)) this.stepsOutOfMemory += 1;
        return error;
      }
      this.startCrashLocation = error.locations[0];
    }

    this.wasTooSlow = error instanceof TooSlow;
    const message = error instanceof Error ? error.message : String(error);
    this.contractError = new ContractError(message, { cause: error });
    return this.contractError;
  }

  private get secondsInAll(): number {
    return this.limits.secondsInAll * (this.privateCharacters > 0 ? privateTimeFactor : 1);
  }

  private throwIfOutOfTime(): void {
    const { secondsInAll, startsMs, waitedMs } = this;
    const { secondsForStarts } = this.limits;
    const countedMs = waitedMs - Math.min(startsMs, 1000 * secondsForStarts);
    if (countedMs <= 1000 * secondsInAll) return;

    // The time is up. The message mentions the starts only if they have exceeded their own budget.
    if (startsMs <= 1000 * secondsForStarts) {
      throw new TooSlow(`the program's answers took more than ${secondsInAll} s in total`);
    }

    const startSeconds = Math.ceil(startsMs / 1000);
    const otherSeconds = Math.ceil((waitedMs - startsMs) / 1000);
    throw new TooSlow(
      `the program is too slow: starting it and answering \`init\` ${this.starts} times took ${startSeconds} s, and its other answers took ${otherSeconds} s; ` +
        `the limit for both together is ${secondsForStarts + secondsInAll} s`,
    );
  }

  private askProcess(name: string, request: string, isInit: boolean): NodeAnswer {
    const process = this.processes.get(name) ?? this.takeSpare();
    this.processes.set(name, process);
    this.throwIfOutOfTime();

    const start = performance.now();
    try {
      const line = process.ask(request, this.limits.secondsPerAnswer);
      const answer = parseAnswer(line, (text) => this.parse(text));
      if (isInit) {
        this.starts += 1;
        this.startsMs += performance.now() - start;
      }
      return answer;
    } catch (error) {
      // This comes first, because stopping the process frees the space of its standard error.
      this.throwIfOutOfResources(error);

      if (error instanceof ProgramEnded) {
        // A restart loop runs the program again in the same process. Any other process is replaced.
        const isRunningAgain = process.startOver();
        if (!isRunningAgain) this.stopProcess(name);
      }

      const hasNeverAnswered = this.requests === 0;
      if (error instanceof TooSlow && hasNeverAnswered) {
        throw new TooSlow(error.message + describeSilentStart(this.program, process.takeStderr()));
      }
      throw error;
    } finally {
      this.waitedMs += performance.now() - start;
    }
  }

  /** Throws if an exceeded budget or a full disk explains why the program has just failed. */
  private throwIfOutOfResources(error: unknown): void {
    const fullDisk = findFullDisk('run', [this.program.folder]);

    // All milestones share the budget's file, so it says nothing about an ordinary crash. But a
    // program that has exceeded its budget is graded, even if it has filled the disk.
    const mayBeBudget = error instanceof ProgramKilled || fullDisk !== undefined;
    const exceeded = mayBeBudget ? readExceededBudget(this.program.budgetFile) : undefined;
    if (exceeded !== undefined) throw new ProtocolViolation(exceeded);

    this.fullDisk ??= fullDisk;
    this.throwIfDiskWasFull();
  }

  /** Throws unless the verifier gives the same answer to the request. */
  private verifyAnswer(answer: NodeAnswer, request: string, isInit: boolean): void {
    const second = this.askVerifier(request, isInit);
    const difference = describeDifference(answer, second);
    if (difference === undefined) return;

    if (toOrderlessText(answer) === toOrderlessText(second)) {
      throw new ProtocolViolation(
        `two copies of the program got the same request, but returned a list in different orders: ${difference}. ` +
          'If you build the list from a set or a map, sort the list.',
      );
    }
    throw new ProtocolViolation(
      `two copies of the program got the same request, but behaved differently: ${difference}. ` +
        'An answer must depend only on the request, not on earlier requests, the time, random numbers, or the order of a set or a map.',
    );
  }

  /**
   * The verifier lives longest, so it is often the first to crash from a leak. Its crash counts
   * like any other, but the student needs to know that the request alone won't reproduce it.
   */
  private askVerifier(request: string, isInit: boolean): NodeAnswer {
    try {
      return this.askProcess(verifierName, request, isInit);
    } catch (error) {
      if (!(error instanceof ProgramCrashed)) throw error;
      throw new ProgramCrashed(
        `${error.message}; another process answered the same request, so check what the program keeps between requests`,
        error.locations,
      );
    }
  }

  private takeSpare(): ProgramProcess {
    // Replace the spare that is taken, unless `retireProcess` has just added one. So the list is
    // never empty, and the fallback below only satisfies the types.
    if (this.spares.length <= spareCount) this.spares.push(this.startProcess());
    return this.spares.shift() ?? this.startProcess();
  }

  private startProcess(): ProgramProcess {
    const { program, connect } = this;
    const { loop, isLoopInterruptible } = program;

    // The first starts are plain, so that a program that can't start fails in its own words.
    const servesRestarts = isLoopInterruptible && this.requests > 0 && !this.hasLoopFailed;
    const needsLoop = servesRestarts || this.crash !== undefined;
    if (loop === undefined || !needsLoop) return new ProgramProcess(program, connect);

    const launch = { ...program, command: loop, readsInterrupts: isLoopInterruptible };
    return new ProgramProcess(launch, connect, true);
  }

  /** Ends a node's process. If its loop can run the program again, that becomes a spare. */
  private retireProcess(id: string): void {
    const process = this.processes.get(id);
    if (process?.isInterruptible && !this.hasLoopFailed) {
      if (process.restart(this.limits.secondsToInterrupt)) {
        this.processes.delete(id);
        this.spares.push(process);
        return;
      }
      this.hasLoopFailed = true;
    }

    this.stopProcess(id);
  }

  private stopProcess(name: string): void {
    this.processes.get(name)?.stop();
    this.processes.delete(name);
  }
}

/**
 * Returns sentences to append to the timeout of a program that has never answered. A command such
 * as `cargo run` may still be compiling.
 */
function describeSilentStart({ build, file }: ExternalProgram, errors: string): string {
  // The advice is useless if there is a build step already, or if our own command starts a file
  // that was handed in.
  const mayBeCompiling = (build ?? file) === undefined;
  const advice = mayBeCompiling
    ? ' If your command compiles the program first, move that step to `--build`.'
    : '';
  const last = errors.trim().split('\n').at(-1);
  return last
    ? `${advice} The program's standard error ends with: ${truncateOutput(last)}`
    : advice;
}

/** The verifier's key in `processes`. No node has this ID. */
const verifierName = '';

const carefulRequests = 200;

/**
 * Hidden state shows in the first answers, so we verify every 2nd of those, and then every 20th.
 */
const isVerified = (request: number): boolean =>
  request % (request < carefulRequests ? 2 : 20) === 0;

/** Throws ProtocolViolation unless `parse` finds an answer in the line. */
export function parseAnswer(line: string, parse: (line: string) => unknown): NodeAnswer {
  const problem = () =>
    `expected {"state": …, "effects": […]}, but the program printed: ${truncateOutput(line)}`;
  try {
    const answer = parse(line);
    if (isAnswer(answer)) return answer;
  } catch (error) {
    throw error instanceof SyntaxError ? new StrayOutput(problem()) : error;
  }
  throw new ProtocolViolation(problem());
}

function isAnswer(value: unknown): value is NodeAnswer {
  if (!isObject(value) || !('state' in value) || !isObject(value.state)) return false;
  if (!('effects' in value) || value.effects === null) return true;
  return Array.isArray(value.effects) && value.effects.every(isObject);
}

/** A text that is the same for answers that differ only in the order of their lists. */
const toOrderlessText = (value: unknown): string => {
  if (Array.isArray(value)) return `[${value.map(toOrderlessText).sort().join()}]`;
  if (!isRecord(value)) return canonical(value);
  const fields = Object.entries(value).map(([name, inner]) => `${name}:${toOrderlessText(inner)}`);
  return `{${fields.sort().join()}}`;
};

/** Describes a difference between two answers, if any. The order of effects does not count. */
function describeDifference(one: NodeAnswer, other: NodeAnswer): string | undefined {
  // A field of the state is the clearest difference. `$private`, which the grader doesn't
  // interpret, is named only if nothing else differs.
  const fields = differences(one.state, other.state);
  const field = fields.find((each) => each.field !== '$private');
  if (field) {
    const [first, second] = [field.expected, field.actual].map((value) => formatValue(value));
    return `${field.field} was ${first} in one answer and ${second} in the other`;
  }

  const [effect] = compareEffects(one.effects ?? [], other.effects ?? []).flat();
  if (effect) return `only one of them ${describeEffect(effect)}`;
  return fields.length > 0 ? 'their answers differed in $private' : undefined;
}
