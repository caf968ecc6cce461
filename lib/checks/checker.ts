// Runs a list of properties over the steps of a run, and gives them the history that they need.

import type { NodeEvent, NodeId, NodeState } from '../node/contract.ts';
import { isFromLeader } from './steps.ts';
import type { LeaderContact, NodeStep, Property, MessageOrigin, Violation } from './property.ts';

/** Checks one step after another, and returns each step's first violation. */
export type PropertyChecker = (now: NodeStep) => Violation | undefined;

/** `report` gets every violation, even several in one step. With `onError`, a property that throws doesn't stop the others. */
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
    let violation: Violation | undefined;
    // Each property must see every step, even if an earlier one is violated.
    for (const { property, watch } of watches) {
      let contradiction;
      try {
        contradiction = watch(now, before);
      } catch (error) {
        if (!onError) throw error;
        onError(error, property);
      }
      if (!contradiction) continue;
      const { name, paper } = property;
      const [earlier, says] = contradiction;
      const fact = typeof earlier === 'string' ? { step: now.step, says: earlier } : earlier;
      const later = { step: now.step, says };
      const found = { property: name, paper, earlier: fact, later };
      report?.(found, property);
      violation ??= found;
    }
    return violation;
  };
}

/** Adds `received` and `contact` to each step, from the steps before it. */
function trackHistory(): (step: NodeStep, before: NodeStep | undefined) => NodeStep {
  const origins = new Map<NodeEvent, MessageOrigin>();
  const contactOf = trackLeaderContact();
  return (step, before) => {
    const { event, interrupted = event, lost, state, effects = [] } = step;
    const received = interrupted && origins.get(interrupted);
    const origin: MessageOrigin = {
      sender: lost ?? state,
      handled: interrupted,
      senderBefore: before?.state,
      ...(received && { asked: received.sender }),
    };
    for (const effect of effects) if (effect.type === 'send') origins.set(effect.message, origin);
    const contact = before && contactOf(step, before.state, received);
    return { ...step, received, contact };
  };
}

/** Tracks from its messages and timers whether each node has recently heard from a leader, as of just before a step. */
function trackLeaderContact(): (
  now: NodeStep,
  before: NodeState,
  received: MessageOrigin | undefined,
) => LeaderContact {
  /**
   * The term of the leader that each node has heard from. Undefined if we can't tell whether the node counts that contact: after
   * a restart, if its election timer fires before its contact timer, or if the run doesn't begin with fresh nodes.
   */
  const heardTerm = new Map<NodeId, number | undefined>();
  /** The nodes that have heard from the leader again without restarting their contact timers. */
  const staleTimers = new Set<NodeId>();
  const seenNodes = new Set<NodeId>();
  return ({ node, event, effects = [], restarted, isRunning }, before, received) => {
    const { currentTerm: term = 0 } = before;
    if (!seenNodes.has(node) && term > 0) heardTerm.set(node, undefined);
    seenNodes.add(node);
    const contact = { hears: heardTerm.has(node), follows: heardTerm.get(node) === term };
    if (restarted) heardTerm.set(node, undefined);
    const timedOutBeforeContact =
      event?.type === 'ElectionTimeout' && isRunning?.('contact') === true;
    if (timedOutBeforeContact && heardTerm.has(node)) heardTerm.set(node, undefined);
    else if (event?.type === 'ElectionTimeout') heardTerm.delete(node);
    // A contact timer that began before the leader's latest message doesn't show that the leader is silent.
    else if (event?.type === 'ContactTimeout' && !staleTimers.delete(node)) heardTerm.delete(node);
    const isLeaderMessage = received && isFromLeader({ event, received });
    const leaderTerm = isLeaderMessage ? (received.sender.currentTerm ?? 0) : -1;
    if (leaderTerm >= term) {
      // We can't tell whether the node counts any other message as a heartbeat.
      const isHeartbeat = event?.type === 'AppendEntries' || event?.type === 'InstallSnapshot';
      heardTerm.set(node, isHeartbeat ? leaderTerm : undefined);
      if (isRunning?.('contact')) staleTimers.add(node);
    }
    const restartsContactTimer = effects.some(
      (each) => each.type === 'restartTimer' && each.timer === 'contact',
    );
    if (restarted || restartsContactTimer) staleTimers.delete(node);
    return contact;
  };
}
