// A safe node keeps the points for safety, even if it stores something differently from our node,
// or does something later. `nodeWith` builds a correct node from a design: a set of choices in
// which real implementations differ (see test/plain/family/design.ts).

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { transferWithPreVote } from '../../../bugs/edited.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';

/**
 * Plays the runs of these scripts. Returns how the node breaks the contract for its fields, which
 * safety check it violates, and the harm of each other failure.
 */
function judgeByScripts(assignmentName, node, scriptNames: string[]) {
  const assignment = assignmentNamed(assignmentName);
  const plans = planRuns(assignment, 1).filter(({ script }) => scriptNames.includes(script.name));
  const { contract, unsafe, missed, departures } = computeVerdict(assignment, node, 1, { plans });
  return {
    contract,
    unsafe: unsafe?.violation.property,
    harms: [...missed.values(), ...departures].map(({ harm }) => harm),
  };
}

/** Plays the runs in which a client retries a command that a snapshot already covers. */
const judgeRetries = (node) =>
  judgeByScripts('figure-2+check-quorum+prevote+sessions+snapshots', node, [
    'retry-after-snapshot',
    'late-snapshots',
  ]);

/**
 * A node that calls its sessions `lastReplies`, and `clients` in a snapshot. It compacts early and
 * appends each retry again, so only the sessions from a snapshot can tell that a command has been
 * executed. The seed draws its other choices.
 */
const nodeWithRenamedSessions = (seed) =>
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
  const outcome = judgeRetries(nodeWithRenamedSessions(3));

  t.deepEqual(outcome, { contract: undefined, unsafe: undefined, harms: [] });
  t.end();
});

test('a node that restarts without its renamed sessions is found unsafe', (t) => {
  for (const seed of [3, 24]) {
    const correct = nodeWithRenamedSessions(seed);
    const forgetsSessions = {
      step: correct.step,
      init: (...args) => ({ ...correct.init(...args), lastReplies: {} }),
    };

    const { contract, unsafe } = judgeRetries(forgetsSessions);

    t.equal(contract, undefined, 'it is not told that a field is missing');
    t.ok(unsafe, unsafe);
  }
  t.end();
});

test('if the target of a leadership transfer first asks for pre-votes, it is slow, but safe', async (t) => {
  const node = await transferWithPreVote();
  const transferScripts = ['handing-over-under-load', 'rival-of-successor', 'new-member-leads'];

  const outcome = judgeByScripts('11-membership', node, transferScripts);

  t.deepEqual(outcome, {
    contract: undefined,
    unsafe: undefined,
    harms: ['A busy leader cannot transfer leadership.'],
  });
});
