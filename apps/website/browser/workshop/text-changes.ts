// Another tab, or a file, hands the editor a whole text. This module works out what has changed in
// it, so that the cursor can stay where it is, and so that two tabs' edits can be combined.

import { ChangeSet, Text } from '@codemirror/state';

/** Replaces all between the common start and the common end: from `a b c` to `a x c`, the `b`. */
export function computeChange(before: string, after: string): ChangeSet {
  const shorterLength = Math.min(before.length, after.length);

  let start = 0;
  while (start < shorterLength && before[start] === after[start]) start++;

  let end = 0;
  while (start + end < shorterLength && before.at(-1 - end) === after.at(-1 - end)) end++;

  const insert = after.slice(start, after.length - end);
  return ChangeSet.of({ from: start, to: before.length - end, insert }, before.length, '\n');
}

/** Combines two edits of `base`. All that either has inserted is kept, `theirs` first. */
export function mergeEdits(base: string, ours: string, theirs: string): string {
  const ourChange = computeChange(base, ours).map(computeChange(base, theirs));
  return ourChange.apply(Text.of(theirs.split('\n'))).toString();
}
