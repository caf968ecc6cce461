// Follows docs/own-chapter.md from an empty folder to a gradebook: saves the files that the guide
// shows, runs its commands, and compares their output with its samples.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { checkSampleMatches } from '../../grading-guide.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { runCliIn } from './command.ts';

const sections = readPackageFile('docs/own-chapter.md').split('\n## ');
const sectionOf = (heading) => sections.find((each) => each.startsWith(heading));

function readCodeBlocks(heading, language) {
  const codeBlock = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 'gs');
  return [...sectionOf(heading).matchAll(codeBlock)].map(([, text]) => text);
}

/** Saves the files under a heading, runs its commands, and returns the result of our last one. */
function followSection(folder, heading) {
  const savedFile = /Save this as `(.*?)`:\n\n```ts\n(.*?)```/gs;
  for (const [, file, text] of sectionOf(heading).matchAll(savedFile)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }

  let result;
  for (const line of readCodeBlocks(heading, 'sh').join('').split('\n')) {
    const [, ourCommand] = line.split('npx raft-notebook ');
    if (ourCommand) result = runCliIn(folder, ourCommand.split(' '));
    else if (line !== '') execFileSync('sh', ['-ec', line], { cwd: folder });
  }
  return result;
}

/** Takes the place of `npm install`. */
function linkPackage(project) {
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(packageRoot, join(project, 'node_modules/raft-notebook'), 'junction');
}

function createCourse() {
  const root = createFolderWith({});
  const course = join(root, 'my-course');
  runCliIn(root, ['init', 'my-course', '--course']);
  linkPackage(course);
  return { root, course };
}

test('the guide leads from an empty folder to a gradebook', (t) => {
  const { root, course } = createCourse();
  t.ok(existsSync(join(course, '20-commit-notice/chapter.ts')), 'the course has the example');

  followSection(course, 'Write the solution');
  followSection(course, 'Describe the chapter');
  const checked = followSection(course, 'Check the chapter');
  const [passingSample, , survivorsSample] = readCodeBlocks('Check the chapter', 'text');
  t.equal(checked.status, 0, checked.stderr);
  checkSampleMatches(t, passingSample, checked.stdout);
  // The only version with full points is the one that the guide explains as harmless.
  checkSampleMatches(t, survivorsSample, checked.stdout);

  const tested = followSection(course, 'Add hidden tests');
  t.equal(tested.status, 0, tested.stderr);
  t.match(tested.stdout, /# Tested the chapter's solution, not a submission/);

  const handedOut = followSection(course, 'Hand out');
  t.equal(handedOut.status, 0, handedOut.stderr);
  linkPackage(join(root, 'handout'));
  t.match(runCliIn(join(root, 'handout'), ['hint', '21']).stdout, /count-refusal/);

  const graded = followSection(course, 'Grade the class');
  checkSampleMatches(t, readCodeBlocks('Grade the class', 'text')[0], graded.stdout);
  t.match(readFileSync(join(course, 'graded/canvas.csv'), 'utf8'), /21-give-up/);

  t.end();
});

test("without its goal and its attacks, the guide's chapter is refused, and gets no handout", (t) => {
  const { root, course } = createCourse();
  followSection(course, 'Write the solution');
  followSection(course, 'Describe the chapter');

  // The goals and the attacks are the last fields of the chapter.
  const file = join(course, '21-give-up/chapter.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/ {2}goals: [^]*/, '});\n'));

  const [, sample] = readCodeBlocks('Check the chapter', 'text');
  for (const heading of ['Check the chapter', 'Hand out']) {
    const { status, stderr } = followSection(course, heading);
    t.equal(status, 2);
    checkSampleMatches(t, sample, stderr);
  }
  t.notOk(existsSync(join(root, 'handout')));
  t.end();
});
