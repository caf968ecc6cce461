// Resolves the imports of a student's exercise. An exercise imports our solutions of earlier
// chapters. If the student has solved such a chapter, the import is redirected to a generated
// "bridge" module, which exports what the student's exercise exports, and our code for the rest.
// That rest includes every rule and helper that is still unfinished.
//
// A "module path" is a path from the root without an extension: `chapters/03-voting/exercise`.

import { parseModuleOutline } from './module-outline.ts';
import { findUnfinished, listUnwrittenRules } from './unfinished.ts';

export interface NamedSourceFile {
  /** The file's path as its author knows it, for messages. */
  readonly name: string;
  readonly text: string;
  /** True for a file of our chapters, as opposed to a student's file. */
  readonly isPackageFile?: boolean;
}

/** An earlier exercise that later chapters get in place of our solution. */
export interface EarlierExerciseSource extends NamedSourceFile {
  readonly chapter: string;
  /** The student's other files that the exercise imports, by module path. */
  readonly files?: ReadonlyMap<string, NamedSourceFile>;
}

/**
 * Matches a source file's extension, even if an editor or a mail program has mangled it into
 * `.ts.txt` or `.ts.ts`.
 */
export const sourceExtensionPattern = /(\.[cm]?[jt]sx?)+(\.txt)?$/i;

/** The bridge for `chapters/03-voting/voting` is `chapters/03-voting/voting.own`. */
const bridgeSuffix = '.own';

/**
 * A namesake is a student's file with the same name as one of our files, such as `storing.ts`. It
 * gets a separate module path, because our `replication.ts` still needs our `storing.ts`. The
 * capital N keeps that path from clashing with any from `resolveImportPath`, which are lowercase.
 */
export const toNamesakePath = (modulePath: string): string => `${modulePath}.Namesake`;

/** Resolves `.` and `..`, so `a/./b/../c` becomes `a/c`. A `..` that leaves the root is kept. */
function normalize(path: string): string {
  const names: string[] = [];
  for (const name of path.split('/')) {
    const canGoUp = names.length > 0 && names.at(-1) !== '..';
    if (name === '..' && canGoUp) names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names.join('/');
}

/** Resolves an import of `raft-notebook` to a path from the root. Undefined for other imports. */
export function resolvePackageImport(path: string): string | undefined {
  if (path === 'raft-notebook') return 'apps/api/node.ts';
  return path.startsWith('raft-notebook/')
    ? normalize(path.slice('raft-notebook/'.length))
    : undefined;
}

/** Splits `chapters/03-voting/voting` into `['03-voting', 'voting']`. Other paths give `[]`. */
const splitChapterPath = (modulePath: string) =>
  /^chapters\/([^/]+)\/([^/]+)$/.exec(modulePath)?.slice(1) ?? [];

/**
 * Resolves an import to a module path, in lowercase, as most students' file systems ignore case.
 */
export function resolveImportPath(
  path: string,
  importer: string,
  earlierExercises: readonly EarlierExerciseSource[] = [],
): string | undefined {
  const target = path.startsWith('.')
    ? normalize(`${importer}/../${path}`)
    : resolvePackageImport(path);
  const modulePath = target?.replace(sourceExtensionPattern, '').toLowerCase();
  if (modulePath === undefined) return undefined;

  const [chapter, file = ''] = splitChapterPath(modulePath);
  const isSolvedByStudent = earlierExercises.some((each) => each.chapter === chapter);
  if (!isSolvedByStudent) return modulePath;
  // The exercise is the student's already, and state.ts is given to students as it is.
  if (file === 'exercise' || file === 'state') return modulePath;
  // If imports within a chapter were redirected, an exercise would import itself via finished.ts.
  if (importer.startsWith(`chapters/${chapter}/`)) return modulePath;
  return modulePath + bridgeSuffix;
}

/**
 * Lists the names that an exercise exports. It follows `export *` into the student's other files,
 * but not into another exercise.
 */
function listExportedNames({ chapter, text, files }: EarlierExerciseSource): string[] {
  // A loop over a Map also visits what is added during the loop.
  const textByPath = new Map([[`chapters/${chapter}/exercise`, text]]);
  for (const [importer, importerText] of textByPath) {
    for (const path of parseModuleOutline(importerText).exportsAllOf) {
      const target = resolveImportPath(path, importer);
      if (target === undefined) continue;
      const [, targetFile] = splitChapterPath(target);
      if (targetFile === 'exercise') continue;

      // The import may mean a file or a folder's index, and either may be stored as a namesake.
      const index = `${target}/index`;
      const candidates = [target, toNamesakePath(target), index, toNamesakePath(index)];
      const modulePath = candidates.find((candidate) => files?.has(candidate));
      if (modulePath === undefined) continue;
      const file = files?.get(modulePath);
      if (file) textByPath.set(modulePath, file.text);
    }
  }

  const names = [...textByPath.values()].flatMap((each) => [
    ...parseModuleOutline(each).exports.keys(),
  ]);
  return [...new Set(names)].filter((name) => name !== 'default');
}

/** Returns the earlier exercise at a module path, or generates the bridge that belongs there. */
export function findEarlierExerciseFile(
  modulePath: string,
  earlierExercises: readonly EarlierExerciseSource[],
): NamedSourceFile | undefined {
  const [chapter, file = ''] = splitChapterPath(modulePath);
  const exercise = earlierExercises.find((each) => each.chapter === chapter);
  if (!exercise) return undefined;
  if (file === 'exercise') return exercise;
  if (!file.endsWith(bridgeSuffix)) return undefined;

  const solutionFile = file.slice(0, -bridgeSuffix.length);
  return { name: `${modulePath}.ts`, text: formatBridge(exercise, solutionFile) };
}

function formatBridge(exercise: EarlierExerciseSource, solutionFile: string): string {
  const { parts, nodes } = findUnfinished(exercise.text);
  const { exports } = parseModuleOutline(exercise.text);
  const isAmong = (declarations: typeof parts, exported: string) =>
    declarations.some(({ name }) => name === exports.get(exported)?.name);

  const exported = listExportedNames(exercise);
  const finished = exported.filter((name) => !isAmong([...parts, ...nodes], name));
  // An explicit export takes precedence over the same name in an `export *`.
  const lines = [
    `export { ${finished.join(', ')} } from './exercise.ts';`,
    `export * from './${solutionFile}.ts';`,
  ];

  const unwritten = JSON.stringify(listUnwrittenRules(exercise.text));
  const unfinishedNodes = exported.filter((name) => isAmong(nodes, name));
  if (unfinishedNodes.length > 0) {
    lines.push(
      "import { withRulesFrom } from '../../lib/rules/node.ts';",
      "import * as $written from './exercise.ts';",
      `import * as $ours from './${solutionFile}.ts';`,
    );
  }

  // A later chapter builds on the student's `init`, and may take over the list of rules. Only a
  // node from `nodeFromRules` has `edited`, and this file of our solution may not have the node.
  for (const name of unfinishedNodes) {
    const [written, ours] = [`$written.${name}`, `$ours.${name}`];
    const completed = `withRulesFrom(${written}, ${ours}, ${unwritten})`;
    lines.push(`export const ${name} = ${written}.edited && ${ours} ? ${completed} : ${written};`);
  }
  return `${lines.join('\n')}\n`;
}
