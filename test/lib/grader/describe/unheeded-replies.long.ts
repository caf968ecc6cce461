// What the grader tells a student whose node gets the replies it needs, but makes no progress. Each
// mistake is from a public bug report. An explanation has one sentence (`verdict`), and `details`
// that list steps of the run, with ▶ at the suspects. A design is a set of valid choices for
// implementing Raft, from which `nodeWith` builds a correct node.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import * as majorities from '../../../../lib/checks/requirements/majorities.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { marksRightStep } from '../../../bugs/right-step.ts';
import { designOf } from '../../../plain/family/design.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { explainWitness, planNamedRuns } from '../witness.ts';

/** The paper's design with one more feature, and these choices for it. */
const designWith = (feature, choices) => ({
  ...hosts['as-in-the-paper'],
  features: [feature],
  names: 'usual',
  ...choices,
});

test('a leader that takes rejections for silence is told how many it has received', (t) => {
  // With CheckQuorum, a leader steps down if too many followers are silent. Any reply ends a
  // follower's `silence` in the correct node, but only a success does in the faulty one.
  const design = designWith('check-quorum', { checksQuorumAt: 'electionTimeout', noOp: 'applied' });
  const correct = nodeWith(design);
  const faulty = {
    init: correct.init,
    step(before, event) {
      const { state, effects } = correct.step(before, event);
      const isRejection = event.type === 'AppendEntriesReply' && !event.success;
      return { state: isRejection ? { ...state, silence: before.silence } : state, effects };
    },
  };
  const assignment = assignmentFor(design);

  const { verdict, details } = explainWitness(assignment, faulty, 'storms-with-restarts 15');

  // "In step 364, the leader B has replies from C and 9 rejections from D to the requests that it
  // has sent since step 312, when it started its election timer, but B steps down, although B, C,
  // and D are a majority."
  t.match(
    verdict,
    /the leader (\w) has .*\d+ rejections from .* election timer, but \1 steps down, although .* are a majority\.$/,
  );
  // With CheckQuorum, a leader steps down only if it cannot reach a majority. …
  // ▶ 364  B  gets    election timeout
  //           sets    role leader → follower, …
  t.match(details, /CheckQuorum[^]*▶ +\d+ +\w +gets +election timeout\n.*role leader → follower/);
  t.end();
});

test('a node that drops a pre-vote from an older term is shown that pre-vote', (t) => {
  // In this design, a voter replies with its own term, which may be older than the candidate's. The
  // faulty node ignores every PreVote and PreVoteReply from an older term.
  const design = designWith('prevote', { preVoteType: 'PreVote', preVoteTerm: 'current' });
  const correct = nodeWith(design);
  const faulty = {
    init: correct.init,
    step: (state, event) =>
      event.type.startsWith('PreVote') && event.term < state.currentTerm
        ? { state, effects: [] }
        : correct.step(state, event),
  };
  const assignment = assignmentFor(design);

  const { verdict, details, diagnosis } = explainWitness(assignment, faulty, 'scattered-terms 0');

  // "In step 60, D, in term 1, is granted a pre-vote by B, which was in term 0, but D does not
  // start an election, despite pre-votes from a majority (B, C, and D)."
  t.match(
    verdict,
    /(\w), in term \d+, is granted a pre-vote by \w, which was in term 0.* \1 does not start an election, despite pre-votes from a majority \(.*\)\.$/,
  );
  // ▶ 57  B  gets   PreVote from D: term 1, …
  // ▶ 60  D  gets   PreVoteReply from B: term 0, voteGranted true, …
  t.match(details, /▶.*gets +PreVote from[^]*▶.*gets +PreVoteReply from/, 'both sides are marked');
  t.ok(marksRightStep(diagnosis, faulty, correct), 'a marked step is faulty');
  t.end();
});

test('a leader whose sending undoes its backoff is not told that it never goes back', (t) => {
  // After a rejection, this leader lowers nextIndex by one and sends again. But sending puts
  // nextIndex back at the end of the log, so it never gets back further than one entry.
  const faulty = figure2With(
    // Each request moves nextIndex past the end of the log, which the correct node never does.
    [
      'const prevLogIndex = (node.nextIndex[peer] ?? 1) - 1;',
      '$& node.nextIndex = { ...node.nextIndex, [peer]: node.log.length + 1 };',
    ],
    // A rejection counts even if it is not for the current nextIndex.
    [
      'node.nextIndex[from] === prevLogIndex + 1 && prevLogIndex > known',
      'node.nextIndex[from] > known + 1',
    ],
    // The leader goes back from nextIndex, instead of from the index that was rejected.
    ['[from]: prevLogIndex }', '[from]: node.nextIndex[from] - 1 }'],
  );

  const { verdict, diagnosis } = explainWitness(assignmentNamed('figure-2'), faulty, 'recovery 0');

  const [, prevLogIndex, nextIndex] =
    /only repeated earlier requests\. \w sends prevLogIndex (\d+), and ends the step with nextIndex (\d+) for \w, the same as before\.$/.exec(
      verdict,
    ) ?? [];
  // The two would differ by 1 if nextIndex had gone back along with the request.
  t.equal(
    nextIndex - prevLogIndex,
    2,
    'the request goes back by one entry, and nextIndex does not',
  );
  t.ok(marksRightStep(diagnosis, faulty, figure2With()), 'a marked step is faulty');
  t.end();
});

test('three random correct designs pass the checks that a node heeds a majority', (t) => {
  const runNames = ['scattered-terms 0', 'deaf-leader 0', 'storms-with-restarts 15'];
  const checks = Object.values(majorities);

  for (let designSeed = 0; designSeed < 3; designSeed++) {
    const design = designOf(designSeed, ['check-quorum', 'prevote']);
    const plans = planNamedRuns(assignmentFor(design), ...runNames);

    const problems = plans.map(
      ({ script, seed }) => playTrial(script, nodeWith(design), seed, checks, {}).problem,
    );

    t.deepEqual(
      problems,
      [undefined, undefined, undefined],
      `design ${designSeed} has no problem in any of the three runs`,
    );
  }
  t.end();
});
