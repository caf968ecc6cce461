// A page loads some of its code only when the reader asks for it. By then, the network may be gone,
// or the website may have been updated. This file has the message for such a failure.

/** A browser may remember that an import has failed, so only a reload is sure to try it again. */
export const loadFailureMessage =
  'This part of the page could not be loaded. Check your connection, and reload the page.';

export class LoadFailure extends Error {
  constructor(options?: ErrorOptions) {
    super(loadFailureMessage, options);
  }
}

/** Waits for an `import()`. If that fails, throws a `LoadFailure`. */
export async function loadOnDemand<Module>(loading: Promise<Module>): Promise<Module> {
  try {
    return await loading;
  } catch (error) {
    throw new LoadFailure({ cause: error });
  }
}

export const alertError = (error: unknown): void =>
  alert(error instanceof Error ? error.message : String(error));
