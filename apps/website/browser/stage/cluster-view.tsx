// The "stage" shows the cluster as an SVG picture, with an invisible button on each node and each
// group of messages. A button opens a menu of moves, such as Crash or Deliver, and dragging a node
// cuts it off. fit.ts chooses the picture's size, elements.ts renders its shapes, menu.tsx is the
// menu, and pointer.ts handles dragging.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Move } from '../../../../lib/cluster/moves.ts';
import { formatShortLabel } from '../../../../lib/presentation/narrator/messages.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { buildDarkModeCss } from '../../../../lib/presentation/picture/colors.ts';
import {
  describeNodeInPicture,
  describeSceneDetails,
} from '../../../../lib/presentation/picture/describe.ts';
import type { Box } from '../../../../lib/presentation/picture/geometry.ts';
import type { Picture } from '../../../../lib/presentation/picture/picture.ts';
import { drawScenePicture } from '../../../../lib/presentation/picture/picture.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import { formatMessage } from '../../../../lib/trace/format-values.ts';
import type { InlineStyle } from './elements.ts';
import { renderShape, formatCssTranslate } from './elements.ts';
import { usePictureFit } from './fit.ts';
import { MoveMenu } from './menu.tsx';
import type { Drag } from './pointer.ts';
import { useDrag } from './pointer.ts';

interface Props {
  /** What to draw. */
  readonly scene: Scene;
  /** Scenes that will be shown here, so that the stage has room for them from the start. */
  readonly others?: readonly Scene[] | undefined;
  /** True if the stage can't grow, however small that makes the picture. */
  readonly mustFit?: boolean;
  readonly moves?: readonly Move[];
  /** Called with the move that the reader has chosen from `moves`. */
  readonly make?: (move: Move) => void;
  /** What a click on a node does at once, instead of opening its menu. */
  readonly quickMove?: ((node: NodeId) => Move | undefined) | undefined;
  /** If set, a click on a node answers a question by calling this, and does nothing else. */
  readonly point?: ((node: NodeId) => void) | undefined;
  /** The node or the message that asks to be clicked. */
  readonly highlighted?: Move['on'];
  /** Describes a node, for a caller that knows less about it than its state says. */
  readonly describe?: (node: NodeId) => string;
  /** Tells whether a menu is open, so that time can stand still. */
  readonly onMenu?: (isOpen: boolean) => void;
}

const darkModeCss = buildDarkModeCss();

export function ClusterView(props: Props) {
  const room = useRef<HTMLDivElement>(null);
  const fit = usePictureFit(props.scene, props.others, room, props.mustFit ?? false);
  return (
    <div class="stage">
      <style>{darkModeCss}</style>
      <div class="room" ref={room} />
      {fit && (
        <Cluster
          {...props}
          picture={drawScenePicture(
            { ...props.scene, isCompact: fit.isCompact },
            fit.width,
            fit.height,
          )}
          zoom={fit.zoom}
        />
      )}
    </div>
  );
}

const scaleBox = ({ x, y, width, height }: Box, zoom: number): Box => ({
  x: x * zoom,
  y: y * zoom,
  width: width * zoom,
  height: height * zoom,
});

/** Positions a button over an area of the picture. The `x` and `y` of a box are its center. */
function buildOverlayStyle(area: Box, zoom: number) {
  const { x, y, width, height } = scaleBox(area, zoom);
  return {
    left: `${x - width / 2}px`,
    top: `${y - height / 2}px`,
    width: `${width}px`,
    height: `${height}px`,
  };
}

/** Tells the stylesheet where each message comes from, and moves a dragged node to the pointer. */
function buildShapeStyles(picture: Picture, drag: Drag | undefined, zoom: number) {
  const styles = new Map<string, InlineStyle>();
  for (const { id, route, messages } of picture.messageGroups) {
    if (messages.length === 0) continue;
    styles.set(`message ${id}`, { '--from': formatCssTranslate(route.from) });
  }

  const origin = picture.nodes.find(({ id }) => id === drag?.node)?.at;
  if (drag && origin) {
    const transform = formatCssTranslate({
      x: origin.x + drag.x / zoom,
      y: origin.y + drag.y / zoom,
    });
    styles.set(`node ${drag.node}`, { transform, transition: 'none' });
  }
  return styles;
}

/** The picture's coordinates, multiplied by `zoom`, are the page's pixels. */
function Cluster(props: Props & { readonly picture: Picture; readonly zoom: number }) {
  const { scene, picture, zoom, moves = [], highlighted } = props;
  const { world } = scene.moment;
  const describe = props.describe ?? ((id: NodeId) => describeNodeInPicture(world, id));
  const { width, height, nodes, damage } = picture;
  // The messages on one link are drawn as one group.
  const messageGroups = picture.messageGroups.filter(({ messages }) => messages.length > 0);
  const box = useRef<HTMLDivElement>(null);
  /** The target whose menu is open: the id of a node, or the key of a message group. */
  const [openTarget, setOpenTarget] = useState<string>();
  const movesOn = (target: Move['on']) => moves.filter(({ on }) => on === target);
  const findCutMove = (node: NodeId) => moves.find(({ name }) => name === `cut ${node}`);

  // A closing menu takes the keyboard's focus with it. So `setMenu` notes the menu's target, and
  // after the next render, the effect focuses that target, or the first one if it is gone.
  const targetToFocus = useRef<string>(undefined);
  const setMenu = (target: string | undefined) => {
    if (target === undefined && box.current?.contains(document.activeElement)) {
      // Without an open menu, '' matches no target, so the first one gets the focus.
      targetToFocus.current = openTarget ?? '';
    }
    setOpenTarget(target);
    props.onMenu?.(target !== undefined);
  };
  const make = (move: Move | undefined) => {
    setMenu(undefined);
    if (move) props.make?.(move);
  };
  useLayoutEffect(() => {
    if (targetToFocus.current === undefined) return;
    const targets = [...(box.current?.querySelectorAll<HTMLElement>('[data-target]') ?? [])];
    const next =
      targets.find(({ dataset }) => dataset.target === targetToFocus.current) ?? targets[0];
    if (document.activeElement === document.body) next?.focus({ preventScroll: true });
    targetToFocus.current = undefined;
  });
  const toggle = (target: string) => setMenu(openTarget === target ? undefined : target);

  const clickNode = (node: NodeId) => {
    if (props.point) props.point(node);
    else if (props.quickMove) make(props.quickMove(node));
    else toggle(node);
  };
  const { drag, listenersOf } = useDrag((node) => make(findCutMove(node)), clickNode);

  // A node's button reaches 3 units beyond its circle on each side.
  const nodeTargets = nodes.map(({ id, at, radius }) => ({
    id,
    box: { ...at, width: 2 * radius + 6, height: 2 * radius + 6 },
  }));

  const buildMenu = () => {
    const node = nodeTargets.find(({ id }) => id === openTarget);
    if (node) {
      const offers = [{ title: describe(node.id), moves: movesOn(node.id) }];
      return { at: scaleBox(node.box, zoom), offers };
    }

    const group = messageGroups.find(({ key }) => key === openTarget);
    if (!group) return undefined;
    const offers = group.messages.map(({ id, message }) => ({
      title: `${message.from} to ${message.to}: “${formatShortLabel(message)}” is ${formatMessage(message)}`,
      moves: movesOn(id),
    }));
    return { at: scaleBox(group.box, zoom), offers };
  };
  const menu = buildMenu();

  // Heal is the only move without a target. Its button sits at `damage`, where the network is cut.
  const [heal] = movesOn(undefined);
  // `progressOf` tells how far each message has traveled, which only a moving picture needs.
  const isAnimated = scene.progressOf !== undefined;
  const size = { width: width * zoom, height: height * zoom };
  return (
    <div
      class={`cluster ${isAnimated ? 'running' : ''}`}
      ref={box}
      role="group"
      aria-label="The cluster"
      style={{ width: `${size.width}px`, height: `${size.height}px` }}
    >
      <svg
        class="picture"
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={describeSceneDetails(scene) || 'The nodes'}
        onClick={() => setMenu(undefined)}
      >
        {renderShape(picture.shape, buildShapeStyles(picture, drag, zoom))}
      </svg>
      {nodeTargets.map(({ id, box: area }) => {
        const role = world.down.has(id) ? 'down' : (world.states[id]?.role ?? '');
        return (
          <button
            type="button"
            key={id}
            class={`target node ${role} ${id === highlighted ? 'highlighted' : ''}`}
            style={buildOverlayStyle(area, zoom)}
            data-target={id}
            data-role={role}
            aria-label={id}
            aria-description={describe(id)}
            aria-expanded={props.quickMove || props.point ? undefined : openTarget === id}
            {...listenersOf(id, findCutMove(id) !== undefined)}
          />
        );
      })}
      {/* A moving message is gone before a pointer or a keyboard could reach it. */}
      {(isAnimated ? [] : messageGroups).map(({ key, messages, shown, label, box: area }) => (
        <button
          type="button"
          key={key}
          class={`target ${messages.some(({ id }) => id === highlighted) ? 'highlighted' : ''}`}
          style={buildOverlayStyle(area, zoom)}
          data-target={key}
          aria-label={`${shown.from} to ${shown.to}: ${label || formatShortLabel(shown)}`}
          aria-expanded={openTarget === key}
          onClick={() => toggle(key)}
        />
      ))}
      {heal && (
        <button
          type="button"
          class="heal"
          data-move="heal"
          style={{
            fontSize: `${Math.max(10, 11 * zoom)}px`,
            ...(damage && { left: `${damage.x * zoom}px`, top: `${damage.y * zoom}px` }),
          }}
          onClick={() => make(heal)}
        >
          Heal
        </button>
      )}
      {menu && (
        <MoveMenu
          key={openTarget}
          {...menu}
          stage={size}
          make={make}
          close={() => setMenu(undefined)}
        />
      )}
    </div>
  );
}
