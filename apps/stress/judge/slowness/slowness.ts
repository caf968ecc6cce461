// Explains why a Raft is slow or stuck, from its recorded messages alone. Start here: this class
// passes each event to the detectors of this folder. The first two below can return a proof, which
// fails the run. All but the first give advice (advice.ts), which does not change the verdict.
//
// - stuck-leaders.ts: a leader repeats one refused request.
// - livelock.ts: a leader cycles through several requests, which the output calls a circle.
// - catch-ups.ts: a leader needs too many round trips to repair a log.
// - failed-elections.ts: many elections in a row have no winner.
// - held-timers.ts: refusing a vote resets the election timer.
// - command-waits.ts: a leader holds a client's write back.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { Proof } from '../checks.ts';
import { stressChecks, stuckAssumption } from '../checks.ts';
import type { RecordedMessage } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { SlowCatchUpDetector } from './catch-ups.ts';
import { LivelockDetector } from './livelock.ts';
import { CommandWaitDetector } from './command-waits.ts';
import { FailedElectionDetector } from './failed-elections.ts';
import { HeldTimerDetector } from './held-timers.ts';
import type { MessageBody, EndEvent, RecordingHeader, NodeReport } from '../recording.ts';
import { StuckLeaderDetector } from './stuck-leaders.ts';

/** In each method, `request` is the one that the message answers, if that is certain. */
export class SlownessAnalyzer {
  private readonly nodes: readonly NodeId[];
  private readonly stuckLeaders = new StuckLeaderDetector();
  private readonly livelocks = new LivelockDetector();
  /** Describes a livelock that was still going on when the run ended badly. */
  private livelockAdvice: SlownessAdvice | undefined;
  private readonly catchUps = new SlowCatchUpDetector();
  private readonly elections: FailedElectionDetector;
  private readonly timers = new HeldTimerDetector();
  private readonly commands = new CommandWaitDetector();

  constructor({ nodes }: RecordingHeader) {
    this.nodes = nodes;
    this.elections = new FailedElectionDetector(nodes.length);
  }

  /** Notes a message between two nodes as it is sent. */
  send(sent: RecordedMessage, request: RecordedMessage | undefined, body: MessageBody): void {
    this.stuckLeaders.send(sent);
    this.livelocks.send(sent, body);
    this.catchUps.send(sent);
    this.elections.send(sent, request);
    this.timers.send(sent, request);
    this.commands.send(sent, request);
  }

  /** Notes any message as it arrives. Returns a proof if it shows that a leader is stuck. */
  deliver(
    sent: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): Proof | undefined {
    const involvesClient = !this.nodes.includes(sent.from) || !this.nodes.includes(sent.to);
    if (involvesClient) {
      this.commands.deliverOfClient(sent, ms);
      return undefined;
    }

    this.catchUps.deliver(sent, request, line, ms);
    this.elections.deliver(sent, request, ms);
    this.timers.deliver(sent, ms);
    this.commands.deliver(sent, request);

    // These proofs assume that the leader would go on like this forever, and say so in `assumes`.
    const livelock = this.livelocks.deliver(sent, request, line, ms);
    const stuckProof = this.stuckLeaders.deliver(sent, request, line, ms);
    if (livelock) return { rule: stressChecks.catchesUp, ...livelock, assumes: stuckAssumption };
    return stuckProof && { ...stuckProof, assumes: stuckAssumption };
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    this.livelocks.report(report, line);
  }

  /**
   * Looks for a livelock at the end of a failed run. If the cluster is down, a lasting livelock is
   * returned as a proof, because it says more than the outage does. Any other is kept as advice.
   */
  end({ reason, failure }: EndEvent, ms: number): Proof | undefined {
    // `failure` is set if the run was one of the course's own tests, and that test failed.
    const hasEndedWell = reason === 'done' && !failure;
    if (hasEndedWell) return undefined;

    const found = this.livelocks.at(ms);
    if (!found) return undefined;

    const { isLasting, ...livelock } = found;
    const isDown = reason === 'no-service';
    if (isDown && isLasting) {
      const says = `${livelock.says} No write has succeeded since the last fault.`;
      return { rule: stressChecks.catchesUp, ...livelock, says, assumes: stuckAssumption };
    }

    const says = `${livelock.says} This was still going on when the run ended.`;
    this.livelockAdvice = { topic: 'circle', ...livelock, says };
    return undefined;
  }

  drop(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    this.elections.drop(sent, request);
  }

  /** Notes that a node stops or starts running, which spoils the measurements in progress. */
  interrupt(node: NodeId): void {
    this.stuckLeaders.interrupt();
    this.livelocks.interrupt(node);
    this.timers.interrupt(node);
    this.commands.interrupt(node);
  }

  /** `isDown` says that the cluster did not serve at the end. */
  advice(isDown: boolean): SlownessAdvice[] {
    return [
      this.livelockAdvice,
      this.catchUps.advice(),
      this.elections.advice(isDown, this.timers.areSuspect),
      this.timers.advice(),
      this.commands.advice(),
    ].filter((each) => each !== undefined);
  }
}
