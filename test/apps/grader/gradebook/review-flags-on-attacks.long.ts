// An "attack" is a scripted test of one rule of an exercise, and by default has no points of its
// own. When a class is graded, "Please check" lists the submissions that this may favor. These
// tests check that list, and then follow "Make the attacks count" in docs/grader.md, with the code,
// the points, and the command that they read from that section.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';
import { chapterNamed } from '../../../support.ts';
// Attacks are played in full even in a short grading, and only their points are the subject here.
import { runCliIn } from '../../cli/short-gradings.ts';
import { solutionText } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';

const [guide] = /### Make the attacks count.*?\n## /s.exec(readPackageFile('docs/grader.md'));
/** The guide's code block: the imports of a new course.ts, and chapter 5's first attack. */
const [, exampleCourse] = /```ts\n(.*?)```/s.exec(guide.replace(/^ {3}/gm, ''));
// "npx raft-notebook grade submissions --all --chapter 5 --course . --out graded"
const [, gradeCommand] = /npx raft-notebook (.*)/.exec(guide);
// `"attack-an-appendentries-that-arrives-late": 2`
const [, exampleKey, pointsPerAttack] = /`"(attack-.*?)": (\d+)`/.exec(guide);

/** Lists the tests in a chapter's suite that begin like `test("Attack: …", async (t) => {`. */
function listAttackTests(chapter: string) {
  const suite = readPackageFile(`suites/${chapter}.ts`);
  const matches = [...suite.matchAll(/^test\("(Attack:.*?)".*?^}\);\n/gms)];
  return matches.map(([code, title]) => ({ code, title }));
}

/** Runs `init --course`, and puts these submissions for one chapter into the new course. */
function createCourse(chapter: string, submissions: Record<string, string>) {
  const parent = createFolderWith({});
  const init = runCliIn(parent, ['init', 'my-course', '--course']);
  if (init.status !== 0) throw new Error(init.stderr);

  const course = join(parent, 'my-course');
  const read = (file: string) => readFileSync(join(course, file), 'utf8');
  function write(file: string, text: string) {
    mkdirSync(dirname(join(course, file)), { recursive: true });
    writeFileSync(join(course, file), text);
  }
  for (const [name, text] of Object.entries(submissions)) write(`submissions/${name}.ts`, text);

  /** Runs the guide's command, and splits its output at "Please check". */
  function grade() {
    const chapterNumber = Number.parseInt(chapter, 10);
    const args = gradeCommand.replace('--chapter 5', `--chapter ${chapterNumber}`).split(' ');
    const { stdout, stderr } = runCliIn(course, [...args, '--seed', '1', '--skip-types']);
    const [table, toCheck = ''] = (stdout + stderr).split('Please check:');
    return { table, toCheck };
  }

  /** Follows the guide: copies the attacks into course.ts, and lists them in points.json. */
  function giveAttacksPoints() {
    const attacks = listAttackTests(chapter);

    // An existing course.ts only lacks `survives`. A new one begins like the guide's example,
    // without the attack in it, which is copied with the others.
    const file = `${chapter}/course.ts`;
    const beginning = existsSync(join(course, file))
      ? read(file).replace('{ start }', '{ start, survives }')
      : exampleCourse.replace(attacks[0].code, '');
    write(file, beginning + attacks.map(({ code }) => code).join('\n'));

    const points = JSON.parse(read('points.json'));
    for (const { title } of attacks) {
      const key = title.toLowerCase().replace(/\W+/g, '-');
      points[chapter][key] = Number(pointsPerAttack);
    }
    write('points.json', JSON.stringify(points));
  }

  return { grade, giveAttacksPoints, read };
}

test('an exercise that hides its rules is listed, and falls behind once attacks have points', (t) => {
  // Both submissions count a repeated vote twice, which is unsafe. `hidden` exports only `init` and
  // `step`, so the grader can't attack its rules.
  const open = writeExercise(
    chapterNamed('03-voting'),
    student((attack) => attack !== 'a vote that arrives twice'),
  );
  const hidden = `${open.replace('export const voting', 'const voting')}
    export default { init: voting.init, step: voting.step };`;
  const { grade, giveAttacksPoints, read } = createCourse('03-voting', { open, hidden });

  const before = grade();

  // The 35 points are 15 for safety, 15 for our other tests, and 5 for the course's example test.
  // `hidden` earns the tests that it passes: 13 + 5. `open` survives 6 of 7 attacks, which decides
  // its share of our other tests: 15 × 6 / (7 + 1) + 5.
  // "hidden          18 / 35  In step 5, …\nopen         16.25 / 35  In step 5, …"
  t.match(before.table, /hidden +18 \/ 35 .*\nopen +16\.25 \/ 35 /);
  // '… in 03-voting, because its exported node doesn't expose … See "Make the attacks count"'
  t.match(
    before.toCheck,
    /hidden: No attacks were run on this submission in 03-voting.*"Make the attacks count"/,
  );
  t.doesNotMatch(before.toCheck, /open:/);
  t.doesNotMatch(read('graded/hidden.txt'), /No attacks were run/, 'only the instructor is told');

  giveAttacksPoints();
  const after = grade();

  // The 7 attacks add 2 points each. `open` earns 6 of them, and `hidden` none, as it is unsafe.
  t.match(after.table + after.toCheck, /hidden +18 \/ 49 .*\nopen +28\.25 \/ 49 /);
  t.match(after.toCheck, /hidden: No attacks were run on this submission/);
  t.end();
});

test('full marks with lost attacks are listed, until those attacks have points', (t) => {
  const chapter = chapterNamed('05-conflict-backoff');
  // The code for each rule's todos. The follower gives no useful hint about a conflict, and the
  // leader backs up one entry at a time. That is safe, but slow.
  const stub = writeExercise(chapter, {
    'truncate-conflict': [
      'me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined',
      'me.log = me.log.upTo(me.log.firstConflict(append.prevLogIndex + 1, append.entries)! - 1)',
    ],
    'check-consistency': ['return { conflictTerm: 0, conflictIndex: 0 }'],
    'jump-back': [
      'reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)',
      'me.nextIndex[reply.from] = Math.max(1, reply.prevLogIndex)',
    ],
  });
  const ours = solutionText(chapter);
  const { grade, giveAttacksPoints, read } = createCourse(chapter.name, { ours, stub });

  const before = grade();

  t.match(before.table, /ours +40 \/ 40\nstub +40 \/ 40/);
  // "… gets full credit in 05-conflict-backoff, even though it fails 4 of 6 attacks. …"
  t.match(
    before.toCheck,
    /stub: This submission gets full credit.* 4 of 6 attacks\. The failures come from attacking check-consistency and jump-back/,
  );
  t.doesNotMatch(before.toCheck, /ours: This submission gets full credit/);

  giveAttacksPoints();
  const after = grade();

  t.ok(read('points.json').includes(`"${exampleKey}"`), "the guide's example is a real attack");
  // The 6 attacks add 2 points each, and `stub` survives 2 of them.
  t.match(after.table + after.toCheck, /ours +52 \/ 52\nstub +44 \/ 52 /);
  t.doesNotMatch(after.toCheck, /This submission gets full credit/);
  t.end();
});
