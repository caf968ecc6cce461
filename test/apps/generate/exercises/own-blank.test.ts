// The blank of an instructor's own chapter has what students need, and nothing of the answer.

import test from 'tape';
import { buildOwnBlank } from '../../../../apps/generate/exercises/own-blank.ts';
import { readPublicDefinition } from '../../../../apps/generate/exercises/own-chapter/definition.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { readBlank } from '../../../../lib/chapter/own-chapter.ts';
import { findTodoLines } from '../../../../lib/exercise/gaps.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { definition, solution, writeMarkedChapter } from './marked-chapter.ts';

const blankOf = (t, text = solution) =>
  readBlank(loadOwnChapter(writeMarkedChapter(t, { 'pings.ts': text })));

test('the blank has no comment of the solution, and no code that only assigned rules use', (t) => {
  const blank = blankOf(t);

  t.deepEqual(blank.match(/.*SECRET.*/g), null);
  t.doesNotMatch(blank, /isWelcome|innerHelper|limit|unused|variant/);
  t.deepEqual([...findTodoLines(blank).keys()], ['note-ping', 'follow-leader']);
  t.end();
});

test("the blank keeps the given rule, the new field, the message, and init in their author's layout", (t) => {
  const blank = blankOf(t);

  const expected = [
    'interface PingState extends chapter7.PreVoteState {\n  pingedBy: readonly NodeId[];\n}',
    '{ Ping: { round: number } }',
    'pingedBy: [] }),',
    "// Given: you don't have to change this rule.\nexport const applyCommitted",
    '    const text = `// not a comment ${me.id }`;\n\n    if (isFollower(me)',
    '/[/*]/.test(peer)',
  ];
  for (const code of expected) t.ok(blank.includes(code), code);
  t.end();
});

test('an assigned rule keeps its description and the names of its parts, and shows what it inherits', (t) => {
  const blank = blankOf(t);

  const expected = [
    "  says: 'A node notes who has pinged it.',\n  on: 'Ping',",
    "    'the sender is welcome': (me, event) => todo('note-ping'),",
    "  otherwise(me, event, act) {\n    todo('note-ping');\n  },\n  last: true,",
    '//     me.hearsLeader = true;',
    '// `also` runs after that',
    '//   npx raft-notebook watch 22 ',
  ];
  for (const code of expected) t.ok(blank.includes(code), code);
  t.end();
});

test('a helper of both an assigned and a given rule stays, and is reported', (t) => {
  const { sharedHelpers } = buildOwnBlank(loadOwnChapter(writeMarkedChapter(t)));

  t.deepEqual(sharedHelpers, ['isFollower']);
  t.end();
});

test('a solution with a byte order mark and Windows line endings gives the same blank', (t) => {
  t.equal(blankOf(t, `\uFEFF${solution.replaceAll('\n', '\r\n')}`), blankOf(t));
  t.end();
});

/** Asserts that `action` is refused at the line of `text` that has the comment HERE. */
function assertRefused(t, action, file, text, reason) {
  const line = text.split('\n').findIndex((each) => each.includes('/*HERE*/')) + 1;
  try {
    action();
    t.fail('it was accepted');
  } catch (error) {
    t.ok(error instanceof UsageError && error.message.includes(`${file}:${line}: `), error.message);
    t.match(error.message, reason);
  }
}

const followLeader = 'export const followLeader = refine(chapter7.followLeader, {';
const replacing = 'replacing(extended, followLeader, applyCommitted)';

/** Each case has its edits of the solution, and a part of the refusal. */
const unsafeShapes = {
  'an assigned rule that a function builds': [
    {
      [followLeader]:
        'const make = (a, b) => refine(a, b);\nexport const followLeader = /*HERE*/ make(chapter7.followLeader, {',
    },
    /not a plain call/,
  ],
  'an assigned rule with a spread': [
    { "  says: 'A follower pings": "  ...{ last: false }, /*HERE*/\n  says: 'A follower pings" },
    /has a spread/,
  ],
  'an assigned rule in two steps': [
    {
      [followLeader]:
        'const first = refine(chapter7.followLeader, {});\nexport const followLeader = refine(/*HERE*/ first, {',
    },
    /builds on a rule that is not imported/,
  ],
  'a rule that is written inside the list': [
    {
      [replacing]:
        'replacing(extended, /*HERE*/ refine(chapter7.followLeader, { also() {} }), followLeader, applyCommitted)',
    },
    /Declare this rule with `export const`/,
  ],
  'a first try that the finished rule replaces': [
    {
      [replacing]: 'replacing(replacing(extended, /*HERE*/ variant), followLeader, applyCommitted)',
    },
    /leave it out/,
  ],
  'a second name for an assigned rule': [
    {
      [`const refined = ${replacing}`]:
        'export const same = Object.assign(followLeader, {});\nconst refined = replacing(extended, /*HERE*/ same, applyCommitted)',
    },
    /Declare this rule with `export const`/,
  ],
  'a node that is edited': [
    { [replacing]: `${replacing}\n  .edited('follow-leader', (same) => same) /*HERE*/` },
    /Build the node only from named rules/,
  ],
  'a list that is computed': [
    { '...chapter7.preVote.rules': '...chapter7.preVote.rules.map((same) => same) /*HERE*/' },
    /Build the node only from named rules/,
  ],
  'an assigned rule with nothing to write': [
    { [followLeader]: `${followLeader} says: 'Same.' }); /*HERE*/\nconst rest = ({` },
    /nothing to write/,
  ],
  'a refinement under a name that `watch` would not find': [
    {
      'const followLeader =': 'const follow = /*HERE*/',
      'extended, followLeader': 'extended, follow',
    },
    /Rename it to `followLeader`/,
  ],
  "a type that needs an assigned rule's helper": [
    { 'round: number': 'round: number; ok?: ReturnType<typeof isWelcome> /*HERE*/' },
    /give them the code of `isWelcome`/,
  ],
  'a helper in the same statement as a shared one': [
    { 'const isFollower =': 'const other = 1, /*HERE*/ isFollower =' },
    /declares several variables/,
  ],
  'a statement that changes a rule afterward': [
    { '// SECRET at the end': 'Object.assign(notePing, { last: false }); /*HERE*/' },
    /neither an import nor a declaration/,
  ],
};

for (const [shape, [edits, reason]] of Object.entries(unsafeShapes)) {
  test(`the blank refuses ${shape}, and names the line`, (t) => {
    let text = solution;
    for (const [before, after] of Object.entries(edits)) text = text.replace(before, after);

    assertRefused(t, () => blankOf(t, text), 'pings.ts', text, reason);
    t.end();
  });
}

const unsafeDefinitions = {
  "imports an assigned rule's helper": [
    "import { isWelcome } from './pings.ts';",
    /not the code of `isWelcome`/,
  ],
  'imports an assigned rule': ["import { notePing } from './pings.ts';", /code of `notePing`/],
  'imports the whole solution': ["import * as all from './pings.ts';", /by name/],
  'loads a file later': ["const later = () => import('./pings.ts');", /plain `import`/],
  'defines rules': [
    "import { rulesFor as mine } from 'raft-notebook'; const { rule } = mine();",
    /must not define rules/,
  ],
  'edits the node': [
    "const other = () => pings.edited('note-ping', (r) => r);",
    /must not define rules/,
  ],
};

for (const [mistake, [code, reason]] of Object.entries(unsafeDefinitions)) {
  test(`a chapter.ts that ${mistake} is refused, with the line`, (t) => {
    const text = `${definition}${code} /*HERE*/\n`;
    const chapter = loadOwnChapter(writeMarkedChapter(t, { 'chapter.ts': text }));
    const { exportedNames } = buildOwnBlank(chapter);

    assertRefused(
      t,
      () => readPublicDefinition(chapter, exportedNames),
      'chapter.ts',
      text,
      reason,
    );
    t.end();
  });
}
