// A gap is a rule that an exercise leaves to the student, marked by `todo('rule-name')`. We find
// gaps, rules, and imports in the text of an exercise, however the student has laid it out.

import test from 'tape';
import {
  findDeclarationLine,
  importsGivenRules,
  hasRuleList,
  findTodoLines,
} from '../../../lib/exercise/gaps.ts';

test('each call of todo is a gap, and is found with its line', (t) => {
  const cases = [
    {
      about: 'any quotes and spacing',
      text: 'todo("a");\ntodo(`b`);\ntodo (\n"c");',
      lineByGap: { a: 1, b: 2, c: 3 },
    },
    {
      about: 'a comment, a string, and a method are no gaps',
      text: "// todo('a')\nconst b = \"todo('b')\"; notes.todo('c');",
      lineByGap: {},
    },
    {
      about: 'the slashes in a string start no comment',
      text: "const url = 'http://raft'; todo('a');",
      lineByGap: { a: 1 },
    },
    {
      about: 'a syntax error does not hide a later gap',
      text: "rule({ then(me) { if (me.\n todo2( } });\nrule({ then() { todo('a'); } });",
      lineByGap: { a: 3 },
    },
  ];

  for (const { about, text, lineByGap } of cases) {
    t.deepEqual(Object.fromEntries(findTodoLines(text)), lineByGap, about);
  }
  t.end();
});

test('an import of finished.ts and a list of rules count in code, not in strings or comments', (t) => {
  // finished.ts has the rules that come with an exercise. Each text has both things, or neither.
  const cases = [
    { text: 'import * as f from "./finished"; node({ rules:[a] });', hasBoth: true },
    { text: "export * from './finished.ts'; const rules = [a]; node({ rules });", hasBoth: true },
    { text: 'const a = "from \'./finished.ts\'"; // rules: [a]', hasBoth: false },
  ];

  for (const { text, hasBoth } of cases) {
    t.deepEqual([importsGivenRules(text), hasRuleList(text)], [hasBoth, hasBoth], text);
  }
  t.end();
});

test('a rule and its condition are found where they are declared, and not in a comment', (t) => {
  const text = `// const grantVote = is free, and init: too
const grantVote: Rule = rule({
  says: 'It is free.',
  when: { "is free": () => true },
});
const other = rule({ name: "count-vote" });
node({ init() {} });`;
  const cases = [
    { rule: 'grant-vote', line: 2 }, // by the name of its constant
    { rule: 'grant-vote', condition: 'is free', line: 4 },
    { rule: 'count-vote', line: 6 }, // by its field `name`
    { rule: 'init', line: 7 }, // the node's init function
    { rule: 'lead', line: undefined },
  ];

  const found = cases.map(({ rule, condition }) => findDeclarationLine(rule, text, condition));

  const expected = cases.map(({ line }) => line);
  t.deepEqual(found, expected);
  t.end();
});
