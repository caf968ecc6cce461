// Grades and regrades a class with the commands of docs/teaching.md, and compares the results with
// that guide's samples. In its class, Ada hands in our solution, and Bob's node forgets its vote.
// Later, Bob hands in a repaired node.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../../lib/files/root.ts';
import { checkSampleMatches } from '../../../grading-guide.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';

/** Returns the contents of the code blocks in this language under a heading of the guide. */
function readCodeBlocks(heading, language) {
  const section = readPackageFile('docs/teaching.md')
    .split('\n## ')
    .find((each) => each.startsWith(heading));
  const codeBlock = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 'gs');
  return [...section.matchAll(codeBlock)].map(([, text]) => text);
}

/**
 * Runs the commands under a heading: first the shell commands that create the submissions, and then
 * ours. Returns the output of the last one.
 */
function followSection(course, heading) {
  const script = readCodeBlocks(heading, 'sh').join('');
  const [shellCommands, ...ourCommands] = script.split('npx raft-notebook ');

  execFileSync('sh', ['-ec', shellCommands], { cwd: course });
  let output;
  for (const command of ourCommands) {
    output = runCliIn(course, command.trim().split(' ')).stdout;
  }
  return output;
}

/** Returns a new course's folder, with this checkout as its installed package. */
function createCourse() {
  const course = createFolderWith({});
  runCliIn(course, ['init', '.', '--course']);
  // The seed is fixed because with some seeds, Bob also fails the course's own test, and then his
  // points differ from the guide's.
  writeFileSync(join(course, 'course.json'), '{ "seed": 1 }');
  mkdirSync(join(course, 'node_modules'));
  symlinkSync(packageRoot, join(course, 'node_modules/raft-notebook'));
  return course;
}

test('a late submission replaces the first one, and still counts after a change of points', async (t) => {
  const course = createCourse();
  const readResult = (name) => readFileSync(join(course, 'graded', name), 'utf8');

  // The first grading gives the guide's gradebook, and saves the run in which Bob's node fails.
  followSection(course, 'Grade the class');

  const [failingRun] = /graded\S+\.trace\.jsonl/.exec(readResult('bob_4002_90002_exercise.txt'));
  const [sampleGradebook] = readCodeBlocks('Return the grades', 'text');
  const firstSummary = readResult('summary.csv');
  t.ok(existsSync(join(course, failingRun)), "Bob's report names his failing run");
  t.equal(readResult('canvas.csv').replaceAll('\r', ''), sampleGradebook);

  // The regrading adds Bob's repaired node, which gets all 35 points.
  const regradeOutput = followSection(course, 'Regrade');

  const [sampleOutput] = readCodeBlocks('Regrade', 'text');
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

  const outputWithNewPoints = followSection(course, 'Regrade');

  // "ada: 35 / 35 → 40 / 40, because the settings or the grader changed"
  t.match(outputWithNewPoints, /ada: 35 \/ 35 → 40 \/ 40.*\n {2}bob: 35 \/ 35 → 40 \/ 40/);
});
