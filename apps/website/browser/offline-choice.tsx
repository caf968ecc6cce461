// Lets the reader store the whole website for use without a network, and remove it again.

import { useState } from 'preact/hooks';
import { removeStoredWebsite, storeWebsite } from './platform/storage.ts';

const statusTexts = {
  absent: 'This stores the whole website in this browser: about 30 MB.',
  storing: 'Storing the website…',
  stored: 'The website now works without a network.',
  failed: 'The website could not be stored. Check your connection and your free disk space.',
};

export function OfflineChoice({ isStored }: { readonly isStored: boolean }) {
  const [state, setState] = useState<keyof typeof statusTexts>(isStored ? 'stored' : 'absent');
  const toggle = async () => {
    if (state === 'storing') return;
    if (state === 'stored') {
      await removeStoredWebsite();
      setState('absent');
      return;
    }
    setState('storing');
    setState((await storeWebsite()) ? 'stored' : 'failed');
  };
  return (
    <>
      <button type="button" aria-disabled={state === 'storing'} onClick={() => void toggle()}>
        {state === 'stored' ? 'Remove the offline copy' : 'Save for offline use'}
      </button>
      <small role="status">{statusTexts[state]}</small>
    </>
  );
}
