// Shows each message to the parts that explain slowness, and collects their advice. They know only what a recording has.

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
  private readonly stuck = new StuckLeaderDetector();
  private readonly circles = new LivelockDetector();
  /** One that still turned when the run ended badly. */
  private lastCircle: SlownessAdvice | undefined;
  private readonly catchUps = new SlowCatchUpDetector();
  private readonly elections: FailedElectionDetector;
  private readonly timers = new HeldTimerDetector();
  private readonly commands = new CommandWaitDetector();

  constructor({ nodes }: RecordingHeader) {
    this.nodes = nodes;
    this.elections = new FailedElectionDetector(nodes.length);
  }

  /** Takes a message between two nodes. */
  send(sent: RecordedMessage, request: RecordedMessage | undefined, body: MessageBody): void {
    this.stuck.send(sent);
    this.circles.send(sent, body);
    this.catchUps.send(sent);
    this.elections.send(sent, request);
    this.timers.send(sent, request);
    this.commands.send(sent, request);
  }

  deliver(
    sent: RecordedMessage,
    request: RecordedMessage | undefined,
    line: number,
    ms: number,
  ): Proof | undefined {
    if (!this.nodes.includes(sent.from) || !this.nodes.includes(sent.to)) {
      this.commands.deliverOfClient(sent, ms);
      return undefined;
    }
    this.catchUps.deliver(sent, request, line, ms);
    this.elections.deliver(sent, request, ms);
    this.timers.deliver(sent, ms);
    this.commands.deliver(sent, request);
    const circle = this.circles.deliver(sent, request, line, ms);
    const stuck = this.stuck.deliver(sent, request, line, ms);
    const found = circle ? { rule: stressChecks.catchesUp, ...circle } : stuck;
    return found && { ...found, assumes: stuckAssumption };
  }

  report(report: NodeReport & { readonly ms: number }, line: number): void {
    this.circles.report(report, line);
  }

  /** If the cluster is down, a lasting circle says more than that does. */
  end({ reason, failure }: EndEvent, ms: number): Proof | undefined {
    const found = reason === 'done' && !failure ? undefined : this.circles.at(ms);
    if (!found) return undefined;
    const { isLasting, ...circle } = found;
    if (reason === 'no-service' && isLasting) {
      const says = `${circle.says} No write has succeeded since the last fault.`;
      return { rule: stressChecks.catchesUp, ...circle, says, assumes: stuckAssumption };
    }
    const says = `${circle.says} This was still going on when the run ended.`;
    this.lastCircle = { topic: 'circle', ...circle, says };
    return undefined;
  }

  drop(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    this.elections.drop(sent, request);
  }

  /** A node stops running, or runs again. */
  interrupt(node: NodeId): void {
    this.stuck.interrupt();
    this.circles.interrupt(node);
    this.timers.interrupt(node);
    this.commands.interrupt(node);
  }

  /** `isDown` says that the cluster did not serve at the end. */
  advice(isDown: boolean): SlownessAdvice[] {
    return [
      this.lastCircle,
      this.catchUps.advice(),
      this.elections.advice(isDown, this.timers.areSuspect),
      this.timers.advice(),
      this.commands.advice(),
    ].filter((each) => each !== undefined);
  }
}
