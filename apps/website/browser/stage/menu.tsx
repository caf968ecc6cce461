// The menu at a node or a message: what it is, and what the reader can make happen to it.

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Move } from '../../../../lib/cluster/moves.ts';
import type { Box, PixelSize } from '../../../../lib/presentation/picture/geometry.ts';
import { clamp } from '../../../../lib/presentation/picture/geometry.ts';

export interface MoveMenuSection {
  readonly title: string;
  readonly moves: readonly Move[];
}

interface Props {
  /** What it belongs to. */
  readonly at: Box;
  readonly stage: PixelSize;
  /** One for a node, and one for each message of a link. */
  readonly offers: readonly MoveMenuSection[];
  readonly make: (move: Move) => void;
  readonly close: () => void;
}

export function MoveMenu({ at, stage, offers, make, close }: Props) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (!box.current) return;
    const { offsetWidth: width, offsetHeight: height, style } = box.current;
    const below = at.y + at.height / 2 + 6;
    const top = below + height <= stage.height ? below : at.y - at.height / 2 - 6 - height;
    style.left = `${clamp(at.x - width / 2, 4, stage.width - width - 4)}px`;
    style.top = `${clamp(top, 0, stage.height - height)}px`;
  });
  useLayoutEffect(() => box.current?.querySelector('button')?.focus({ preventScroll: true }), []);
  // A button elsewhere may change the run, and leave the menu with nothing to offer.
  useLayoutEffect(() => {
    const onClick = ({ target }: MouseEvent) => {
      if (target instanceof Node && !box.current?.parentElement?.contains(target)) close();
    };
    document.addEventListener('click', onClick, true);
    return () => document.removeEventListener('click', onClick, true);
  });
  return (
    <div
      class="menu"
      ref={box}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        // Or it would end a presentation, too.
        event.stopPropagation();
        close();
      }}
    >
      {offers.map(({ title, moves }, place) => (
        <div key={place} role="group" aria-label={title}>
          <p>{title}</p>
          {moves.map((move) => (
            <button type="button" key={move.name} data-move={move.name} onClick={() => make(move)}>
              {move.label}
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}
