// When a follower rejects an AppendEntries, the leader backs off: it lowers nextIndex and tries
// again. In these scripts, the rejection is stale, because it or its request was delayed. Messages
// whose IDs are in `lateIds` stay in flight until `deliverInOrder` is called without that set. Its
// option `keepsCopyOf` duplicates the matching messages, and adds the copies to the set.

import { nextIndexesOf } from '../../node-readers/fields.ts';
import { mayBeRejection } from '../../node-readers/messages.ts';
import { roundTripsToRecover } from '../../checks/properties/append-replies.ts';
import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  delayAllInFlight,
  startElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, firstNodeIds } from '../trial.ts';

/**
 * Exposes a leader that steps down at any rejection. A leads, then B, then A again, and only then
 * do A's first heartbeats arrive.
 */
export const lateHeartbeats: ShortRun = {
  name: 'late-heartbeats',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  play(run) {
    const { nodes } = run.cluster;
    const lateIds = new Set<number>();
    const isAppend = ({ type }: Message) => type === 'AppendEntries';

    startElection(run, nodes, 'A');
    deliverInOrder(run, nodes, { lateIds, keepsCopyOf: isAppend });

    for (const leader of ['B', 'A']) {
      startElection(run, nodes, leader);
      deliverInOrder(run, nodes, { lateIds });
      fireHeartbeat(run, leader);
      deliverInOrder(run, nodes, { lateIds });
    }

    // The copies of A's first heartbeats arrive.
    deliverInOrder(run, nodes);
    letNextIndexRecover(run, 'A');
  },
};

/**
 * Exposes a leader that backs off at every duplicate rejection, even below index 1. C misses some
 * entries, and rejects what the next leader sends. Once it has caught up, each rejection arrives
 * again.
 */
export const lateRejections: ShortRun = {
  name: 'late-rejections',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  play(run, seed) {
    const { nodes } = run.cluster;
    const append = (node: NodeId, group: readonly NodeId[]) => {
      sendUniqueWrite(run, node);
      fireHeartbeat(run, node);
      deliverInOrder(run, group);
      run.dropAll();
    };

    startElection(run, nodes, 'A');
    deliverInOrder(run, nodes);
    // In odd seeds, C gets the first command. In even seeds, it gets none, so the leader backs off
    // to the start of the log.
    if (seed % 2 === 1) append('A', nodes);
    append('A', ['A', 'B']);
    append('A', ['A', 'B']);

    startElection(run, nodes, 'B');
    const lateIds = new Set<number>();
    // Four heartbeats, because a leader may back off by only one entry per heartbeat.
    for (let heartbeats = 0; heartbeats < 4; heartbeats++) {
      deliverInOrder(run, nodes, { lateIds, keepsCopyOf: mayBeRejection });
      fireHeartbeat(run, 'B');
    }
    deliverInOrder(run, nodes, { lateIds });

    // The copies of C's rejections arrive.
    deliverInOrder(run, nodes);
    letNextIndexRecover(run, 'B');
  },
};

/**
 * Exposes a follower that commits up to the end of its own log instead of the request's. A leads
 * again, and C has entries that A lacks. C rejects the delayed requests of A's first term, the
 * newest first. A may then back off so far that its next request ends before the logs diverge,
 * although its leaderCommit is beyond that point.
 */
export const excessiveBackoff: ShortRun = {
  name: 'sent-too-far-back',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  play(run) {
    const { cluster } = run;
    const lateIds = new Set<number>();
    const deliver = (envelope: Envelope) =>
      run.attempt({ type: 'deliver', message: cluster.addressOf(envelope) });
    const sendWrite = (node: NodeId) => {
      sendUniqueWrite(run, node);
      fireHeartbeat(run, node);
    };
    const elect = (node: NodeId) => {
      startElection(run, cluster.nodes, node);
      const until = () => leads(run, node);
      deliverInOrder(run, cluster.nodes, { lateIds, until });
    };
    const isAppendToC = ({ type, to }: Message) => type === 'AppendEntries' && to === 'C';

    elect('A');
    // Replicate more entries than the reference nodes send in one batch, and keep a copy of each
    // request to C.
    for (let count = 0; count < 4; count++) {
      sendWrite('A');
      deliverInOrder(run, cluster.nodes, { lateIds, keepsCopyOf: isAppendToC });
    }
    fireHeartbeat(run, 'A');
    deliverInOrder(run, cluster.nodes, { lateIds, keepsCopyOf: isAppendToC });
    const oldMessages = [...cluster.inFlight];

    // C leads, and appends an entry that reaches nobody. Then A leads again, and commits with B.
    elect('C');
    sendWrite('C');
    delayAllInFlight(run, lateIds);
    elect('A');
    sendWrite('A');
    deliverInOrder(run, ['A', 'B'], { lateIds });

    // The old messages arrive, the newest first, and so does the reply to each.
    for (const envelope of oldMessages.reverse()) {
      if (run.violation) break;
      const replies = deliver(envelope)?.sent ?? [];
      for (const reply of replies) deliver(reply);
    }

    // Hold back everything in flight. A's next heartbeat starts wherever A has backed off to.
    delayAllInFlight(run, lateIds);
    fireHeartbeat(run, 'A');
    deliverInOrder(run, cluster.nodes, { lateIds });
  },
};

/**
 * Gives the leader a heartbeat, and a few more while any nextIndex is out of range, so that it can
 * correct itself.
 */
function letNextIndexRecover(run: Run, leader: NodeId): void {
  for (let heartbeats = 0; heartbeats < roundTripsToRecover && !run.violation; heartbeats++) {
    fireHeartbeat(run, leader);
    deliverInOrder(run, run.cluster.nodes);

    const state = run.stateOf(leader);
    const maxNextIndex = logOf(state).lastIndex + 1;
    if (nextIndexesOf(state).every(([, index]) => index >= 1 && index <= maxNextIndex)) return;
  }
}
