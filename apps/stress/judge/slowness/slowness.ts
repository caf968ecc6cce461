// Shows each message to the parts that explain slowness, and collects their advice. They know only what a recording has.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { Proof } from '../checks.ts';
import { checks, stuckAssumption } from '../checks.ts';
import type { Sent } from '../message.ts';
import type { Advice } from './advice.ts';
import { CatchUps } from './catch-ups.ts';
import { Circles } from './circles.ts';
import { CommandWaits } from './command-waits.ts';
import { FailedElections } from './failed-elections.ts';
import { HeldTimers } from './held-timers.ts';
import type { Body, Ending, Header, Report } from '../recording.ts';
import { StuckLeaders } from './stuck-leaders.ts';

/** In each method, `request` is the one that the message answers, if that is certain. */
export class Slowness {
  private readonly nodes: readonly NodeId[];
  private readonly stuck = new StuckLeaders();
  private readonly circles = new Circles();
  /** One that still turned when the run ended badly. */
  private lastCircle: Advice | undefined;
  private readonly catchUps = new CatchUps();
  private readonly elections: FailedElections;
  private readonly timers = new HeldTimers();
  private readonly commands = new CommandWaits();

  constructor({ nodes }: Header) {
    this.nodes = nodes;
    this.elections = new FailedElections(nodes.length);
  }

  /** Takes a message between two nodes. */
  send(sent: Sent, request: Sent | undefined, body: Body): void {
    this.stuck.send(sent);
    this.circles.send(sent, body);
    this.catchUps.send(sent);
    this.elections.send(sent, request);
    this.timers.send(sent, request);
    this.commands.send(sent, request);
  }

  deliver(sent: Sent, request: Sent | undefined, line: number, ms: number): Proof | undefined {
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
    const found = circle ? { rule: checks.catchesUp, ...circle } : stuck;
    return found && { ...found, assumes: stuckAssumption };
  }

  report(report: Report & { readonly ms: number }, line: number): void {
    this.circles.report(report, line);
  }

  /** If the cluster is down, a lasting circle says more than that does. */
  end({ reason, failure }: Ending, ms: number): Proof | undefined {
    const found = reason === 'done' && !failure ? undefined : this.circles.at(ms);
    if (!found) return undefined;
    const { isLasting, ...circle } = found;
    if (reason === 'no-service' && isLasting) {
      const says = `${circle.says} No write has succeeded since the last fault.`;
      return { rule: checks.catchesUp, ...circle, says, assumes: stuckAssumption };
    }
    const says = `${circle.says} This was still going on when the run ended.`;
    this.lastCircle = { topic: 'circle', ...circle, says };
    return undefined;
  }

  drop(sent: Sent, request: Sent | undefined): void {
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
  advice(isDown: boolean): Advice[] {
    return [
      this.lastCircle,
      this.catchUps.advice(),
      this.elections.advice(isDown, this.timers.areSuspect),
      this.timers.advice(),
      this.commands.advice(),
    ].filter((each) => each !== undefined);
  }
}
