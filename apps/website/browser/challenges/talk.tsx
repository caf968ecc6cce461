// The move that takes care of routine traffic: the chosen nodes exchange messages until they are quiet.

import { useState } from 'preact/hooks';
import { findNextMessageAmong, formatTalkMove } from '../../../../lib/cluster/moves.ts';
import type { World } from '../../../../lib/cluster/world.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';

export function TalkControls({
  world,
  make,
  isOff = false,
}: {
  readonly world: World;
  readonly make: (name: string) => void;
  readonly isOff?: boolean;
}) {
  const [left, setLeft] = useState<readonly NodeId[]>([]);
  const among = world.nodes.filter((node) => !left.includes(node));
  const isPossible = !isOff && findNextMessageAmong(world, among) !== undefined;
  return (
    <div class="talk" role="group" aria-label="Who talks">
      <small>Who talks:</small>
      {world.nodes.map((node) => (
        <label key={node}>
          <input
            type="checkbox"
            checked={among.includes(node)}
            onChange={() =>
              setLeft(left.includes(node) ? left.filter((each) => each !== node) : [...left, node])
            }
            // In a presentation, Space is taken.
            onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.click()}
          />
          {node}
        </label>
      ))}
      <button
        type="button"
        title="One move: deliver all messages between the checked nodes, until they are quiet"
        aria-disabled={!isPossible}
        onClick={() => isPossible && make(formatTalkMove(among))}
      >
        Let them talk
      </button>
    </div>
  );
}
