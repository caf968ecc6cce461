// Runs in which a late message reaches a node that may have forgotten why it has to refuse or ignore it.

import type { Envelope } from '../../cluster/step.ts';
import type { NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { startElection } from '../drivers/deliver.ts';
import type { Steering } from '../drivers/steering.ts';
import { steered } from '../drivers/steering.ts';

/** Whether a message leaves the logs of A's followers as long as they are. */
function bringsNoEntry({ run }: Steering, { message }: Envelope): boolean {
  if (message.to === 'A') return true;
  const before = run.stateOf(message.to);
  const after = run.cluster.ask(before, message)?.state ?? before;
  return logOf(after).lastIndex === logOf(before).lastIndex;
}

const voters = ['C', 'E'];

/** A node begins a term, after a pre-vote if it needs one. Returns its requests for votes, which are late. */
function stand(steer: Steering, candidate: NodeId): Envelope[] {
  const { run } = steer;
  const { currentTerm } = run.stateOf(candidate);
  const requests: Envelope[] = [];
  startElection(run, [candidate, ...voters], candidate);
  steer.talk([candidate, ...voters], (envelope) => {
    if (run.stateOf(candidate).currentTerm === currentTerm) return true;
    if (envelope.message.type === 'RequestVote') requests.push(steer.delay(envelope));
    return false;
  });
  return requests;
}

/**
 * The voters elect A, hear from it, and are then asked by B in the same term (§5.2). If they took A's no-op, they would refuse
 * B for its log alone. So they lack an earlier entry, and reject what A sends.
 */
function askAfterVictory(steer: Steering, restarts: boolean): void {
  const { run } = steer;
  steer.elect('D', 'A', 'B', ...voters);
  steer.fill('D', 1);
  steer.spread('D', 'A');
  steer.spread('D', 'B');
  const ofA = stand(steer, 'A');
  const ofB = stand(steer, 'B');
  for (const request of ofA) steer.act('deliver', request);
  steer.talk(['A', ...voters], (envelope) => bringsNoEntry(steer, envelope));
  steer.beat('A');
  steer.talk(['A', ...voters], (envelope) => bringsNoEntry(steer, envelope));
  for (const node of restarts ? voters : []) {
    run.crash(node);
    run.restart(node);
  }
  // A voter may stand by its leader until either timer runs out (thesis §4.2.3).
  for (const timer of ['contact', 'election'] as const) {
    for (const node of voters) run.attempt({ type: 'timeout', node, timer });
    steer.dropWaiting();
    for (const request of ofB) steer.act('deliver', steer.copy(request));
    steer.talk(['B', ...voters]);
  }
}

export const lateRival = steered('late-rival', 5, (steer) => askAfterVictory(steer, false));

export const rivalAfterRestart = steered('rival-after-restart', 5, (steer) =>
  askAfterVictory(steer, true),
);

/** A leader that numbers its requests may use the same numbers after a restart. Then only its term shows that a reply is old. */
export const repliesAfterRestart = steered('replies-after-restart', 3, (steer) => {
  const { run } = steer;
  const old: Envelope[] = [];
  const lead = (arrives: (envelope: Envelope) => boolean) => {
    steer.elect('A', 'B', 'C');
    for (let left = 3; left > 0; left--) {
      steer.append('A');
      steer.beat('A');
      steer.talk(run.cluster.nodes, arrives);
    }
  };
  lead((envelope) => {
    if (envelope.message.to === 'A') old.push(steer.copy(envelope));
    return true;
  });
  for (const follower of ['B', 'C']) steer.replicate('A', follower);
  run.crash('A');
  run.restart('A');
  lead((envelope) => bringsNoEntry(steer, envelope));
  for (const reply of old) steer.act('deliver', reply);
  // Some leaders commit only with a heartbeat.
  steer.beat('A');
});
