// Decides where an import in an exercise goes, also if it builds on the student's earlier exercises. A place is a path from the
// root without its ending, such as `chapters/03-voting/exercise`.

import { parseModuleOutline } from './module-outline.ts';

export interface NamedSourceFile {
  /** The file's path as its author knows it, for messages. */
  readonly name: string;
  readonly text: string;
  /** What the student wrote, if it is an earlier exercise. Its `text` has our rules wherever a todo is left. */
  readonly written?: string;
  /** True for a file of our chapters. */
  readonly isPackageFile?: boolean;
}

/** An earlier exercise that later chapters get in place of our solution. */
export interface EarlierExerciseSource extends NamedSourceFile {
  readonly written: string;
  readonly chapter: string;
  /** The student's files that it imports, by their places. */
  readonly files?: ReadonlyMap<string, NamedSourceFile>;
}

/** Matches a source file's extension, even as editors and mail programs mangle it: `.ts.txt` or `.ts.ts`. */
export const sourceExtensionPattern = /(\.[cm]?[jt]sx?)+(\.txt)?$/i;

/** A bridge stands beside a file of our solution. It exports what the student's exercise does, and ours for the rest. */
const bridgeEnding = '.own';

/**
 * A namesake is a student's file with the name of one of ours, such as their own `storing.ts`. It
 * gets a place of its own, because our `replication.ts` still needs our `storing.ts`. The capital
 * letter keeps any other file from having that place: see `resolveImportPath`.
 */
export const toNamesakePath = (place: string): string => `${place}.Namesake`;

function normalize(path: string): string {
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '..' && (names.at(-1) ?? '..') !== '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names.join('/');
}

/** The path from the root that an import of the package means; undefined for any other import. */
export function resolvePackageImport(path: string): string | undefined {
  if (path === 'raft-notebook') return 'apps/api/node.ts';
  return path.startsWith('raft-notebook/')
    ? normalize(path.slice('raft-notebook/'.length))
    : undefined;
}

const inChapter = (place: string) => /^chapters\/([^/]+)\/([^/]+)$/.exec(place)?.slice(1) ?? [];

/** Resolves an import to a path from the root, without extension. It is lowercase, because most students' file systems ignore case. */
export function resolveImportPath(
  path: string,
  importer: string,
  carried: readonly EarlierExerciseSource[] = [],
): string | undefined {
  const target = path.startsWith('.')
    ? normalize(`${importer}/../${path}`)
    : resolvePackageImport(path);
  const place = target?.replace(sourceExtensionPattern, '').toLowerCase();
  const [chapter, file = ''] = inChapter(place ?? '');
  const isReplaced =
    carried.some((each) => each.chapter === chapter) && !['exercise', 'state'].includes(file);
  // Imports within a chapter aren't redirected, or an exercise would import itself through finished.ts.
  return isReplaced && !importer.startsWith(`chapters/${chapter}/`) ? place + bridgeEnding : place;
}

/** The names that an exercise exports, also with `export *` from the student's other files. An earlier exercise is none of those. */
function exportsOf({ chapter, text, files }: EarlierExerciseSource): string[] {
  const texts = new Map([[`chapters/${chapter}/exercise`, text]]);
  for (const [importer, each] of texts) {
    for (const path of parseModuleOutline(each).exportsAllOf) {
      const target = resolveImportPath(path, importer);
      if (target === undefined || inChapter(target)[1] === 'exercise') continue;
      const places = [target, `${target}/index`].flatMap((each) => [each, toNamesakePath(each)]);
      const place = places.find((each) => files?.has(each)) ?? target;
      const file = files?.get(place);
      if (file) texts.set(place, file.text);
    }
  }
  const names = [...texts.values()].flatMap((each) => [...parseModuleOutline(each).exports.keys()]);
  return [...new Set(names)].filter((name) => name !== 'default');
}

/** The earlier exercise or the bridge at a place, if there is one. */
export function findEarlierExerciseFile(
  place: string,
  carried: readonly EarlierExerciseSource[],
): NamedSourceFile | undefined {
  const [chapter, file = ''] = inChapter(place);
  const exercise = carried.find((each) => each.chapter === chapter);
  if (!exercise || file === 'exercise') return exercise;
  if (!file.endsWith(bridgeEnding)) return undefined;
  const ours = file.slice(0, -bridgeEnding.length);
  return {
    name: `${place}.ts`,
    text: `export { ${exportsOf(exercise).join(', ')} } from './exercise.ts';\nexport * from './${ours}.ts';\n`,
  };
}
