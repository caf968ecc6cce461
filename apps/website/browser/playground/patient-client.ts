// The client of the first page. It has one write at a time, and waits until that write is done,
// so a reader who has stopped the cluster sees the write wait, and later sees it complete.

import type { Step } from '../../../../lib/cluster/step.ts';
import type { NodeId, NodeState } from '../../../../lib/node/contract.ts';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';

/** The pause between an answer and the next write, in which a reader can see "done". */
const pauseMs = 100;

export class PatientClient {
  /** The latest write sets x to this. Sending it twice is harmless, as no later write has begun. */
  private value = 0;
  private isWaiting = false;
  /** The leader that got the latest write, and its term at that time. */
  private asked: { readonly node: NodeId; readonly term: number } | undefined;
  /** The client sends nothing before this time. */
  readyAtMs = 0;

  /** A waiting write is sent again only to a leader of a newer term. */
  worthAsking(leaders: readonly NodeState[]): readonly NodeState[] {
    const { isWaiting, asked } = this;
    if (!isWaiting || !asked) return leaders;
    return leaders.filter(({ currentTerm = 0 }) => currentTerm > asked.term);
  }

  /** Notes that this leader is being asked, and returns the command to send to it. */
  ask({ id, currentTerm = 0 }: NodeState): string {
    if (!this.isWaiting) this.value++;
    this.isWaiting = true;
    this.asked = { node: id, term: currentTerm };
    return `x=${this.value}`;
  }

  /** Notes the answer to the waiting write, if this step has it. */
  see({ effects = [], time }: Step): void {
    const isAnswered = effects.some(
      (effect) =>
        effect.type === 'answer' && effect.applied && effect.command === `x=${this.value}`,
    );
    if (!this.isWaiting || !isAnswered) return;

    this.isWaiting = false;
    this.readyAtMs = time + pauseMs;
  }

  /** The write to draw. Without a leader, the next write waits at the last one that was asked. */
  exchanges(hasLeader: boolean): Exchange[] {
    if (!this.asked) return [];

    const isNextWaiting = !this.isWaiting && !hasLeader;
    const value = isNextWaiting ? this.value + 1 : this.value;
    const status = this.isWaiting || isNextWaiting ? 'waiting' : 'done';
    const { node } = this.asked;
    // The picture only orders and identifies writes by their steps, so the value can stand in.
    const steps = { askedAt: value, changedAt: value };
    return [{ client: undefined, command: `x=${value}`, node, status, ...steps }];
  }
}
