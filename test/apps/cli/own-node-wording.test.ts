// What `run`, `watch`, and `hint` say about a student's whole node, such as their capstone.

import test from 'tape';
import { describeFreshCluster } from '../../../apps/cli/common/run-node.ts';
import { rememberMilestone } from '../../../apps/cli/grade/capstone.ts';
import { formatHint } from '../../../apps/cli/hint.ts';
import { withProblemAsFinding } from '../../../apps/cli/watch/stepper.ts';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { renderFindings } from '../../../lib/grader/render/trace-findings.ts';
import { buildPassingResult } from '../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../lib/grader/score/score.ts';
import { createFolderWith } from '../grader/handed-in.ts';

test('the example for other checks is never the milestone in use', (t) => {
  for (const milestone of milestones) {
    const about = describeFreshCluster({ milestone, source: 'last-check' });
    const example = /as in `.* (capstone-\S+)`/.exec(about)[1];
    t.notEqual(example, milestone.name);
  }
  t.end();
});

test('`hint capstone` says so if every milestone is passed', async (t) => {
  const previousFolder = process.cwd();
  process.chdir(createFolderWith({ 'capstone/raft.py': '' }));
  t.teardown(() => process.chdir(previousFolder));
  const tests = milestones.flatMap((milestone) =>
    listGradedTests(milestone).map((each) => buildPassingResult(milestone, each)),
  );

  rememberMilestone(milestones, { tests });

  t.match(await formatHint(['capstone']), /Restart[^]*passed every milestone/);
});

test("a failing run connects the verdict's requirement with the check that ends the run", (t) => {
  const requirement = 'That breaks "Commit only matching entries" (§5.3).';
  const listFindings = (property: string) => {
    const violation = { property, later: { step: 26 } };
    const trace = { header: { steps: 26, violation }, steps: [] };
    const notes = [{ kind: 'event', step: 20, text: 'C receives a heartbeat' }];
    return [
      withProblemAsFinding({ says: 'C commits.', facts: [], requirement }, trace, 20).header,
      renderFindings({ requirement, notes, ending: { harm: 'Harm.', violation } }, 26),
    ].map(({ findings }) => findings[0].says);
  };

  for (const says of listFindings('State Machine Safety')) {
    t.match(says, /"Commit only matching entries".*"State Machine Safety" .* same mistake .* 26/);
  }
  for (const says of listFindings('Commit only matching entries')) {
    t.doesNotMatch(says, /same mistake/, 'one name needs no link');
  }
  t.end();
});
