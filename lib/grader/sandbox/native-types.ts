// Asks the native TypeScript compiler whether a submission has no type error. The compiler reads no disk: it asks us for each file and
// for the meaning of each import, however the submission spells it.

import { readFileSync, statSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { API } from 'typescript-native/async';
import { NativeCompiler, nativeCompilerFile } from './native-compiler.ts';
import type { Submitted } from './submitted.ts';
import { isJavaScript } from './submitted.ts';
import { compilerOptions, fileImported, globalsFile, mayRead, slashed } from './type-scope.ts';

/** False also if this computer has no native compiler, or if it has failed or reached a limit. */
export async function passesNatively(submitted: Submitted): Promise<boolean> {
  const executable = nativeCompilerFile();
  if (executable === undefined) return false;
  const { files, place, root } = submitted;
  // The compiler names only the folder of an importing file. So the submission's files get folders of their own, which don't exist.
  const ownRoot = slashed(join(root, '.submission'));
  const seenAs = (each: string) => posix.join(ownRoot, `${each}.ts`);
  const own = new Map([...files].map(([each, file]) => [seenAs(each), file]));
  const importers = new Map([...files.keys()].map((each) => [posix.dirname(seenAs(each)), each]));

  const isOurs = (path: string) =>
    mayRead(posix.normalize(path), root, dirname(executable)) &&
    statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  const textOf = (path: string) =>
    own.get(path)?.text ?? (isOurs(path) ? readFileSync(path, 'utf8') : undefined);
  const fileMeant = (path: string, folder: string) => {
    const importer = importers.get(folder);
    if (importer !== undefined) return fileImported(submitted, path, importer, seenAs);
    const file = posix.join(folder, path);
    const replacement = posix.join(ownRoot, posix.relative(slashed(root), file));
    return own.has(replacement) ? replacement : file;
  };

  const compiler = new NativeCompiler(executable, root, textOf);
  try {
    const api = new API({ transport: compiler });
    const { options } = await api.parseJsonConfigFileContent(
      { compilerOptions, files: [seenAs(place)] },
      { configDirectory: root },
    );
    const moduleResolver = await api.createModuleResolver(options, {
      resolveModuleName(path, folder) {
        const resolvedFileName = fileMeant(path, folder);
        return resolvedFileName?.endsWith('.ts') ? { resolvedFileName } : undefined;
      },
    });
    const program = await api.createProgram([seenAs(place), globalsFile(root)], options, {
      moduleResolver,
    });
    const used: readonly string[] = await program.getSourceFileNames();
    if (!used.includes(seenAs(place))) return false;
    const checked = [...own].flatMap(([path, file]) =>
      used.includes(path) && !isJavaScript(file) ? path : [],
    );
    const found = await Promise.all([
      // Such as a `/// <reference>` to a file that it did not get.
      program.getProgramDiagnostics(),
      program.getSyntacticDiagnostics(checked),
      program.getSemanticDiagnostics(checked),
    ]);
    return found.flat().length === 0;
  } catch {
    return false;
  } finally {
    await compiler.close();
  }
}
