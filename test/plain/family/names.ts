// Gives a node of the family other names for fields that ours have, too, but that the docs leave free.

import type { NodeEvent, RaftNode } from '../../../lib/node/contract.ts';

type Names = Readonly<Record<string, string>>;

const ofState: Names = {
  hearsLeader: 'inTouch',
  machine: 'kv',
  sessions: 'lastReplies',
  reads: 'readQueue',
  round: 'epoch',
  change: 'staging',
  transfer: 'transferee',
};

const ofMessages: Names = { round: 'context', isTransfer: 'force', offset: 'byteOffset' };

const inverse = (names: Names): Names =>
  Object.fromEntries(Object.entries(names).map(([usual, other]) => [other, usual]));

function renamed<T extends object>(value: T, names: Names): T {
  const copy: Record<string, unknown> = {};
  for (const name in value) copy[names[name] ?? name] = value[name];
  return copy as T;
}

export function withOtherNames(node: RaftNode): RaftNode {
  const [toState, toEvent] = [inverse(ofState), inverse(ofMessages)];
  return {
    init: (...given) => renamed(node.init(...given), ofState),
    step(before, event: NodeEvent) {
      const { state, effects } = node.step(renamed(before, toState), renamed(event, toEvent));
      return {
        state: renamed(state, ofState),
        effects: effects.map((effect) =>
          effect.type === 'send'
            ? { ...effect, message: renamed(effect.message, ofMessages) }
            : effect,
        ),
      };
    },
  };
}
