// Replays what a real cluster did on the pure rules. If the rules would have done anything else, it says so.

import { normalizeEffects } from '../../lib/meaning/fields.ts';
import { latestRulesRevision } from '../../compat/revisions.ts';
import { ImpossibleAct } from '../../lib/cluster/network.ts';
import type { Timing } from '../../lib/cluster/random.ts';
import type { Run } from '../../lib/cluster/run.ts';
import type { Envelope, NodeAct, Step } from '../../lib/cluster/step.ts';
import { canonical, sameContent } from '../../lib/node/canonical.ts';
import type { NodeId, RaftNode, TimerName } from '../../lib/node/contract.ts';
import { isMessage, timeoutEvent } from '../../lib/node/contract.ts';
import type { RecordedNodeEvent, ClusterRecords } from './read-records.ts';
import { sentMessageKey, receivedMessageKey } from './read-records.ts';
import type { StartRecord, StepRecord } from './record.ts';
import { summarizeRecoveredState } from './record.ts';

/** The records say when everything happened, so nothing takes any time by itself. */
export const recordedTiming = (): Timing => ({
  latency: () => 0,
  election: () => 0,
  heartbeat: () => 0,
  contact: () => 0,
});

/** Something that the rules would not have done. */
class Difference extends Error {}

/** A disk has broken its promise. That is a fault under any rules. */
class LostWrite extends Error {}

/** The records do not say how the run went on. That is nobody's fault. */
class Gap extends Error {}

/** Why a replay ended before the records did. */
export interface ReplayEndReason {
  readonly problem?: string;
  readonly gap?: string;
}

/** Hears of each start of a node, before its next step. */
type OnStart = (node: NodeId, start: StartRecord) => void;

/** From this version on, we still have the rules that wrote a record. */
const firstExactVersion = 2;

const timers: readonly TimerName[] = ['election', 'heartbeat', 'contact'];

export class ClusterReplay {
  private run: Run;
  private readonly node: RaftNode;
  /** What is still to come, for each node. */
  private readonly coming: readonly {
    readonly rest: Iterator<RecordedNodeEvent, void>;
    next: RecordedNodeEvent | void;
  }[];
  private readonly records: ClusterRecords;
  private readonly runsOwnNode: boolean;
  private readonly onStart: OnStart;
  /** True once a node has started whose record has an earlier version. Its rules may have been corrected since. */
  private isOld = false;
  private readonly inFlight = new Map<string, Envelope>();
  /** For each node, the life in which it is, and how many messages it has sent since. */
  private readonly senders = new Map<NodeId, { readonly life: number; sent: number }>();
  private readonly begin: number;

  /** The cluster of the run consists of these nodes, and has done nothing yet. An own node is not that of chapter 13. */
  constructor(
    run: Run,
    node: RaftNode,
    records: ClusterRecords,
    runsOwnNode: boolean,
    onStart: OnStart,
  ) {
    this.run = run;
    this.node = node;
    this.records = records;
    this.runsOwnNode = runsOwnNode;
    this.onStart = onStart;
    this.coming = records.read().map((rest) => ({ rest, next: rest.next().value }));
    this.begin = Math.min(...this.coming.map(({ next }) => next?.at ?? Infinity));
  }

  /** Continues in another run, whose nodes start in the states of this moment. Nothing may be in flight. */
  continueIn(run: Run): this {
    this.run = run;
    return this;
  }

  /** Replays everything, or up to a number of steps. */
  play(maxSteps = Infinity): ReplayEndReason {
    const { run } = this;
    try {
      while (run.steps < maxSteps && !run.violation) {
        const happening = this.takeNext();
        if (!happening) break;
        run.cluster.advanceTo(Math.round(happening.at - this.begin));
        this.happen(happening);
      }
      return {};
    } catch (error) {
      if (error instanceof Gap) return { gap: error.message };
      const differs = error instanceof Difference || error instanceof ImpossibleAct;
      if (!differs && !(error instanceof LostWrite)) throw error;
      if (!differs || !this.isOld) return { problem: `After step ${run.steps}: ${error.message}` };
      return {
        gap: `an earlier version wrote the record, and its rules, or those given with --node, acted differently (${error.message})`,
      };
    }
  }

  /** The earliest thing that can happen now. The clocks of computers differ, but no message arrives before it is sent. */
  private takeNext(): RecordedNodeEvent | undefined {
    const heads = this.coming.flatMap((queue) =>
      queue.next ? [{ queue, happening: queue.next }] : [],
    );
    heads.sort((one, other) => one.happening.at - other.happening.at);
    const next = heads.find(({ happening }) => {
      const message = 'step' in happening ? receivedMessageKey(happening.step) : undefined;
      return message === undefined || this.inFlight.has(message);
    });
    if (next) next.queue.next = next.queue.rest.next().value;
    else this.explainWaiting(heads.map(({ happening }) => happening));
    return next?.happening;
  }

  /** Throws if nodes wait for messages that will never be sent. */
  private explainWaiting(heads: readonly RecordedNodeEvent[]): void {
    const waiting = heads.filter((head) => 'step' in head);
    for (const { event, sent } of waiting.map(({ step }) => step)) {
      if (
        sent &&
        isMessage(event) &&
        !this.records.incarnations.get(event.from)?.includes(sent[0])
      ) {
        throw new Gap(`the record of what ${event.from} did then is missing`);
      }
    }
    if (!waiting[0]) return;
    const { node, step } = waiting[0];
    throw new Difference(`${node} received what nobody has sent: ${canonical(step.event)}`);
  }

  private happen(happening: RecordedNodeEvent): void {
    const { run } = this;
    const { node } = happening;
    if ('step' in happening) return this.handle(node, happening.step, happening.isUnfinished);
    if ('crash' in happening) return void run.crash(node);
    if ('end' in happening) throw new Gap(happening.end);
    const { start, lost } = happening;
    const { life, found, line, version, isOwn: ranOwnNode = this.runsOwnNode } = start;
    if (lost > 0) {
      const writes = lost === 1 ? 'write' : `${lost} writes`;
      throw new LostWrite(
        `${node} restarted without the last ${writes} that its disk had called safe`,
      );
    }
    if (ranOwnNode && !this.runsOwnNode) {
      throw new Gap(
        `${node} ran your own node, so replay needs --node or --exec with the same program`,
      );
    }
    if (!ranOwnNode && this.runsOwnNode) throw new Gap(`${node} ran without --node or --exec`);
    // An own node may import our rules, and then it gets their corrections.
    const isCorrected = ranOwnNode && (start.rules ?? 0) < latestRulesRevision;
    this.isOld ||= (version ?? 0) < firstExactVersion || isCorrected;
    this.onStart(node, start);
    const isFirst = !this.senders.has(node);
    this.senders.set(node, { life, sent: 0 });
    if (isFirst) return;
    run.restart(node);
    const expected = summarizeRecoveredState(run.stateOf(node));
    if (line > 0 && !sameContent(expected, found)) {
      throw new Difference(
        `${node} restarted with ${canonical(found)}, but ${canonical(expected)} was safe on its disk`,
      );
    }
  }

  private handle(node: NodeId, record: StepRecord, isUnfinished = false): void {
    const act = this.actOf(node, record);
    if (isUnfinished) {
      const effects = normalizeEffects(this.node.step(this.run.stateOf(node), record.event));
      const crashAfter = effects.findIndex(({ type }) => type === 'persist');
      this.launch(this.run.act({ ...act, crashAfter }));
      return;
    }
    const step = this.run.act(act);
    if (step.effects?.length !== record.effects) {
      throw new Difference(`${node} had ${record.effects} effects, but the rules have others`);
    }
    this.launch(step);
  }

  private actOf(node: NodeId, record: StepRecord): NodeAct {
    const { event } = record;
    const key = receivedMessageKey(record);
    const envelope = key === undefined ? undefined : this.inFlight.get(key);
    if (key !== undefined && envelope) {
      this.inFlight.delete(key);
      if (!sameContent(envelope.message, event)) {
        throw new Difference(
          `${node} received ${canonical(event)}, not ${canonical(envelope.message)}`,
        );
      }
      return { type: 'deliver', message: this.run.cluster.addressOf(envelope) };
    }
    const timer = timers.find((each) => timeoutEvent[each].type === event.type);
    if (timer) return { type: 'timeout', node, timer };
    if (event.type === 'ClientRequest' && 'command' in event) {
      return { ...event, type: 'request', node };
    }
    if (event.type === 'ChangeConfiguration' && 'voters' in event) {
      return { type: 'change', node, voters: [...event.voters] };
    }
    if (event.type === 'TransferLeadership' && 'target' in event) {
      return { type: 'transfer', node, target: event.target };
    }
    throw new Difference(`${node} handled an unknown event: ${canonical(event)}`);
  }

  /** Numbers the messages as the node did, and loses those that never arrived. */
  private launch({ node = '', sent = [] }: Step): void {
    const sender = this.senders.get(node);
    if (!sender) return;
    for (const envelope of sent) {
      sender.sent += 1;
      const key = sentMessageKey(node, [sender.life, sender.sent]);
      if (this.records.received.has(key)) this.inFlight.set(key, envelope);
      else this.run.act({ type: 'drop', message: this.run.cluster.addressOf(envelope) });
    }
  }
}
