// Measures the rules of chapter 13 in memory.

import type { Effect, NodeEvent, RaftNode } from '../../lib/node/contract.ts';

const nodes = ['A', 'B', 'C'];

/**
 * Commits per second of three nodes in memory. There is always the same number of requests without an answer, and every
 * message arrives at once.
 */
export function commitsPerSecond(node: RaftNode, outstanding: number, commits: number): number {
  const states = new Map(
    nodes.map((id) => [
      id,
      node.init(
        id,
        nodes.filter((other) => other !== id),
      ),
    ]),
  );
  let events: (readonly [string, NodeEvent])[] = [['A', { type: 'ElectionTimeout' }]];
  let answers = 0;
  const perform = (effect: Effect) => {
    if (effect.type === 'send') events.push([effect.message.to, effect.message]);
    if (effect.type === 'answer') answers += 1;
  };
  const handleAll = () => {
    const batch = events;
    events = [];
    for (const [id, event] of batch) {
      const before = states.get(id);
      if (!before) continue;
      const { state, effects } = node.step(before, event);
      states.set(id, state);
      effects.forEach(perform);
    }
  };
  while (events.length > 0) handleAll();
  const begun = performance.now();
  for (let sent = 0; answers < commits; handleAll()) {
    for (; sent < answers + outstanding; sent++) {
      events.push(['A', { type: 'ClientRequest', command: `x=${sent}` }]);
    }
  }
  return (answers * 1000) / (performance.now() - begun);
}
