// Wraps a node so that it keeps what it knows of its followers in a table, as many programs do.

import type { NodeState, RaftNode } from '../../lib/node/contract.ts';

/** A node that keeps nextIndex and matchIndex in a list with an item for each follower. */
export function withFollowers(node: RaftNode): RaftNode {
  const pack = ({ nextIndex = {}, matchIndex = {}, ...state }: NodeState): NodeState => {
    const followers = Object.keys(nextIndex).map((id) => ({
      id,
      next: nextIndex[id],
      match: matchIndex[id],
    }));
    return Object.assign(state, { followers });
  };
  const unpack = (state: NodeState): NodeState => {
    const followers = Reflect.get(state, 'followers') as {
      id: string;
      next: number;
      match: number;
    }[];
    return {
      ...state,
      nextIndex: Object.fromEntries(followers.map(({ id, next }) => [id, next])),
      matchIndex: Object.fromEntries(followers.map(({ id, match }) => [id, match])),
    };
  };
  return {
    init: (...given) => pack(node.init(...given)),
    step(before, event) {
      const { state, effects } = node.step(unpack(before), event);
      return { state: pack(state), effects };
    },
  };
}
