// Runs a submission as a RaftNode, inside QuickJS in WebAssembly. The program sees no files, no network, no clock, no
// random numbers, and no object of ours.
//
// Before each step, the memory of the engine is reset to what it was right after loading. So nodes share nothing, a node
// that restarts knows only its disk, and nothing outlives a step but the state that it returns.

import releaseBuild from '@jitl/quickjs-wasmfile-release-sync';
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core';
import { newQuickJSWASMModuleFromVariant, newVariant } from 'quickjs-emscripten-core';
import type { NodeId } from '../../node/contract.ts';
import type { ByRule } from '../../rules/by-rule.ts';
import type { SourceLocation } from './errors.ts';
import {
  LimitError,
  maxStepsOutOfMemory,
  formatOverLimit,
  HostMemoryError,
  ProgramError,
  ThrownError,
} from './errors.ts';
import type { NodeOutput, NodeRequest } from './json-node.ts';
import { JsonNode } from './json-node.ts';
import { ResettableMemory } from './memory.ts';
import type { SourceMap } from './stack-locations.ts';
import { mapBundlePositions } from './stack-locations.ts';
import { parseStackPositions, consoleShim, buildSandboxScript } from './script.ts';
import { startStopwatch } from './stopwatch.ts';

/** An interrupt comes after 10,000 jumps and calls. So these limits count work, and a busy machine changes nothing. */
const limits = {
  /** Of 64 KiB: 64 MiB. */
  memoryPages: 1024,
  bytesToLoad: 3_000_000,
  bytesPerStep: 32_000_000,
  stackBytes: 200_000,
  interruptsToLoad: 2_000,
  interruptsPerStep: 300,
  /** In the steps that were not stopped. */
  interruptsInAll: 100_000,
};

/** The last resort, for a loop whose work the engine does not count, such as copying an object or searching a string. */
const maxMsPerCall = 5000;

/** A stopped step takes long, so a node is not asked again after this many. Each limit has its own count. */
const maxStopped = { work: 100, memory: maxStepsOutOfMemory, clock: 2 };

type Limit = keyof typeof maxStopped;

const space = (bytes: number) => formatOverLimit(bytes / 1_000_000, 'MB');

const time = (ms: number) => formatOverLimit(ms / 1000, 's of CPU time');

const work = (interrupts: number) => formatOverLimit(10_000 * interrupts, 'jumps and calls');

/** The engine tells a program of these two limits with an error, in words that have no number. */
function withNumber(thrown: string, bytes: number): string {
  if (thrown === 'out of memory') return `${thrown}: it may use ${bytes / 1_000_000} MB`;
  return thrown === 'stack overflow'
    ? `${thrown}: it may use ${limits.stackBytes / 1000} kB`
    : thrown;
}

type CallResult = ReturnType<QuickJSContext['callFunction']>;

/** Gets a line that a node writes to the console. While the program loads, there is no node yet. */
export type PrintListener = (line: string, node: NodeId | undefined) => void;

/**
 * An engine that runs nothing. V8 shares optimized code between modules with the same bytes, but only while one of them is alive.
 * Without this one, it would compile the engine again for many submissions of a class.
 */
let idleEngine: Promise<QuickJSWASMModule> | undefined;

async function newEngine(): Promise<QuickJSWASMModule> {
  idleEngine ??= newQuickJSWASMModuleFromVariant(releaseBuild);
  // In a browser, a download that has failed can succeed the next time.
  await idleEngine.catch(() => (idleEngine = undefined));
  return newQuickJSWASMModuleFromVariant(newVariant(releaseBuild, { wasmMemory: newMemory() }));
}

/** The engine does not count all that it allocates, so its own limit is not enough. */
function newMemory(): WebAssembly.Memory {
  try {
    return new WebAssembly.Memory({ initial: 256, maximum: limits.memoryPages });
  } catch (cause) {
    throw new HostMemoryError(
      'The sandbox cannot reserve its memory. WebAssembly needs many GB of addresses, though it uses few of them. If virtual memory is limited (ulimit -v), lift that limit, or set NODE_OPTIONS=--disable-wasm-trap-handler.',
      { cause },
    );
  }
}

const loading = {
  when: 'to load',
  interrupts: limits.interruptsToLoad,
  bytes: limits.bytesToLoad,
};

const stepping = {
  when: 'in one step',
  interrupts: limits.interruptsPerStep,
  bytes: limits.bytesPerStep,
};

/** A node that has looped this often will loop again. A tenth of the work per step gets it through the remaining runs in seconds. */
const loopsAtFullLimit = 3;

const steppingAfterLoops = {
  ...stepping,
  when: `in one step, after ${loopsAtFullLimit} steps took more than ten times that`,
  interrupts: limits.interruptsPerStep / 10,
};

const sayExceeded = (limit: Limit, { interrupts, bytes }: typeof loading): string =>
  limit === 'memory'
    ? `it needs too much memory: ${space(bytes)}`
    : `it takes too long: ${limit === 'work' ? work(interrupts) : time(maxMsPerCall)}`;

export class Sandbox extends JsonNode {
  private readonly context: QuickJSContext;
  private readonly memory: ResettableMemory;
  private readonly program: QuickJSHandle;
  private readonly map: SourceMap | undefined;
  private interrupts = 0;
  /** The current call into the engine. */
  private call = { allowed: loading, interrupts: 0, elapsedMs: startStopwatch() };
  /** The limit at which that call was interrupted. */
  private exceeded: Limit | undefined;
  /** The number of steps that each limit has stopped. */
  private readonly stopped = { work: 0, memory: 0, clock: 0 };
  private fatal: LimitError | undefined;
  private asking: NodeId | undefined;

  /** Loads a program (bundle.ts). Throws ProgramError or LimitError if that fails. Without `print`, the console does nothing. */
  static async load(program: string, print?: PrintListener): Promise<Sandbox> {
    return new Sandbox(await newEngine(), program, print);
  }

  /** The same, but slower, and its errors say where they were thrown. */
  static async loadTraced(program: string, map: SourceMap): Promise<Sandbox> {
    return new Sandbox(await newEngine(), program, undefined, map);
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
      interruptHandler: () => this.mustStop(),
    });
    this.context = runtime.newContext();
    this.memory = new ResettableMemory(engine.getWasmMemory());
    if (print) {
      const { context } = this;
      // The engine would take what `print` returns for a value of its own.
      const hear = (line: QuickJSHandle) => {
        print(context.getString(line), this.asking);
      };
      context.setProp(context.global, 'print', context.newFunction('print', hear));
    }
    const script = buildSandboxScript(print ? consoleShim + program : program);
    this.program = this.attempt(loading, () =>
      this.context.evalCode(script, 'submission.js', { type: 'global', strip: !map }),
    );
    if (this.context.typeof(this.program) === 'string') {
      const { context } = this;
      const left = (name: string) => context.getString(context.getProp(context.global, name));
      const [place] = this.placesIn(left('stack'));
      const says = withNumber(context.getString(this.program), limits.bytesToLoad);
      throw new ProgramError(says, place, left('refused') || undefined);
    }
    runtime.setMemoryLimit(limits.bytesPerStep);
    this.memory.save();
  }

  override byRule(): ByRule | undefined {
    return this.fatal ? undefined : super.byRule();
  }

  override shareUsed(): number {
    // After a few stopped steps, the limits of the other steps change.
    if (Object.values(this.stopped).some((steps) => steps > 0)) return 1;
    return Math.max(super.shareUsed(), this.interrupts / limits.interruptsInAll);
  }

  protected ask(question: NodeRequest): NodeOutput {
    if (this.fatal) throw this.fatal;
    this.memory.reset();
    this.asking = question.id;
    const { context } = this;
    // Nothing needs to be freed, because the next step begins with a reset.
    const asked = this.formatGuestRequest(
      this.map ? { want: { careful: true, stack: true }, ...question } : question,
    );
    const allowed = this.stopped.work < loopsAtFullLimit ? stepping : steppingAfterLoops;
    const text = context.getString(
      this.attempt(allowed, () =>
        context.callFunction(this.program, context.undefined, context.newString(asked)),
      ),
    );
    try {
      return this.parseGuestAnswer(text, (stack) => this.placesIn(stack));
    } catch (error) {
      if (!(error instanceof ThrownError)) throw error;
      // The engine throws null if it has no room even for an error.
      const isFull = error.message === 'null' && this.memory.bytes > limits.bytesPerStep;
      if (isFull || ['out of memory', 'string too long'].includes(error.message)) {
        throw this.limitReached(error.locations);
      }
      throw new ThrownError(withNumber(error.message, limits.bytesPerStep), error.locations);
    }
  }

  private placesIn(stack: string): SourceLocation[] {
    return this.map ? mapBundlePositions(this.map, parseStackPositions(stack)) : [];
  }

  /** A program can't catch an interrupt, so the stack has to be read from outside. */
  private placesOfInterrupt(error: QuickJSHandle, call: () => CallResult): SourceLocation[] {
    const { context, map, exceeded } = this;
    if (!map || !exceeded) return [];
    const placesOf = (thrown: QuickJSHandle) =>
      this.placesIn(context.getString(context.getProp(thrown, 'stack')));
    const first = placesOf(error);
    if (exceeded !== 'work' || this.call.allowed === loading) return first;
    // QuickJS reports a jump back to a loop's start at the line before the loop. So stop the step again one jump
    // sooner, by spending a call first, and take the later of the two lines.
    this.memory.reset();
    context.evalCode('0');
    this.call = { ...this.call, interrupts: 0, elapsedMs: startStopwatch() };
    this.exceeded = undefined;
    const again = call().error;
    this.exceeded = exceeded;
    const second = again ? placesOf(again) : [];
    const depth = Math.min(first.length, second.length);
    return (second.at(-depth)?.line ?? 0) > (first.at(-depth)?.line ?? 0) ? second : first;
  }

  /** The result of a call into the engine. Throws LimitError if the program was stopped. */
  private attempt(allowed: typeof loading, call: () => CallResult): QuickJSHandle {
    this.call = { allowed, interrupts: 0, elapsedMs: startStopwatch() };
    this.exceeded = undefined;
    let result: CallResult;
    try {
      result = call();
    } catch {
      const says = `it uses up the stack, which has ${limits.stackBytes / 1000} kB`;
      throw (this.fatal = new LimitError(says, { isFinal: true }));
    }
    if (result.error) throw this.limitReached(this.placesOfInterrupt(result.error, call));
    // The first interrupt of a step can come after a single jump, because the engine counts on from where loading ended.
    this.interrupts += Math.max(0, this.call.interrupts - 1);
    if (this.interrupts <= limits.interruptsInAll) return result.value;
    const says = `its steps take too long: ${work(limits.interruptsInAll)} together`;
    throw (this.fatal = new LimitError(says, { isFinal: true }));
  }

  private mustStop(): boolean {
    const { allowed, elapsedMs } = this.call;
    if (++this.call.interrupts > allowed.interrupts) this.exceeded ??= 'work';
    else if (elapsedMs() > maxMsPerCall) this.exceeded = 'clock';
    return this.exceeded !== undefined;
  }

  /** Counts a call that was interrupted or ran out of memory, and says why it has no result. */
  private limitReached(places: readonly SourceLocation[]): LimitError {
    const { stopped, exceeded = 'memory' } = this;
    const { allowed } = this.call;
    const wasTooSlow = exceeded === 'clock';
    this.wasTooSlow ||= wasTooSlow;
    const steps = ++stopped[exceeded];
    const isFinal = steps >= maxStopped[exceeded];
    const when = isFinal ? `in each of ${steps} steps` : allowed.when;
    const error = new LimitError(`${sayExceeded(exceeded, allowed)} ${when}`, {
      isFinal,
      wasTooSlow,
    });
    // A final error is repeated for every later step, wherever that would go.
    if (isFinal) this.fatal = error;
    else error.locations = places;
    return error;
  }
}
