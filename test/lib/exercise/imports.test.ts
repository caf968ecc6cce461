// Where an import goes, with and without a student's earlier exercises.

import test from 'tape';
import { findEarlierExerciseFile, resolveImportPath } from '../../../lib/exercise/imports.ts';

const text = 'export const appendEntries = 1;\n/*\nexport const acknowledge = 2;\n*/';
const carried = [{ chapter: '04-replication', name: 'mine.ts', text, written: text }];
const later = 'chapters/05-conflict-backoff/exercise';

test('an import means the same place however it is spelled', (t) => {
  for (const path of ['../03-voting/Voting.js', 'raft-notebook/chapters/03-voting/voting.ts'])
    t.equal(resolveImportPath(path, later, carried), 'chapters/03-voting/voting');
  t.equal(resolveImportPath('../../../../other.ts', later), '../../other');
  t.equal(resolveImportPath('node:fs', later), undefined);
  t.end();
});

test("only another chapter's import of a solution gets the student's exports", (t) => {
  const imported = (path: string, importer: string) =>
    findEarlierExerciseFile(resolveImportPath(path, importer, carried), carried)?.text;
  t.equal(
    imported('../04-replication/storing.ts', later),
    "export { appendEntries } from './exercise.ts';\nexport * from './storing.ts';\n",
  );
  t.equal(imported('../04-replication/state.ts', later), undefined);
  t.equal(imported('./replication.ts', 'chapters/04-replication/finished'), undefined);
  t.end();
});

test('a bridge has each value that an exercise exports, in whatever way', (t) => {
  const files = new Map(
    Object.entries({
      'chapters/04-replication/mine': "export const a = 1; export * from './more';",
      'chapters/04-replication/more/index': "export const b = 1; export * from '../mine.ts';",
      'chapters/03-voting/exercise': 'export const old = 1;',
    }).map(([place, own]) => [place, { name: place, text: own }]),
  );
  for (const [written, names] of [
    ['const a = 1; export { a };', 'a'],
    ['const a = 1, c = 2;\nexport {\n  a as b, // not c\n  c,\n}', 'b, c'],
    ['export function a() {} export async function* b() {} export class C {}', 'a, b, C'],
    ['export const a = f(1, 2), b: Pair<A, B> = (x, y) => x, c = 3;', 'a, b, c'],
    ['export const { a, x: b, c = d, ...e } = f, [g] = h;', 'a, b, c, e, g'],
    ['export const a = (x): x is Entry => x, b = 1;', 'a, b'],
    ['export\nconst\na = 1; export var b', 'a, b'],
    ['export { a, x as b } from "./mine.ts"; export * as c from "./mine.ts";', 'a, b, c'],
    ['import { x as a } from "./mine.ts"; export { a };', 'a'],
    ['export * from "./mine.ts"; export * from "../03-voting/exercise.ts";', 'a, b'],
    ['type A = 1; interface B {} const c = 1, d = 2; export { A, c, type B, d };', 'c, d'],
    ['export type { A } from "./mine.ts"; export default function b() {}', ''],
    ['const a = `\nexport const b = 1;\n`; // export { a }', ''],
    ["const a = '/*', r = /['`]/; export const b = '*/';", 'b'],
    ['namespace N {\n  export const a = 1;\n}', ''],
  ]) {
    const exercise = { chapter: '04-replication', name: 'mine.ts', text: written, written, files };
    t.equal(
      findEarlierExerciseFile('chapters/04-replication/storing.own', [exercise]).text.split(
        ' from ',
      )[0],
      `export { ${names} }`,
      written,
    );
  }
  t.end();
});
