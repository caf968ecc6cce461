// Steers nodes of any design to chosen leaders and logs, with only timers, commands, and the network. It reads no optional field.

import type { Run } from '../../cluster/run.ts';
import type { Envelope, Step } from '../../cluster/step.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { beat, winElection } from './deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, logAt, miss, missedIn, oneRunOfEach } from '../trial.ts';

/** Enough to go back through the longest log twice, by one entry with each heartbeat. */
const mostSteps = 2000;

const isReplication = ({ type }: Message) => /^(AppendEntries|InstallSnapshot)/.test(type);

/** Its methods throw Missed once the run has a violation, gets too long, or can't be steered any further. */
export class Steering {
  readonly run: Run;
  /** Messages that stay in flight until they are delivered by name. */
  private readonly late = new Set<number>();

  constructor(run: Run) {
    this.run = run;
  }

  lastIndex(id: NodeId): number {
    return logAt(this.run, id).lastIndex;
  }

  /** The messages in flight that are not late, oldest first. */
  get waiting(): Envelope[] {
    return this.run.cluster.inFlight.filter(({ id }) => !this.late.has(id));
  }

  delay(envelope: Envelope): Envelope {
    this.late.add(envelope.id);
    return envelope;
  }

  /** Duplicates a message, and returns the copy, which is late. */
  copy(envelope: Envelope): Envelope {
    return this.delay(this.act('duplicate', envelope).copy ?? envelope);
  }

  act(type: 'deliver' | 'drop' | 'duplicate', envelope: Envelope): Step {
    this.checkLimits();
    return this.run.act({ type, message: this.run.cluster.addressOf(envelope) });
  }

  dropWaiting(): void {
    for (const envelope of this.waiting) this.act('drop', envelope);
  }

  /** Messages within a group arrive in order, and so do those that they cause, if `arrives` lets them. The rest are lost. */
  talk(group: readonly NodeId[], arrives: (envelope: Envelope) => boolean = () => true): void {
    for (let [next] = this.waiting; next; [next] = this.waiting) {
      const { from, to } = next.message;
      if (group.includes(from) && group.includes(to) && arrives(next)) this.act('deliver', next);
      else if (!this.late.has(next.id)) this.act('drop', next);
    }
  }

  /** A node wins a new term. Its first AppendEntries are lost. */
  elect(candidate: NodeId, ...voters: NodeId[]): void {
    this.dropWaiting();
    winElection(this.run, candidate, voters, () =>
      this.talk([candidate, ...voters], ({ message }) => !isReplication(message)),
    );
  }

  /** A node that still leads an old term learns of the new one from a reply, so its log stays as it is. */
  depose(old: NodeId, informed: NodeId): void {
    if (!leads(this.run, old)) return;
    beat(this.run, old);
    this.talk([old, informed]);
  }

  /** Clients write until a leader's log ends at this index. Nobody else gets the entries. */
  fill(leader: NodeId, lastIndex: number): void {
    while (this.lastIndex(leader) < lastIndex) {
      this.append(leader);
      this.dropWaiting();
    }
  }

  /** All commands have the same length, in case a leader limits the bytes of a message. */
  append(leader: NodeId): void {
    const { run } = this;
    this.checkLimits();
    const before = this.lastIndex(leader);
    run.request(leader, `x=${1000 + run.steps}`);
    // A leader may collect commands until its next heartbeat.
    if (this.lastIndex(leader) === before) beat(run, leader);
    if (this.lastIndex(leader) === before) miss(`${leader} takes no more commands`);
  }

  /** A follower gets all of its leader's log, and the last acknowledgment is lost. */
  spread(leader: NodeId, follower: NodeId): void {
    this.replicate(leader, follower, () => !this.hasAll(leader, follower));
  }

  /** A leader talks with one follower until that has all of its log. */
  replicate(leader: NodeId, follower: NodeId, arrives?: (envelope: Envelope) => boolean): void {
    while (!this.hasAll(leader, follower)) {
      if (this.waiting.length === 0) this.beat(leader);
      this.talk([leader, follower], arrives);
    }
  }

  beat(leader: NodeId): void {
    this.checkLimits();
    if (!leads(this.run, leader) || !beat(this.run, leader)) miss(`${leader} sends no heartbeat`);
  }

  private hasAll(leader: NodeId, follower: NodeId): boolean {
    const { lastIndex, lastTerm } = logAt(this.run, leader);
    return logAt(this.run, follower).mayHold(lastIndex, lastTerm);
  }

  private checkLimits(): void {
    if (this.run.violation || this.run.steps > mostSteps) miss('the run is over');
  }
}

/** A run that follows a script for as long as the nodes go along with it. */
export const steered = (
  name: string,
  nodes: number,
  script: (steer: Steering) => void,
): ShortRun => ({
  name,
  ...oneRunOfEach({ size: nodes, play: (run) => missedIn(() => script(new Steering(run))) }),
});
