// What a student has written in an exercise of an earlier release must still load, and earn its
// points. A gap is a rule that an exercise leaves to the student.

import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import ts from 'typescript';
import { Run } from '../../apps/api/index.ts';
import { listGaps, listRulesWithHints } from '../../lib/exercise/gaps.ts';
import { listUnwrittenRules } from '../../lib/exercise/unfinished.ts';
import { loadTrusted } from '../../lib/grader/in-process/trusted.ts';
import { nodeIn } from '../../lib/node/exports.ts';
import { runCliIn } from '../apps/cli/command.ts';
import { gradeBriefly } from '../apps/cli/short-gradings.ts';
import { fillInRules, solutionText } from '../apps/cli/solutions.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { chapterNamed } from '../support.ts';
import { pathOf, saveAs, stored, storedJson, unpackFile, unpackWithPackage } from './files.ts';
import { differenceFrom } from './steps.ts';

const loadNode = async (file: string) => nodeIn(await loadTrusted(unpackFile(file)));

const listGapNames = (chapter: string, exercise: string) =>
  listGaps(chapterNamed(chapter), exercise).map(({ rule }) => rule.name);

async function gradeExercise(exercise: string, chapter: string, ...flags: string[]) {
  const file = saveAs('exercise.ts', exercise);
  const { text } = await gradeBriefly(file, '--chapter', chapter, '--seed', '1', ...flags);
  return { text, points: /^\S+ of \d+(?= points)/m.exec(text)?.[0] };
}

test('each blank exercise has the gaps that it had', (t) => {
  // A release may list only the exercises that were new in it.
  const lists = globSync('*/gaps.json', { cwd: import.meta.dirname });
  t.ok(lists.length > 12, 'the lists are found');

  for (const list of lists) {
    for (const [chapter, expected] of Object.entries<string[]>(storedJson(list))) {
      const pattern = `{blank,project}/chapters/${chapter}/exercise.ts.gz`;
      const [file] = globSync(pattern, { cwd: pathOf(join(list, '..')) }).sort();

      const gaps = listGapNames(chapter, stored(join(list, '..', file)));

      t.deepEqual(gaps.toSorted(), expected.toSorted(), `${chapter} in ${list}`);
    }
  }
  t.end();
});

test("an old exercise has no gaps for rules that were added later, but today's has", (t) => {
  const newerRulesByChapter = {
    '05-conflict-backoff': ['skip-old-acknowledgment'],
    '09-clients': ['read-alone', 'skip-old-acknowledgment'],
    '10-snapshots': ['postpone-compaction'],
    '11-membership': ['note-slow-round', 'read-alone'],
  };

  for (const [name, newerRules] of Object.entries(newerRulesByChapter)) {
    const chapter = chapterNamed(name);
    const oldExercise = stored(`6ed37a5d/blank-${name.slice(0, 2)}.ts.txt`);
    const allRules = listRulesWithHints(chapter).map(({ rule }) => rule.name);
    const oldRules = allRules.filter((rule) => !newerRules.includes(rule));

    t.deepEqual(listGapNames(name, oldExercise), oldRules, `the gaps of the old ${name}`);
    t.deepEqual(listUnwrittenRules(oldExercise).sort(), oldRules.toSorted(), 'its unwritten rules');
    t.deepEqual(listGapNames(name, solutionText(chapter)), allRules, `the gaps of today's ${name}`);
  }
  t.end();
});

test('each exercise, bug.ts, and capstone in the project of an older release loads', async (t) => {
  const files = globSync(
    ['{401df15c,d845b0f2}/project/**/{exercise,bug,raft}.ts.gz', 'f3cd4f9e/starters/raft.ts.gz'],
    { cwd: import.meta.dirname },
  );
  t.equal(files.length, 29);

  for (const file of files) {
    const node = await loadNode(file);

    t.equal(typeof node.step, 'function', file);
  }
});

test("the tsconfig.json files of 0.13.0's project find their base, and make a student's files strict", (t) => {
  const project = unpackWithPackage(t, 'c97c0d0e/project', 'fa617059/project');
  writeFileSync(join(project, 'capstone/raft.ts'), '');

  for (const [folder, file] of [
    ['.', 'capstone/raft.ts'],
    ['capstone', 'capstone/raft.ts'],
    ['chapters', 'chapters/13-database/exercise.ts'],
  ]) {
    const home = join(project, folder);
    const { config } = ts.readConfigFile(join(home, 'tsconfig.json'), ts.sys.readFile);

    const { errors, options, fileNames } = ts.parseJsonConfigFileContent(config, ts.sys, home);

    const coversFile = fileNames.some((name) => name.endsWith(file));
    t.deepEqual([errors, options.strict, coversFile], [[], true, true], folder);
  }
  t.end();
});

// An unfinished exercise earns the points of the attacks that its written rules survive.
test('a half-written exercise of 0.2.0 earns points only once its rules survive attacks', async (t) => {
  const blank = stored('41a1adc4/blank/chapters/04-replication/exercise.ts.gz');
  const solved = stored('41a1adc4/solved/chapters/04-replication/exercise.ts.gz');
  const imports = "import { replyTo, sendEntries, stopLeading } from './state.ts';\n";
  const gradeWithRules = (rules: string[]) =>
    gradeExercise(imports + fillInRules(blank, rules, solved), '4', '--skip-types');
  const rulesWithoutPoints = [
    'adopt-newer-term',
    'follow-leader',
    'refuse-conflict',
    'refuse-stale-leader',
    'send-heartbeats',
    'start-election',
  ];

  const withoutGrantVote = await gradeWithRules(rulesWithoutPoints);
  const withGrantVote = await gradeWithRules([...rulesWithoutPoints, 'grant-vote']);

  t.equal(withoutGrantVote.points, '0 of 45');
  // grant-vote survives its 2 attacks, which have 1 point each.
  t.equal(withGrantVote.points, '2 of 45');
});

test('an unfinished exercise of 0.1.0 earns its attacks, and is asked only for its own gap', async (t) => {
  const exercise = stored('6ed37a5d/unfinished-05.ts.txt');

  const { text, points } = await gradeExercise(exercise, '5', '--skip-types');

  // The written rules survive all 6 attacks, which have 16 points.
  t.equal(points, '16 of 40');
  // The file also lacks skip-old-acknowledgment, but that rule is newer than the file.
  t.match(text, /Not written yet: catch-up\./);
});

// Chapter 13 has gained rules in 0.14.0, so these files lack them.

test('an old blank exercise of chapter 13 is graded as unfinished', async (t) => {
  const exercise = stored('37762a6f/blank/chapters/13-database/exercise.ts.gz');

  const { text, points } = await gradeExercise(exercise, '13', '--skip-types');

  t.match(points, /^0 of/);
  t.match(text, /Not written yet: .*begin-read-round/);
});

test('an old solved exercise of chapter 13 takes the same steps, and gets full marks', async (t) => {
  const file = 'fa617059/project/chapters/13-database/exercise.ts.gz';
  const node = await loadNode(file);
  const { runs } = storedJson('fa617059/steps/13-database.json.gz');

  const differences = runs.flatMap(
    (run) => differenceFrom(run, new Run(node, { nodes: run.nodes })) ?? [],
  );
  const { text, points } = await gradeExercise(stored(file), '13');

  t.deepEqual(differences, []);
  // "150 of 150"
  t.match(points, /^(\d+) of \1$/);
  t.doesNotMatch(text, /type error/i);
});

test('an old bug.ts of chapter 13 elects a leader', async (t) => {
  const node = await loadNode('fa617059/project/chapters/13-database/bug.ts.gz');
  const run = new Run(node, { nodes: ['A', 'B', 'C'] });

  run.timeout('A');
  run.settle();

  t.equal(run.stateOf('A').role, 'leader');
});

test('`hint capstone` continues at the milestone where the last check of 0.16.0 ended', (t) => {
  const project = copyReleasedFolder(t, '0cd4909b/project');
  mkdirSync(join(project, 'graded'));
  writeFileSync(join(project, 'graded/milestone.txt'), stored('0cd4909b/milestone.txt.gz'));

  const { stdout } = runCliIn(project, ['hint', 'capstone']);

  t.match(stdout, /Replicate/);
  t.end();
});
