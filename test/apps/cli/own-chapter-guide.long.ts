// Follows docs/own-chapter.md from an empty folder to a gradebook: saves the files that the guide
// shows, runs its commands, and compares their output with its samples.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { checkSampleMatches } from '../../grading-guide.ts';
import { runCliIn as runInFull } from './command.ts';
import { createCourse, linkPackage, openGuide } from './projects.ts';
import { runCliIn } from './tiny-gradings.ts';

const { followSection, listSamples } = openGuide('docs/own-chapter.md');

test('the guide leads from an empty folder to a gradebook', (t) => {
  const course = createCourse();
  t.ok(existsSync(join(course, '20-commit-notice/chapter.ts')), 'the course has the example');

  followSection(course, 'Write the solution');
  followSection(course, 'Describe the chapter');
  const checked = followSection(course, 'Check the chapter', runInFull);
  const [passingSample, , survivorsSample] = listSamples('Check the chapter');
  t.equal(checked.status, 0, checked.stderr);
  checkSampleMatches(t, passingSample, checked.stdout);
  // The only version with full points is the one that the guide explains as harmless.
  checkSampleMatches(t, survivorsSample, checked.stdout);

  const tested = followSection(course, 'Add hidden tests');
  t.equal(tested.status, 0, tested.stderr);
  t.match(tested.stdout, /# Tested the chapter's solution, not a submission/);

  const handedOut = followSection(course, 'Hand out');
  t.equal(handedOut.status, 0, handedOut.stderr);
  const handout = linkPackage(join(course, '../handout'));
  t.match(runCliIn(handout, ['hint', '21']).stdout, /count-refusal/);

  const graded = followSection(course, 'Grade the class', runInFull);
  checkSampleMatches(t, listSamples('Grade the class')[0], graded.stdout);
  t.match(readFileSync(join(course, 'graded/canvas.csv'), 'utf8'), /21-give-up/);

  t.end();
});

test("without its goal and its attacks, the guide's chapter is refused, and gets no handout", (t) => {
  const course = createCourse();
  followSection(course, 'Write the solution');
  followSection(course, 'Describe the chapter');

  // The goals and the attacks are the last fields of the chapter.
  const file = join(course, '21-give-up/chapter.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/ {2}goals: [^]*/, '});\n'));

  const [, sample] = listSamples('Check the chapter');
  for (const heading of ['Check the chapter', 'Hand out']) {
    const { status, stderr } = followSection(course, heading);
    t.equal(status, 2);
    checkSampleMatches(t, sample, stderr);
  }
  t.notOk(existsSync(join(course, '../handout')));
  t.end();
});
