// Runs a suite's `onFinish` and `onFailure` hooks. They often call `process.exit`, but they run before the command has its result.

export interface HookRunner {
  /** In the returned hook, `process.exit` skips the remaining code and the later hooks, but the process goes on. */
  readonly guard: (hook: () => unknown) => () => void;
  /** Restores `process.exit`, and exits if a hook has asked for that. */
  readonly releaseExit: () => void;
}

class HookExit extends Error {}

/** Skips the code after a hook's `process.exit`, by throwing. */
function stopHook(): never {
  // If the call is in an async function that the hook doesn't await, our error becomes an unhandled rejection.
  process.on('unhandledRejection', (reason) => {
    if (!(reason instanceof HookExit)) throw reason;
  });
  throw new HookExit('process.exit');
}

/** `onError` gets what a hook throws, unless it has exited before. */
export function createHookRunner(onError: (error: unknown) => void): HookRunner {
  const exit = process.exit.bind(process);
  let requested: { readonly code: number | undefined } | undefined;
  let isHeld = false;
  let isInHook = false;

  function heldExit(code?: number): void {
    requested ??= { code };
    // After the hook has returned, as in a timer's callback, nothing of ours would catch the error.
    if (isInHook) stopHook();
  }

  function report(error: unknown): void {
    if (!requested) onError(error);
  }

  const guard = (hook: () => unknown) => () => {
    if (requested) return;
    if (!isHeld) Object.assign(process, { exit: heldExit });
    isHeld = isInHook = true;
    try {
      Promise.resolve(hook()).catch(report);
    } catch (error) {
      report(error);
    }
    isInHook = false;
  };

  function releaseExit(): void {
    if (isHeld) process.exit = exit;
    if (requested) process.stdout.write('', () => exit(requested?.code || process.exitCode));
  }

  return { guard, releaseExit };
}
