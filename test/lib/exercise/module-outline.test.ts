// What a module imports, and whether it looks like a node.

import test from 'tape';
import {
  listImportedPaths,
  looksLikeNode,
  parseModuleOutline,
} from '../../../lib/exercise/module-outline.ts';
import { longTest } from '../../tiers.ts';

test('every kind of import has its path, and a comment or a sentence has none', (t) => {
  const text = `import a, { b } from "./1"; import './2'; import type { C } from './3';
export * from './4'; export { d } from './5';
const e = require(\`./6\`), f = import('./7');
import g = require('./8');
type H = import('./9').H;
// import { i } from './no';
export default "import './no'";`;
  t.deepEqual(listImportedPaths(text).join(''), './1./2./3./4./5./6./7./8./9');
  t.end();
});

longTest('a text is read only until it is nested far deeper than any program', (t) => {
  const nested = (depth: number) =>
    `import './a'; export const ${'['.repeat(depth)}b${']'.repeat(depth)} = c; import './d';`;
  t.deepEqual(listImportedPaths(nested(100)), ['./a', './d']);
  t.deepEqual([...parseModuleOutline(nested(100)).exports.keys()], ['b']);
  t.deepEqual(listImportedPaths(nested(40_000)), ['./a']);
  t.deepEqual([...parseModuleOutline(nested(40_000)).exports.keys()], []);
  t.end();
});

test('a file looks like a node by its code, and not by its comments', (t) => {
  for (const [text, expected] of [
    ['export default nodeFromRules({});', true],
    ["module.exports = { 'init': a, step() {} };", true],
    ['export const init = a; exports.step = b;', true],
    ["// Helps init and step.\nexport const about = 'for nodeFromRules';", false],
  ])
    t.equal(looksLikeNode(text), expected, text);
  t.end();
});
