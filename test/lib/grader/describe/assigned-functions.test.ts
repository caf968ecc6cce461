// Besides rules, some exercises ask the student for a plain function, such as `majority`. When the
// grader blames a rule, it must find each such function that the rule uses, so that it can name it.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { findFunctionUseByRule } from '../../../../lib/grader/describe/assigned-functions.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';

/**
 * Lists "<rule> uses <function>" for the rules that students write in all chapters. `fillIn` turns
 * the text of a blank exercise into the student's.
 */
function listFunctionUses(fillIn: (blank: string) => string): string[] {
  return chapters.flatMap((chapter) =>
    Object.keys(chapter.tasks ?? {}).flatMap((rule) => {
      const text = fillIn(readPackageFile(`chapters/${chapter.name}/exercise.ts`));
      const use = findFunctionUseByRule(chapter, rule, { file: 'ada.ts', text });
      return (use?.functions ?? []).map(({ name }) => `${rule} uses ${name}`);
    }),
  );
}

test('each function that an exercise asks for is found from its rule once it is written', (t) => {
  // The code is never run, so any call in place of `todo` makes a function count as written.
  const uses = listFunctionUses((blank) => blank.replaceAll('todo(', 'String('));

  t.deepEqual(uses, [
    'become-leader uses majority',
    'advance-commit-index uses majorityIndex',
    'grant-vote uses isUpToDate',
    'check-consistency uses hintFor',
    'apply-committed uses executeOnce',
  ]);
  t.end();
});

test('no function is found while it still has its todo', (t) => {
  const uses = listFunctionUses((blank) => blank);

  t.deepEqual(uses, []);
  t.end();
});
