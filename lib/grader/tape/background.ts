// A suite's code can go on in the background, in a timer or in a promise that nobody awaits.
// This file traces such work back to the code that started it. So an error in it doesn't pass for
// our own crash, and we can tell whether a test has anything to wait for.

import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';

export type ErrorHandler = (error: unknown) => void;

/** A timer, a socket, or a request to the file system. Only some of these have the methods. */
interface Resource {
  readonly hasRef?: () => boolean | undefined;
  readonly unref?: () => void;
}

/** Follows asynchronous calls, and says which suite started the running code, if any did. */
const origins = new AsyncLocalStorage<{ work: BackgroundWork; onError: ErrorHandler }>();

/** The unfinished resources of all suites, by their async ID. */
const pending = new Map<number, { work: BackgroundWork; type: string; resource: Resource }>();

const tracker = createHook({
  init(id, type, _trigger, resource: Resource) {
    const work = origins.getStore()?.work;
    // A promise does no work itself. It settles only if something else does.
    if (!work || type === 'PROMISE') return;
    pending.set(id, { work, type, resource });
    if (work.isAbandoned && type === 'Timeout') resource.unref?.();
  },
  destroy: (id) => void pending.delete(id),
});

/** The types of resources that finish by themselves: timers, and requests to the file system. */
const finiteTypes = /^(Timeout|Immediate|FSREQCALLBACK|FSREQPROMISE)$/;

/** How long `waitUntilIdle` waits, in ticks of the event loop, which a busy machine only delays. */
const waitLimit = { ticks: 100, tickMs: 50 };

/** Gets an uncaught error that no suite is known to have caused. */
let onOtherError: ErrorHandler | undefined;

/** Takes over the process's uncaught errors, and passes on those that come from no suite. */
function catchUncaughtErrors(): void {
  const earlierListeners = process.listeners('uncaughtException');
  const dispatch = (error: Error) => {
    const handler = origins.getStore()?.onError ?? onOtherError;
    handler?.(error);
  };

  onOtherError = (error) => {
    for (const listener of earlierListeners) listener(error as Error, 'uncaughtException');
    if (earlierListeners.length > 0) return;
    // Besides `dispatch`, a listener was added later, and Node.js calls that one itself.
    if (process.listenerCount('uncaughtException') > 1) return;

    // Nobody else listens, so let Node.js end the process or the thread, as it would without us.
    process.off('uncaughtException', dispatch);
    process.nextTick(() => {
      throw error;
    });
  };
  process.removeAllListeners('uncaughtException').on('uncaughtException', dispatch);
}

/** Node.js forgets the origin of a microtask before it reports its error, so catch that earlier. */
function catchErrorsOfMicrotasks(): void {
  const enqueue = globalThis.queueMicrotask;

  globalThis.queueMicrotask = (callback) => {
    const origin = origins.getStore();
    if (!origin) return enqueue(callback);

    enqueue(() => {
      try {
        callback();
      } catch (error) {
        origin.onError(error);
      }
    });
  };
}

/** What one run of a suite does in the background. */
export class BackgroundWork {
  isAbandoned = false;

  constructor() {
    // The handlers are installed once for the process. Installing them sets `onOtherError`.
    const isFirstSuite = onOtherError === undefined;
    if (isFirstSuite) {
      catchUncaughtErrors();
      catchErrorsOfMicrotasks();
    }
    tracker.enable();
  }

  /** Calls `code`. If something that it starts throws later, `onError` gets the error. */
  trace<T>(code: () => T, onError: ErrorHandler): T {
    return origins.run({ work: this, onError }, code);
  }

  /** Calls code of ours, whose timers must not count as the suite's. */
  exclude<T>(code: () => T): T {
    return origins.exit(code);
  }

  /** For a process that runs nothing but this suite: gives it the errors of unknown origin. */
  claimOtherErrors(onError: ErrorHandler): void {
    onOtherError = onError;
  }

  /** Whether the suite has started something that can still call it back. */
  isPending(): boolean {
    return this.listPendingTypes().length > 0;
  }

  /** Waits for the suite's timers and file requests. Returns false if some outlast 5 seconds. */
  async waitUntilIdle(): Promise<boolean> {
    for (let tick = 0; tick < waitLimit.ticks; tick++) {
      // The first pause is short. It lets promises settle, and Node.js report what has finished.
      await this.exclude(() => sleep(tick === 0 ? 0 : waitLimit.tickMs));
      if (!this.listPendingTypes().some((type) => finiteTypes.test(type))) return true;
    }
    return false;
  }

  private listPendingTypes(): string[] {
    // A resource without `hasRef`, such as a file request, counts. An unreferenced timer doesn't.
    return [...pending.values()]
      .filter(({ work, resource }) => work === this && resource.hasRef?.() !== false)
      .map(({ type }) => type);
  }

  /** From now on, the suite's timers still fire, but don't keep the process alive. */
  abandon(): void {
    this.isAbandoned = true;
    for (const { work, type, resource } of pending.values()) {
      if (work === this && type === 'Timeout') resource.unref?.();
    }
  }
}
