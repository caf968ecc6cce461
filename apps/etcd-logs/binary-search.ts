// A binary search, so that a long log takes no longer for each line than a short one.

/** The index of the first item that passes a test, or else the length. All items after that one must pass it too. */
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
