// The client of the simulation on the website's front page. It sends one write at a time, and waits
// until that write is done. So a reader who has stopped the cluster sees the write wait, and later
// sees it complete.

import type { Step } from '../../../../lib/cluster/step.ts';
import type { NodeId, NodeState } from '../../../../lib/node/contract.ts';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';

/** The pause between an answer and the next write, in which a reader can see "done". */
const pauseMs = 100;

export class PatientClient {
  /** The latest write sets x to this value. Resending is harmless, as no later write has begun. */
  private value = 0;
  private isWaiting = false;
  /** The leader that got the latest write, and its term at that time. */
  private lastAsked: { readonly node: NodeId; readonly term: number } | undefined;
  /** The client sends nothing before this time. */
  readyAtMs = 0;

  /** A waiting write is sent again only to a leader of a newer term. */
  selectLeadersToAsk(leaders: readonly NodeState[]): readonly NodeState[] {
    const { isWaiting, lastAsked } = this;
    if (!isWaiting || !lastAsked) return leaders;
    return leaders.filter(({ currentTerm = 0 }) => currentTerm > lastAsked.term);
  }

  /** Notes that this leader is being asked, and returns the command to send to it. */
  ask({ id, currentTerm = 0 }: NodeState): string {
    if (!this.isWaiting) this.value++;
    this.isWaiting = true;
    this.lastAsked = { node: id, term: currentTerm };
    return `x=${this.value}`;
  }

  /** Notes the answer to the waiting write, if this step has it. */
  noteAnswer({ effects = [], time }: Step): void {
    const isAnswered = effects.some(
      (effect) =>
        effect.type === 'answer' && effect.applied && effect.command === `x=${this.value}`,
    );
    if (!this.isWaiting || !isAnswered) return;

    this.isWaiting = false;
    this.readyAtMs = time + pauseMs;
  }

  /** Lists the write to draw, if any. An exchange is a client's request, with its status. */
  listExchanges(hasLeader: boolean): Exchange[] {
    if (!this.lastAsked) return [];

    // If the latest write is done and there is no leader, the next write can't be sent. It is
    // drawn as waiting at the last leader anyway.
    const isNextWaiting = !this.isWaiting && !hasLeader;
    const value = isNextWaiting ? this.value + 1 : this.value;
    const status = this.isWaiting || isNextWaiting ? 'waiting' : 'done';
    const { node } = this.lastAsked;

    // These fields are meant for step numbers. The picture uses them only to order and identify
    // writes, which the growing value does just as well.
    const steps = { askedAt: value, changedAt: value };
    return [{ client: undefined, command: `x=${value}`, node, status, ...steps }];
  }
}
