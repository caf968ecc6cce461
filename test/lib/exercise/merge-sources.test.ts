// `mergeSources` bundles source files into one text, without what is unused. `fillTodos` completes
// a student's exercise: each declaration that is missing, or has a `todo`, comes from our solution.

import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import test from 'tape';
import { fillTodos, mergeSources } from '../../../lib/exercise/merge-sources.ts';

function completeExercise(exercise, solution) {
  const file = 'exercise.ts';
  return fillTodos({ file, text: exercise }, { file, text: solution });
}

/** Runs a TypeScript module, and returns its exports. Every import gets `importedModule`. */
function runModule(text, importedModule) {
  const { code } = transformSync(text, { loader: 'ts', format: 'cjs' });
  const module = { exports: {} };
  compileFunction(code, ['module', 'require'])(module, () => importedModule);
  return module.exports;
}

test('merging drops an unused import, unless the caller asks to keep it', (t) => {
  // The only use of `one` is a shorthand property, and `two` has none.
  const text = "import { one, two } from './numbers.ts';\n\nexport const numbers = { one };\n";
  const files = [{ file: 'chapter.ts', text }];
  const nothingLeftOut = new Set();

  const byDefault = mergeSources(files);
  const keepingTwo = mergeSources(files, nothingLeftOut, new Set(['two']));

  t.equal(byDefault.text, text.replace(', two', ''));
  t.equal(keepingTwo.text, text);
  t.end();
});

test("a student's declaration stays if its todo is commented out", (t) => {
  const exercise = "export const one = () => {\n  // todo('one');\n  return 'mine';\n};\n";
  const solution = "export const one = () => 'ours';\n";

  const completed = completeExercise(exercise, solution);

  t.equal(completed.trim(), exercise.trim());
  t.end();
});

test('of two declarations, only the one with a todo is replaced by ours', (t) => {
  const exercise = "export const one = 'mine';\n\nexport const two = () => todo('two');\n";
  const solution = "export const one = 'ours';\n\nexport const two = () => 'ours';\n";

  const completed = completeExercise(exercise, solution);

  t.equal(completed.trim(), "export const two = () => 'ours';\n\nexport const one = 'mine';");
  t.end();
});

const unfinishedTwo = "export const two = () => todo('two');\n";

test("a completed exercise keeps the student's export, whatever its syntax", (t) => {
  const solution = "export const one = 'ours';\nexport const two = () => [one];\n";
  const otherModule = { mine: 'mine', one: 'mine' };
  const waysToExportOne = [
    "const one = 'mine'; export { one };",
    "const mine = 'mine'; export { mine as one };",
    'export { mine as one } from "./other.ts";',
    "import { mine as one } from './other.ts'; export { one };",
    "class Mine { static is = 'mine'; } export const [one] = [Mine.is];",
  ];

  for (const studentCode of waysToExportOne) {
    const completed = completeExercise(`${studentCode}\n${unfinishedTwo}`, solution);
    const { one, two } = runModule(completed, otherModule);

    // The export `one` is the student's. Our `two` runs, so some variable `one` is in its scope.
    t.deepEqual([one, two().length], ['mine', 1], studentCode);
  }
  t.end();
});

test('a completed exercise keeps default and namespace imports of a file that we import, too', (t) => {
  const solution =
    "import * as reference from './other.ts';\nexport const two = () => reference.named;\n";
  const otherModule = { __esModule: true, default: 'default', named: 'named' };
  // The columns are the student's code, and the value that it gives to `one`.
  const cases = [
    ["import mine from './other.ts'; export const one = mine;", 'default'],
    ["import mine, { named } from './other.ts'; export const one = mine + named;", 'defaultnamed'],
    ["import * as mine from './other.ts'; export const one = mine.named;", 'named'],
    ["import a, * as b from './other.ts'; export const one = a + b.named;", 'defaultnamed'],
  ];

  for (const [studentCode, expectedOne] of cases) {
    const completed = completeExercise(`${studentCode}\n${unfinishedTwo}`, solution);

    t.doesNotThrow(() => {
      const { one, two } = runModule(completed, otherModule);
      t.deepEqual([one, two()], [expectedOne, 'named'], studentCode);
    }, studentCode);
  }
  t.end();
});
