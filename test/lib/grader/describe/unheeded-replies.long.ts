// The verdicts on nodes that get the replies they need, and still make no progress. Each mistake is from a public bug report.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import * as majorities from '../../../../lib/checks/requirements/majorities.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { marksRightStep } from '../../../bugs/right-step.ts';
import { designOf } from '../../../plain/family/design.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';

/** What a student reads after the runs with this name, and whether the marked step is one that the correct node takes differently. */
function verdictOn(assignment, faulty, correct, run: RegExp) {
  const plans = planRuns(assignment, 1).filter(({ script, seed }) =>
    run.test(`${script.name} ${seed}`),
  );
  const { results, diagnosis } = assessNode(assignment, faulty, 1, {
    plans,
    stopsAtFailure: true,
  }).explained();
  const { verdict, details } = results.find(({ isMain }) => isMain);
  return { verdict, details, isRightStep: marksRightStep(diagnosis, faulty, correct) };
}

const designWith = (feature, choices) => ({
  ...hosts['as-in-the-paper'],
  features: [feature],
  names: 'usual',
  ...choices,
});

test('a leader that takes rejections for silence is told how many it has received', (t) => {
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
  const { verdict, details } = verdictOn(
    assignmentFor(design),
    faulty,
    correct,
    /^storms-with-restarts 15$/,
  );
  t.match(
    verdict,
    /the leader (\w) has .*\d+ rejections from .* election timer, but \1 steps down, although .* are a majority\.$/,
  );
  t.match(details, /CheckQuorum[^]*▶ +\d+ +\w +gets +election timeout\n.*role leader → follower/);
  t.end();
});

test('a node that drops a pre-vote from an older term is shown that pre-vote', (t) => {
  const design = designWith('prevote', { preVoteType: 'PreVote', preVoteTerm: 'current' });
  const correct = nodeWith(design);
  const faulty = {
    init: correct.init,
    step: (state, event) =>
      event.type.startsWith('PreVote') && event.term < state.currentTerm
        ? { state, effects: [] }
        : correct.step(state, event),
  };
  const { verdict, details, isRightStep } = verdictOn(
    assignmentFor(design),
    faulty,
    correct,
    /^scattered-terms 0$/,
  );
  t.match(
    verdict,
    /(\w), in term \d+, is granted a pre-vote by \w, which was in term 0.* \1 does not start an election, despite pre-votes from a majority \(.*\)\.$/,
  );
  t.match(details, /▶.*gets +PreVote from[^]*▶.*gets +PreVoteReply from/, 'both sides are marked');
  t.ok(isRightStep);
  t.end();
});

test('a leader whose sending undoes its backoff is not told that it never goes back', (t) => {
  const faulty = figure2With(
    [
      'const prevLogIndex = (node.nextIndex[peer] ?? 1) - 1;',
      '$& node.nextIndex = { ...node.nextIndex, [peer]: node.log.length + 1 };',
    ],
    [
      'node.nextIndex[from] === prevLogIndex + 1 && prevLogIndex > known',
      'node.nextIndex[from] > known + 1',
    ],
    ['[from]: prevLogIndex }', '[from]: node.nextIndex[from] - 1 }'],
  );
  const { verdict, isRightStep } = verdictOn(
    assignmentNamed('figure-2'),
    faulty,
    figure2With(),
    /^recovery 0$/,
  );
  const [, sent, next] =
    /only repeated earlier requests\. \w sends prevLogIndex (\d+), and ends the step with nextIndex (\d+) for \w, the same as before\.$/.exec(
      verdict,
    ) ?? [];
  t.equal(next - sent, 2, 'the request goes back by one entry, and nextIndex does not');
  t.ok(isRightStep);
  t.end();
});

test('correct designs heed every majority', (t) => {
  for (let seed = 0; seed < 3; seed++) {
    const design = designOf(seed, ['check-quorum', 'prevote']);
    const plans = planRuns(assignmentFor(design), 1).filter(({ script, seed }) =>
      /^((scattered-terms|deaf-leader) 0|storms-with-restarts 15)$/.test(`${script.name} ${seed}`),
    );
    const problems = plans.map(
      (plan) =>
        playTrial(plan.script, nodeWith(design), plan.seed, Object.values(majorities), {}).problem,
    );
    t.deepEqual(problems, [undefined, undefined, undefined], `design ${seed}`);
  }
  t.end();
});
