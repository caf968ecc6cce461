// Removes PreVote from a reference node, for grading a choice of features that lacks it. This file
// imports none of the grading code, so that `grade --solution` can load it into the sandbox, where
// a large script is slow.

import type { NodeEvent, NodeState } from '../../lib/node/contract.ts';
import type { RuleNode } from '../../lib/rules/node.ts';

/**
 * Returns the same rules, except that a node starts its election right away when it would have
 * asked for pre-votes.
 */
export function withoutPreVote(node: RuleNode): RuleNode {
  // The conditions for a pre-vote differ between chapters, so this asks the original node.
  // `explain` reports which of its rules an event would fire.
  const wouldStartPreVote = (me: Pick<NodeState, 'id' | 'peers' | 'role'>, event: NodeEvent) =>
    node.explain(me, event).some(({ rule, fired }) => fired && rule.name === 'start-pre-vote');

  return node
    .without('start-pre-vote')
    .without('grant-pre-vote')
    .without('count-pre-vote')
    .edited('start-election', (rule) => ({
      ...rule,
      paper: '§5.2, Fig. 2 Candidates 1',
      on: 'ElectionTimeout',
      conditions: [
        {
          name: 'is not the leader, and may become it',
          holds: wouldStartPreVote,
        },
      ],
      then(me, event, act) {
        // The removed start-pre-vote rule is where a node forgets its leader, so do that here.
        Object.assign(me, { leaderId: null, hearsLeader: false });
        rule.then(me, event, act);
      },
    }));
}
