// What `raft-notebook init --course` writes: a folder for a course's seed, points, and tests.

import { randomInt } from 'node:crypto';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { courseSettingsFile } from '../../grader/course/course.ts';
import { resolveAssignmentPoints } from '../../grader/course/points.ts';

const json = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

/** `source` is where npm gets raft-notebook. */
export function buildCourseFiles(source: string): Record<string, string> {
  const points = [...resolveAssignmentPoints(milestones).chapters].map(([name, tests]) => [
    name,
    {
      ...Object.fromEntries(tests),
      ...(name === '03-voting' && { 'another-node-leads-after-a-crash': 5 }),
      // With 0, the total is the one that students see, until the instructor decides otherwise.
      ...(name === 'capstone-restart' && { 'a-command-survives-a-power-failure': 0 }),
    },
  ]);
  return {
    [courseSettingsFile]: json({ seed: randomInt(1_000_000), hidden: [] }),
    'points.json': json(Object.fromEntries(points) as object),
    '03-voting/course.ts': example,
    'capstone-restart/course.ts': capstoneExample,
    'package.json': json({
      name: 'my-course',
      private: true,
      dependencies: { 'raft-notebook': source, tape: '^5', tsx: '^4' },
    }),
    'tsconfig.json': json({
      compilerOptions: {
        target: 'es2023',
        module: 'nodenext',
        types: ['node'],
        strict: true,
        noEmit: true,
        allowImportingTsExtensions: true,
        skipLibCheck: true,
      },
      // ts-node hooks only `require`, and would skip our suites because they are in node_modules.
      'ts-node': {
        compilerOptions: { module: 'commonjs', moduleResolution: 'bundler', rootDir: '.' },
        ignore: ['node_modules/(?!(.*/)?raft-notebook/suites/)'],
      },
      include: ['*/course.ts'],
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

Run \`npm install\` once. Then, with chapter 3 as the assignment:

| command | what it does |
|---|---|
| \`npx raft-notebook test 03-voting/course.ts\` | tries your tests on our solution |
| \`npx raft-notebook grade submissions --all --chapter 3 --course . --out graded\` | grades everybody in the folder \`submissions\`; a zip file works, too |
| \`npx raft-notebook grade submissions late --all --chapter 3 --course . --out graded --continue\` | also counts the late or repaired work in \`late\`; name all downloads, oldest first |

Everybody's points are in \`graded/summary.csv\`. If the output has a list under "Please check", read it before you return the grades.
When you grade again, also read the list of grades that changed.

The whole guide is in \`node_modules/raft-notebook/docs/teaching.md\`.
`;

const example = `// This course's own tests for chapter 3. Try them on our solution: npx raft-notebook test 03-voting/course.ts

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
