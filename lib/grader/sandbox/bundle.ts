// Turns a submission, and the parts of the notebook that it imports, into one script.

import { join } from 'node:path';
import type { BuildFailure, Plugin } from 'esbuild';
import { build, stop } from 'esbuild';
import { findUnclosedBrace } from '../compiler-errors/open-brace.ts';
import { LimitError, ProgramError } from './errors.ts';
import type { MappedFile } from './stack-locations.ts';
import type { SubmittedProgram } from './submitted.ts';
import {
  requireSubmissionFile,
  isJavaScript,
  findSubmittedFile,
  resolveSubmissionImport,
} from './submitted.ts';

/** Bundling takes 20 ms. Only a file that was made to block the bundler takes longer than this. */
const maxBundlingMs = 20_000;

/** Bundles a submission into a script that returns the function that steps the node (guest-runtime.ts). Throws ProgramError or LimitError. */
export const bundleSubmission = async (submitted: SubmittedProgram): Promise<string> =>
  (await bundled(submitted, false)).program;

/** Bundles a submission with a source map. `written` is the exercise as its author wrote it, if our rules were filled in. */
export async function bundleWithSourceMap(submitted: SubmittedProgram, written?: string) {
  const { program, map } = await bundled(submitted, true);
  const { mappings, sources } = JSON.parse(map) as { mappings: string; sources: string[] };
  const files = sources.map((source): MappedFile | undefined => {
    const file = fileMeant(submitted, source);
    if (!file) return undefined;
    const { name, text } = file;
    const original =
      (file === submitted.files.get(submitted.place) ? written : file.written) ?? text;
    return { name, ...(original !== text && { filledIn: { text, written: original } }) };
  });
  return { program, map: { mappings, files } };
}

/** The file of the submission that esbuild means by a path. */
const fileMeant = (submitted: SubmittedProgram, path: string) =>
  findSubmittedFile(submitted, path.replace('submission:', ''));

async function bundled(submitted: SubmittedProgram, withMap: boolean) {
  const entry =
    `import { inside } from ${JSON.stringify(join(submitted.root, 'lib/grader/sandbox/guest-runtime.ts'))};\n` +
    `import * as submission from 'submission:';\nexport const ask = inside(submission);\n`;
  let timer: NodeJS.Timeout | undefined;
  const isSlow = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      void stop();
      const says = `it takes too long to parse: more than ${maxBundlingMs / 1000} s`;
      reject(new LimitError(says, { wasTooSlow: true }));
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
      ...(withMap && { sourcemap: 'external', sourcesContent: false, outfile: 'program.js' }),
      logLevel: 'silent',
      tsconfigRaw: {},
      plugins: [restrictImports(submitted)],
    });
    const { outputFiles } = await Promise.race([building, isSlow]);
    const textOf = (isMap: boolean) =>
      outputFiles.find(({ path }) => path.endsWith('.map') === isMap)?.text ?? '';
    return { program: textOf(false), map: textOf(true) };
  } catch (error) {
    throw (
      atOpenBrace(error, submitted) ??
      toProgramError(error, (place) => fileMeant(submitted, place)?.name)
    );
  } finally {
    clearTimeout(timer);
  }
}

function atOpenBrace(error: unknown, submitted: SubmittedProgram): ProgramError | undefined {
  const { location, pluginName } = (error as Partial<BuildFailure>).errors?.[0] ?? {};
  if (!location || pluginName) return undefined;
  const file = fileMeant(submitted, location.file);
  const brace = file && findUnclosedBrace(file.text, location.line);
  return brace && new ProgramError(brace.message, { file: file.name, line: brace.line });
}

export function restrictImports(submitted: SubmittedProgram): Plugin {
  const namespace = 'submission';
  return {
    name: 'borders',
    setup(builder) {
      builder.onResolve({ filter: /^submission:$/ }, () => ({ path: submitted.place, namespace }));
      builder.onResolve({ filter: /.*/, namespace }, ({ path, importer }) => {
        const meant = resolveSubmissionImport(submitted, path, importer);
        return 'own' in meant ? { path: meant.own, namespace } : { path: meant.ours };
      });
      builder.onLoad({ filter: /.*/, namespace }, ({ path }) => {
        const file = requireSubmissionFile(submitted, path);
        return { contents: file.text, loader: isJavaScript(file) ? 'js' : 'ts' };
      });
    },
  };
}

/** `nameOf` gives the name of a file that esbuild reports, if its author knows it. */
export function toProgramError(
  error: unknown,
  nameOf: (path: string) => string | undefined,
): unknown {
  const [first] = (error as Partial<BuildFailure>).errors ?? [];
  if (!first) return error;
  const { text, location } = first;
  const detail: unknown = first.detail;
  const file = location && nameOf(location.file);
  return new ProgramError(
    detail instanceof ProgramError ? detail.message : text,
    file ? { file, line: location.line } : undefined,
  );
}
