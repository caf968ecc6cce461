// Expects progress from a simulated cluster in which only a minimal quorum (a smallest set of nodes
// that Raft can work with) is repaired, and all other faults stay. This exposes a cluster that
// stalls as long as some node is down or a link is cut, which healing every fault would hide.

import type { Run } from '../../cluster/run.ts';
import type { ClientCommand, NodeId } from '../../node/contract.ts';
import { list } from '../../trace/format-values.ts';
import { expectAsOneCheck, leaderWithinMs, repairPerEntryMs } from '../drivers/expectations.ts';
import type { Outage } from './minimal-quorum.ts';
import { findMinimalQuorum, listRunningLeaders, whileQuorumHolds } from './minimal-quorum.ts';
import type { Abilities } from '../trial.ts';
import { logAt, missGoal, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

const retryEveryMs = 300;

/**
 * Repairs only a minimal quorum. Then a new command must be answered, and so must a retry of each
 * client's latest request. `leader` says whether that quorum should include a current leader
 * ('stays') or not ('goes').
 */
export function expectAnswersDespiteFaults(
  run: Run,
  leader: Outage['leader'],
  abilities: Abilities,
): void {
  const quorum = findMinimalQuorum(run, run.cluster.nodes, { leader });
  repairOnlyQuorum(run, quorum, abilities);
  expectAsOneCheck(run, (run) =>
    whileQuorumHolds(run, quorum, () => {
      for (const request of [{ command: 'my-value=1' }, ...listLatestRequests(run)]) {
        retryAtEveryLeader(run, request);
      }
    }),
  );
}

/**
 * Restarts these nodes, and restores the links between them. Their links to the other nodes are
 * cut, unless the nodes have both PreVote and CheckQuorum. Without PreVote, a node that hears no
 * leader deposes one after another (thesis §9.6). Without CheckQuorum, a leader that hears no
 * replies keeps its followers from electing another (thesis §6.2).
 */
export function repairOnlyQuorum(run: Run, quorum: readonly NodeId[], abilities: Abilities): void {
  const { cluster } = run;
  const staysCut = (from: NodeId, to: NodeId) =>
    !cluster.connected(from, to) && !(quorum.includes(from) && quorum.includes(to));
  const lastingCuts = cluster.nodes.flatMap((from) =>
    cluster.nodes.filter((to) => staysCut(from, to)).map((to) => ({ from, to })),
  );

  // No act restores a single link, so reset the whole network, and then cut the others again.
  const toleratesPartialCuts = abilities.preVote && abilities.checkQuorum;
  const rest = nodesExcept(run, ...quorum);
  if (toleratesPartialCuts || rest.length === 0) run.heal();
  else run.partition(rest, [...quorum]);
  for (const { from, to } of lastingCuts) {
    if (cluster.connected(from, to)) run.cut(from, to);
  }

  for (const node of quorum) run.attempt({ type: 'restart', node });
}

/**
 * The latest request of each named client. They are read from the run's history (its acts), because
 * the grader may repeat the check on a shortened run, which has other requests.
 */
function listLatestRequests({ acts }: Run): ClientCommand[] {
  const requests = new Map<string, ClientCommand>();
  for (const act of acts) {
    if (act.type !== 'request' || act.client === undefined) continue;
    const { command, client, sequence = 0 } = act;
    requests.set(client, { command, client, sequence });
  }
  return [...requests.values()];
}

/**
 * Keeps sending a request to every leader until one answers that it was applied. We can't wait for
 * a single leader that all nodes follow: a node outside the repaired quorum may lead another
 * majority, and then they never agree.
 */
function retryAtEveryLeader(run: Run, request: ClientCommand): void {
  const { cluster } = run;
  const { command } = request;
  let isAnswered = false;
  run.listen(({ effects = [] }) => {
    isAnswered ||= effects.some(
      (each) => each.type === 'answer' && each.applied && each.command === command,
    );
  });

  // One leader may have to step down before the next is elected, and the new leader may have to
  // repair whole logs.
  const longestLog = Math.max(...cluster.nodes.map((id) => logAt(run, id).lastIndex));
  const withinMs = 2 * leaderWithinMs + repairPerEntryMs * longestLog;

  const sentAtMs = new Map<NodeId, number>();
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += 5) {
    for (const id of listRunningLeaders(run)) {
      const lastSentMs = sentAtMs.get(id);
      if (lastSentMs !== undefined && waitedMs - lastSentMs < retryEveryMs) continue;
      sentAtMs.set(id, waitedMs);
      run.request(id, request);
    }

    // The listener sets `isAnswered`, either during a request above or while the clock runs.
    if (isAnswered) return;
    run.runFor(5);
    if (isAnswered) return;
  }

  const leaders = listRunningLeaders(run);
  const names = list(leaders) || 'nobody';
  const verb = leaders.length > 1 ? 'lead' : 'leads';
  missGoal(
    `for ${withinMs} ms, a client kept sending ${command} to every leader, but got no result. Now ${names} ${verb}`,
    symptoms.neverAnswered,
  );
}
