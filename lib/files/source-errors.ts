// Finds out where in this package an error comes from. Node.js runs a checkout's files as they are,
// so a reader's edit can keep one from loading, and then the error has no frame in that file.

import { spawnSync } from 'node:child_process';
import { isAbsolute, join, posix, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot, readPackageFile } from './root.ts';

export interface PackageLocation {
  /** The TypeScript source, relative to the root of the package. */
  readonly file: string;
  /** Undefined for a file in dist/, whose lines are not those of the source. */
  readonly line: number | undefined;
}

export const formatLocation = ({ file, line }: PackageLocation): string =>
  line === undefined ? file : `${file}:${line}`;

/** Takes a path or a file URL. Returns undefined unless it is a file of ours. */
function toPackageLocation(address: string, line?: string): PackageLocation | undefined {
  const path = address.startsWith('file:') ? fileURLToPath(address) : address;
  if (!isAbsolute(path)) return undefined;

  const file = relative(packageRoot, path).replaceAll('\\', '/');
  if (isAbsolute(file) || /^(\.\.|node_modules)\//.test(file)) return undefined;

  if (file.startsWith('dist/')) {
    return { file: file.slice('dist/'.length).replace(/\.js$/, '.ts'), line: undefined };
  }
  return { file, line: line === undefined ? undefined : Number(line) };
}

/** Captures the address and the line in `  at step (file:///pkg/lib/a.ts:42:7)`. */
const stackFramePattern = /^ +at (?:async )?(?:.*? \()?(.+?):(\d+):\d+\)?$/gm;

/** Lists the frames of an error's stack that are in this package, innermost first. */
export function listPackageFrames(error: unknown): PackageLocation[] {
  if (!(error instanceof Error) || !error.stack) return [];

  const frames = [...error.stack.matchAll(stackFramePattern)];
  return frames.flatMap(([, address = '', line]) => toPackageLocation(address, line) ?? []);
}

const badPathCodes = new Set<unknown>(['ERR_MODULE_NOT_FOUND', 'ERR_UNSUPPORTED_DIR_IMPORT']);

/**
 * Returns the place in a file of ours that has kept Node.js from loading it, if that is what the
 * error is about. `suspects` are the files to try if the error doesn't name one.
 */
export function locateLoadError(
  error: Error,
  suspects: readonly string[],
): PackageLocation | undefined {
  if ('code' in error && badPathCodes.has(error.code)) return locateBadImport(error);
  if (!(error instanceof SyntaxError)) return undefined;

  const named = parseHeading(error.stack ?? '');
  if (named) return named;

  // For an error that remains once the types are gone, such as a name that is declared twice,
  // Node.js tells the place only as it crashes.
  for (const file of suspects) {
    const { stderr } = spawnSync(process.execPath, [join(packageRoot, file)], { encoding: 'utf8' });
    if (stderr.includes(error.message)) return parseHeading(stderr);
  }
  return undefined;
}

/** Parses the line above the quoted code of a syntax error, such as `file:///pkg/lib/a.ts:42`. */
function parseHeading(report: string): PackageLocation | undefined {
  const [, address = '', line] = /^(file:.*\.ts):(\d+)\n/.exec(report) ?? [];
  return toPackageLocation(address, line);
}

/**
 * Reads `Cannot find module '/pkg/lib/b.ts' imported from /pkg/lib/a.ts`, or
 * `Directory import '/pkg/lib/b' is not supported … imported from /pkg/lib/a.ts`.
 */
function locateBadImport({ message }: Error): PackageLocation | undefined {
  const [, missing = '', importer = ''] =
    /^(?:Cannot find module|Directory import) '(.*)'.* imported from (.*\.ts)$/m.exec(message) ??
    [];
  const file = toPackageLocation(importer)?.file;
  if (file === undefined) return undefined;

  // The path in the import ends with the file's name, and then a quote.
  const name = posix.basename(missing.replaceAll('\\', '/'));
  const index = readPackageFile(file)
    .split('\n')
    .findIndex((line) => line.includes(`/${name}'`) || line.includes(`/${name}"`));
  return { file, line: index < 0 ? undefined : index + 1 };
}
