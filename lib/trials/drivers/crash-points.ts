// Crashes nodes between two disk writes of one step, once for each kind of step. This exposes writes in an unsafe order, such
// as discarding log entries before the snapshot that covers them is saved. Random crashes would rarely hit these steps.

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
  /** Identifies the point across steps: the type of the event, the fields of each write, and which write the crash follows. */
  readonly kind: string;
}

/** The crash points of the step that a node would take for this event. The step is not taken. */
export function listCrashPoints(cluster: Cluster, node: NodeId, event: NodeEvent): CrashPoint[] {
  const { effects = [] } = cluster.ask(cluster.stateOf(node), event) ?? {};
  const writes = effects.flatMap((effect, index) =>
    effect.type === 'persist' ? { fields: Object.keys(effect.fields).join(), end: index + 1 } : [],
  );
  const step = `${event.type} ${writes.map(({ fields }) => fields).join(' ')}`;
  return writes
    .slice(0, -1)
    .map(({ end }, number) => ({ crashAfter: end, kind: `${step} ${number}` }));
}

/** The length of each phase of `crashBetweenWrites`. It allows for several elections, because each crash may cause one. */
const phaseMs = 600;

/**
 * A leader is cut off and appends `lostCount` entries, while the others commit `keptCount` commands. Then it comes back, and its log is repaired
 * with entries or with a snapshot.
 */
export function crashBetweenWrites(run: Run, lostCount: number, keptCount: number): void {
  const advance = createCrashingRunner(run);
  advance(phaseMs);
  const oldLeader = findOrWaitForLeader(run).id;
  isolate(run, oldLeader);
  for (let value = 1; value <= lostCount; value++) run.request(oldLeader, `lost=${value}`);
  advance(phaseMs);
  for (let value = 1; value <= keptCount; value++) {
    run.request(
      findOrWaitForLeader(run, nodesExcept(run, oldLeader)).id,
      `kept${value % 3}=${value}`,
    );
    advance(30);
  }
  run.heal();
  advance(phaseMs);
  expectReplicated(run, 'whole=1');
}

/**
 * Returns a function that runs the cluster for a while, and crashes a node at each kind of crash point that it has not tried
 * yet. The node restarts at once. It may never take the same step again, so `from` chooses which point of a step to try first.
 */
export function createCrashingRunner(
  run: Run,
  from: 'first' | 'last' = 'first',
): (forMs: number) => void {
  const { cluster } = run;
  const triedKinds = new Set<string>();
  const handle = (act: NodeAct, node: NodeId, event: NodeEvent) => {
    const points = listCrashPoints(cluster, node, event).filter(
      ({ kind }) => !triedKinds.has(kind),
    );
    // A node may end a step with a write that changes nothing, and a crash before that one shows nothing.
    const losesSomething = ({ crashAfter }: CrashPoint) => {
      const { effects = [] } = cluster.ask(cluster.stateOf(node), event) ?? {};
      const diskAfter = (some: typeof effects) => afterWrites(cluster.diskOf(node), some);
      return !sameContent(diskAfter(effects.slice(0, crashAfter)), diskAfter(effects));
    };
    const point = from === 'first' ? points[0] : points.findLast(losesSomething);
    run.act(point ? { ...act, crashAfter: point.crashAfter } : act);
    if (!point) return;
    triedKinds.add(point.kind);
    run.restart(node);
  };
  return (forMs) => {
    for (const endMs = cluster.now + forMs; cluster.now < endMs && !run.violation;) {
      const act = nextAct(cluster, run.random);
      if (!act) return;
      if (act.type === 'timeout') handle(act, act.node, timeoutEvent[act.timer]);
      else if (act.type === 'deliver') {
        handle(act, act.message.to, cluster.find(act.message).message);
      } else run.act(act);
    }
  };
}
