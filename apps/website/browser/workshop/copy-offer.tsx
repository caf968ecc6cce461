// Offers the student the newest text that could not be saved as the exercise (unsaved-copies.ts).

import { downloadFile } from '../platform/download.ts';
import type { UnsavedCopy } from './unsaved-copies.ts';

interface Props {
  readonly exercise: string;
  /** Newest first. */
  readonly copies: readonly UnsavedCopy[];
  /** Puts the copy into the editor, and keeps the editor's code as a copy instead. */
  readonly swap: (copy: UnsavedCopy) => void;
  readonly discard: (copy: UnsavedCopy) => void;
}

export function CopyOffer({ exercise, copies, swap, discard }: Props) {
  const [copy] = copies;
  if (!copy) return null;

  const download = () => downloadFile(`${exercise}-copy.ts`, copy.text);
  const confirmDiscard = () => {
    if (confirm('Delete this copy? The code in the editor stays as it is.')) discard(copy);
  };

  return (
    <div class="warning copy-offer">
      <p>
        Some of your edits aren’t in the editor, usually because another tab had this exercise open.{' '}
        {copies.length === 1
          ? 'They are in a copy.'
          : `They are in ${copies.length} copies. These buttons are for the newest.`}
      </p>
      <button type="button" class="link" onClick={() => swap(copy)}>
        Swap with the copy
      </button>
      <button type="button" class="link" onClick={download}>
        Download the copy
      </button>
      <button type="button" class="link" onClick={confirmDiscard}>
        Delete the copy
      </button>
    </div>
  );
}
