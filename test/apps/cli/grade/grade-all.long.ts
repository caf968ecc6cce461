// Grades and regrades a class with the commands of docs/teaching.md, and compares the results with
// that guide's samples. In its class, Ada hands in our solution, and Bob's node forgets its vote.
// Later, Bob hands in a repaired node.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { checkSampleMatches } from '../../../grading-guide.ts';
import { createCourse, openGuide } from '../projects.ts';

const { followSection, listSamples } = openGuide('docs/teaching.md');

test('a late submission replaces the first one, and still counts after a change of points', async (t) => {
  const course = createCourse();
  // The seed is fixed because with some seeds, Bob also fails the course's own test, and then his
  // points differ from the guide's.
  writeFileSync(join(course, 'course.json'), '{ "seed": 1 }');
  const readResult = (name) => readFileSync(join(course, 'graded', name), 'utf8');

  // The first grading gives the guide's gradebook, and saves the run in which Bob's node fails.
  followSection(course, 'Grade the class');

  const [failingRun] = /graded\S+\.trace\.jsonl/.exec(readResult('bob_4002_90002_exercise.txt'));
  const [sampleGradebook] = listSamples('Return the grades');
  const firstSummary = readResult('summary.csv');
  t.ok(existsSync(join(course, failingRun)), "Bob's report names his failing run");
  t.equal(readResult('canvas.csv').replaceAll('\r', ''), sampleGradebook);

  // The regrading adds Bob's repaired node, which gets all 35 points.
  const regradeOutput = followSection(course, 'Regrade').stdout;

  const [sampleOutput] = listSamples('Regrade');
  checkSampleMatches(t, sampleOutput, regradeOutput);
  t.match(readResult('canvas.csv'), /"ada",4001,"",35\r\n"bob",4002,"",35/);
  t.notOk(existsSync(join(course, failingRun)), 'the outdated run is removed');
  t.equal(readResult('summary-previous-1.csv'), firstSummary, 'the old summary is kept');

  // The course's test "Another node leads after a crash" goes from 5 to 10 points.
  const pointsFile = join(course, 'points.json');
  writeFileSync(
    pointsFile,
    readFileSync(pointsFile, 'utf8').replace('a-crash": 5', 'a-crash": 10'),
  );

  const outputWithNewPoints = followSection(course, 'Regrade').stdout;

  // "ada: 35 / 35 → 40 / 40, because the settings or the grader changed"
  t.match(outputWithNewPoints, /ada: 35 \/ 35 → 40 \/ 40.*\n {2}bob: 35 \/ 35 → 40 \/ 40/);
});
