// A trial (a graded test of a simulated cluster) of normal operation. It exposes a leader that is
// deposed without a fault, a request that is never answered, and a lost message that is never
// retransmitted. Most of it runs with only a bare majority up.

import type { Run } from '../../cluster/run.ts';
import type { ClientAnswer, ClientCommand, NodeId } from '../../node/contract.ts';
import {
  appliedWithinMs,
  TrackedCommand,
  findOrWaitForLeader,
  waitForLeader,
  expectStableLeader,
  waitFor,
} from '../drivers/expectations.ts';
import type { Trial } from '../trial.ts';
import { expectGoal, missGoal, firstNodeIds, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

export const steadyLeader: Trial = {
  name: 'steady-leader',
  title: 'A leader stays',
  paper: '§5.2, §5.3, §5.6',
  says:
    'The nodes must elect a leader and keep it. If that leader crashes, they must elect another and keep it, too. ' +
    'A bare majority must be enough, in clusters of up to seven nodes. ' +
    'Every client must get an answer without retrying, even if many clients ask at once or a client asks a follower. ' +
    'If the nodes have a log, the cluster must keep its leader and make progress even if clients write constantly, or if one message is lost, duplicated, or delayed. ' +
    "If the nodes can restart, a follower's restart must not depose the leader.",
  runs: 3,
  nodes: (seed) => firstNodeIds(3 + (seed % 3)),
  play(run, seed, { commands, clients }) {
    const first = waitForLeader(run).id;
    expectStableLeader(run, 400);

    // Crash as many nodes as the cluster can tolerate, starting with the leader.
    const maxFailures = Math.floor((run.cluster.nodes.length - 1) / 2);
    for (const id of [first, ...nodesExcept(run, first)].slice(0, maxFailures)) run.crash(id);
    waitForLeader(run);
    expectStableLeader(run, 400, commands ? { requestEveryMs: 40 } : {});
    if (!commands) return;

    const writes = [1, 2, 3, 4].map((value) => ({ command: `together=${value}` }));
    expectAllServed(run, writes);
    if (clients) {
      const firstRequests = requestsOfEveryKind(1);
      expectAllServed(run, firstRequests);
      // The first client retries its last request, as if the answer had been lost.
      const retry = firstRequests.slice(0, 1);
      const nextRequestsOfOthers = requestsOfEveryKind(2).slice(1);
      expectAllServed(run, [...retry, ...nextRequestsOfOthers]);
    }

    // First the leader's requests are lost, and then the followers' replies.
    expectServedDespiteLoss(run, 'late=1', (leader, follower) => [leader, follower]);
    expectServedDespiteLoss(run, 'late=2', (leader, follower) => [follower, leader]);

    const sessionRequests = clients ? requestsOfEveryKind(3) : [];
    expectFollowersAnswer(run, [{ command: 'x=0' }, ...sessionRequests]);
  },
};

/**
 * One request of each kind, each from its own client. The reads that bypass the log, by ReadIndex
 * or from a lease, come twice, because a leader may handle them as a batch.
 */
function requestsOfEveryKind(sequence: number): ClientCommand[] {
  const reads = (['index', 'lease'] as const).map((read) => ({ command: 'y?', read }));
  // These go through the log: an append, a write, a compare-and-set, and a read.
  const loggedCommands = ['y+=a', `y=${sequence}`, `y=0 if y=${sequence}`, 'y?'];
  const loggedRequests = loggedCommands.map((command) => ({ command }));

  return [...loggedRequests, ...reads, ...reads].map((request, index) => ({
    ...request,
    client: `C${index + 1}`,
    sequence,
  }));
}

/**
 * Exposes a leader that answers only one of the requests that commit together. The clients don't
 * retry, which would hide that.
 */
const expectAllServed = (run: Run, requests: readonly ClientCommand[]) =>
  expectGoal(run, symptoms.neverAnswered, (run) => {
    const leader = findOrWaitForLeader(run);
    const commands = requests.map(
      (request) => new TrackedCommand(run, request, { retriesOnlyIfRefused: true }),
    );
    for (const command of commands) command.sendTo(leader);
    for (const command of commands) command.untilAnswered();
  });

/**
 * How long the links stay cut: longer than a message takes, and shorter than any election timeout.
 */
const lossMs = 30;

/**
 * Exposes a missing retransmission: the leader takes a command while the messages in one direction
 * are lost.
 */
const expectServedDespiteLoss = (
  run: Run,
  text: string,
  linkToCut: (leader: NodeId, follower: NodeId) => readonly [from: NodeId, to: NodeId],
) =>
  expectGoal(run, symptoms.commandStuckAfterLoss, (run) => {
    const leader = findOrWaitForLeader(run);
    const command = new TrackedCommand(run, text);
    run.dropAll();

    for (const id of nodesExcept(run, leader.id)) run.cut(...linkToCut(leader.id, id));
    command.sendTo(leader);
    run.runFor(lossMs);

    run.heal();
    command.untilAnswered();
    command.untilApplied();
  });

/**
 * Exposes a follower that ignores clients. It must refuse or forward a request (thesis §6.2), so
 * any answer will do here. A safety check verifies which leader a refusal points the client to.
 */
const expectFollowersAnswer = (run: Run, requests: readonly ClientCommand[]) =>
  expectGoal(run, symptoms.followerIgnoresClient, (run) => {
    let answers: ClientAnswer[] = [];
    run.listen(({ effects = [] }) =>
      answers.push(...effects.filter((each) => each.type === 'answer')),
    );

    const followers = nodesExcept(run, findOrWaitForLeader(run).id).filter((id) =>
      run.cluster.isUp(id),
    );
    for (const follower of followers) {
      for (const request of requests) {
        const { command, client, sequence } = request;
        const matchesRequest = (answer: ClientAnswer) =>
          client === undefined
            ? answer.command === command
            : answer.client === client && answer.sequence === sequence;

        answers = [];
        run.request(follower, request);
        if (waitFor(run, appliedWithinMs, () => answers.some(matchesRequest))) continue;

        const problem = answers.some((answer) => answer.command === command)
          ? `none of the answers includes both the client name ${client} and the sequence number ${sequence}`
          : 'the client still has no answer';
        missGoal(
          `the follower ${follower} receives ${command}, and after ${appliedWithinMs} ms, ${problem}`,
        );
      }
    }
  });
