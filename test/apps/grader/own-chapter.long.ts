// How the grader treats an instructor's own chapter: its course, its imports, and its code.

import { join } from 'node:path';
import test from 'tape';
import { grade, solution } from '../../../apps/api/grade.ts';
import { loadCourse } from '../../../apps/grader/course/course.ts';
import { loadForDebugger } from '../../../apps/grader/debug/load-for-debugger.ts';
import { runGradingJob } from '../../../apps/grader/jobs/worker.ts';
import { loadSubmittedNode } from '../../../apps/grader/submission/load.ts';
import { buildSandbox } from '../../../apps/grader/submission/sandbox-policy.ts';
import { openSubmissionAtPath } from '../../../apps/grader/submission/submissions.ts';
import { loadOwnChapter } from '../../../apps/own-chapter/load.ts';
import { chapter as voting } from '../../../chapters/03-voting/teaching/chapter.ts';
import { readBlank } from '../../../lib/chapter/own-chapter.ts';
import { playOnly } from './few-runs.ts';
import { createFolderWith } from './handed-in.ts';
import { messageOf } from './message-of.ts';
import { witnessFiles, witnessSolution } from './witness.ts';

function createCourse(files = {}) {
  const folder = createFolderWith({ ...witnessFiles(), ...files });
  return { folder, chapter: loadOwnChapter(join(folder, '21-witness')) };
}

async function openProgram(path: string, chapter) {
  const { exercises } = await openSubmissionAtPath(path, { chapters: [chapter] });
  return exercises.get(chapter)!.submitted;
}

/** Does a job of this kind on the ada.ts in a course with these files. */
async function runJobOnAda(kind: string, files) {
  const { folder, chapter } = createCourse(files);
  const submitted = await openProgram(join(folder, 'ada.ts'), chapter);
  const job = { kind, chapter: chapter.name, chapterFolder: chapter.folder, submitted };
  return runGradingJob({ ...job, seed: 1, waived: [], skipsSandbox: true });
}

test('by default, each test is worth 5, hidden ones too, and safety as much as the rest', async (t) => {
  const { chapter } = createCourse();

  const course = await loadCourse(undefined, [chapter]);

  const { safety, ...others } = Object.fromEntries(course.points.chapters.get('21-witness')!);
  t.deepEqual(new Set(Object.values(others)), new Set([5]));
  t.equal(safety, 5 * Object.keys(others).length);
  t.ok('survives-a-witness-that-times-out-first' in others);
  t.ok('the-witness-applies-nothing' in others);
  t.deepEqual(course.hidden, ['21-witness/the-witness-applies-nothing']);
});

test('points.json may list the chapter, but not with a typo in its name', async (t) => {
  const points = { safety: 7, 'the-witness-applies-nothing': 3 };
  const load = (name: string) => {
    const { folder, chapter } = createCourse({ 'points.json': JSON.stringify({ [name]: points }) });
    return loadCourse(folder, [chapter]);
  };

  t.equal((await load('21-witness')).points.chapters.get('21-witness')?.get('safety'), 7);
  t.match(await messageOf(load('21-witnes')), /Did you mean 21-witness\?/);
  t.match(await messageOf(load('22-witness')), /Did you mean 21-witness\?/);
});

test('a course that contains and lists an own chapter loads none of it for ours', async (t) => {
  const folder = createFolderWith({
    '21-witness/chapter.ts': "throw new Error('loaded');",
    '21-witness/course.ts': "throw new Error('loaded');",
    'points.json': '{ "21-witness": { "safety": 1 } }',
    'course.json': '{ "hidden": ["21-witness/a-test"] }',
  });

  const course = await loadCourse(folder, [voting]);

  t.equal(course.suites.size, 0);
});

test("a hidden test that the chapter's solution fails stops the grading, unnamed", async (t) => {
  const suite = witnessFiles()['21-witness/course.ts'].replace('[2, 0]', '[2, 2]');
  const { folder, chapter } = createCourse({ '21-witness/course.ts': suite });

  const message = await messageOf(loadCourse(folder, [chapter]));

  t.match(message, /^A hidden test of 21-witness \(number 1 in its course.ts\) fails on the chap/);
});

test('a submission may import the chapters up to the base, but not the solution', async (t) => {
  const load = async (path: string) => {
    const { folder, chapter } = createCourse({ 'ada.ts': `export * from '${path}';` });
    return messageOf(loadSubmittedNode(await openProgram(join(folder, 'ada.ts'), chapter)));
  };

  t.equal(await load('raft-notebook/chapters/07-prevote/prevote.ts'), 'no error');
  t.match(await load('raft-notebook/chapters/08-persistence/persistence.ts'), /cannot be imported/);
  t.match(await load('raft-notebook/chapters/21-witness/witness.ts'), /there is no file/);
  t.match(await load('./21-witness/witness.ts'), /there is no file/);
});

test("the type check finds a student's error, and none in the solution", async (t) => {
  const withTypo = witnessSolution.replace('me.id', 'me.nickname');

  const ofSolution = await runJobOnAda('types', { 'ada.ts': witnessSolution });
  const ofTypo = await runJobOnAda('types', { 'ada.ts': withTypo });

  t.deepEqual(ofSolution, { mistakes: [] });
  t.equal(ofTypo.mistakes.length, 1);
});

test('the debugger loads an unfinished exercise, and can step it', async (t) => {
  const { folder, chapter } = createCourse();
  const path = join(createFolderWith({ 'ada.ts': readBlank(chapter) }), 'ada.ts');

  const place = 'chapters/21-witness/exercise';
  const { node } = await loadForDebugger(path, place, join(folder, '21-witness'));

  const state = node.init('A', ['B', 'W']);
  t.equal(node.step(state, { type: 'ElectionTimeout' }).state.role, 'pre-candidate');
});

test("the sandbox for other languages hides the chapter's folder", (t) => {
  const { folder, chapter } = createCourse();

  t.deepEqual(buildSandbox({ chapters: [chapter] }).hiddenPaths, [join(folder, '21-witness')]);
  t.end();
});

test("the API grades by a chapter's path", async (t) => {
  playOnly(t, '07-prevote');
  const path = join(createCourse().folder, '21-witness');

  const { ok, tests } = await grade(solution(path), path);

  t.ok(ok);
  t.deepEqual(new Set(tests.map(({ chapter }) => chapter)), new Set(['21-witness']));
});

test("an exception in the chapter's check, goal, or attack gives no grade", async (t) => {
  playOnly(t, '07-prevote');
  const bug = 'JSON.parse("null").oops;';
  const unsafeWitness = witnessSolution.replace("me.id === 'W'", 'false');
  for (const [kind, line, buggy, exercise = witnessSolution] of [
    ['check', "node === 'W' &&", `node === 'W' && JSON.parse("null").oops &&`],
    ['goal', 'run.heal();', bug],
    ['goal, with an unsafe node', 'run.heal();', bug, unsafeWitness],
    ['attack', "run.timeout('W');", bug],
  ] as const) {
    const chapterFiles = witnessFiles((text) => text.replace(line, buggy));

    const result = await runJobOnAda('runs', { ...chapterFiles, 'ada.ts': exercise });

    const failure = 'failed' in result ? result.failed : 'a grade';
    t.match(failure, /^21-witness.chapter\.ts:\d+: The chapter's own code throws/, kind);
  }
});
