// What the stage needs to know from the browser: its own size, and where a node is being dragged.

import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { NodeId } from '../../../../lib/node/contract.ts';
import type { Point, PixelSize } from '../../../../lib/presentation/picture/geometry.ts';

export function useSize(box: RefObject<HTMLElement | null>): PixelSize {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const { current } = box;
    if (!current) return undefined;
    const measure = () => setSize({ width: current.clientWidth, height: current.clientHeight });
    const observer = new ResizeObserver(measure);
    measure();
    observer.observe(current);
    return () => observer.disconnect();
  }, []);
  return size;
}

/** A shorter way is the click of an unsteady hand. */
const shortestDrag = 24;

export function useDrag(dropped: (node: NodeId) => void, clicked: (node: NodeId) => void) {
  const [drag, setDrag] = useState<Point & { readonly node: NodeId }>();
  const start = useRef<Point>(undefined);
  const wasDragged = useRef(false);
  const end = () => {
    start.current = undefined;
    setDrag(undefined);
  };
  const listenersOf = (node: NodeId, canDrag: boolean) => ({
    onPointerDown({ clientX, clientY, pointerId, currentTarget }: PointerEvent) {
      wasDragged.current = false;
      if (!canDrag || !(currentTarget instanceof Element)) return;
      start.current = { x: clientX, y: clientY };
      currentTarget.setPointerCapture(pointerId);
    },
    onPointerMove({ clientX, clientY }: PointerEvent) {
      if (!start.current) return;
      const x = clientX - start.current.x;
      const y = clientY - start.current.y;
      wasDragged.current ||= Math.hypot(x, y) >= shortestDrag;
      if (wasDragged.current) setDrag({ node, x, y });
    },
    onPointerUp() {
      if (start.current && wasDragged.current) dropped(node);
      end();
    },
    onPointerCancel: end,
    onClick({ detail }: MouseEvent) {
      // A drag ends with a click, too. One from the keyboard has no count.
      if (!wasDragged.current || detail === 0) clicked(node);
    },
  });
  return { drag, listenersOf };
}
