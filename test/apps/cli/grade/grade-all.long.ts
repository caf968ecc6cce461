// Grades and regrades a class with the commands of docs/teaching.md.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { checkSampleMatches } from '../../../grading-guide.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../short-gradings.ts';

function blocksUnder(heading, language) {
  const section = readPackageFile('docs/teaching.md')
    .split('\n## ')
    .find((each) => each.startsWith(heading));
  return [...section.matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 'gs'))].map(
    ([, text]) => text,
  );
}

test('a repaired submission joins the class, and still counts after a change of points, as the guide says', async (t) => {
  const home = createFolderWith({});
  runCliIn(home, ['init', '.', '--course']);
  // With a few seeds, Bob also fails the course's own test.
  writeFileSync(join(home, 'course.json'), '{ "seed": 1 }');
  mkdirSync(join(home, 'node_modules'));
  symlinkSync(packageRoot, join(home, 'node_modules/raft-notebook'));
  const follow = (heading) => {
    const [prepare, ...commands] = blocksUnder(heading, 'sh').join('').split('npx raft-notebook ');
    execFileSync('sh', ['-ec', prepare], { cwd: home });
    return commands.map((command) => runCliIn(home, command.trim().split(' ')).stdout).at(-1);
  };
  const read = (name) => readFileSync(join(home, 'graded', name), 'utf8');
  follow('Grade the class');
  const [run] = /graded\S+\.trace\.jsonl/.exec(read('bob_4002_90002_exercise.txt'));
  t.ok(existsSync(join(home, run)), "Bob's report names his failing run");
  t.equal(read('canvas.csv').replaceAll('\r', ''), blocksUnder('Return the grades', 'text')[0]);
  const summary = read('summary.csv');
  checkSampleMatches(t, blocksUnder('Regrade', 'text')[0], follow('Regrade'));
  t.match(read('canvas.csv'), /"ada",4001,"",35\r\n"bob",4002,"",35/);
  t.notOk(existsSync(join(home, run)));
  t.equal(read('summary-previous-1.csv'), summary);
  const points = join(home, 'points.json');
  writeFileSync(points, readFileSync(points, 'utf8').replace('a-crash": 5', 'a-crash": 10'));
  t.match(follow('Regrade'), /ada: 35 \/ 35 → 40 \/ 40.*\n {2}bob: 35 \/ 35 → 40 \/ 40/);
});
