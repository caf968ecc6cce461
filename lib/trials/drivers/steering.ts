// A test often needs particular leaders and logs, but it can't set the state of a node whose design
// it doesn't know. So it "steers" the nodes there, using only timers, commands, and the choice of
// which messages arrive. A "delayed" message stays in flight until the script asks for it.

import type { Run } from '../../cluster/run.ts';
import type { Envelope, Step } from '../../cluster/step.ts';
import type { Message, NodeId } from '../../node/contract.ts';
import { fireHeartbeat, startElection, winElection } from './deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, logAt, missGoal, catchMissedGoal, oneRunOfEach } from '../trial.ts';

/**
 * The step limit of a script: enough for a leader to back off through the longest log twice, by one
 * entry per heartbeat.
 */
const maxSteeredSteps = 2000;

/** A leader may advance an operation only with its heartbeats, and a change has several phases. */
const maxHeartbeats = 6;

const isReplication = ({ type }: Message) => /^(AppendEntries|InstallSnapshot)/.test(type);

/**
 * The moves of a steering script. They throw a MissedGoalError once the run has violated a
 * property, gets too long, or can't be steered any further.
 */
export class Steering {
  readonly run: Run;
  /** The ids of delayed messages, which stay in flight until a script passes them to `act`. */
  private readonly lateIds = new Set<number>();

  constructor(run: Run) {
    this.run = run;
  }

  lastIndex(id: NodeId): number {
    return logAt(this.run, id).lastIndex;
  }

  /** The messages in flight that are not delayed, oldest first. */
  get waiting(): Envelope[] {
    return this.run.cluster.inFlight.filter(({ id }) => !this.lateIds.has(id));
  }

  delay(envelope: Envelope): Envelope {
    this.lateIds.add(envelope.id);
    return envelope;
  }

  /** Duplicates a message, and returns the copy, which is delayed. */
  copy(envelope: Envelope): Envelope {
    return this.delay(this.act('duplicate', envelope).copy ?? envelope);
  }

  act(type: 'deliver' | 'drop' | 'duplicate', envelope: Envelope): Step {
    this.checkLimits();
    return this.run.act({ type, message: this.run.cluster.addressOf(envelope) });
  }

  /**
   * Delivers a copy of a message, crashes the receiver right after its nth disk write in that step,
   * and restarts it. The message itself stays in flight, so that the script can deliver it again.
   */
  deliverAndCrash(envelope: Envelope, nthWrite: number): void {
    const { run } = this;
    const { message } = envelope;
    const { effects = [] } = run.cluster.ask(run.stateOf(message.to), message) ?? {};
    const writePositions = [...effects.keys()].filter((at) => effects[at]?.type === 'persist');
    const position = writePositions[nthWrite - 1] ?? missGoal(`${message.to} makes too few writes`);

    const copy = this.copy(envelope);
    // This arms a crash for the next act, after the effects up to and including the write.
    run.crashAfter(position + 1);
    this.act('deliver', copy);
    run.restart(message.to);
  }

  dropWaiting(): void {
    for (const envelope of this.waiting) this.act('drop', envelope);
  }

  /**
   * Empties the queue of waiting messages in order, including those that are sent meanwhile.
   * A message that leaves or enters the group is dropped. For one within the group, `arrives`
   * decides: it returns true to deliver it, returns false to drop it, or calls `delay` and returns
   * false to keep it in flight.
   */
  deliverWithin(
    group: readonly NodeId[],
    arrives: (envelope: Envelope) => boolean = () => true,
  ): void {
    for (let next = this.waiting[0]; next; next = this.waiting[0]) {
      const { from, to } = next.message;
      if (group.includes(from) && group.includes(to) && arrives(next)) {
        this.act('deliver', next);
      } else if (!this.lateIds.has(next.id)) {
        this.act('drop', next);
      }
    }
  }

  /**
   * Delivers the messages within a group until `isReached` holds, with heartbeats of the leader if
   * they are needed. Other messages are dropped, but those still waiting at the end stay in flight.
   */
  deliverUntil(leader: NodeId, group: readonly NodeId[], isReached: (run: Run) => boolean): void {
    for (let heartbeats = 0; !isReached(this.run); heartbeats++) {
      if (heartbeats > maxHeartbeats) missGoal(`${leader} does not get that far`);
      if (heartbeats > 0) this.fireHeartbeat(leader);

      for (let next = this.waiting[0]; next && !isReached(this.run); next = this.waiting[0]) {
        const { from, to } = next.message;
        this.act(group.includes(from) && group.includes(to) ? 'deliver' : 'drop', next);
      }
    }
  }

  /**
   * Makes `candidate` win a new term. Its first AppendEntries are dropped, so the logs of the
   * voters stay as they are.
   */
  elect(candidate: NodeId, ...voters: NodeId[]): void {
    this.dropWaiting();
    winElection(this.run, candidate, voters, () =>
      this.deliverWithin([candidate, ...voters], ({ message }) => !isReplication(message)),
    );
  }

  /**
   * Makes `candidate` begin a term, with pre-votes from `voters` if it needs them. Returns its
   * RequestVote messages to `receivers`, which are delayed.
   */
  campaignWithDelay(candidate: NodeId, voters: readonly NodeId[], receivers = voters): Envelope[] {
    const { run } = this;
    const group = [candidate, ...voters];
    const termBefore = run.stateOf(candidate).currentTerm;
    const hasBegunTerm = () => run.stateOf(candidate).currentTerm !== termBefore;

    const requests: Envelope[] = [];
    startElection(run, group, candidate);
    this.deliverWithin([...group, ...receivers], (envelope) => {
      // Until the term begins, the messages are pre-votes, which arrive within the group.
      const { type, to } = envelope.message;
      if (!hasBegunTerm()) return group.includes(to);

      if (type === 'RequestVote' && receivers.includes(to)) requests.push(this.delay(envelope));
      return false;
    });
    return requests;
  }

  /**
   * Makes a stale leader step down. It learns the new term from a reply of `peer`, so its log stays
   * as it is.
   */
  depose(staleLeader: NodeId, peer: NodeId): void {
    if (!leads(this.run, staleLeader)) return;
    fireHeartbeat(this.run, staleLeader);
    this.deliverWithin([staleLeader, peer]);
  }

  /** Sends commands until the leader's log ends at this index. No other node gets the entries. */
  appendUpTo(leader: NodeId, lastIndex: number): void {
    while (this.lastIndex(leader) < lastIndex) {
      this.append(leader);
      this.dropWaiting();
    }
  }

  /**
   * Makes the leader append a command. All commands have the same length, in case a leader limits
   * the bytes of a message.
   */
  append(leader: NodeId): void {
    const { run } = this;
    this.checkLimits();
    const indexBefore = this.lastIndex(leader);
    run.request(leader, `x=${1000 + run.steps}`);
    // Fire a heartbeat if nothing was appended, because a leader may buffer commands until then.
    if (this.lastIndex(leader) === indexBefore) fireHeartbeat(run, leader);
    if (this.lastIndex(leader) === indexBefore) missGoal(`${leader} takes no more commands`);
  }

  /** Makes the leader append a command, and commit and apply its whole log with this group. */
  commitWrite(leader: NodeId, group: readonly NodeId[]): void {
    this.append(leader);
    this.deliverWithin(group);
    while ((this.run.stateOf(leader).lastApplied ?? 0) < this.lastIndex(leader)) {
      this.fireHeartbeat(leader);
      this.deliverWithin(group);
    }
  }

  /**
   * Replicates the leader's whole log to a follower, but drops the last acknowledgment, so the
   * leader doesn't know it.
   */
  replicateWithoutLastAck(leader: NodeId, follower: NodeId): void {
    this.replicate(leader, follower, () => !this.isCaughtUp(leader, follower));
  }

  /**
   * Delivers messages between a leader and one follower until the follower has the leader's whole
   * log.
   */
  replicate(leader: NodeId, follower: NodeId, arrives?: (envelope: Envelope) => boolean): void {
    while (!this.isCaughtUp(leader, follower)) {
      if (this.waiting.length === 0) this.fireHeartbeat(leader);
      this.deliverWithin([leader, follower], arrives);
    }
  }

  /** Unlike the imported `fireHeartbeat`, this ends the script if no heartbeat can be fired. */
  fireHeartbeat(leader: NodeId): void {
    this.checkLimits();
    // There is no step if the leader has stepped down, or its heartbeat timer is not running.
    const step = leads(this.run, leader) ? fireHeartbeat(this.run, leader) : undefined;
    if (!step) missGoal(`${leader} sends no heartbeat`);
  }

  private isCaughtUp(leader: NodeId, follower: NodeId): boolean {
    const { lastIndex, lastTerm } = logAt(this.run, leader);
    return logAt(this.run, follower).mayHold(lastIndex, lastTerm);
  }

  private checkLimits(): void {
    if (this.run.violation || this.run.steps > maxSteeredSteps) missGoal('the run is over');
  }
}

/**
 * A run that follows a steering script. If the nodes can't be steered any further, it ends without
 * a failure.
 */
export const defineSteeredRun = (
  name: string,
  nodeCount: number,
  script: (steer: Steering) => void,
): ShortRun => ({
  name,
  ...oneRunOfEach({
    size: nodeCount,
    play: (run) => catchMissedGoal(() => script(new Steering(run))),
  }),
});
