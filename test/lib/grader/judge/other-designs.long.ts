// Correct implementations of Raft differ in many choices. A design is one set of them, and
// `nodeWith` builds its node (see test/plain/family/design.ts). The designs here are correct, but
// the grader could easily take them for mistakes.

import test from 'tape';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { usesLeases } from '../../../../lib/trials/safety/stale-reads.ts';
import { transferWithPreVote } from '../../../bugs/edited.ts';
import { designOf, features } from '../../../plain/family/design.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { withOtherNames } from '../../../plain/family/names.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { chapterNamed } from '../../../support.ts';
import { listAccusations, planNamedRuns } from '../witness.ts';

/** A design with these features and choices. Its other choices are drawn from the seed. */
const designWith = (seed, featureNames, choices) => ({
  ...designOf(seed, featureNames),
  ...choices,
});

/** Plays the runs of these scripts, and lists everything that the grader holds against the node. */
function judgeDesign(design, scriptNames: string[], node = nodeWith(design)) {
  const assignment = assignmentFor(design);
  return listAccusations(assignment, node, planNamedRuns(assignment, ...scriptNames));
}

const membershipWithOtherNames = designWith(3, ['membership'], { names: 'other' });

test('a leader may confirm a change of members whatever it calls the entry', (t) => {
  t.deepEqual(judgeDesign(membershipWithOtherNames, ['remove-and-add']), []);
  t.end();
});

test('such a leader still fails if it confirms the change before that is committed', (t) => {
  const correct = nodeWith(membershipWithOtherNames);
  const confirmsAtOnce = {
    init: correct.init,
    step(before, event) {
      const { state, effects } = correct.step(before, event);
      if (event.type !== 'ChangeConfiguration') return { state, effects };

      const command = `voters ${event.voters.join(' ')}`;
      const confirmation = { type: 'answer', command, applied: true, leaderId: null };
      return { state, effects: [...effects, confirmation] };
    },
  };

  const accusations = judgeDesign(membershipWithOtherNames, ['remove-and-add'], confirmsAtOnce);

  t.deepEqual(accusations, ['A client hears only of committed commands']);
  t.end();
});

test('a node that answers an earlier read when the next one arrives is not taken to use leases', (t) => {
  // These nodes apply one entry per step, so an answer may coincide with the next request.
  const seemsToUseLeases = (reads) =>
    usesLeases(nodeWith(designWith(8, features, { reads, appliesPerStep: 1 })));

  t.deepEqual(['log', 'index', 'lease'].map(seemsToUseLeases), [false, false, true]);
  t.end();
});

test('a node may call itself a candidate while it asks for pre-votes', (t) => {
  for (const preVoteType of ['PreVote', 'RequestVote']) {
    const design = designWith(3, ['prevote'], { preVoteRole: 'candidate', preVoteType });

    t.deepEqual(judgeDesign(design, ['quiet-return', 'rivals']), [], preVoteType);
  }
  t.end();
});

test('a leader that is removing itself may notice at a heartbeat that nobody replies', (t) => {
  const design = designWith(302, features, { checksQuorumAt: 'heartbeat' });

  t.deepEqual(judgeDesign(design, ['rounds-of-five']), []);
  t.end();
});

test('a leader that is removing itself may step down if it hears only requests for votes', (t) => {
  // The design with this seed has all features, and gets into that situation in these runs.
  const design = designOf(322);

  t.deepEqual(judgeDesign(design, ['constant-changes']), []);
  t.end();
});

test('a leader that hears nobody and has stepped down may keep asking for votes', (t) => {
  const design = designWith(1, ['check-quorum', 'membership'], { asksAgain: true });

  t.deepEqual(judgeDesign(design, ['deaf-leader']), []);
  t.end();
});

test('without PreVote, a node that does not know of its removal can be added again', (t) => {
  const design = designWith(1, ['check-quorum', 'sessions', 'snapshots', 'membership'], {
    snapshotSessions: 'sessions',
  });

  t.deepEqual(judgeDesign(design, ['storms-with-changes']), []);
  t.end();
});

test('a node may save its state machine to disk, but is told to name that field `machine`', (t) => {
  const design = designWith(3, ['sessions'], { alsoSaves: 'machine', names: 'usual' });
  // With `false`, the wrapper also renames `machine`, to `kv`.
  const renamed = withOtherNames(nodeWith(design), false);

  const withUsualName = judgeDesign(design, ['power-failure']);
  const withOtherName = judgeDesign(design, ['power-failure'], renamed);

  t.deepEqual(withUsualName, []);
  t.equal(
    withOtherName[0],
    'the field for a state machine that is saved to disk must be named `machine`, not `kv`',
  );
  t.end();
});

/**
 * A design that calls its sessions `lastReplies`, and `clients` in a snapshot. It compacts early and
 * appends each retry again, so only the sessions from a snapshot can tell that a command has been
 * executed.
 */
const designWithRenamedSessions = (seed) =>
  designWith(seed, ['check-quorum', 'prevote', 'sessions', 'snapshots'], {
    names: 'other',
    snapshotSessions: 'clients',
    entriesPerSnapshot: 4,
    trailingEntries: 0,
    repeats: 'appended',
    alsoSaves: 'nothing',
  });

/** In these runs, a client retries a command that a snapshot already covers. */
const retryScripts = ['retry-after-snapshot', 'late-snapshots'];

test('a snapshot may keep its sessions under another name', (t) => {
  t.deepEqual(judgeDesign(designWithRenamedSessions(3), retryScripts), []);
  t.end();
});

test('a node that restarts without its renamed sessions is found unsafe', (t) => {
  for (const design of [3, 24].map(designWithRenamedSessions)) {
    const assignment = assignmentFor(design);
    const { init, step } = nodeWith(design);
    const forgetsSessions = { step, init: (...args) => ({ ...init(...args), lastReplies: {} }) };
    const options = { plans: planNamedRuns(assignment, ...retryScripts), stopsAtFailure: true };

    const { contract, unsafe } = computeVerdict(assignment, forgetsSessions, 1, options);

    t.equal(contract, undefined, 'it is not told that a field is missing');
    t.ok(unsafe);
  }
  t.end();
});

test('if the target of a leadership transfer first asks for pre-votes, it is slow, but safe', async (t) => {
  const chapter = chapterNamed('11-membership');
  const transferScripts = ['handing-over-under-load', 'rival-of-successor', 'new-member-leads'];
  const plans = planNamedRuns(chapter, ...transferScripts);

  const accusations = listAccusations(chapter, await transferWithPreVote(), plans);

  t.deepEqual(accusations, ['A busy leader cannot transfer leadership.']);
});
