// A run in which a node crashes between any two writes of a step, once for each kind of step. Chance would rarely hit the few steps
// that matter, such as the one that installs a snapshot over a log with wrong entries.

import type { Cluster } from '../../cluster/cluster.ts';
import type { Run } from '../../cluster/run.ts';
import { nextAct } from '../../cluster/schedule.ts';
import type { NodeAct } from '../../cluster/step.ts';
import type { NodeEvent, NodeId } from '../../node/contract.ts';
import { timeoutEvent } from '../../node/contract.ts';
import { sameContent } from '../../node/canonical.ts';
import { afterWrites } from '../../node/disk.ts';
import { currentLeader, replicate } from './expectations.ts';
import { isolate, others } from '../trial.ts';

/** A place in a step at which a node has begun to write, but is not done. */
interface Gap {
  /** The number of effects before it. */
  readonly crashAfter: number;
  /** The same for the same place in similar steps. */
  readonly kind: string;
}

export function gapsBetweenWrites(cluster: Cluster, node: NodeId, event: NodeEvent): Gap[] {
  const { effects = [] } = cluster.ask(cluster.stateOf(node), event) ?? {};
  const writes = effects.flatMap((effect, place) =>
    effect.type === 'persist' ? { fields: Object.keys(effect.fields).join(), end: place + 1 } : [],
  );
  const step = `${event.type} ${writes.map(({ fields }) => fields).join(' ')}`;
  return writes
    .slice(0, -1)
    .map(({ end }, number) => ({ crashAfter: end, kind: `${step} ${number}` }));
}

/** Each node that crashes has to get over it, so this leaves time for several elections. */
const phaseMs = 600;

/**
 * A leader is cut off and appends `lost` entries, while the others commit `kept` ones. Then it comes back, and its log is repaired
 * with entries or with a snapshot.
 */
export function crashBetweenWrites(run: Run, lost: number, kept: number): void {
  const advance = crashingOnce(run);
  advance(phaseMs);
  const old = currentLeader(run).id;
  isolate(run, old);
  for (let value = 1; value <= lost; value++) run.request(old, `lost=${value}`);
  advance(phaseMs);
  for (let value = 1; value <= kept; value++) {
    run.request(currentLeader(run, others(run, old)).id, `kept${value % 3}=${value}`);
    advance(30);
  }
  run.heal();
  advance(phaseMs);
  replicate(run, 'whole=1');
}

/**
 * Returns a function that lets the cluster run for a while. A node that crashes restarts at once. It may never take the same step
 * again, so it matters which gap is tried first.
 */
export function crashingOnce(run: Run, from: 'first' | 'last' = 'first'): (forMs: number) => void {
  const { cluster } = run;
  const tried = new Set<string>();
  const handle = (act: NodeAct, node: NodeId, event: NodeEvent) => {
    const gaps = gapsBetweenWrites(cluster, node, event).filter(({ kind }) => !tried.has(kind));
    // A node may end a step with a write that changes nothing, and a crash before that one shows nothing.
    const losesSomething = ({ crashAfter }: Gap) => {
      const { effects = [] } = cluster.ask(cluster.stateOf(node), event) ?? {};
      const diskAfter = (some: typeof effects) => afterWrites(cluster.diskOf(node), some);
      return !sameContent(diskAfter(effects.slice(0, crashAfter)), diskAfter(effects));
    };
    const gap = from === 'first' ? gaps[0] : gaps.findLast(losesSomething);
    run.act(gap ? { ...act, crashAfter: gap.crashAfter } : act);
    if (!gap) return;
    tried.add(gap.kind);
    run.restart(node);
  };
  return (forMs) => {
    for (const endMs = cluster.now + forMs; cluster.now < endMs && !run.violation;) {
      const act = nextAct(cluster, run.random);
      if (!act) return;
      if (act.type === 'timeout') handle(act, act.node, timeoutEvent[act.timer]);
      else if (act.type === 'deliver')
        handle(act, act.message.to, cluster.find(act.message).message);
      else run.act(act);
    }
  };
}
