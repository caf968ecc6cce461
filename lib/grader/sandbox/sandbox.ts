// Runs a submission as a RaftNode, inside the JavaScript engine QuickJS, compiled to WebAssembly.
// The program sees no files, no network, no clock, no random numbers, and no object of ours.
//
// Before each step, the engine's memory is reset to what it was right after loading. So nodes share
// nothing, a node that restarts knows only its disk, and nothing outlives a step but the state that
// it returns.

import importedBuild from '@jitl/quickjs-wasmfile-release-sync';
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import type { NodeId } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { SourceLocation } from '../../student-code/errors.ts';
import {
  LimitError,
  maxStepsOutOfMemory,
  formatOverLimit,
  HostMemoryError,
  ProgramError,
  ThrownError,
} from '../../student-code/errors.ts';
import type { AskForStandIn } from '../../student-code/guest-runtime.ts';
import type { NodeOutput, NodeRequest } from '../../student-code/json-node.ts';
import { JsonNode } from '../../student-code/json-node.ts';
import { ResettableMemory } from './memory.ts';
import type { SourceMap } from '../../student-code/stack-locations.ts';
import { mapBundlePositions } from '../../student-code/stack-locations.ts';
import { parseStackPositions, consoleShim, buildSandboxScript } from './script.ts';
import { startStopwatch } from './stopwatch.ts';

/**
 * QuickJS calls our interrupt handler after every 10,000 jumps and calls. So the limits on
 * interrupts count work instead of time, and give the same result on a busy machine.
 */
const limits = {
  /** A page has 64 KiB, so this is 64 MiB. */
  memoryPages: 1024,
  bytesToLoad: 3_000_000,
  bytesPerStep: 32_000_000,
  stackBytes: 200_000,
  interruptsToLoad: 2_000,
  interruptsPerStep: 300,
  /** The sum over all calls that were not stopped. */
  interruptsInAll: 100_000,
};

/**
 * The last resort, for a loop whose work the engine does not count, such as copying an object or
 * searching a string.
 */
const maxMsPerCall = 5000;

/**
 * A step that runs into a limit is slow, so a node gets no more requests after this many. Each
 * limit has its own count.
 */
const maxStoppedSteps = { work: 100, memory: maxStepsOutOfMemory, clock: 2 };

type Limit = keyof typeof maxStoppedSteps;

const formatMemory = (bytes: number) => formatOverLimit(bytes / 1_000_000, 'MB');

const formatTime = (ms: number) => formatOverLimit(ms / 1000, 's of CPU time');

const formatWork = (interrupts: number) => formatOverLimit(10_000 * interrupts, 'jumps and calls');

/** Adds the size of the limit to the engine's own errors about memory and the stack. */
function appendLimit(thrown: string, bytes: number): string {
  if (thrown === 'out of memory') return `${thrown}: the limit is ${bytes / 1_000_000} MB`;
  return thrown === 'stack overflow'
    ? `${thrown}: the limit is ${limits.stackBytes / 1000} kB`
    : thrown;
}

type CallResult = ReturnType<QuickJSContext['callFunction']>;

/** Gets each line that a node logs to the console. `node` is undefined while the program loads. */
export type PrintListener = (line: string, node: NodeId | undefined) => void;

// The package has an ES module, but its types describe its CommonJS file, whose default export is
// nested one level deeper.
const releaseBuild = 'default' in importedBuild ? importedBuild.default : importedBuild;

/**
 * An engine that runs nothing. V8 shares optimized code between modules with the same bytes, but
 * only while one of them is alive. Without this engine, V8 would compile QuickJS again for many of
 * the submissions in a course.
 */
let idleEngine: Promise<QuickJSWASMModule> | undefined;

async function createEngine(): Promise<QuickJSWASMModule> {
  idleEngine ??= newQuickJSWASMModuleFromVariant(releaseBuild);
  // In a browser, a download that has failed can succeed the next time.
  await idleEngine.catch(() => {
    idleEngine = undefined;
  });
  return newQuickJSWASMModuleFromVariant(newVariant(releaseBuild, { wasmMemory: createMemory() }));
}

/** QuickJS does not count all that it allocates, so we also cap its WebAssembly memory. */
function createMemory(): WebAssembly.Memory {
  try {
    return new WebAssembly.Memory({ initial: 256, maximum: limits.memoryPages });
  } catch (cause) {
    throw new HostMemoryError(
      'The sandbox could not reserve its memory. WebAssembly needs many GB of virtual address space, although it uses little of it. If `ulimit -v` shows a limit, remove the limit or set `NODE_OPTIONS=--disable-wasm-trap-handler`.',
      { cause },
    );
  }
}

/** What one call into the engine may use. */
interface Budget {
  /** Ends the message about an exceeded limit: "the node takes too long … in one step". */
  readonly when: string;
  readonly interrupts: number;
  readonly bytes: number;
}

const loadBudget: Budget = {
  when: 'to load',
  interrupts: limits.interruptsToLoad,
  bytes: limits.bytesToLoad,
};

const stepBudget: Budget = {
  when: 'in one step',
  interrupts: limits.interruptsPerStep,
  bytes: limits.bytesPerStep,
};

/**
 * A node that has hit the limit on work this often will loop again. Allowing it a tenth of the work
 * per step gets it through the remaining runs in seconds.
 */
const loopsAtFullLimit = 3;

const stepBudgetAfterLoops: Budget = {
  ...stepBudget,
  when: `in one step (${loopsAtFullLimit} earlier steps seemed to loop forever, so the grader cut this limit by 90% to save time)`,
  interrupts: limits.interruptsPerStep / 10,
};

function describeExceeded(limit: Limit, { interrupts, bytes }: Budget): string {
  if (limit === 'memory') return `the node uses too much memory: ${formatMemory(bytes)}`;

  const amount = limit === 'work' ? formatWork(interrupts) : formatTime(maxMsPerCall);
  return `the node takes too long: ${amount}`;
}

export class Sandbox extends JsonNode {
  private readonly context: QuickJSContext;
  private readonly memory: ResettableMemory;
  /** The function of guest-runtime.ts that answers requests. */
  private readonly program: QuickJSHandle;
  private readonly map: SourceMap | undefined;
  private totalInterrupts = 0;
  private currentCall = { budget: loadBudget, interrupts: 0, elapsedMs: startStopwatch() };
  /** The limit at which the current call was interrupted, if it was. */
  private exceeded: Limit | undefined;
  /** The number of steps that each limit has stopped. */
  private readonly stoppedSteps = { work: 0, memory: 0, clock: 0 };
  /** Set once the node has used up its limits for good. Every later request throws it. */
  private fatalError: LimitError | undefined;
  /** The node whose request is running, so that `print` can say who printed a line. */
  private currentNodeId: NodeId | undefined;
  /** Serves the fallback of the running request, if it has one. */
  private currentFallback: AskForStandIn | undefined;
  /** Calls `currentFallback` from inside the engine. Only a request with a fallback gets it. */
  private readonly askForStandIn: QuickJSHandle;

  /**
   * Loads a script from bundle.ts, and throws ProgramError or LimitError if that fails. Without
   * `print`, the console does nothing.
   */
  static async load(program: string, print?: PrintListener): Promise<Sandbox> {
    return new Sandbox(await createEngine(), program, print);
  }

  /** Like `load`, but the node is slower, and its errors say where they were thrown. */
  static async loadTraced(program: string, map: SourceMap): Promise<Sandbox> {
    return new Sandbox(await createEngine(), program, undefined, map);
  }

  private constructor(
    engine: QuickJSWASMModule,
    program: string,
    print?: PrintListener,
    map?: SourceMap,
  ) {
    super();
    this.map = map;
    const runtime = engine.newRuntime({
      memoryLimitBytes: limits.bytesToLoad,
      maxStackSizeBytes: limits.stackBytes,
      interruptHandler: () => this.handleInterrupt(),
    });
    this.context = runtime.newContext();
    this.memory = new ResettableMemory(engine.getWasmMemory());

    const { context } = this;
    this.askForStandIn = context.newFunction('askForStandIn', (request) =>
      context.newString(this.currentFallback?.(context.getString(request)) ?? ''),
    );

    if (print) {
      // This must return nothing, since the engine would take any result for a QuickJS value.
      const onPrint = (line: QuickJSHandle) => {
        print(context.getString(line), this.currentNodeId);
      };
      context.setProp(context.global, 'print', context.newFunction('print', onPrint));
    }

    // Stripping the debug information loses the line numbers, which a traced node needs.
    const script = buildSandboxScript(print ? consoleShim + program : program);
    this.program = this.callWithinBudget(loadBudget, () =>
      this.context.evalCode(script, 'submission.js', { type: 'global', strip: !map }),
    );
    if (this.context.typeof(this.program) === 'string') throw this.readLoadError();

    runtime.setMemoryLimit(limits.bytesPerStep);
    this.memory.save();
  }

  /** A script that fails to load evaluates to a message, and leaves the details in globals. */
  private readLoadError(): ProgramError {
    const { context } = this;
    const readGlobal = (name: string) => context.getString(context.getProp(context.global, name));

    // The global `refused` names a forbidden global that was used, such as `Date`, or is empty.
    const [location] = this.findLocations(readGlobal('stack'));
    const message = appendLimit(context.getString(this.program), limits.bytesToLoad);
    return new ProgramError(message, location, readGlobal('refused') || undefined);
  }

  override byRule(): ByRule | undefined {
    return this.fatalError ? undefined : super.byRule();
  }

  /** How much the node has used of its limits on all steps together: 0 at first, 1 at a limit. */
  override shareUsed(): number {
    // One stopped step counts as all, because a few of them change the limits of the later steps.
    if (Object.values(this.stoppedSteps).some((steps) => steps > 0)) return 1;
    return Math.max(super.shareUsed(), this.totalInterrupts / limits.interruptsInAll);
  }

  protected ask(request: NodeRequest): NodeOutput {
    if (this.fatalError) throw this.fatalError;
    this.memory.reset();
    this.currentNodeId = request.id;
    this.currentFallback = request.fallback && this.serveFallback(request.fallback);
    const { context } = this;
    const askForStandIn = request.fallback ? this.askForStandIn : context.undefined;

    // With a source map, we ask for the stack of any error, unless the request has its own mode.
    const requestText = this.formatGuestRequest(
      this.map ? { mode: { careful: true, stack: true }, ...request } : request,
    );
    const budget = this.stoppedSteps.work < loopsAtFullLimit ? stepBudget : stepBudgetAfterLoops;

    // No handle needs to be freed, because the next step begins with a reset of the memory.
    const text = context.getString(
      this.callWithinBudget(budget, () =>
        context.callFunction(
          this.program,
          context.undefined,
          context.newString(requestText),
          askForStandIn,
        ),
      ),
    );

    try {
      return this.parseGuestAnswer(text, (stack) => this.findLocations(stack));
    } catch (error) {
      if (!(error instanceof ThrownError)) throw error;

      // The engine throws null if it has no room even for an error.
      const isFull = error.message === 'null' && this.memory.bytes > limits.bytesPerStep;
      if (isFull || ['out of memory', 'string too long'].includes(error.message)) {
        throw this.recordLimitReached();
      }
      throw new ThrownError(appendLimit(error.message, limits.bytesPerStep), error.locations);
    }
  }

  private findLocations(stack: string): SourceLocation[] {
    return this.map ? mapBundlePositions(this.map, parseStackPositions(stack)) : [];
  }

  /** Makes a call into the engine. Throws LimitError if the program was stopped. */
  private callWithinBudget(budget: Budget, call: () => CallResult): QuickJSHandle {
    this.currentCall = { budget, interrupts: 0, elapsedMs: startStopwatch() };
    this.exceeded = undefined;

    let result: CallResult;
    try {
      result = call();
    } catch {
      // The program's errors come back in the result. If the engine itself throws, we take that for
      // an overflow of its stack.
      const message = `the node overflows the stack, which is limited to ${limits.stackBytes / 1000} kB`;
      throw this.recordFatalError(message);
    }

    if (result.error) throw this.recordLimitReached();

    // A step's first interrupt is free. It can come after a single jump, because the engine counts
    // on from where loading ended.
    this.totalInterrupts += Math.max(0, this.currentCall.interrupts - 1);
    if (this.totalInterrupts <= limits.interruptsInAll) return result.value;

    const message = `the node's steps take too long: ${formatWork(limits.interruptsInAll)} in total`;
    throw this.recordFatalError(message);
  }

  private recordFatalError(message: string): LimitError {
    this.fatalError = new LimitError(message, { isFinal: true });
    return this.fatalError;
  }

  /** Counts an interrupt, and notes any exceeded limit. Returning true aborts the engine's call. */
  private handleInterrupt(): boolean {
    const { budget, elapsedMs } = this.currentCall;
    this.currentCall.interrupts += 1;
    if (this.currentCall.interrupts > budget.interrupts) this.exceeded ??= 'work';
    else if (elapsedMs() > maxMsPerCall) this.exceeded = 'clock';
    return this.exceeded !== undefined;
  }

  /** Counts a call that was interrupted or ran out of memory, and returns the error to throw. */
  private recordLimitReached(): LimitError {
    // A call that failed without being interrupted has run out of memory.
    const exceeded = this.exceeded ?? 'memory';
    const { budget } = this.currentCall;
    const wasTooSlow = exceeded === 'clock';
    this.wasTooSlow ||= wasTooSlow;

    this.stoppedSteps[exceeded] += 1;
    const steps = this.stoppedSteps[exceeded];
    const isFinal = steps >= maxStoppedSteps[exceeded];

    const when = isFinal ? `in each of ${steps} steps` : budget.when;
    const error = new LimitError(`${describeExceeded(exceeded, budget)} ${when}`, {
      isFinal,
      wasTooSlow,
      mayBeLoop: true,
    });

    if (isFinal) this.fatalError = error;
    return error;
  }
}
