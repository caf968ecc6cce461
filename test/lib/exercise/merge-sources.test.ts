// How an exercise is put together: its imports, and the rules that are still missing.

import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import test from 'tape';
import { fillTodos, mergeSources } from '../../../lib/exercise/merge-sources.ts';

test('an import stays if it is used, also as the short form of a property', (t) => {
  const text = "import { one, two } from './numbers.ts';\n\nexport const numbers = { one };\n";
  const joined = mergeSources([{ file: 'chapter.ts', text }]);
  t.equal(joined.text, text.replace(', two', ''));
  const kept = mergeSources([{ file: 'chapter.ts', text }], new Set(), new Set(['two']));
  t.equal(kept.text, text, 'or if it is asked for');
  t.end();
});

test('a todo that is commented out does not make our rule stand in', (t) => {
  const text = "export const one = () => {\n  // todo('one');\n  return 'mine';\n};\n";
  const ours = "export const one = () => 'ours';\n";
  const file = 'exercise.ts';
  t.equal(fillTodos({ file, text }, { file, text: ours }).trim(), text.trim());
  t.end();
});

test('an exercise is filled in only where something is missing', (t) => {
  const exercise = "export const one = 'mine';\n\nexport const two = () => todo('two');\n";
  const solution = "export const one = 'ours';\n\nexport const two = () => 'ours';\n";
  const file = 'exercise.ts';
  t.equal(
    fillTodos({ file, text: exercise }, { file, text: solution }).trim(),
    "export const two = () => 'ours';\n\nexport const one = 'mine';",
  );
  t.end();
});

test('an exercise that is filled in keeps its imports and exports, in whatever form', (t) => {
  const file = 'exercise.ts';
  const solution = "export const one = 'ours';\nexport const two = () => [one];\n";
  const outside = { mine: 'mine', one: 'mine' };
  for (const own of [
    "const one = 'mine'; export { one };",
    "const mine = 'mine'; export { mine as one };",
    'export { mine as one } from "./other.ts";',
    "import { mine as one } from './other.ts'; export { one };",
    "class Mine { static is = 'mine'; } export const [one] = [Mine.is];",
  ]) {
    const text = `${own}\nexport const two = () => todo('two');\n`;
    const filled = fillTodos({ file, text }, { file, text: solution });
    const { code } = transformSync(filled, { loader: 'ts', format: 'cjs' });
    const module = { exports: {} };
    compileFunction(code, ['module', 'require'])(module, () => outside);
    t.deepEqual([module.exports.one, module.exports.two().length], ['mine', 1], own);
  }
  t.end();
});

test('filling in an exercise keeps default imports and repeated namespace imports', (t) => {
  const file = 'exercise.ts';
  const solution =
    "import * as reference from './other.ts';\nexport const two = () => reference.named;\n";
  const otherModule = { __esModule: true, default: 'default', named: 'named' };
  const cases = [
    ["import mine from './other.ts'; export const one = mine;", 'default'],
    ["import mine, { named } from './other.ts'; export const one = mine + named;", 'defaultnamed'],
    ["import * as mine from './other.ts'; export const one = mine.named;", 'named'],
    ["import a, * as b from './other.ts'; export const one = a + b.named;", 'defaultnamed'],
  ];
  for (const [studentCode, expected] of cases) {
    const text = `${studentCode}\nexport const two = () => todo('two');\n`;
    const filled = fillTodos({ file, text }, { file, text: solution });
    const module = { exports: {} };
    t.doesNotThrow(() => {
      const { code } = transformSync(filled, { loader: 'ts', format: 'cjs' });
      compileFunction(code, ['module', 'require'])(module, () => otherModule);
      t.deepEqual([module.exports.one, module.exports.two()], [expected, 'named'], studentCode);
    }, studentCode);
  }
  t.end();
});
