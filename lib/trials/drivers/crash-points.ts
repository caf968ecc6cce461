// Crashes nodes between two disk writes of one step, once for each kind of step. This exposes
// writes in an unsafe order, such as discarding log entries before the snapshot that covers them is
// saved. Random crashes would rarely hit these steps.

import type { Cluster } from '../../cluster/cluster.ts';
import type { Run } from '../../cluster/run.ts';
import { nextAct } from '../../cluster/schedule.ts';
import type { NodeAct } from '../../cluster/step.ts';
import type { NodeEvent, NodeId } from '../../node/contract.ts';
import { timeoutEvent } from '../../node/contract.ts';
import { sameContent } from '../../node/canonical.ts';
import { afterWrites } from '../../node/disk.ts';
import { findOrWaitForLeader, expectReplicated } from './expectations.ts';
import { isolate, nodesExcept } from '../trial.ts';

/** A point in a step at which a node has made some of its disk writes, but not all. */
interface CrashPoint {
  /** How many effects of the step happen before the crash. */
  readonly crashAfter: number;
  /**
   * Equal for the same point in similar steps. It consists of the event's type, the fields of each
   * write, and the number of the write that the crash follows.
   */
  readonly kind: string;
}

/** The crash points of the step that a node would take for this event. The step is not taken. */
export function listCrashPoints(cluster: Cluster, node: NodeId, event: NodeEvent): CrashPoint[] {
  const { effects = [] } = cluster.ask(cluster.stateOf(node), event) ?? {};
  const writes: { fields: string; effectCount: number }[] = [];
  for (const [position, effect] of effects.entries()) {
    if (effect.type !== 'persist') continue;
    writes.push({ fields: Object.keys(effect.fields).join(), effectCount: position + 1 });
  }

  // The last write has no crash point after it, so a step with two writes has one crash point.
  const stepKind = `${event.type} ${writes.map(({ fields }) => fields).join(' ')}`;
  return writes.slice(0, -1).map(({ effectCount }, writeNumber) => ({
    crashAfter: effectCount,
    kind: `${stepKind} ${writeNumber}`,
  }));
}

/**
 * The length of each phase of `crashBetweenWrites`. It allows for several elections, because each
 * crash may cause one.
 */
const phaseMs = 600;

/**
 * A leader is cut off and appends `lostCount` entries, while the others commit `keptCount`
 * commands. Then it comes back, and its log is repaired with entries or with a snapshot.
 */
export function crashBetweenWrites(run: Run, lostCount: number, keptCount: number): void {
  const advance = createCrashingRunner(run);
  advance(phaseMs);

  const oldLeader = findOrWaitForLeader(run).id;
  isolate(run, oldLeader);
  for (let value = 1; value <= lostCount; value++) run.request(oldLeader, `lost=${value}`);
  advance(phaseMs);

  for (let value = 1; value <= keptCount; value++) {
    const leader = findOrWaitForLeader(run, nodesExcept(run, oldLeader));
    run.request(leader.id, `kept${value % 3}=${value}`);
    advance(30);
  }

  run.heal();
  advance(phaseMs);
  expectReplicated(run, 'whole=1');
}

/**
 * Returns a function that runs the cluster for a while, and crashes a node at each kind of crash
 * point that it has not tried yet. The node restarts at once.
 *
 * A step may have several untried points, but a node can crash at only one, and may never take such
 * a step again. `preferredPoint` picks the first of them, or the last one that loses data.
 */
export function createCrashingRunner(
  run: Run,
  preferredPoint: 'first' | 'last' = 'first',
): (forMs: number) => void {
  const { cluster } = run;
  const triedKinds = new Set<string>();

  function actAndMaybeCrash(act: NodeAct, node: NodeId, event: NodeEvent): void {
    const untried = listCrashPoints(cluster, node, event).filter(
      ({ kind }) => !triedKinds.has(kind),
    );
    const point =
      preferredPoint === 'first'
        ? untried[0]
        : untried.findLast((each) => losesData(cluster, node, event, each));
    if (!point) {
      run.act(act);
      return;
    }

    run.act({ ...act, crashAfter: point.crashAfter });
    triedKinds.add(point.kind);
    run.restart(node);
  }

  return (forMs) => {
    const endMs = cluster.now + forMs;
    while (cluster.now < endMs && !run.violation) {
      const act = nextAct(cluster, run.random);
      if (!act) return;

      if (act.type === 'timeout') {
        actAndMaybeCrash(act, act.node, timeoutEvent[act.timer]);
      } else if (act.type === 'deliver') {
        actAndMaybeCrash(act, act.message.to, cluster.find(act.message).message);
      } else {
        run.act(act);
      }
    }
  };
}

/**
 * Whether a crash at this point leaves a different disk than the whole step would. A node may end a
 * step with a write that changes nothing, and a crash before that write tests nothing.
 */
function losesData(cluster: Cluster, node: NodeId, event: NodeEvent, point: CrashPoint): boolean {
  const { effects = [] } = cluster.ask(cluster.stateOf(node), event) ?? {};
  const diskAtCrash = afterWrites(cluster.diskOf(node), effects.slice(0, point.crashAfter));
  const diskAfterStep = afterWrites(cluster.diskOf(node), effects);
  return !sameContent(diskAtCrash, diskAfterStep);
}
