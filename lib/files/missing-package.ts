// Tells an error that `npm install` would cure from all others.

/** Returns the name of the package that an `import` or a `require` has failed to find, if any. */
export function findMissingPackage(error: unknown): string | undefined {
  if (!(error instanceof Error) || !('code' in error)) return undefined;

  // `import` says `Cannot find package 'tar'`. For a missing file, it says `module` instead.
  if (error.code === 'ERR_MODULE_NOT_FOUND') {
    return /^Cannot find package '(.*?)'/.exec(error.message)?.[1];
  }

  // `require` says `Cannot find module 'tar'`. For a missing file, the name begins with a dot.
  if (error.code !== 'MODULE_NOT_FOUND') return undefined;
  return /^Cannot find module '([^.].*?)'/.exec(error.message)?.[1];
}
