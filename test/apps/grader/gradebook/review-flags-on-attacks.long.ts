// "Please check" lists what the points don't say about the attacks, and the steps in docs/grader.md make it count.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { readPackageFile } from '../../../../lib/root.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { student } from '../../../chapters/attacks/students/03-voting.ts';
import { chapterNamed } from '../../../support.ts';
// Attacks are played in full even in a short grading, and only their points are the subject here.
import { runCliIn } from '../../cli/short-gradings.ts';
import { solutionText } from '../../cli/solutions.ts';
import { createFolderWith } from '../handed-in.ts';

const [steps] = /### Make the attacks count.*?\n## /s.exec(readPackageFile('docs/grader.md'));
const [, beginning] = /```ts\n(.*?)```/s.exec(steps.replace(/^ {3}/gm, ''));
const [, command] = /npx raft-notebook (.*)/.exec(steps);
const [, exampleKey, worth] = /`"(attack-.*?)": (\d+)`/.exec(steps);

/** A new course with a class for one chapter. */
function courseWith(chapter: string, submissions: Record<string, string>) {
  const top = createFolderWith({});
  const made = runCliIn(top, ['init', 'my-course', '--course']);
  if (made.status !== 0) throw new Error(made.stderr);
  const cwd = join(top, 'my-course');
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  function write(file: string, text: string) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  }
  for (const [name, text] of Object.entries(submissions)) write(`submissions/${name}.ts`, text);
  const number = Number.parseInt(chapter, 10);

  function grade() {
    const args = command.replace('--chapter 5', `--chapter ${number}`).split(' ');
    const { stdout, stderr } = runCliIn(cwd, [...args, '--seed', '1', '--skip-types']);
    const [table, toCheck = ''] = (stdout + stderr).split('Please check:');
    return { table, toCheck };
  }

  function followSteps() {
    const copied = [
      ...readPackageFile(`suites/${chapter}.ts`).matchAll(/^test\("(Attack:.*?)".*?^}\);\n/gms),
    ];
    const file = `${chapter}/course.ts`;
    const head = existsSync(join(cwd, file))
      ? read(file).replace('{ start }', '{ start, survives }')
      : beginning.replace(copied[0][0], '');
    write(file, head + copied.map(([code]) => code).join('\n'));
    const points = JSON.parse(read('points.json'));
    for (const [, name] of copied)
      points[chapter][name.toLowerCase().replace(/\W+/g, '-')] = Number(worth);
    write('points.json', JSON.stringify(points));
  }

  return { grade, followSteps, read };
}

test('an exercise that hides its rules is listed, and falls behind once attacks have points', (t) => {
  const open = writeExercise(
    chapterNamed('03-voting'),
    student((attack) => attack !== 'a vote that arrives twice'),
  );
  const hidden = `${open.replace('export const voting', 'const voting')}
    export default { init: voting.init, step: voting.step };`;
  const { grade, followSteps, read } = courseWith('03-voting', { open, hidden });
  const before = grade();
  t.match(before.table, /hidden +18 \/ 35 .*\nopen +16\.25 \/ 35 /);
  t.match(
    before.toCheck,
    /hidden: No attacks were run on this submission in 03-voting.*"Make the attacks count"/,
  );
  t.doesNotMatch(before.toCheck, /open:/);
  t.doesNotMatch(read('graded/hidden.txt'), /No attacks were run/, 'only the instructor is told');
  followSteps();
  const after = grade();
  t.match(after.table + after.toCheck, /hidden +18 \/ 49 .*\nopen +28\.25 \/ 49 /);
  t.match(after.toCheck, /hidden: No attacks were run on this submission/);
  t.end();
});

test('full marks with lost attacks are listed, until those attacks have points', (t) => {
  const stub = writeExercise(chapterNamed('05-conflict-backoff'), {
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
  const ours = solutionText(chapterNamed('05-conflict-backoff'));
  const { grade, followSteps, read } = courseWith('05-conflict-backoff', { ours, stub });
  const before = grade();
  t.match(before.table, /ours +40 \/ 40\nstub +40 \/ 40/);
  t.match(
    before.toCheck,
    /stub: This submission gets full credit.* 4 of 6 attacks\. The failures come from attacking check-consistency and jump-back/,
  );
  t.doesNotMatch(before.toCheck, /ours: This submission gets full credit/);
  followSteps();
  t.ok(read('points.json').includes(`"${exampleKey}"`), 'the example is one of the lines');
  const after = grade();
  t.match(after.table + after.toCheck, /ours +52 \/ 52\nstub +44 \/ 52 /);
  t.doesNotMatch(after.toCheck, /This submission gets full credit/);
  t.end();
});
