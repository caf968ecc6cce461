// A user can run the database on a Raft node that they wrote. This file detects which features
// beyond Figure 2 of the Raft paper such a node has, so that the user needs no flags to list them.

import { normalizeEffects } from '../../lib/node-readers/fields.ts';
import type { Message, NodeEvent, NodeId, NodeState, RaftNode } from '../../lib/node/contract.ts';
import { isAdapted } from './adapter.ts';

/** A healthy cluster needs only a few heartbeats, and a few messages after each. */
const maxHeartbeats = 10;
const maxMessages = 100;

/**
 * Whether the node has its own key-value store and client sessions (chapter 9). Their fields may
 * have any name, so this runs three nodes in memory, writes `x=1`, and checks that the answer names
 * the client and has the store's result. Throws whatever the node throws.
 */
export function probeForSessions(node: RaftNode): boolean {
  const ids = ['A', 'B', 'C'];
  const othersThan = (id: NodeId) => ids.filter((other) => other !== id);
  const states = new Map(ids.map((id) => [id, node.init(id, othersThan(id))]));
  const request = { type: 'ClientRequest', command: 'x=1', client: 'ann', sequence: 1 } as const;
  const inFlight: Message[] = [];
  // This stays undefined until a node answers that it has applied the command.
  let hasSessions: boolean | undefined;

  const stepNode = (id: NodeId, event: NodeEvent) => {
    const before = states.get(id);
    if (!before) return;

    const result = node.step(before, event);
    const { state } = result;
    const effects = normalizeEffects(result);
    states.set(id, state);
    for (const effect of effects) {
      if (effect.type === 'send') inFlight.push(effect.message);
      if (effect.type === 'answer' && effect.applied) {
        // The first answer decides. The store's result for `x=1` is the written value.
        hasSessions ??= effect.client === request.client && effect.result === '1';
      }
    }
  };

  const stepAAndDeliverMessages = (event: NodeEvent) => {
    stepNode('A', event);
    for (let count = 0; count < maxMessages; count++) {
      const message = inFlight.shift();
      if (message) stepNode(message.to, message);
    }
  };

  // Elect A, give it the request, and send heartbeats until it answers.
  stepAAndDeliverMessages({ type: 'ElectionTimeout' });
  stepAAndDeliverMessages({ type: 'HeartbeatTimeout' });
  stepAAndDeliverMessages(request);
  for (let count = 0; count < maxHeartbeats && hasSessions === undefined; count++) {
    stepAAndDeliverMessages({ type: 'HeartbeatTimeout' });
  }
  return hasSessions ?? false;
}

/**
 * Whether a node in this state can change the members and transfer leadership (chapter 11). A node
 * that needs adapter.ts to supply its store counts as unable to.
 */
export const supportsMembershipChanges = (state: NodeState): boolean =>
  state.configuration !== undefined && !isAdapted(state);

export const fixedMembersMessage =
  'This node cannot change the cluster membership or transfer leadership, because those features require the rules of chapter 11.';
