// A student who writes only the rules of each step of lesson 4, when the lesson invites that.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { chapter } from '../../../chapters/04-replication/teaching/chapter.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { runCliIn } from '../../apps/cli/short-gradings.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';
import { writeExercise } from '../attacks/student.ts';
import { student } from '../attacks/students/04-replication.ts';

test('after each step of lesson 4, the rules that it has asked for survive the attacks that it promises', (t) => {
  const lesson = readPackageFile('chapters/04-replication/README.md');
  const invitations = lesson.match(/(?<=^### Write the rules for step \d\n\n)[^#]*/gm);
  const promises = [
    [/first six attacks/, 6],
    [/next two\sattacks/, 8],
    [/last two attacks/, 10],
  ] as const;
  const folder = createFolderWith({});
  for (const [step, [promise, survived]] of promises.entries()) {
    t.match(invitations[step], promise);
    const read = invitations.slice(0, step + 1).join('');
    const code = Object.entries(student(() => true)).filter(([rule]) => read.includes(rule));
    writeFileSync(join(folder, 'exercise.ts'), writeExercise(chapter, Object.fromEntries(code)));
    const { stdout } = runCliIn(folder, ['watch', '4', 'exercise.ts', '--once']);
    t.match(stdout, new RegExp(`\\b${survived} of 10\\b`));
  }
  t.end();
});
