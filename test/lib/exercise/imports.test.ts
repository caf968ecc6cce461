// An exercise imports our solutions of earlier chapters. If the student has solved such a chapter,
// the import leads to a generated "bridge" module instead, which exports the student's code first,
// and ours for the rest. Imports resolve to paths from the root, in lowercase, with no extension.

import test from 'tape';
import { findEarlierExerciseFile, resolveImportPath } from '../../../lib/exercise/imports.ts';

/** The student has solved chapter 4, but `acknowledge` is commented out there. */
const text = 'export const appendEntries = 1;\n/*\nexport const acknowledge = 2;\n*/';
const earlierExercises = [{ chapter: '04-replication', name: 'mine.ts', text }];
const chapter5 = 'chapters/05-conflict-backoff/exercise';

test('a relative import and one from the package resolve alike, in any case or extension', (t) => {
  for (const path of ['../03-voting/Voting.js', 'raft-notebook/chapters/03-voting/voting.ts']) {
    t.equal(resolveImportPath(path, chapter5, earlierExercises), 'chapters/03-voting/voting', path);
  }
  t.end();
});

test('an import from above the root keeps its .., and a built-in module has no path', (t) => {
  t.equal(resolveImportPath('../../../../other.ts', chapter5), '../../other');
  t.equal(resolveImportPath('node:fs', chapter5), undefined);
  t.end();
});

test("only another chapter's import of a solution leads to a bridge", (t) => {
  function findBridgeText(path, importer) {
    const modulePath = resolveImportPath(path, importer, earlierExercises);
    return findEarlierExerciseFile(modulePath, earlierExercises)?.text;
  }

  const forSolution = findBridgeText('../04-replication/storing.ts', chapter5);
  const forState = findBridgeText('../04-replication/state.ts', chapter5);
  const withinChapter = findBridgeText('./replication.ts', 'chapters/04-replication/finished');

  t.equal(
    forSolution,
    "export { appendEntries } from './exercise.ts';\nexport * from './storing.ts';\n",
  );
  t.equal(forState, undefined, 'state.ts is given to students as it is');
  t.equal(withinChapter, undefined, 'an exercise must not import itself through finished.ts');
  t.end();
});

test('a bridge lists each value that an exercise exports, whatever the syntax', (t) => {
  // The student's other files. The first two export everything from each other, in a cycle.
  const textByPath = {
    'chapters/04-replication/mine': "export const a = 1; export * from './more';",
    'chapters/04-replication/more/index': "export const b = 1; export * from '../mine.ts';",
    'chapters/03-voting/exercise': 'export const old = 1;',
  };
  const files = new Map(
    Object.entries(textByPath).map(([path, fileText]) => [path, { name: path, text: fileText }]),
  );
  // The columns are the text of the exercise, and the names that the bridge takes from it.
  const cases = [
    ['const a = 1; export { a };', 'a'],
    ['const a = 1, c = 2;\nexport {\n  a as b, // not c\n  c,\n}', 'b, c'],
    ['export function a() {} export async function* b() {} export class C {}', 'a, b, C'],
    ['export const a = f(1, 2), b: Pair<A, B> = (x, y) => x, c = 3;', 'a, b, c'],
    ['export const { a, x: b, c = d, ...e } = f, [g] = h;', 'a, b, c, e, g'],
    ['export const a = (x): x is Entry => x, b = 1;', 'a, b'],
    ['export\nconst\na = 1; export var b', 'a, b'],
    // These export what comes from another file.
    ['export { a, x as b } from "./mine.ts"; export * as c from "./mine.ts";', 'a, b, c'],
    ['import { x as a } from "./mine.ts"; export { a };', 'a'],
    // `export *` is followed into the other files, but not into another exercise.
    ['export * from "./mine.ts"; export * from "../03-voting/exercise.ts";', 'a, b'],
    // Types and the default export are left out.
    ['type A = 1; interface B {} const c = 1, d = 2; export { A, c, type B, d };', 'c, d'],
    ['export type { A } from "./mine.ts"; export default function b() {}', ''],
    // Strings, comments, regular expressions, and namespaces export nothing.
    ['const a = `\nexport const b = 1;\n`; // export { a }', ''],
    ["const a = '/*', r = /['`]/; export const b = '*/';", 'b'],
    ['namespace N {\n  export const a = 1;\n}', ''],
  ];

  for (const [written, names] of cases) {
    const exercise = { chapter: '04-replication', name: 'mine.ts', text: written, files };

    // The suffix `.own` asks for the bridge that replaces our storing.ts.
    const bridge = findEarlierExerciseFile('chapters/04-replication/storing.own', [exercise]);

    const [exportClause] = bridge.text.split(' from ');
    t.equal(exportClause, `export { ${names} }`, written);
  }
  t.end();
});
