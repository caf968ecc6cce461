// The sandbox has no file system and no module loader. So esbuild bundles a submission, the
// notebook files that it imports, and guest-runtime.ts into one script. The script defines
// `program.ask`, the function through which the grader steps the student's node.

import { join } from 'node:path';
import type { BuildFailure, Plugin } from 'esbuild';
import { build, stop } from 'esbuild';
import { findUnclosedBrace } from '../../type-check/advice/open-brace.ts';
import { LimitError, ProgramError } from '../../student-code/errors.ts';
import type { MappedFile } from '../../student-code/stack-locations.ts';
import type { SubmittedProgram } from '../../student-code/submitted.ts';
import {
  requireSubmissionFile,
  isJavaScript,
  findSubmittedFile,
  resolveSubmissionImport,
} from '../../student-code/submitted.ts';

/**
 * Bundling takes about 20 ms, so only a file that was made to block the bundler hits this limit.
 */
const maxBundlingMs = 20_000;

/** Throws a ProgramError if the code does not compile, and a LimitError if bundling hangs. */
export const bundleSubmission = async (submitted: SubmittedProgram): Promise<string> =>
  (await runBundler(submitted, { withMap: false })).program;

/** Also returns a source map, so that an error can cite the student's line. */
export async function bundleWithSourceMap(submitted: SubmittedProgram) {
  const { program, map } = await runBundler(submitted, { withMap: true });
  const { mappings, sources } = JSON.parse(map) as { mappings: string; sources: string[] };
  const files = sources.map((source): MappedFile | undefined => {
    const file = findFileByBundlerPath(submitted, source);
    return file && { name: file.name };
  });
  return { program, map: { mappings, files } };
}

/** esbuild reports a student's file as, for example, `submission:chapters/03-voting/exercise`. */
const findFileByBundlerPath = (submitted: SubmittedProgram, path: string) =>
  findSubmittedFile(submitted, path.replace('submission:', ''));

async function runBundler(submitted: SubmittedProgram, { withMap }: { withMap: boolean }) {
  const runtimePath = join(submitted.root, 'lib/student-code/guest-runtime.ts');
  const entry =
    `import { inside } from ${JSON.stringify(runtimePath)};\n` +
    `import * as submission from 'submission:';\nexport const ask = inside(submission);\n`;

  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      void stop();
      const says = `the code takes too long to parse: more than ${maxBundlingMs / 1000} s`;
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
      // QuickJS keeps the text of each function in its memory, which is copied before each step.
      minifyWhitespace: true,
      minifySyntax: true,
      ...(withMap && { sourcemap: 'external', sourcesContent: false, outfile: 'program.js' }),
      logLevel: 'silent',
      tsconfigRaw: {},
      plugins: [restrictImports(submitted)],
    });
    const { outputFiles } = await Promise.race([building, timeout]);

    const script = outputFiles.find(({ path }) => !path.endsWith('.map'));
    const map = outputFiles.find(({ path }) => path.endsWith('.map'));
    return { program: script?.text ?? '', map: map?.text ?? '' };
  } catch (error) {
    // Without `errors`, the code is not at fault: esbuild's process may have failed to start, as it
    // does if our working folder is missing. After `stop`, the next build starts a new process.
    if (!(error as Partial<BuildFailure>).errors) void stop();

    throw (
      explainUnclosedBrace(error, submitted) ??
      toProgramError(error, (path) => findFileByBundlerPath(submitted, path)?.name)
    );
  } finally {
    clearTimeout(timer);
  }
}

/** If a syntax error comes from a missing `}`, returns an error at the brace that is left open. */
function explainUnclosedBrace(
  error: unknown,
  submitted: SubmittedProgram,
): ProgramError | undefined {
  const { location, pluginName } = (error as Partial<BuildFailure>).errors?.[0] ?? {};
  // An error from our plugin is about an import, and not about syntax.
  if (!location || pluginName) return undefined;

  const file = findFileByBundlerPath(submitted, location.file);
  const brace = file && findUnclosedBrace(file.text, location.line);
  return brace && new ProgramError(brace.message, { file: file.name, line: brace.line });
}

/**
 * An esbuild plugin that loads the student's files from memory, and rejects the imports that
 * submitted.ts does not allow. The bare path `submission:` stands for the exercise itself.
 */
export function restrictImports(submitted: SubmittedProgram): Plugin {
  const namespace = 'submission';
  return {
    name: 'borders',
    setup(builder) {
      builder.onResolve({ filter: /^submission:$/ }, () => ({ path: submitted.place, namespace }));
      builder.onResolve({ filter: /.*/, namespace }, ({ path, importer }) => {
        const resolved = resolveSubmissionImport(submitted, path, importer);
        // An `own` file is loaded below, through the namespace. esbuild reads `ours` from disk.
        return 'own' in resolved ? { path: resolved.own, namespace } : { path: resolved.ours };
      });
      builder.onLoad({ filter: /.*/, namespace }, ({ path }) => {
        const file = requireSubmissionFile(submitted, path);
        return { contents: file.text, loader: isJavaScript(file) ? 'js' : 'ts' };
      });
    },
  };
}

/**
 * Converts esbuild's first error to a ProgramError, and returns any other kind of error as it is.
 * `findFileName` translates esbuild's path to the name that the author knows. If it returns
 * undefined, the error gets no location.
 */
export function toProgramError(
  error: unknown,
  findFileName: (path: string) => string | undefined,
): unknown {
  const [first] = (error as Partial<BuildFailure>).errors ?? [];
  if (!first) return error;

  const { text, location } = first;

  // If a plugin threw, `detail` holds what it threw.
  const detail: unknown = first.detail;
  const file = location && findFileName(location.file);
  return new ProgramError(
    detail instanceof ProgramError ? detail.message : text,
    file ? { file, line: location.line } : undefined,
  );
}
