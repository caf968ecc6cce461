// Each function that an exercise asks for is found behind its rule.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { findFunctionUseByRule } from '../../../../lib/grader/describe/assigned-functions.ts';
import { readPackageFile } from '../../../../lib/root.ts';

function functionsIn(write: (blank: string) => string): string[] {
  return chapters.flatMap((chapter) =>
    Object.keys(chapter.tasks ?? {}).flatMap((rule) => {
      const text = write(readPackageFile(`chapters/${chapter.name}/exercise.ts`));
      const { functions = [] } =
        findFunctionUseByRule(chapter, rule, { file: 'ada.ts', text }) ?? {};
      return functions.map(({ name }) => `${rule} uses ${name}`);
    }),
  );
}

test('each function that a task asks for is a suspect once it is written', (t) => {
  t.deepEqual(
    functionsIn((blank) => blank.replaceAll('todo(', 'String(')),
    [
      'become-leader uses majority',
      'advance-commit-index uses majorityIndex',
      'grant-vote uses isUpToDate',
      'check-consistency uses hintFor',
      'apply-committed uses executeOnce',
    ],
  );
  t.deepEqual(
    functionsIn((blank) => blank),
    [],
  );
  t.end();
});
