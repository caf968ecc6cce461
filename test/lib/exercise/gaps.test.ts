// What the text of an exercise tells about its gaps, however it is laid out.

import test from 'tape';
import {
  findDeclarationLine,
  importsGivenRules,
  hasRuleList,
  findTodoLines,
} from '../../../lib/exercise/gaps.ts';

test('only a call of todo is a gap', (t) => {
  for (const [text, gaps] of [
    ['todo("a");\ntodo(`b`);\ntodo (\n"c");', { a: 1, b: 2, c: 3 }],
    ["// todo('a')\nconst b = \"todo('b')\"; notes.todo('c');", {}],
    ["const url = 'http://raft'; todo('a');", { a: 1 }],
    ["rule({ then(me) { if (me.\n todo2( } });\nrule({ then() { todo('a'); } });", { a: 3 }],
  ])
    t.deepEqual(Object.fromEntries(findTodoLines(text)), gaps, text);
  t.end();
});

test('a list of rules and an import of the finished ones count only in code', (t) => {
  for (const [text, expected] of [
    ['import * as f from "./finished"; node({ rules:[a] });', true],
    ["export * from './finished.ts'; const rules = [a]; node({ rules });", true],
    ['const a = "from \'./finished.ts\'"; // rules: [a]', false],
  ])
    t.deepEqual([importsGivenRules(text), hasRuleList(text)], [expected, expected], text);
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
  t.deepEqual(
    [['grant-vote'], ['grant-vote', 'is free'], ['count-vote'], ['init'], ['lead']].map(
      ([rule, condition]) => findDeclarationLine(rule, text, condition),
    ),
    [2, 4, 6, 7, undefined],
  );
  t.end();
});
