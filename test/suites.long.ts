// The suite of each chapter passes for that chapter's rules.

import { join } from 'node:path';
import test from 'tape';
import { suiteFileAt } from '../apps/grader/suite-file.ts';
import { assignmentNamed } from '../chapters/assignments.ts';
import { gradedChapters } from '../chapters/chapters.ts';
import { runSuite } from '../lib/grader/suite.ts';
import { root } from '../lib/root.ts';

for (const { name, node, rubric } of gradedChapters) {
  test(`the suite of ${name} passes`, async (t) => {
    const suite = await suiteFileAt(join(root, `suites/${name}.ts`));
    const results = await runSuite(assignmentNamed(name), suite, node, 1);
    t.ok(results.length > rubric.goals.length);
    t.deepEqual(
      results.filter(({ status }) => status !== 'passed'),
      [],
    );
  });
}
