// Checks a simulated run against a list of properties (Raft's invariants), one step at a time. A
// property is given the current step and the same node's previous step. Some properties also need
// to know where a message came from, or whether the node has heard from a leader lately, so this
// file derives that history from the earlier steps.

import type { NodeEvent, NodeId, NodeState } from '../node/contract.ts';
import { isFromLeader } from './steps.ts';
import type {
  Contradiction,
  LeaderContact,
  MessageOrigin,
  NodeStep,
  Property,
  Violation,
} from './property.ts';

/** Checks one step after another, and returns each step's first violation. */
export type PropertyChecker = (now: NodeStep) => Violation | undefined;

/**
 * Creates the checker for one run. `report` gets every violation, even several in one step. If
 * `onError` is given, a property that throws doesn't stop the other properties.
 */
export function createChecker(
  properties: readonly Property[],
  report?: (violation: Violation, property: Property) => void,
  onError?: (error: unknown, property: Property) => void,
): PropertyChecker {
  const watches = properties.map((property) => ({ property, watch: property.watch() }));
  const latestSteps = new Map<NodeId, NodeStep>();
  const withHistory = properties.some((property) => property.needsHistory)
    ? trackHistory()
    : (step: NodeStep) => step;

  return (step) => {
    const before = latestSteps.get(step.node);
    const now = withHistory(step, before);
    latestSteps.set(now.node, now);

    // Each property must see every step, even if an earlier property is violated.
    let firstViolation: Violation | undefined;
    for (const { property, watch } of watches) {
      let contradiction;
      try {
        contradiction = watch(now, before);
      } catch (error) {
        if (!onError) throw error;
        onError(error, property);
      }
      if (!contradiction) continue;

      const violation = buildViolation(property, contradiction, now.step);
      report?.(violation, property);
      firstViolation ??= violation;
    }
    return firstViolation;
  };
}

function buildViolation(
  { name, paper }: Property,
  [earlier, later]: Contradiction,
  step: number,
): Violation {
  return {
    property: name,
    paper,
    earlier: typeof earlier === 'string' ? { step, says: earlier } : earlier,
    later: { step, says: later },
  };
}

/** Returns a function that adds `received` and `contact` to each step, from the steps before it. */
function trackHistory(): (step: NodeStep, before: NodeStep | undefined) => NodeStep {
  const origins = new Map<NodeEvent, MessageOrigin>();
  const contacts = new LeaderContactTracker();

  return (step, before) => {
    // If the node crashed during the step, `interrupted` is the event that it was handling, and
    // `lost` is the state that it would have reached. It may have sent messages before the crash.
    const handled = step.interrupted ?? step.event;
    const received = handled && origins.get(handled);

    const origin: MessageOrigin = {
      sender: step.lost ?? step.state,
      handled,
      senderBefore: before?.state,
      // For a reply, `asked` is the requester's state when it sent the request.
      ...(received && { asked: received.sender }),
    };
    for (const effect of step.effects ?? []) {
      if (effect.type === 'send') origins.set(effect.message, origin);
    }

    const contact = before && contacts.see(step, before.state, received);
    return { ...step, received, contact };
  };
}

/** The leader's term of a step without a leader's message. It is older than every real term. */
const noLeaderTerm = -1;

/**
 * Infers from each node's messages and timers whether it has recently heard from a leader. A node
 * may measure "recently" by its election timer, or by a separate contact timer.
 */
class LeaderContactTracker {
  /**
   * The term of the leader that each node has heard from. A node without contact has no key. The
   * value is `uncertain` if we can't tell whether the node believes that it has contact.
   */
  private readonly heardTerm = new Map<NodeId, number | 'uncertain'>();
  /** The nodes that have heard from the leader again without restarting their contact timers. */
  private readonly staleTimers = new Set<NodeId>();
  private readonly seenNodes = new Set<NodeId>();

  /** Records a step, and returns the node's contact as it was just before that step. */
  see(now: NodeStep, before: NodeState, received: MessageOrigin | undefined): LeaderContact {
    const { node, restarted, effects = [] } = now;
    const term = before.currentTerm ?? 0;

    // A node that enters the run with a term may have heard from a leader before the run.
    if (!this.seenNodes.has(node) && term > 0) this.heardTerm.set(node, 'uncertain');
    this.seenNodes.add(node);

    // `hears` means that contact is possible, and `follows` that it is certain, in the node's term.
    const contact = { hears: this.heardTerm.has(node), follows: this.heardTerm.get(node) === term };

    // A restarted node may assume that there is a leader, to be safe.
    if (restarted) this.heardTerm.set(node, 'uncertain');
    this.recordTimeout(now);
    this.recordMessage(now, received, term);

    const restartsContactTimer = effects.some(
      (effect) => effect.type === 'restartTimer' && effect.timer === 'contact',
    );
    if (restarted || restartsContactTimer) this.staleTimers.delete(node);
    return contact;
  }

  private recordTimeout({ node, event, isRunning }: NodeStep): void {
    if (event?.type === 'ElectionTimeout') {
      // If the contact timer is still running, the node may go by that timer instead.
      const mayStillCountContact = isRunning?.('contact') === true && this.heardTerm.has(node);
      if (mayStillCountContact) this.heardTerm.set(node, 'uncertain');
      else this.heardTerm.delete(node);
    } else if (event?.type === 'ContactTimeout') {
      // A timer that began before the leader's latest message doesn't show that the leader has gone
      // silent.
      const wasStale = this.staleTimers.delete(node);
      if (!wasStale) this.heardTerm.delete(node);
    }
  }

  private recordMessage(
    { node, event, isRunning }: NodeStep,
    received: MessageOrigin | undefined,
    receiverTerm: number,
  ): void {
    // Only a message from a leader whose term is not stale counts as contact.
    const isLeaderMessage = received && isFromLeader({ event, received });
    const leaderTerm = isLeaderMessage ? (received.sender.currentTerm ?? 0) : noLeaderTerm;
    const isCurrentLeader = leaderTerm >= receiverTerm;
    if (!isCurrentLeader) return;

    // We can't tell whether the node counts any other message as a heartbeat.
    const isHeartbeat = event?.type === 'AppendEntries' || event?.type === 'InstallSnapshot';
    this.heardTerm.set(node, isHeartbeat ? leaderTerm : 'uncertain');

    // `see` takes this back if the step also restarts the timer.
    if (isRunning?.('contact')) this.staleTimers.add(node);
  }
}
