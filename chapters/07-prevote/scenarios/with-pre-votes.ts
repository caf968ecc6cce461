// Runs earlier scripts with the rules of chapter 7: before a node can stand, the others lose contact with
// their leader, and the pre-votes are asked and answered.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';

/** Delivers the pre-votes of a node and their answers; what goes to a crashed node is lost. */
export function askPreVotes(run: Run, candidate: string): void {
  for (const type of ['PreVote', 'PreVoteReply']) {
    for (const { message } of [...run.cluster.inFlight]) {
      const { from, to } = message;
      if (message.type !== type || (from !== candidate && to !== candidate)) continue;
      if (run.cluster.isUp(to)) run.deliver(type, from, to);
      else run.drop(type, from, to);
    }
  }
}

/** An earlier scenario in which each election timeout is followed by a round of pre-votes. */
export const withPreVotes = (scenario: Scenario): Scenario => ({
  ...scenario,
  script(run) {
    const timeout = run.timeout.bind(run);
    run.timeout = (node, timer) => {
      const isOther = timer !== undefined && timer !== 'election';
      if (isOther || run.stateOf(node).role === 'leader') return timeout(node, timer);
      for (const each of run.cluster.nodes) {
        if (run.cluster.timerDue(each, 'contact') !== undefined) timeout(each, 'contact');
      }
      const step = timeout(node);
      askPreVotes(run, node);
      return step;
    };
    scenario.script(run);
  },
});
