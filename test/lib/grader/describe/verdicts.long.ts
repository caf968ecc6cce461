// The grader explains a failure with a `verdict` (its headline) and a `cause` (the step and the
// rule to blame). Each faulty node here makes it easy to blame the wrong step or rule. `nodeWith`
// builds a correct node from a design: a set of choices in which real implementations differ.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { loadSubmittedNode } from '../../../../apps/grader/submission/load.ts';
import { refusalKeepsTimer } from '../../../../lib/checks/properties/election.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import type { Edit } from '../../../bugs/edited.ts';
import {
  configurationSurvivesTruncation,
  grantedPreVoteResetsTimer,
} from '../../../bugs/edited.ts';
import { pythonWith } from '../../../plain/python.ts';
import { needsPython3 } from '../../../capabilities.ts';
import { explainWitness } from '../witness.ts';

/** Starts our Python node with this edit, until the test ends. */
async function loadPython(t, edit: Edit) {
  const node = await loadSubmittedNode(pythonWith('test/plain/raft.py', [edit]));
  t.teardown(() => node.stop());
  return node;
}

/** In the diagnosis, `shortest` is the failing run after it has been shortened. */
function explain(assignmentName: string, node, run: string) {
  const { diagnosis, ...result } = explainWitness(assignmentNamed(assignmentName), node, run);
  return { ...result, ...diagnosis };
}

test('a vote that a heartbeat clears is blamed on follow-leader', needsPython3, async (t) => {
  // A follower that notes its leader now also forgets its vote, although the term is the same.
  const node = await loadPython(t, ['leaderId=m["from"]', 'leaderId=m["from"], votedFor=None']);

  const { cause, verdict } = explain('capstone-elect', node, 'rounds-of-five 2');

  t.equal(cause?.rule, 'follow-leader');
  // "In step 2, E has votedFor B in term 1. But in step 6, E has votedFor none in term 1."
  t.match(
    verdict,
    /(.) has votedFor . in term (\d+)\. But in step \d+, \1 has votedFor none in term \2/,
  );
});

test('a wrong request is blamed on the step that sends it', needsPython3, async (t) => {
  // The original ignores outdated rejections. This leader lowers nextIndex after every rejection,
  // and so ends up answering one with a request that has prevLogIndex -1.
  const node = await loadPython(t, [
    'elif m["index"] == me["nextIndex"][peer] - 1 and m["index"] > me["matchIndex"][peer]:',
    'else:',
  ]);

  const { cause, verdict } = explain('capstone-replicate', node, 'rounds-of-five 3');

  t.equal(cause?.event.type, 'AppendEntriesReply');
  // "In step 19, A lowers its nextIndex for D to 0. But in step 21, …"
  t.match(verdict, /lowers its nextIndex for \w to 0\b/);
});

test('a node that resets its timer when it grants a pre-vote is not told about refusals', async (t) => {
  const node = await grantedPreVoteResetsTimer();

  const { cause, shortest, verdict, details } = explain('07-prevote', node, 'quiet-return 0');

  t.deepEqual(
    [cause?.rule, shortest.violation.property],
    ['grant-pre-vote', 'A pre-vote changes nothing'],
  );
  // A similar check says: "A node that refuses to vote for a candidate does not reset its …"
  const refusal = /refus/;
  t.match(refusalKeepsTimer.says, refusal, 'the pattern would detect the similar check');
  t.doesNotMatch(verdict + details, refusal);
});

test('if a rule differs from ours in two steps, the step that violates the check is blamed', async (t) => {
  // This node keeps using a configuration whose entry has been deleted from its log.
  const node = await configurationSurvivesTruncation();

  const { cause, shortest } = explain('11-membership', node, 'storms-with-changes 13');

  const violatingStep = shortest.violation.later.step;
  t.deepEqual(
    [cause?.rule, cause?.says, cause?.step],
    ['use-configuration', 'It does not fire when it must.', violatingStep],
  );
});

test('a follower that commits too much is blamed, and not the leader whose message it got', (t) => {
  const choices = { entriesPerMessage: 3, heartbeat: 'entries', backoff: 'conflictTerm' };
  const correct = nodeWith({ ...designOf(0), ...choices });
  const faulty = {
    ...correct,
    step(before, event) {
      // Harmless: a leader ignores a rejection's conflictTerm, and goes back to its conflictIndex.
      const received = 'conflictTerm' in event ? { ...event, conflictTerm: -1 } : event;
      const { state, effects } = correct.step(before, received);
      const acceptsEntries = effects.some(({ message }) => message?.success);
      if (!acceptsEntries) return { state, effects };

      // The mistake: a follower commits up to the end of its log, not of the leader's message.
      const committed = Math.min(event.leaderCommit, state.log.length);
      return { state: { ...state, commitIndex: Math.max(state.commitIndex, committed) }, effects };
    },
  };

  const { cause } = explain('capstone-repair', faulty, 'bursts 0');

  t.equal(cause?.rule, 'learn-commit-index');
  t.end();
});

test('a node that counts an outdated pre-vote is blamed for the step that counts it', (t) => {
  const features = ['prevote', 'check-quorum'];
  // A pre-vote is a RequestVote with a flag. As in etcd, a yes carries the next term.
  const choices = { preVoteType: 'RequestVote', preVoteTerm: 'next', preVoteRole: 'pre-candidate' };
  const correct = nodeWith({ ...designOf(0, features), ...choices });
  const faulty = {
    ...correct,
    step(before, event) {
      // The mistake: any yes is taken to be about the term that the node now wants to start.
      const isYes = event.preVote && event.voteGranted;
      return correct.step(before, isYes ? { ...event, term: before.currentTerm + 1 } : event);
    },
  };

  const { shortest, cause } = explain('figure-2+check-quorum+prevote', faulty, 'recovery 8');

  t.equal(shortest.violation.property, 'An election needs pre-votes from a majority');
  t.deepEqual(
    [cause.step, cause.event.type, cause.event.preVote],
    [shortest.acts.length, 'RequestVoteReply', true],
    'the cause is the last step, which receives a reply to a pre-vote',
  );
  t.end();
});
