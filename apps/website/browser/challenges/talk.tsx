// The controls for the `talk` move of a challenge, which saves the player from delivering routine
// messages one by one: the checked nodes exchange messages until none is left between them.

import { useState } from 'preact/hooks';
import { findNextMessageAmong, formatTalkMove } from '../../../../lib/cluster/moves.ts';
import type { World } from '../../../../lib/cluster/world.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';

interface Props {
  /** The current state of the cluster, with its messages in flight. */
  readonly world: World;
  readonly makeMove: (name: string) => void;
  readonly isDisabled?: boolean;
}

export function TalkControls({ world, makeMove, isDisabled = false }: Props) {
  const [uncheckedNodes, setUncheckedNodes] = useState<readonly NodeId[]>([]);
  const checkedNodes = world.nodes.filter((node) => !uncheckedNodes.includes(node));
  const isPossible = !isDisabled && findNextMessageAmong(world, checkedNodes) !== undefined;

  const toggleNode = (node: NodeId) => {
    const otherUnchecked = uncheckedNodes.filter((each) => each !== node);
    setUncheckedNodes(uncheckedNodes.includes(node) ? otherUnchecked : [...otherUnchecked, node]);
  };

  return (
    <div class="talk" role="group" aria-label="Who talks">
      <small>Who talks:</small>
      {world.nodes.map((node) => (
        <label key={node}>
          <input
            type="checkbox"
            checked={checkedNodes.includes(node)}
            onChange={() => toggleNode(node)}
            // In a presentation, Space goes to the next step, so Enter must work instead.
            onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.click()}
          />
          {node}
        </label>
      ))}
      <button
        type="button"
        title="Deliver messages between the checked nodes until none are left. This counts as one move."
        aria-disabled={!isPossible}
        onClick={() => isPossible && makeMove(formatTalkMove(checkedNodes))}
      >
        Let them talk
      </button>
    </div>
  );
}
