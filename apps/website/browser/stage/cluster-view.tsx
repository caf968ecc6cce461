// The stage: the picture of a moment, with a button on each node and each message, which opens a menu of what can happen to it.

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
import { useDrag } from './pointer.ts';

interface Props {
  readonly scene: Scene;
  /** Scenes that will be shown here, so that the stage has room for them from the start. */
  readonly others?: readonly Scene[] | undefined;
  /** True if the stage can't grow, however small that makes the picture. */
  readonly mustFit?: boolean;
  readonly moves?: readonly Move[];
  readonly make?: (move: Move) => void;
  /** What a click on a node does at once, instead of opening its menu. */
  readonly quickMove?: ((node: NodeId) => Move | undefined) | undefined;
  /** Gets the node that the reader points at to answer a question. Then a click on a node does nothing else. */
  readonly point?: ((node: NodeId) => void) | undefined;
  /** The node or the message that asks to be clicked. */
  readonly highlighted?: Move['on'];
  /** A node in words, if less is known of it than its state says. */
  readonly describe?: (node: NodeId) => string;
  /** Tells whether a menu is open, so that time can stand still. */
  readonly onMenu?: (isOpen: boolean) => void;
}

const dark = buildDarkModeCss();

export function ClusterView(props: Props) {
  const room = useRef<HTMLDivElement>(null);
  const fit = usePictureFit(props.scene, props.others, room, props.mustFit ?? false);
  return (
    <div class="stage">
      <style>{dark}</style>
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

function Cluster(props: Props & { readonly picture: Picture; readonly zoom: number }) {
  const { scene, picture, zoom, moves = [], highlighted } = props;
  const { world } = scene.moment;
  const { describe = (id: NodeId) => describeNodeInPicture(world, id) } = props;
  const { width, height, nodes, damage } = picture;
  const parcels = picture.messageGroups.filter(({ messages }) => messages.length > 0);
  const box = useRef<HTMLDivElement>(null);
  /** A node, or the key of a parcel. */
  const [chosen, setChosen] = useState<string>();
  const movesOn = (target: Move['on']) => moves.filter(({ on }) => on === target);
  const cutOf = (node: NodeId) => moves.find(({ name }) => name === `cut ${node}`);

  /** Where the keyboard goes on once the menu has closed. */
  const returnTo = useRef<string>(undefined);
  const choose = (target: string | undefined) => {
    if (target === undefined && box.current?.contains(document.activeElement)) {
      returnTo.current = chosen ?? '';
    }
    setChosen(target);
    props.onMenu?.(target !== undefined);
  };
  const make = (move: Move | undefined) => {
    choose(undefined);
    if (move) props.make?.(move);
  };
  useLayoutEffect(() => {
    if (returnTo.current === undefined) return;
    const targets = [...(box.current?.querySelectorAll<HTMLElement>('[data-target]') ?? [])];
    const next = targets.find(({ dataset }) => dataset.target === returnTo.current) ?? targets[0];
    if (document.activeElement === document.body) next?.focus({ preventScroll: true });
    returnTo.current = undefined;
  });
  const toggle = (target: string) => choose(chosen === target ? undefined : target);
  const { drag, listenersOf } = useDrag(
    (node) => make(cutOf(node)),
    props.point ?? ((node) => (props.quickMove ? make(props.quickMove(node)) : toggle(node))),
  );

  const inPage = ({ x, y, width, height }: Box): Box => ({
    x: x * zoom,
    y: y * zoom,
    width: width * zoom,
    height: height * zoom,
  });
  const over = (area: Box) => {
    const { x, y, width, height } = inPage(area);
    return {
      left: `${x - width / 2}px`,
      top: `${y - height / 2}px`,
      width: `${width}px`,
      height: `${height}px`,
    };
  };
  const faces = nodes.map(({ id, at, radius }) => ({
    id,
    box: { ...at, width: 2 * radius + 6, height: 2 * radius + 6 },
  }));
  const styles = new Map<string, InlineStyle>(
    parcels.map(({ id, route }) => [`message ${id}`, { '--from': formatCssTranslate(route.from) }]),
  );
  const dragged = nodes.find(({ id }) => id === drag?.node)?.at;
  if (drag && dragged) {
    const transform = formatCssTranslate({
      x: dragged.x + drag.x / zoom,
      y: dragged.y + drag.y / zoom,
    });
    styles.set(`node ${drag.node}`, { transform, transition: 'none' });
  }
  const face = faces.find(({ id }) => id === chosen);
  const parcel = parcels.find(({ key }) => key === chosen);
  const menu = face
    ? { at: inPage(face.box), offers: [{ title: describe(face.id), moves: movesOn(face.id) }] }
    : parcel && {
        at: inPage(parcel.box),
        offers: parcel.messages.map(({ id, message }) => ({
          title: `${message.from} to ${message.to}: “${formatShortLabel(message)}” is ${formatMessage(message)}`,
          moves: movesOn(id),
        })),
      };
  const [heal] = movesOn(undefined);
  const size = { width: width * zoom, height: height * zoom };
  return (
    <div
      class={`cluster ${scene.progressOf ? 'running' : ''}`}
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
        onClick={() => choose(undefined)}
      >
        {renderShape(picture.shape, styles)}
      </svg>
      {faces.map(({ id, box: area }) => {
        const role = world.down.has(id) ? 'down' : (world.states[id]?.role ?? '');
        return (
          <button
            type="button"
            key={id}
            class={`target node ${role} ${id === highlighted ? 'highlighted' : ''}`}
            style={over(area)}
            data-target={id}
            data-role={role}
            aria-label={id}
            aria-description={describe(id)}
            aria-expanded={props.quickMove || props.point ? undefined : chosen === id}
            {...listenersOf(id, cutOf(id) !== undefined)}
          />
        );
      })}
      {/* What moves is gone before a pointer or a keyboard could reach it. */}
      {(scene.progressOf ? [] : parcels).map(({ key, messages, shown, label, box: area }) => (
        <button
          type="button"
          key={key}
          class={`target ${messages.some(({ id }) => id === highlighted) ? 'highlighted' : ''}`}
          style={over(area)}
          data-target={key}
          aria-label={`${shown.from} to ${shown.to}: ${label || formatShortLabel(shown)}`}
          aria-expanded={chosen === key}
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
        <MoveMenu key={chosen} {...menu} stage={size} make={make} close={() => choose(undefined)} />
      )}
    </div>
  );
}
