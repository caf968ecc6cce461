// The run that went wrong, as a result shows it.

import test from 'tape';
import { record as recordAny } from '../../../../apps/api/traces.ts';
import { writeRunTrace } from '../../../../apps/grader/debug/write-run.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { pythonWith } from '../../../plain/python.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

longTest(
  'the diagram explains the step that went wrong, even if it seems to change nothing',
  (t) => {
    const chapter = chapterNamed('03-voting');
    const { trace } = recordScenario(chapter, getScenarioByName(chapter, 'split-vote'));
    const runs = { folder: createEmptyFolder(t) };
    // A candidate refuses another's request, and is not the first to do so.
    const refusal = 7;
    const shows = (step?: number) =>
      writeRunTrace(trace, runs, step)
        .picture.split(`data-step="${refusal}"`)[1]
        .split('</g>')[0]
        .includes('refuses');
    t.deepEqual([shows(), shows(refusal)], [false, true]);
    t.end();
  },
);

test('the diagram of a node that votes twice has both votes, each with its label', (t) => {
  const assignment = assignmentNamed('capstone-elect');
  const forgets = ['self.votedFor = msg["from"]', 'pass'] as const;
  const node = new ProcessNode(pythonWith('test/cases/capstone/correct.py', [forgets]));
  t.teardown(() => node.stop());
  const properties = assignment.rubric.checks
    .map(({ property }) => property)
    .filter(({ name }) => name === 'A vote counts for one candidate');
  const trace = recordAny(node, { nodes: ['A', 'B', 'C'], properties }, (run) => {
    for (const candidate of ['B', 'A']) {
      run.timeout(candidate);
      run.deliver('RequestVote', candidate, 'C');
    }
  });
  const { picture } = writeRunTrace(trace, { folder: createEmptyFolder(t) }, 2);
  t.equal(picture.match(/>my vote</g)?.length, 2);
  const words = picture.replace(/(<[^>]*>|\s)+/g, ' ');
  t.match(words, /Step 2: C votes for B in term 1.*Step 4: C votes for A in term 1/);
  t.end();
});
