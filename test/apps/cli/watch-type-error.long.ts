// What `watch` tells a student to do next if a failing exercise also has a type error.

import { join } from 'node:path';
import test from 'tape';
import { solutionText } from '../../../apps/grader/exercises.ts';
import { root } from '../../../lib/root.ts';
import { chapterNamed } from '../../support.ts';
import { holding } from '../grader/handed-in.ts';
import { typedIn } from './command.ts';

test('watch points to a type error before it offers a hint', (t) => {
  const watched = (condition: string) => {
    const text = solutionText(chapterNamed('03-voting')).replace('me.votedFor === null', condition);
    const file = join(holding({ 'exercise.ts': text }), 'exercise.ts');
    return typedIn(root, ['watch', '3', file, '--once']).stdout;
  };
  t.match(watched('me.votedFor !== 1'), /Fix the type error above first/);
  t.match(watched('me.votedFor !== me.id'), /Hint: .* grant-vote\n$/);
  t.end();
});
