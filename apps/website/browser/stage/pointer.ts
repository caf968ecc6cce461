// Two hooks for the cluster's picture: one measures an element, and one lets the reader drag a
// node.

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

/** A shorter movement is the click of an unsteady hand. */
const minDragPx = 24;

/** The node that is being dragged, and how far the pointer has moved, in pixels. */
export type Drag = Point & { readonly node: NodeId };

export function useDrag(onDrop: (node: NodeId) => void, onNodeClick: (node: NodeId) => void) {
  const [drag, setDrag] = useState<Drag>();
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
      wasDragged.current ||= Math.hypot(x, y) >= minDragPx;
      if (wasDragged.current) setDrag({ node, x, y });
    },
    onPointerUp() {
      if (start.current && wasDragged.current) onDrop(node);
      end();
    },
    onPointerCancel: end,
    onClick({ detail }: MouseEvent) {
      // A drag ends with a click, too, which must be ignored. `detail` counts the mouse's clicks.
      const isFromKeyboard = detail === 0;
      if (!wasDragged.current || isFromKeyboard) onNodeClick(node);
    },
  });
  return { drag, listenersOf };
}
