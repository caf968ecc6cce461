// Turns the shapes of a picture into elements of the page.

import type { VNode } from 'preact';
import { h } from 'preact';
import type { Point } from '../../../../lib/story/picture/geometry.ts';
import type { Shape } from '../../../../lib/story/picture/shapes.ts';

export type Style = Readonly<Record<string, string>>;

export const translation = ({ x, y }: Point): string =>
  `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

/** A place is a style and no attribute, so that it can change gradually. `styles` adds to the shapes with these keys. */
export function elementOf(shape: Shape, styles: ReadonlyMap<string, Style>): VNode {
  const { tag, attributes, children, at, key } = shape;
  const style = at && { transform: translation(at), ...styles.get(key ?? '') };
  const content =
    typeof children === 'string' ? children : children?.map((each) => elementOf(each, styles));
  const props: object = { ...attributes, key, style };
  return h(tag, props, content);
}
