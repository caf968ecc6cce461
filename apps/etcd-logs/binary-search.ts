// A binary search, which keeps the cost of each lookup low even in a very long log.

/**
 * Returns the position of the first item that passes the test, or `items.length` if none does. The
 * items must be ordered so that those that fail come before those that pass.
 */
export function binarySearchFirst<Item>(
  items: readonly Item[],
  passes: (item: Item) => boolean,
): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(items[middle] as Item)) high = middle;
    else low = middle + 1;
  }
  return low;
}
