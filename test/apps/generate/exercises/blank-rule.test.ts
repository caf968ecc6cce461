// A task says which parts of an assigned rule become todos, and hides the names of its conditions.
// A refinement may also remove a condition that it inherits.

import test from 'tape';
import { buildOwnBlank } from '../../../../apps/generate/exercises/own-blank.ts';
import { readPublicDefinition } from '../../../../apps/generate/exercises/own-chapter/definition.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { UsageError } from '../../../../lib/terminal/flags.ts';
import { definition, solution, writeMarkedChapter } from './marked-chapter.ts';

/** Returns the blank, and the students' chapter.ts. `tasks` is the code of that field. */
function handOut(t, tasks, text = solution) {
  const files = {
    'pings.ts': text,
    'chapter.ts': definition.replace('  given:', `  tasks: { ${tasks} },\n  given:`),
  };
  const chapter = loadOwnChapter(writeMarkedChapter(t, files));
  const { text: blank, exportedNames } = buildOwnBlank(chapter);
  return { blank, publicDefinition: readPublicDefinition(chapter, exportedNames) };
}

const pingTask = (fields) => `'note-ping': { purpose: 'A node handles a ping.', ${fields} }`;

test('a task hides the conditions that it lists, in the blank and in chapter.ts, and gives the others', (t) => {
  const task = pingTask(
    "when: { 'it counts': ['the sender is welcome'] }, writes: ['then', 'otherwise']",
  );

  const { blank, publicDefinition } = handOut(t, task);

  t.ok(
    blank.includes(
      "'it counts': (me, event) => todo('note-ping'),\n    'is a follower': isFollower,",
    ),
  );
  t.ok(blank.includes("says: 'A node handles a ping.'"));
  t.ok(publicDefinition.includes("when: { 'it counts': [] }"));
  t.doesNotMatch(blank + publicDefinition, /welcome|SECRET|notes who has pinged/i);
  t.end();
});

test("an empty list stands for all of a rule's conditions", (t) => {
  const { blank } = handOut(t, pingTask("when: { 'it counts': [] }, writes: ['then']"));

  t.ok(blank.includes("when: {\n    'it counts': (me, event) => todo('note-ping'),\n  },"));
  t.match(blank, /SECRET otherwise/, 'the action that the task does not name comes finished');
  t.doesNotMatch(blank, /SECRET (action|condition)/);
  t.end();
});

test('a helper that a task asks for becomes a todo, and the helpers behind it are omitted', (t) => {
  const { blank } = handOut(t, pingTask("writes: ['isWelcome']"));

  t.ok(blank.includes("export function isWelcome(from: NodeId) {\n  todo('note-ping');\n}"));
  t.doesNotMatch(blank, /innerHelper|limit/);
  t.end();
});

test('a helper that a task gives stays, although only a hidden condition calls it', (t) => {
  const { blank } = handOut(t, pingTask("when: { 'it counts': [] }, given: ['isWelcome']"));

  t.match(blank, /SECRET exported helper/);
  t.end();
});

const faultyTasks = {
  'is for a given rule': [
    "'apply-committed': { purpose: 'a', writes: ['also'] }",
    /needs a rule with hints/,
  ],
  'has no purpose': ["'note-ping': { writes: ['then'] }", /needs the field `purpose`/],
  'has a name in place of a list': [pingTask("when: { a: 'is a follower' }"), /must be an array/],
  'asks for nothing': [pingTask(''), /nothing to write/],
  'misspells a condition': [
    pingTask("when: { a: ['is follower'] }"),
    /Did you mean 'is a follower'/,
  ],
  'takes the name of a finished condition': [
    pingTask("when: { 'is a follower': ['the sender is welcome'] }"),
    /needs another name/,
  ],
  'hides conditions in a rule that has none': [
    "'follow-leader': { purpose: 'a', when: { a: [] } }",
    /but there are none/,
  ],
  'asks for an action that the rule lacks': [pingTask("writes: ['also']"), /this rule has none/],
  'asks for an unknown helper': [pingTask("writes: ['isKind']"), /no helper of that name/],
  'asks for a constant': [pingTask("writes: ['limit']"), /not a function/],
  'asks for a helper of a given rule': [pingTask("writes: ['isFollower']"), /given code calls it/],
  'repeats a hidden name': [
    pingTask("when: { a: [] }, note: 'is a follower'"),
    /a task hides the condition/,
  ],
};

for (const [fault, [tasks, reason]] of Object.entries(faultyTasks)) {
  test(`a task that ${fault} is refused`, (t) => {
    t.throws(
      () => handOut(t, tasks),
      (error) => error instanceof UsageError && reason.test(error.message),
    );
    t.end();
  });
}

/** Makes the second assigned rule of the chapter refine grant-vote, with these conditions. */
function handOutGrantVote(t, when, task = '') {
  const rule = `export const grantVote = refine(chapter4.grantVote, { when: { ${when} } });`;
  const files = {
    'pings.ts': solution
      .replace('const extended', `${rule}\nconst extended`)
      .replace('extended, followLeader', 'extended, grantVote, followLeader'),
    'chapter.ts': definition
      .replace('hints: {', "hints: { 'grant-vote': ['a', 'b', 'c'],")
      .replace('  given:', `  tasks: { ${task} },\n  given:`),
  };
  return buildOwnBlank(loadOwnChapter(writeMarkedChapter(t, files))).text;
}

const oneVote = "'has not voted for another candidate this term'";
const isFree = '(me, request) => (me.votedFor ?? request.from) === request.from';

test('a condition that a rule removes is removed in the blank, and is not shown as inherited', (t) => {
  const blank = handOutGrantVote(t, `${oneVote}: null, 'is free': ${isFree}`);

  t.ok(blank.includes(`${oneVote}: null,\n    'is free': (me, event) => todo('grant-vote'),`));
  t.ok(blank.includes(`//     "the candidate's log is at least as up to date"`));
  t.notOk(blank.includes(`//     ${oneVote}`));
  t.end();
});

test('if a task hides a condition that replaces an earlier one, the blank removes the earlier one', (t) => {
  const task = "'grant-vote': { purpose: 'A node votes.', when: { 'may vote': [] } }";

  const blank = handOutGrantVote(t, `${oneVote}: ${isFree}`, task);

  t.ok(blank.includes(`${oneVote}: null,\n    'may vote': (me, event) => todo('grant-vote'),`));
  t.end();
});

test('a solution that removes a condition which the rule lacks is refused, with its line', (t) => {
  t.throws(
    () => handOutGrantVote(t, "'has not voted': null"),
    // "pings.ts:75: … The rule grant-vote has no condition 'has not voted' to remove."
    (error) =>
      error instanceof UsageError &&
      /pings\.ts:\d+[^]*no condition 'has not voted' to remove/.test(error.message),
  );
  t.end();
});
