// The files that `raft-notebook init --course` writes for an instructor: the seed for grading, the
// points for each test, two examples of a course's own tests, and an example of an own chapter.

import { randomInt } from 'node:crypto';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { safetyTest } from '../../../lib/grader/score/score.ts';
import { courseSettingsFile } from '../../grader/course/course.ts';
import { resolveAssignmentPoints } from '../../grader/course/points.ts';
import { buildAllowScripts } from './package-source.ts';
import { exampleFolder } from './public-example.ts';

const formatJson = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

/** The points of the two example tests below. */
const examplePoints: Partial<Record<string, Record<string, number>>> = {
  '03-voting': { 'another-node-leads-after-a-crash': 5 },
  // With 0 points, the capstone's total stays the same as students see in their own projects.
  'capstone-restart': { 'a-command-survives-a-power-failure': 0 },
};

/** A course's own tests follow `safety`, so that the attacks come last, as in any other course. */
function addExamplePoints(chapter: string, defaults: ReadonlyMap<string, number>) {
  const examples = Object.entries(examplePoints[chapter] ?? {});
  const afterSafety = [...defaults.keys()].indexOf(safetyTest.name) + 1;
  return Object.fromEntries([...defaults].toSpliced(afterSafety, 0, ...examples));
}

const exampleChapter = '20-commit-notice';

/** The chapter needs no entry in the course's settings or points, so they don't depend on it. */
function readExampleChapter(): Record<string, string> {
  const files = ['README.md', 'chapter.ts', 'commit-notice.ts', 'course.ts'].map(
    (name) => [`${exampleChapter}/${name}`, readPackageFile(`${exampleFolder}/${name}`)] as const,
  );
  return Object.fromEntries(files);
}

/** Returns the text of each file by its path. `source` is where npm gets raft-notebook. */
export function buildCourseFiles(source: string): Record<string, string> {
  const points = [...resolveAssignmentPoints(milestones).chapters].map(([name, tests]) => [
    name,
    addExamplePoints(name, tests),
  ]);

  return {
    [courseSettingsFile]: formatJson({ seed: randomInt(1_000_000), hidden: [] }),
    'points.json': formatJson(Object.fromEntries(points) as object),
    '03-voting/course.ts': votingExample,
    'capstone-restart/course.ts': capstoneExample,
    ...readExampleChapter(),
    'package.json': formatJson({
      name: 'my-course',
      private: true,
      dependencies: { 'raft-notebook': source, tape: '^5', tsx: '^4' },
      allowScripts: buildAllowScripts(source),
    }),
    'tsconfig.json': formatJson({
      compilerOptions: {
        target: 'es2023',
        module: 'nodenext',
        types: ['node'],
        strict: true,
        noEmit: true,
        allowImportingTsExtensions: true,
        skipLibCheck: true,
      },
      // ts-node hooks only `require`, so it must emit CommonJS. By default, it skips all of
      // node_modules, so `ignore` makes an exception for our test suites.
      'ts-node': {
        compilerOptions: { module: 'commonjs', moduleResolution: 'bundler', rootDir: '.' },
        ignore: ['node_modules/(?!(.*/)?raft-notebook/suites/)'],
      },
      include: ['*/course.ts', '*/chapter.ts'],
    }),
    '.gitignore': 'node_modules/\ngraded*/\nsubmissions*\nlate/\n',
    'README.md': readme,
  };
}

const readme = `# My course

This folder has your course's settings for the Raft notebook. Keep it private, because it holds your tests.

| file | what it holds |
|---|---|
| \`${courseSettingsFile}\` | the seed for grading, and the list of hidden tests |
| \`points.json\` | what each test is worth |
| \`03-voting/course.ts\`, \`capstone-restart/course.ts\` | examples of your own tests |
| \`${exampleChapter}/\` | an example of a chapter of your own; its solution is public, so copy it and change it |

Run \`npm install\` once. Then, with chapter 3 as the assignment:

| command | what it does |
|---|---|
| \`npx raft-notebook test 03-voting/course.ts\` | tries your tests on our solution |
| \`npx raft-notebook grade submissions --all --chapter 3 --course . --out graded\` | grades everybody in the folder \`submissions\`; a zip file works, too |
| \`npx raft-notebook grade submissions late --all --chapter 3 --course . --out graded --continue\` | also counts the late or corrected work in \`late\`; list all downloads, oldest first |

Everybody's points are in \`graded/summary.csv\`. If the output has a list under "Please check", read it before you return the grades.
When you grade again, also read the list of grades that changed.

The whole guide is in \`node_modules/raft-notebook/docs/teaching.md\`.
To write a chapter whose solution stays private, read \`own-chapter.md\` in the same folder.
`;

const votingExample = `// This course's own tests for chapter 3. Try them on our solution: npx raft-notebook test 03-voting/course.ts

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start } = underTest(3);

test('Another node leads after a crash', async (t) => {
  const run = start('A', 'B', 'C');
  const old = run.leader();
  run.crash(old);
  t.notEqual(run.leader(), old);
});
`;

const capstoneExample = `// This course's own tests for the last milestone of the capstone. Try them on our solution: npx raft-notebook test capstone-restart/course.ts

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start } = underTest('capstone-restart');

test('A command survives a power failure', async (t) => {
  const nodes = ['A', 'B', 'C'];
  const run = start(...nodes);
  run.commit('x=1'); // This waits until every node has applied it.
  const index = run.stateOf('B').lastApplied;

  for (const node of nodes) run.crash(node);
  for (const node of nodes) run.restart(node);
  run.commit('x=2');

  // Compare indexes, because a correct node may have replaced its entries with a snapshot.
  t.ok(run.stateOf('B').lastApplied > index, 'B applies x=2 after x=1');
});
`;
