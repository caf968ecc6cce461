// Designs of the family that are correct, but that a check or a trial could easily take for a mistake.

import test from 'tape';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { usesLeases } from '../../../../lib/trials/safety/stale-reads.ts';
import { designOf, features } from '../../../plain/family/design.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { withOtherNames } from '../../../plain/family/names.ts';
import { nodeWith } from '../../../plain/family/node.ts';

/** What a design is accused of in the runs of some trials. */
function accusations(design, trials, node = nodeWith(design)) {
  const assignment = assignmentFor(design);
  const plans = planRuns(assignment, 1).filter(({ script }) => trials.test(script.name));
  if (plans.length === 0) throw new Error(`there is no trial ${trials}`);
  const { contract, unsafe, missed, departures } = computeVerdict(assignment, node, 1, { plans });
  const failures = [unsafe ?? [], ...missed.values(), ...departures].flat();
  return [contract ?? [], failures.map(({ check, harm }) => check?.property.name ?? harm)].flat();
}

const member = (seed, wanted, choices) => ({ ...designOf(seed, wanted), ...choices });

test('a leader may confirm a change whatever its entry is called, but only once it is committed', (t) => {
  const design = member(3, ['membership'], { names: 'other' });
  t.deepEqual(accusations(design, /^remove-and-add$/), []);
  const node = nodeWith(design);
  const hasty = {
    init: node.init,
    step(before, event) {
      const { state, effects } = node.step(before, event);
      if (event.type !== 'ChangeConfiguration') return { state, effects };
      const command = `voters ${event.voters.join(' ')}`;
      return {
        state,
        effects: [...effects, { type: 'answer', command, applied: true, leaderId: null }],
      };
    },
  };
  t.deepEqual(accusations(design, /^remove-and-add$/, hasty), [
    'A client hears only of committed commands',
  ]);
  t.end();
});

test('a node that answers an earlier read when the next one arrives has no lease', (t) => {
  const uses = (reads) => usesLeases(nodeWith(member(8, features, { reads, appliesPerStep: 1 })));
  t.deepEqual(['log', 'index', 'lease'].map(uses), [false, false, true]);
  t.end();
});

test('a node may call itself a candidate while it asks for pre-votes', (t) => {
  for (const preVoteType of ['PreVote', 'RequestVote']) {
    const design = member(3, ['prevote'], { preVoteRole: 'candidate', preVoteType });
    t.deepEqual(accusations(design, /^(quiet-return|rivals)$/), [], preVoteType);
  }
  t.end();
});

test('a leader that is removing itself may notice at a heartbeat that nobody replies', (t) => {
  const design = member(302, features, { checksQuorumAt: 'heartbeat' });
  t.deepEqual(accusations(design, /^rounds-of-five$/), []);
  t.deepEqual(accusations(designOf(322), /^constant-changes$/), [], 'a candidate is no reply');
  t.end();
});

test('a deaf leader that has stepped down may keep asking for votes', (t) => {
  const design = member(1, ['check-quorum', 'membership'], { asksAgain: true });
  t.deepEqual(accusations(design, /^deaf-leader$/), []);
  t.end();
});

test('without PreVote, a node that does not know of its removal can be added again', (t) => {
  const design = member(1, ['check-quorum', 'sessions', 'snapshots', 'membership'], {
    snapshotSessions: 'sessions',
  });
  t.deepEqual(accusations(design, /^storms-with-changes$/), []);
  t.end();
});

test('a node that keeps its state machine on disk under another name is told so', (t) => {
  const design = member(3, ['sessions'], { alsoSaves: 'machine', names: 'usual' });
  t.deepEqual(accusations(design, /^power-failure$/), []);
  const [first] = accusations(design, /^power-failure$/, withOtherNames(nodeWith(design), false));
  t.equal(
    first,
    'the field for a state machine that is saved to disk must be named `machine`, not `kv`',
  );
  t.end();
});
