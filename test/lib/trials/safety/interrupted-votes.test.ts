// The run exposes a voter that trusts a vote which a crash has left beside a newer term.

import test from 'tape';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { interruptedVotes } from '../../../../lib/trials/safety/interrupted-votes.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { figure2With, repeatsVote, termThenVote } from '../../../bugs/plain.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';

const electionRestriction = 'Only an up-to-date candidate gets a vote';

/** The first property that a node violates in any of the runs. */
function findViolation(node, features = []) {
  const { rubric } = withFeatures(features);
  for (let seed = 0; seed < interruptedVotes.runs; seed++) {
    const { run } = playTrial(
      interruptedVotes,
      node,
      seed,
      listSafetyProperties(rubric),
      rubric.abilities,
    );
    if (run.violation) return run.violation.property;
  }
  return undefined;
}

/** Plants the mistake in any node: the log of the candidate in votedFor always seems newer. */
function trustingSavedVote(node) {
  return {
    init: node.init,
    step(state, event) {
      const isRequest = event.type === 'RequestVote' && !event.preVote;
      const isRepeated = event.term === state.currentTerm && event.from === state.votedFor;
      return node.step(state, isRequest && isRepeated ? { ...event, lastLogTerm: 999 } : event);
    },
  };
}

test('writing the term and the vote separately is unsafe only if a saved vote is trusted', (t) => {
  t.equal(findViolation(figure2With(termThenVote)), undefined, 'two writes');
  t.equal(findViolation(figure2With(repeatsVote)), undefined, 'a trusted vote');
  t.equal(findViolation(figure2With(termThenVote, repeatsVote)), electionRestriction, 'both');
  t.end();
});

test('the mistake is also found in voters that use pre-votes, and disregard candidates', (t) => {
  const features = ['check-quorum', 'prevote'];

  for (const hearsUntil of ['contactTimeout', 'electionTimeout']) {
    const design = { ...designOf(1, features), writes: 'eachField', guardsLeader: true };
    const correct = nodeWith({ ...design, hearsUntil });

    t.equal(findViolation(correct, features), undefined, `correct, ${hearsUntil}`);
    t.equal(findViolation(trustingSavedVote(correct), features), electionRestriction, hearsUntil);
  }
  t.end();
});
