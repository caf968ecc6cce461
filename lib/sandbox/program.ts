// Turns a submission, and the parts of the notebook that it imports, into one script.

import { existsSync, lstatSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join, posix, relative, resolve, sep } from 'node:path';
import type { BuildFailure, OnResolveResult, Plugin } from 'esbuild';
import { build, stop } from 'esbuild';
import { ProgramError } from './errors.ts';

/** Where a submission is, and what it may use. */
export interface Submitted {
  /** The exercise file. */
  readonly file: string;
  /** What is run in place of the text in that file. */
  readonly text?: string;
  /** Where it belongs in the notebook, from the root: `chapters/03-voting/exercise.ts`. */
  readonly place: string;
  /** The root of the notebook. */
  readonly root: string;
  /** The files of the notebook that it may import, from the root. A folder ends with a slash. */
  readonly allowed: readonly string[];
}

/**
 * The files of a submission may have this many bytes together. The longest solution has 15,000. With twice as many, code can
 * be nested so deeply that the bundler crashes.
 */
const maxBytes = 100_000;

/** Bundling takes 20 ms. Only a file that was made to block the bundler takes longer than this. */
const maxBundlingMs = 20_000;

/** The script. It returns the function that steps the node (inside.ts). Throws ProgramError. */
export async function programOf(submitted: Submitted): Promise<string> {
  const entry =
    `import { inside } from ${JSON.stringify(join(submitted.root, 'lib/sandbox/inside.ts'))};\n` +
    `import * as submission from 'submission:';\nexport const ask = inside(submission);\n`;
  let timer: NodeJS.Timeout | undefined;
  const isSlow = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      void stop();
      reject(new ProgramError('it takes too long to parse'));
    }, maxBundlingMs);
  });
  try {
    const building = build({
      stdin: { contents: entry, resolveDir: submitted.root, loader: 'js' },
      bundle: true,
      write: false,
      format: 'iife',
      globalName: 'program',
      platform: 'neutral',
      target: 'es2022',
      // The engine keeps the text of each function, and its memory is copied before each step.
      minifyWhitespace: true,
      minifySyntax: true,
      logLevel: 'silent',
      tsconfigRaw: {},
      plugins: [borders(submitted)],
    });
    const { outputFiles } = await Promise.race([building, isSlow]);
    return outputFiles[0]?.text ?? '';
  } catch (error) {
    throw asProgramError(error);
  } finally {
    clearTimeout(timer);
  }
}

/** The path from the root that an import of the package means; undefined for any other import. */
export function inPackage(path: string): string | undefined {
  if (path === 'raft-notebook') return 'api/node.ts';
  return path.startsWith('raft-notebook/')
    ? posix.normalize(path.slice('raft-notebook/'.length))
    : undefined;
}

/** Finds the file that an import of a submission means: its own, or one of the notebook. Throws ProgramError if it can't. */
function resolveImport(
  { file, place, root, allowed }: Submitted,
  path: string,
  importer: string,
): OnResolveResult {
  const named = inPackage(path);
  if (named === undefined && !path.startsWith('.')) {
    throw new ProgramError(`'${path}' cannot be imported: a node needs nothing from outside`);
  }
  const home = dirname(resolve(file));
  const own = resolve(dirname(importer), path);
  const target =
    named === undefined
      ? resolve(root, dirname(place), relative(home, dirname(importer)), path)
      : resolve(root, named);
  const inNotebook = relative(root, target).replaceAll(sep, '/');
  if (inNotebook !== place && existsSync(target)) {
    const isAllowed = allowed.some((each) =>
      each.endsWith('/') ? inNotebook.startsWith(each) : inNotebook === each,
    );
    if (isAllowed) return { path: target };
    throw new ProgramError(
      `${inNotebook} cannot be imported: an exercise may use lib/node/, lib/rules/ and earlier chapters`,
    );
  }
  if (own.startsWith(home + sep) && existsSync(own)) return { path: own, namespace: 'submission' };
  throw new ProgramError(`there is no file '${path}' to import`);
}

/** Reads the files of a submission. Throws ProgramError if one is a link or a pipe, or if they are too large together. */
export function readerOf({ file }: Submitted): (path: string) => string {
  const home = realpathSync(dirname(resolve(file)));
  let bytes = 0;
  return (path) => {
    const about = lstatSync(path);
    if (!about.isFile() || !realpathSync(path).startsWith(home + sep)) {
      throw new ProgramError(`${basename(path)} is not a file`);
    }
    bytes += about.size;
    if (bytes > maxBytes) throw new ProgramError(`it has more than ${maxBytes} bytes`);
    return readFileSync(path, 'utf8');
  };
}

function borders(submitted: Submitted): Plugin {
  return {
    name: 'borders',
    setup(builder) {
      const read = readerOf(submitted);
      builder.onResolve({ filter: /^submission:$/ }, () => ({
        path: resolve(submitted.file),
        namespace: 'submission',
      }));
      builder.onResolve({ filter: /.*/, namespace: 'submission' }, ({ path, importer }) =>
        resolveImport(submitted, path, importer),
      );
      builder.onLoad({ filter: /.*/, namespace: 'submission' }, ({ path }) => ({
        contents: (path === resolve(submitted.file) && submitted.text) || read(path),
        loader: path.endsWith('.js') ? 'js' : 'ts',
        resolveDir: dirname(path),
      }));
    },
  };
}

export function asProgramError(error: unknown): unknown {
  const [first] = (error as Partial<BuildFailure>).errors ?? [];
  if (!first) return error;
  const { text, location } = first;
  const detail: unknown = first.detail;
  const message = detail instanceof ProgramError ? detail.message : text;
  return new ProgramError(message, location?.line);
}
