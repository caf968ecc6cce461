// Exposes a node that loses track of its earlier configurations when its latest one is truncated
// (thesis §4.1). It still needs them, because a snapshot holds the configuration as of its last
// index (§7). A commits two changes, and appends a third, which reaches only C. Then B takes over,
// and overwrites the third. C's next snapshot ends before the second change, at it, or after it.
//
// Nodes decide for themselves when to compact, and most do so as soon as it is due. To "hold back"
// C's snapshot until after the truncation, the script crashes C whenever it is about to write one.

import type { Envelope } from '../../cluster/step.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { isChangeInProgress, votersOf } from '../drivers/administrator.ts';
import type { Steering } from '../drivers/steering.ts';
import { firstNodeIds, isolate, logAt, missGoal, nodesExcept } from '../trial.ts';

/** Where C's snapshot ends, compared with the entry that completes the second change. */
export const snapshotEnds = ['before', 'at', 'after'] as const;
export type SnapshotEnd = (typeof snapshotEnds)[number];

/**
 * Each change removes one voter. B has to win without A and C, whose logs are longer, so five
 * voters must be left after two changes.
 */
export const nodeCount = 7;
const votersAfter = (changes: number) => firstNodeIds(nodeCount - changes);

/** A majority of every configuration. The other nodes get no entries, which keeps the run short. */
const quorum = firstNodeIds(4);

/** A node may never compact. Writes come in bursts, because a burst takes few messages. */
const maxWrites = 50;
const writesPerBurst = 10;

/** Enough for a leader to take all steps of a change, even if each waits for a heartbeat. */
const maxHeartbeats = 12;

export function truncateThirdChange(steer: Steering, snapshotEnd: SnapshotEnd): void {
  const { run } = steer;

  // A leader may change the members only after it has committed an entry of its own term.
  steer.elect('A', 'B', 'C', 'D');
  connectOnly(steer, quorum);
  steer.commitWrite('A', quorum);

  const network = new Network(steer);
  if (snapshotEnd !== 'after') network.holdBackSnapshots();
  commitChange(network, votersAfter(1));
  if (snapshotEnd !== 'after') writeUntil(network, 'A', () => network.hasHeldBack);

  // After a crash, C applies only what B knows to be committed. If B never learns that the second
  // change is committed, C stops short of it.
  const isForUninformedB = ({ message }: Envelope) =>
    snapshotEnd === 'before' && message.to === 'B' && usesVoters(steer, 'B', votersAfter(2));
  commitChange(network, votersAfter(2), isForUninformedB);
  if (snapshotEnd !== 'before') network.sendHeartbeat('A');

  connectOnly(steer, ['A', 'C']);
  const indexOfSecond = logAt(run, 'A').lastConfigurationIndex;
  const hasThird = () => logAt(run, 'C').lastConfigurationIndex > indexOfSecond;
  requestChangeUntil(network, votersAfter(3), hasThird);

  connectOnly(steer, ['B', 'D', 'E']);
  steer.elect('B', 'D', 'E');

  // B can commit nothing with C alone, so its commitIndex stays where it is.
  const oldSnapshotIndex = snapshotIndexOf(run.stateOf('C'));
  connectOnly(steer, ['B', 'C']);
  steer.append('B');
  steer.replicate('B', 'C', (envelope) => network.prepareDelivery(envelope));

  writeUntil(network, 'B', () => snapshotIndexOf(run.stateOf('C')) > oldSnapshotIndex);
}

const snapshotIndexOf = ({ snapshot }: Pick<NodeState, 'snapshot'>): number =>
  snapshot?.lastIncludedIndex ?? 0;

/** Whether a node has these voters. They are a subset of all earlier ones, so it counts them. */
const usesVoters = ({ run }: Steering, id: NodeId, voters: readonly NodeId[]): boolean =>
  votersOf(run, id).length === voters.length;

function connectOnly({ run }: Steering, group: readonly NodeId[]): void {
  run.partition([...group], ...nodesExcept(run, ...group).map((id) => [id]));
}

type IsLost = (envelope: Envelope) => boolean;

/** Delivers the messages within the quorum, and crashes C to hold back its snapshots. */
class Network {
  readonly steer: Steering;
  /** Whether C has crashed instead of writing a snapshot. */
  hasHeldBack = false;
  /** C's snapshots are held back as long as its log ends in this term. */
  private heldTerm: number | undefined;

  constructor(steer: Steering) {
    this.steer = steer;
  }

  /** Holds back C's snapshots until C has an entry from A's successor. */
  holdBackSnapshots(): void {
    this.heldTerm = logAt(this.steer.run, 'A').lastTerm;
  }

  sendHeartbeat(leader: NodeId, isLost?: IsLost): void {
    this.steer.fireHeartbeat(leader);
    this.deliver(isLost);
  }

  deliver(isLost?: IsLost): void {
    const { steer } = this;
    steer.deliverWithin(
      quorum,
      (envelope) => !isLost?.(envelope) && this.prepareDelivery(envelope),
    );
    steer.run.attempt({ type: 'restart', node: 'C' });
  }

  /** Restarts C if a message is for it, and arms its next crash. The message always arrives. */
  prepareDelivery({ message }: Envelope): true {
    const { run } = this.steer;
    if (message.to !== 'C' || this.heldTerm === undefined) return true;

    run.attempt({ type: 'restart', node: 'C' });
    const before = run.stateOf('C');
    const { state, effects = [] } = run.cluster.ask(before, message) ?? {};
    if (message.type !== 'AppendEntries' || logOf(state ?? before).lastTerm !== this.heldTerm) {
      return true;
    }

    const position = effects.findIndex(
      (effect) =>
        effect.type === 'persist' && snapshotIndexOf(effect.fields) > snapshotIndexOf(before),
    );
    if (position < 0) return true;

    // The crash comes after the effects before that write, which usually include the reply.
    run.crashAfter(position);
    this.hasHeldBack = true;
    return true;
  }
}

function commitChange(network: Network, voters: readonly NodeId[], isLost?: IsLost): void {
  const { steer } = network;
  const isCommitted = () => usesVoters(steer, 'A', voters) && !isChangeInProgress(steer.run);
  requestChangeUntil(network, voters, isCommitted, isLost);
}

/** Repeats the request, because A may refuse it until it has applied the previous change. */
function requestChangeUntil(
  network: Network,
  voters: readonly NodeId[],
  isDone: () => boolean,
  isLost?: IsLost,
): void {
  const { run } = network.steer;
  const oldLastIndex = logAt(run, 'A').lastIndex;

  for (let count = 0; count < maxHeartbeats; count++) {
    const hasBegun = logAt(run, 'A').lastIndex > oldLastIndex;
    if (!hasBegun) run.change('A', ...voters);
    network.deliver(isLost);
    if (isDone()) return;

    network.sendHeartbeat('A', isLost);
    if (isDone()) return;
  }
  missGoal('A does not change the voters');
}

/** Commits bursts of writes, and lets C apply them, until `isDone` holds. */
function writeUntil(network: Network, leader: NodeId, isDone: () => boolean): void {
  const { steer } = network;
  const { run } = steer;
  const hasAppliedAll = () => (run.stateOf('C').lastApplied ?? 0) >= steer.lastIndex(leader);

  for (let writes = 0; !isDone(); writes += writesPerBurst) {
    if (writes === maxWrites) missGoal('C takes no snapshot');

    isolate(run, leader);
    steer.appendUpTo(leader, steer.lastIndex(leader) + writesPerBurst);
    connectOnly(steer, quorum);
    while (!isDone() && !hasAppliedAll()) {
      steer.fireHeartbeat(leader);
      duplicateForBacklog(steer);
      network.deliver();
    }
  }
}

/**
 * A node may apply only one entry per step. So C gets a copy of its heartbeat for each committed
 * entry that it has yet to apply, which takes fewer steps than more heartbeats to all.
 */
function duplicateForBacklog(steer: Steering): void {
  const heartbeat = steer.waiting.find(({ message }) => message.to === 'C');
  if (!heartbeat) return;

  const { commitIndex = 0, lastApplied = 0 } = steer.run.stateOf('C');
  const copies = Math.min(commitIndex - lastApplied - 1, writesPerBurst);
  for (let count = 0; count < copies; count++) steer.act('duplicate', heartbeat);
}
