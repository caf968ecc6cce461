// Turns the shapes of a picture into elements of the page.

import type { VNode } from 'preact';
import { h } from 'preact';
import type { Point } from '../../../../lib/presentation/picture/geometry.ts';
import type { Shape } from '../../../../lib/presentation/picture/shapes.ts';

export type InlineStyle = Readonly<Record<string, string>>;

export const formatCssTranslate = ({ x, y }: Point): string =>
  `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

/**
 * A shape's position becomes a style instead of an attribute, so that CSS can animate it. `styles`
 * has extra styles for shapes that have a position, by their keys.
 */
export function renderShape(shape: Shape, styles: ReadonlyMap<string, InlineStyle>): VNode {
  const { tag, attributes, children, at, key } = shape;
  const style = at && { transform: formatCssTranslate(at), ...styles.get(key ?? '') };
  const content =
    typeof children === 'string' ? children : children?.map((each) => renderShape(each, styles));
  const props: object = { ...attributes, key, style };
  return h(tag, props, content);
}
