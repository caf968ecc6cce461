// If a node writes currentTerm and votedFor separately, a crash can leave an old vote beside a new
// term. That is harmless, unless the node trusts the saved vote, and grants it again without
// comparing logs. The grader's script `interruptedVotes` must catch just that combination.

import test from 'tape';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { interruptedVotes } from '../../../../lib/trials/safety/interrupted-votes.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { figure2With, repeatsVote, termThenVote } from '../../../bugs/plain.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';

const electionRestriction = 'Only an up-to-date candidate gets a vote';

/** The name of the first safety property that a node violates in any of the script's runs. */
function findViolation(node, features = []) {
  const { rubric } = withFeatures(features);
  for (let seed = 0; seed < interruptedVotes.runs; seed++) {
    const properties = listSafetyProperties(rubric);
    const { run } = playTrial(interruptedVotes, node, seed, properties, rubric.abilities);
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
  // These are edits of a correct node that has only the paper's Figure 2.
  const writesSeparately = figure2With(termThenVote);
  const trustsSavedVote = figure2With(repeatsVote);
  const doesBoth = figure2With(termThenVote, repeatsVote);

  t.equal(findViolation(writesSeparately), undefined, 'two writes');
  t.equal(findViolation(trustsSavedVote), undefined, 'a trusted vote');
  t.equal(findViolation(doesBoth), electionRestriction, 'both');
  t.end();
});

test('the mistake is also found with PreVote, and if hearing a leader prevents a vote', (t) => {
  const features = ['check-quorum', 'prevote'];
  const design = { ...designOf(1, features), writes: 'eachField', guardsLeader: true };

  // `hearsUntil` is the timeout after which a node no longer counts as hearing from its leader.
  for (const hearsUntil of ['contactTimeout', 'electionTimeout']) {
    const correct = nodeWith({ ...design, hearsUntil });
    const faulty = trustingSavedVote(correct);

    t.equal(findViolation(correct, features), undefined, `correct, ${hearsUntil}`);
    t.equal(findViolation(faulty, features), electionRestriction, `faulty, ${hearsUntil}`);
  }
  t.end();
});
