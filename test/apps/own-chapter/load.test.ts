// Loading an instructor's own chapter: what it inherits, and how each mistake in it is reported.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { findLoadedOwnChapter, loadOwnChapter } from '../../../apps/own-chapter/load.ts';
import { rehearseChapter } from '../../../apps/own-chapter/rehearse.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { listChapterProperties, recordScenario } from '../../../lib/chapter/scenario.ts';
import { Log } from '../../../lib/node/log.ts';
import { findChapterRuleSource } from '../../../lib/stepper/sources.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { copyWitness, editFile, witnessFolder } from './witness.ts';

const base = assignmentNamed('07-prevote');
const namesOf = (items) => items.map(({ name }) => name);

function loadEdited(t, before, after, file = 'chapter.ts') {
  const folder = copyWitness(t);
  editFile(join(folder, file), before, after);
  return loadOwnChapter(folder);
}

/** Loads and plays a chapter as `run` does, and returns the message of the UsageError. */
function findMistake(folder) {
  try {
    rehearseChapter(loadOwnChapter(folder));
    return 'no mistake';
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

test('an own chapter inherits the checks, goals, and runs of its base, except those it drops', (t) => {
  const chapter = loadOwnChapter(witnessFolder);

  const properties = namesOf(listChapterProperties(chapter));
  const dropped = namesOf(listChapterProperties(base)).filter((name) => !properties.includes(name));
  t.deepEqual(dropped.toSorted(), [
    'An election timeout starts an election',
    'Log Matching',
    'Only entries that match the leader count',
  ]);
  t.ok(properties.includes('A witness stores no commands'));
  t.deepEqual(namesOf(chapter.rubric.goals), ['two-and-a-witness', ...namesOf(base.rubric.goals)]);
  t.deepEqual(chapter.rubric.runs.slice(1), base.rubric.runs);
  t.equal(chapter.schedules, base.schedules);
  t.deepEqual(namesOf(chapter.scenariosFrom), ['21-witness', '07-prevote']);
  t.end();
});

test('a chapter is loaded once, and is not added to the book', (t) => {
  const folder = copyWitness(t);

  const chapter = loadOwnChapter(folder);

  t.equal(loadOwnChapter(`${folder}/.`), chapter);
  t.equal(findLoadedOwnChapter('21-witness'), chapter);
  t.notOk(namesOf(chapters).includes('21-witness'));
  t.end();
});

test("without a goal of its own, a chapter's first goal is that of its base", (t) => {
  const { rubric } = loadEdited(t, /goals: \[[^]*?\n {2}\],/, '');

  t.deepEqual(rubric.idea, base.rubric.idea);
  t.deepEqual(rubric.goals, base.rubric.goals);
  t.end();
});

test('of two own goals, both are tests, and only the first is required for safety', (t) => {
  const { rubric } = loadEdited(
    t,
    'goals: [',
    "goals: [{ name: 'idles', title: 'Idles', paper: '§5.2', says: 'Time passes.', runs: 1, nodes: () => nodes, play() {} },",
  );

  t.deepEqual(namesOf(rubric.idea), ['idles']);
  t.deepEqual(namesOf(rubric.goals), ['idles', 'two-and-a-witness', ...namesOf(base.rubric.goals)]);
  t.end();
});

test('a goal with an inherited name replaces that goal, also in the runs that count toward it', (t) => {
  const { rubric } = loadEdited(t, 'two-and-a-witness', 'steady-leader');

  const titles = rubric.runs
    .filter(({ goal }) => goal?.name === 'steady-leader')
    .map(({ goal }) => goal.title);
  t.deepEqual([...new Set(titles)], ['Commits with a witness']);
  t.equal(rubric.goals.length, base.rubric.goals.length);

  const formerGoal = base.rubric.goals.find(({ name }) => name === 'steady-leader');
  t.equal(rubric.runs.find(({ script }) => script === formerGoal)?.kind, 'safety');
  t.end();
});

test('a goal in `without` is gone, and the runs that counted toward it test only safety', (t) => {
  const { rubric } = loadEdited(t, "'Log Matching',", "'Log Matching', 'steady-leader',");

  const countsTowardIt = ({ goal }) => goal?.name === 'steady-leader';
  const scriptsOf = (runs) => runs.map(({ script }) => script.name);
  const formerScripts = scriptsOf(base.rubric.runs.filter(countsTowardIt));
  t.ok(formerScripts.length > 1);
  t.notOk(rubric.runs.some(countsTowardIt));
  t.deepEqual(scriptsOf(rubric.runs.filter(({ kind }) => kind === 'safety')), formerScripts);
  t.end();
});

test('a check with an inherited name replaces that check', (t) => {
  const chapter = loadEdited(t, 'A witness stores no commands', 'Election Safety');

  const properties = [
    ...chapter.properties,
    ...chapter.rubric.checks.map(({ property }) => property),
  ];
  const sentences = properties
    .filter(({ name }) => name === 'Election Safety')
    .map(({ says }) => says);
  t.deepEqual(sentences, Array(2).fill("Each of W's entries has the command '-'."));
  t.end();
});

test("the solution's `Log` is the class that this process runs", (t) => {
  const chapter = loadEdited(
    t,
    'const refined',
    "export { Log } from 'raft-notebook';\n$&",
    'witness.ts',
  );

  t.equal(chapter.exports.Log, Log);
  t.end();
});

test('a scenario and a goal can use every method of the public `Run`', (t) => {
  const folder = copyWitness(t);
  editFile(
    join(folder, 'chapter.ts'),
    "run.request('A', 'x=1')",
    "run.request(run.leaders()[0], 'x=1')",
  );
  editFile(join(folder, 'chapter.ts'), 'run.heal();', 'run.heal(); run.leader();');

  t.equal(findMistake(folder), 'no mistake');
  t.end();
});

test('files with a byte order mark and CRLF give the same run', (t) => {
  const folder = copyWitness(t);
  for (const file of ['chapter.ts', 'witness.ts'].map((name) => join(folder, name))) {
    writeFileSync(file, `\uFEFF${readFileSync(file, 'utf8').replaceAll('\n', '\r\n')}`);
  }

  const [saved, clean] = [folder, witnessFolder]
    .map(loadOwnChapter)
    .map((chapter) => recordScenario(chapter, chapter.scenarios[0]).trace);

  t.deepEqual(saved, clean);
  t.end();
});

test("the stepper finds a refined rule's conditions in the solution and in its base", (t) => {
  const chapter = loadOwnChapter(witnessFolder);
  const rule = chapter.node.rules.find(({ name }) => name === 'start-pre-vote');

  const { conditions, actions } = findChapterRuleSource(chapter, rule);

  t.deepEqual([...conditions.keys()], namesOf(rule.conditions));
  t.match(conditions.get('is not a witness').file, /21-witness.witness\.ts$/);
  t.match(actions[0].file, /^chapters\/07-prevote\//);
  t.end();
});

/**
 * Each mistake is an edit of chapter.ts, or of `file`. The message must name the first line that
 * contains `at` after the edit, which by default is the new text.
 */
const mistakes = [
  { what: 'a syntax error', edit: ['runs: 10', 'runs: : 10'], says: 'Syntax error' },
  {
    what: 'a misspelled import',
    edit: ['chapterAfter(7', 'chapterAftr(7'],
    also: ['chapterAfter,', 'chapterAftr,'],
    says: 'Did you mean `chapterAfter`?',
  },
  {
    what: 'an import of a missing file of ours',
    file: 'witness.ts',
    edit: ['07-prevote/prevote.ts', '07-prevote/vote.ts'],
    says: 'There is no file',
  },
  {
    what: 'a forbidden import below other code',
    file: 'witness.ts',
    edit: ['export const forgetCommands', "import './helper.ts';\nexport const forgetCommands"],
    at: './helper.ts',
    says: 'it must be a single file',
  },
  {
    what: 'a solution in several files',
    file: 'witness.ts',
    edit: ['raft-notebook/chapters/04-replication/replication.ts', './more.ts'],
    says: 'must be a single file',
  },
  {
    what: 'an import of a third file',
    edit: ['./witness.ts', './notes.ts'],
    says: 'a handout has no other files',
  },
  {
    what: 'a throw while loading',
    file: 'witness.ts',
    edit: ["before: 'acknowledge'", "before: 'ack'"],
    says: 'there is no rule named ack',
  },
  {
    what: 'Paxos as the base',
    edit: ['chapterAfter(7', 'chapterAfter(12'],
    says: 'chapters 1 to 11, or 13',
  },
  {
    what: 'chapter 14 as the base',
    edit: ['chapterAfter(7', 'chapterAfter(14'],
    says: 'chapters 1 to 11, or 13',
  },
  {
    what: 'an own chapter as the base',
    edit: ['chapterAfter(7', 'chapterAfter(21'],
    says: 'chapters 1 to 11, or 13',
  },
  { what: 'an unknown field', edit: ['attacks:', 'atacks:'], says: 'Did you mean `attacks`?' },
  {
    what: 'a missing field',
    edit: ["title: 'A witness',", ''],
    at: 'chapterAfter(7',
    says: 'needs the field `title`',
  },
  {
    what: 'a field of the wrong type',
    edit: ['runs: 10', 'runs: 0'],
    says: '`goals[0].runs` must be a whole number',
  },
  {
    what: 'a rule with two hints',
    edit: ["'What would W apply?', ", ''],
    at: "'apply-committed'",
    says: 'three strings',
  },
  {
    what: 'a check without a stake',
    edit: [/checks: .*/, 'checks: [onlyTerms],'],
    says: 'a property with its stake',
  },
  {
    what: 'hints for an unknown rule',
    edit: ["'forget-commands'", "'forget-command'"],
    says: "Did you mean 'forget-commands'?",
  },
  {
    what: 'hints for an unchanged rule',
    edit: ["'forget-commands'", "'acknowledge'"],
    says: 'is the same as in 07-prevote',
  },
  {
    what: 'an attack on an unknown rule',
    edit: ["rule: 'start-pre-vote'", "rule: 'start-prevote'"],
    says: "Did you mean 'start-pre-vote'?",
  },
  {
    what: 'an unknown name in `without`',
    edit: ['Log Matching', 'Log matching'],
    says: "Did you mean 'Log Matching'?",
  },
  {
    what: 'a rule that is neither assigned nor given',
    edit: [/'apply-committed': .*/, ''],
    at: 'hints:',
    says: "'apply-committed' is new or changed",
  },
  {
    what: 'a rule that is both assigned and given',
    edit: ['node: witness,', "node: witness, given: ['apply-committed'],"],
    says: 'also in `given`',
  },
  {
    what: 'an assigned rule that is not exported',
    file: 'witness.ts',
    edit: ['export const forgetCommands', 'const forgetCommands'],
    in: 'chapter.ts',
    at: "'forget-commands'",
    says: 'does not export it',
  },
  {
    what: 'a node that is built in chapter.ts',
    edit: ['node: witness', "node: witness.without('step-down')"],
    says: 'Build it there',
  },
  {
    what: 'two checks with one name',
    edit: ['checks: [', "checks: [unsafe(onlyTerms, 'Twice.'), "],
    says: 'Two checks are named',
  },
  {
    what: 'a goal named like a test',
    edit: ['two-and-a-witness', 'safety'],
    at: "'safety'",
    says: 'Rename this goal',
  },
  {
    what: 'a path as the name of a scenario',
    edit: ['commits-with-witness', '../commits'],
    says: 'because it names files',
  },
  {
    what: 'a throw in a scenario',
    edit: ["run.crash('B')", "run.deliver('Nothing', 'A', 'B')"],
    says: "The scenario 'commits-with-witness' throws",
  },
  {
    what: 'a throw in a check',
    edit: ["node === 'W'", "state.no.such === 'W'"],
    says: "The check 'A witness stores no commands' throws",
  },
  {
    what: 'a throw in a goal',
    edit: ['run.heal()', 'run.cure()'],
    says: "The goal 'two-and-a-witness' throws",
  },
  {
    what: 'a throw in an attack',
    edit: ["run.timeout('W')", "run.wake('W')"],
    says: "The attack 'a witness that times out first' throws",
  },
  {
    what: 'a throw in a rule',
    file: 'witness.ts',
    edit: ["me.id === 'W'", "me.no.id === 'W'"],
    says: 'The solution throws',
  },
  {
    what: 'a missed outcome',
    edit: ['commitIndex: 2', 'commitIndex: 3'],
    says: 'A ends with commitIndex = 2, not 3',
  },
];

for (const { what, file = 'chapter.ts', edit, also, at = edit[1], says, ...rest } of mistakes) {
  test(`${what} is reported with its file and line`, (t) => {
    const folder = copyWitness(t);
    editFile(join(folder, file), ...edit);
    if (also) editFile(join(folder, file), ...also);

    const message = findMistake(folder);

    const blamed = rest.in ?? file;
    const lines = readFileSync(join(folder, blamed), 'utf8').split('\n');
    const place = `${blamed}:${lines.findIndex((line) => line.includes(at)) + 1}: `;
    t.ok(message.includes(place) && message.includes(says), `${place}${says} in ${message}`);
    t.end();
  });
}

test('a chapter.ts without a default export is refused', (t) => {
  const folder = copyWitness(t);
  editFile(join(folder, 'chapter.ts'), 'export default', 'export const chapter =');

  t.match(findMistake(folder), /chapter\.ts: This file must end with `export default chapterAfter/);
  t.end();
});

test('a folder with a bad name, or without one of its two files, is refused', (t) => {
  const [withoutRules, withoutDefinition] = [copyWitness(t), copyWitness(t)];
  rmSync(join(withoutRules, 'witness.ts'));
  rmSync(join(withoutDefinition, 'chapter.ts'));

  for (const name of ['witness', '07-witness', '100-witness', '21-Witness']) {
    t.match(findMistake(copyWitness(t, name)), /needs a name like 21-witness/, name);
  }
  t.match(findMistake(withoutRules), /witness\.ts does not exist/);
  t.match(findMistake(withoutDefinition), /it has no chapter\.ts/);
  t.end();
});
