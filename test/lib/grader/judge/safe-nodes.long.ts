// Safe nodes that do something in another way than ours, or later, keep the points for safety.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { transferWithPreVote } from '../../../bugs/edited.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';

function outcomeOf(name, node, trials) {
  const assignment = assignmentNamed(name);
  const plans = planRuns(assignment, 1).filter(({ script }) => trials.test(script.name));
  const { contract, unsafe, missed, departures } = computeVerdict(assignment, node, 1, { plans });
  return {
    contract,
    unsafe: unsafe?.violation.property,
    harms: [...missed.values(), ...departures].map(({ harm }) => harm),
  };
}

const withSnapshots = 'figure-2+check-quorum+prevote+sessions+snapshots';
const retries = /^(retry-after-snapshot|late-snapshots)$/;

/** It compacts early and appends each retry again, so only the sessions of a snapshot can tell that one was executed. */
const withOtherNames = (seed) =>
  nodeWith({
    ...designOf(seed, ['check-quorum', 'prevote', 'sessions', 'snapshots']),
    names: 'other',
    snapshotSessions: 'clients',
    entriesPerSnapshot: 4,
    trailingEntries: 0,
    repeats: 'appended',
    alsoSaves: 'nothing',
  });

test('a snapshot may keep its sessions under another name', (t) => {
  const outcome = outcomeOf(withSnapshots, withOtherNames(3), retries);
  t.deepEqual(outcome, { contract: undefined, unsafe: undefined, harms: [] });
  t.end();
});

test('a node that loses those sessions in a crash is unsafe', (t) => {
  for (const node of [3, 24].map(withOtherNames)) {
    const init = (...given) => ({ ...node.init(...given), lastReplies: {} });
    const { contract, unsafe } = outcomeOf(withSnapshots, { step: node.step, init }, retries);
    t.equal(contract, undefined, 'it is not told that a field is missing');
    t.ok(unsafe, unsafe);
  }
  t.end();
});

test('a successor that first asks for pre-votes is slow, but safe', async (t) => {
  const trials = /^(handing-over-under-load|rival-of-successor|new-member-leads)$/;
  t.deepEqual(outcomeOf('11-membership', await transferWithPreVote(), trials), {
    contract: undefined,
    unsafe: undefined,
    harms: ['A busy leader cannot transfer leadership.'],
  });
  t.end();
});
