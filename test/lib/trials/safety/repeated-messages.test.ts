// The grader's run `repeatedMessages` delivers old messages again after a follower has installed a
// snapshot. An AppendEntries with prevLogIndex 0 matches every log, but its entries don't belong
// after the snapshot. The run must catch a follower that appends them there.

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

// `designOf` draws a correct design of Raft from a seed, and `nodeWith` builds it.
const correctNodes = {
  'our node': ourNode,
  'a node of another design': nodeWith(designOf(1, ['snapshots'])),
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
    const safetyProperties = listSafetyProperties(rubric);

    t.equal(findViolation(correct, [...safetyProperties, entriesKeepTheirIndex]), undefined);
    t.ok(findViolation(faulty, safetyProperties), 'the faulty node is unsafe');
    t.end();
  });
}

test('the violation describes the step in which the follower appends the old entries', (t) => {
  const faulty = appendingAfterSnapshot(ourNode);

  const violation = findViolation(faulty, [entriesKeepTheirIndex]);

  // For example: "C extends its log to index 6, although that request ends at index 2"
  t.match(violation.later.says, /^[BC] extends its log to index \d+, although that request ends/);
  t.end();
});
