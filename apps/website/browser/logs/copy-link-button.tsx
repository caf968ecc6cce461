// The button that copies a link to a grid of logs, or to a practice problem.

import { useState } from 'preact/hooks';
import { buildPageLink } from '../lecture/embed.ts';

/** `address` is the part after `#`. */
export function CopyLinkButton({ address }: { readonly address: string }) {
  // The message about a copy is shown only as long as the address stays the same.
  const [lastCopy, setLastCopy] = useState<{ address: string; message: string }>();
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(buildPageLink(address));
      setLastCopy({ address, message: '✓ Link copied' });
    } catch {
      setLastCopy({
        address,
        message: `This page can’t use your clipboard. Copy this link yourself: ${buildPageLink(address)}`,
      });
    }
  };
  return (
    <>
      <button type="button" onClick={() => void copy()}>
        Copy a link
      </button>
      <span aria-live="polite">{lastCopy?.address === address && lastCopy.message}</span>
    </>
  );
}
