// The menu that opens at a node or a message in the cluster's picture. It describes that target,
// and offers the moves that the reader can make on it, such as Crash or Deliver.

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Move } from '../../../../lib/cluster/moves.ts';
import type { Box, PixelSize } from '../../../../lib/presentation/picture/geometry.ts';
import { clamp } from '../../../../lib/presentation/picture/geometry.ts';

export interface MoveMenuSection {
  readonly title: string;
  readonly moves: readonly Move[];
}

interface Props {
  /** The center and size of the target, in pixels within the stage. */
  readonly at: Box;
  /** The size of the picture, which the menu stays inside. */
  readonly stage: PixelSize;
  /** A node has one section, and a group of messages has one for each message. */
  readonly offers: readonly MoveMenuSection[];
  readonly make: (move: Move) => void;
  readonly close: () => void;
}

const gapPx = 6;
const sideMarginPx = 4;

export function MoveMenu({ at, stage, offers, make, close }: Props) {
  const box = useRef<HTMLDivElement>(null);

  // Put the menu below its target, or above it if it doesn't fit there.
  useLayoutEffect(() => {
    if (!box.current) return;
    const { offsetWidth: width, offsetHeight: height, style } = box.current;
    const below = at.y + at.height / 2 + gapPx;
    const top = below + height <= stage.height ? below : at.y - at.height / 2 - gapPx - height;
    style.left = `${clamp(at.x - width / 2, sideMarginPx, stage.width - width - sideMarginPx)}px`;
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
        // Otherwise, Escape would end a presentation, too.
        event.stopPropagation();
        close();
      }}
    >
      {offers.map(({ title, moves }, position) => (
        <div key={position} role="group" aria-label={title}>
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
