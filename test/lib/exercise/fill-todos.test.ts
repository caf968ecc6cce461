// `fillTodos` completes a student's exercise: the code around each `todo` comes from our solution.

import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import test from 'tape';
import { fillTodos } from '../../../lib/exercise/fill-todos.ts';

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

  t.equal(completed.trim(), "export const one = 'mine';\n\nexport const two = () => 'ours';");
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

const ourRules = `
import { rulesFor, base } from './rules.ts';
const { rule, refine } = rulesFor<Ours>();
const helper = () => 'ours';
export const grantVote = rule({ name: 'grant-vote', then: () => 'ours' });
export const countVote = refine(base, { then: helper });
export const voting = { rules: [grantVote, countVote] };
`;

const rulesModule = {
  base: { name: 'count-vote' },
  rulesFor: () => ({ rule: (fields) => fields, refine: (base, more) => ({ ...base, ...more }) }),
  todo: () => 'todo',
};

/** Completes an exercise, and lists what each rule of its node returns, as in `grant-vote: mine`. */
function runRules(studentCode) {
  const exercise = `
import { rulesFor, todo } from './rules.ts';
const { rule } = rulesFor<Mine>();
const grantVote = rule({ name: 'grant-vote', then: () => 'mine' });
${studentCode}`;
  const exported = Object.values(runModule(completeExercise(exercise, ourRules), rulesModule));
  const rules = exported.flatMap((each) => each.rules ?? []);
  return rules.map(({ name, then }) => `${name}: ${then()}`);
}

const unwrittenRule = "rule({ name: 'count-vote', then: () => todo('count-vote') })";

test("only the unwritten rule becomes ours, however the student's node is exported", (t) => {
  const node = '{ rules: [grantVote, countVote] }';
  const waysToExport = [
    `export const voting = ${node};`,
    `export const myNode = ${node};`,
    `export default ${node};`,
    `const mine = ${node}; export default mine;`,
    `const mine = ${node}; export { mine as default };`,
  ];

  for (const exported of waysToExport) {
    const results = runRules(`const countVote = ${unwrittenRule};\n${exported}`);

    t.deepEqual(results, ['grant-vote: mine', 'count-vote: ours'], exported);
  }
  t.end();
});

test('an unwritten rule is found under another constant, inline, and through a helper', (t) => {
  const waysToDefine = [
    `const tally = ${unwrittenRule}; export default { rules: [tally] };`,
    `export const voting = { rules: [${unwrittenRule}] };`,
    `const count = () => todo('count-vote');
     export default { rules: [rule({ name: 'count-vote', then: count })] };`,
  ];

  for (const code of waysToDefine) t.deepEqual(runRules(code), ['count-vote: ours'], code);
  t.end();
});

test("a student's own rules stay, with or without a todo", (t) => {
  const results = runRules(`
const begun = rule({ name: 'begun', then: () => todo('begun') });
const done = rule({ name: 'done', then: () => 'mine' });
export const voting = { rules: [begun, done, ${unwrittenRule}] };`);

  t.deepEqual(results, ['begun: todo', 'done: mine', 'count-vote: ours']);
  t.end();
});
