// Without running a student's file, we read what it imports and exports, and guess whether it
// defines a Raft node.

import test from 'tape';
import {
  listImportedPaths,
  looksLikeNode,
  parseModuleOutline,
} from '../../../lib/exercise/module-outline.ts';
import { longTest } from '../../tiers.ts';

test('imports of every kind are listed, but not those in a comment or a string', (t) => {
  const text = `import a, { b } from "./1"; import './2'; import type { C } from './3';
export * from './4'; export { d } from './5';
const e = require(\`./6\`), f = import('./7');
import g = require('./8');
type H = import('./9').H;
// import { i } from './no';
export default "import './no'";`;

  const paths = listImportedPaths(text);

  t.deepEqual(paths.join(''), './1./2./3./4./5./6./7./8./9');
  t.end();
});

longTest('100 nested brackets are read, but 40,000 make the parser stop early', (t) => {
  // At depth 2, this is: import './a'; export const [[b]] = c; import './d';
  const nestTo = (depth) =>
    `import './a'; export const ${'['.repeat(depth)}b${']'.repeat(depth)} = c; import './d';`;
  const listExports = (text) => [...parseModuleOutline(text).exports.keys()];
  const deep = nestTo(100);
  const tooDeep = nestTo(40_000);

  t.deepEqual(listImportedPaths(deep), ['./a', './d']);
  t.deepEqual(listExports(deep), ['b']);

  // Reading all of it would take minutes, so only what comes before the brackets is found.
  t.deepEqual(listImportedPaths(tooDeep), ['./a']);
  t.deepEqual(listExports(tooDeep), []);
  t.end();
});

test('a file looks like a node if its code has nodeFromRules, or both init and step', (t) => {
  const cases = [
    { text: 'export default nodeFromRules({});', isNode: true },
    { text: "module.exports = { 'init': a, step() {} };", isNode: true },
    { text: 'export const init = a; exports.step = b;', isNode: true },
    // Here, the words are only in a comment and in a sentence.
    { text: "// Helps init and step.\nexport const about = 'for nodeFromRules';", isNode: false },
  ];

  for (const { text, isNode } of cases) t.equal(looksLikeNode(text), isNode, text);
  t.end();
});
