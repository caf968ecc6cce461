// Measures how fast a Raft implementation commits when nothing else slows it down: three nodes in
// memory, with no disk, no timers, no checks, and messages that arrive at once.

import type { Effect, NodeEvent, RaftNode } from '../../lib/node/contract.ts';

const nodes = ['A', 'B', 'C'];

/** Keeps `outstanding` client requests open at the leader until `commits` requests are answered. */
export function measureCommitsPerSecond(
  node: RaftNode,
  outstanding: number,
  commits: number,
): number {
  const peersOf = (id: string) => nodes.filter((other) => other !== id);
  const states = new Map(nodes.map((id) => [id, node.init(id, peersOf(id))]));
  let queue: (readonly [nodeId: string, event: NodeEvent])[] = [];
  let answered = 0;

  const perform = (effect: Effect) => {
    if (effect.type === 'send') queue.push([effect.message.to, effect.message]);
    if (effect.type === 'answer') answered += 1;
  };

  // The messages that a batch sends are queued for the next batch.
  const handleBatch = () => {
    const batch = queue;
    queue = [];
    for (const [id, event] of batch) {
      const before = states.get(id);
      if (!before) continue;
      const { state, effects } = node.step(before, event);
      states.set(id, state);
      effects.forEach(perform);
    }
  };

  // Elect A before the clock starts.
  queue.push(['A', { type: 'ElectionTimeout' }]);
  while (queue.length > 0) handleBatch();

  const startMs = performance.now();
  let sent = 0;
  while (answered < commits) {
    while (sent < answered + outstanding) {
      queue.push(['A', { type: 'ClientRequest', command: `x=${sent}` }]);
      sent += 1;
    }
    handleBatch();
  }
  return (answered * 1000) / (performance.now() - startMs);
}
