// The run exposes a follower that mishandles an old AppendEntries once it has a snapshot.

import test from 'tape';
import { withFeatures } from '../../../../chapters/teaching/features.ts';
import { listSafetyProperties } from '../../../../lib/chapter/rubric.ts';
import { entriesKeepTheirIndex } from '../../../../lib/checks/requirements/followers.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { repeatedMessages } from '../../../../lib/trials/safety/repeated-messages.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';

const { rubric, node: ourNode } = withFeatures(['snapshots']);

const correctNodes = {
  'our node': ourNode,
  'a node without rules': nodeWith(designOf(1, ['snapshots'])),
  'a node that keeps entries behind its snapshot': nodeWith({
    ...designOf(2, ['snapshots']),
    trailingEntries: 3,
  }),
};

const findViolation = (node, properties) =>
  playTrial(repeatedMessages, node, 0, properties, rubric.abilities).run.violation;

/** Plants the mistake in any node: prevLogIndex 0 stands for the end of the discarded entries. */
function appendingAfterSnapshot(node) {
  return {
    init: node.init,
    step(state, event) {
      if (event.type !== 'AppendEntries' || event.prevLogIndex > 0) return node.step(state, event);

      const log = logOf(state);
      const prevLogIndex = log.lastIncludedIndex;
      return node.step(state, { ...event, prevLogIndex, prevLogTerm: log.termAt(prevLogIndex) });
    },
  };
}

for (const [name, correct] of Object.entries(correctNodes)) {
  test(`${name} is unsafe only if it appends the first entries after its snapshot`, (t) => {
    const faulty = appendingAfterSnapshot(correct);

    t.equal(
      findViolation(correct, [...listSafetyProperties(rubric), entriesKeepTheirIndex]),
      undefined,
    );
    t.ok(findViolation(faulty, listSafetyProperties(rubric)), 'the faulty node is unsafe');
    t.end();
  });
}

test('the step in which the follower appends the old entries is found', (t) => {
  const violation = findViolation(appendingAfterSnapshot(ourNode), [entriesKeepTheirIndex]);

  // For example: "C extends its log to index 6, although that request ends at index 2"
  t.match(violation.later.says, /^[BC] extends its log to index \d+, although that request ends/);
  t.end();
});
