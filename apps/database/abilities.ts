// Finds out what a node can do besides Figure 2, so that nobody has to say it with a flag.

import { normalizeEffects } from '../../lib/meaning/fields.ts';
import type { Message, NodeEvent, NodeId, NodeState, RaftNode } from '../../lib/node/contract.ts';
import { isAdapted } from './adapter.ts';

/** A healthy cluster needs only a few heartbeats, and a few messages after each. */
const maxHeartbeats = 10;
const maxMessages = 100;

/**
 * Whether the node has a store and sessions of its own (chapter 9). Their fields may have any name, so three nodes in memory
 * execute a command. Throws whatever the node throws.
 */
export function probeForSessions(node: RaftNode): boolean {
  const ids = ['A', 'B', 'C'];
  const othersThan = (id: NodeId) => ids.filter((other) => other !== id);
  const states = new Map(ids.map((id) => [id, node.init(id, othersThan(id))]));
  const request = { type: 'ClientRequest', command: 'x=1', client: 'ann', sequence: 1 } as const;
  const inFlight: Message[] = [];
  let isNamed: boolean | undefined;
  const step = (id: NodeId, event: NodeEvent) => {
    const before = states.get(id);
    if (!before) return;
    const result = node.step(before, event);
    const [state, effects] = [result.state, normalizeEffects(result)];
    states.set(id, state);
    for (const effect of effects) {
      if (effect.type === 'send') inFlight.push(effect.message);
      if (effect.type === 'answer' && effect.applied) {
        isNamed ??= effect.client === request.client && effect.result === '1';
      }
    }
  };
  const happen = (event: NodeEvent) => {
    step('A', event);
    for (let count = 0; count < maxMessages; count++) {
      const message = inFlight.shift();
      if (message) step(message.to, message);
    }
  };
  happen({ type: 'ElectionTimeout' });
  happen({ type: 'HeartbeatTimeout' });
  happen(request);
  for (let count = 0; count < maxHeartbeats; count++) {
    if (isNamed === undefined) happen({ type: 'HeartbeatTimeout' });
  }
  return isNamed ?? false;
}

/** Whether a node in this state can change the members and transfer leadership (chapter 11). */
export const supportsMembershipChanges = (state: NodeState): boolean =>
  state.configuration !== undefined && !isAdapted(state);

export const fixedMembersMessage =
  'This node cannot change the members or transfer leadership. That takes the rules of chapter 11.';
