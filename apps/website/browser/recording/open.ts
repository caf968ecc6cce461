// A reader can drop a file on a figure: the recording of a stress run, or the log of a real etcd
// cluster. Few readers do, so the viewer (../recording.tsx) is a separate script. This file loads
// that script on demand, and hands it the file in an event.
//
// The other files of this folder belong to the viewer:
// - stepper.tsx steps through a recording, and excerpt-scene.ts builds its pictures.
// - cluster-log.tsx steps through a log.

import { LoadFailure } from '../platform/on-demand.ts';
import { siteUrl } from '../platform/site-url.ts';

export const openRecordingEvent = 'open-recording';

export interface OpenRecordingRequest {
  readonly file: File;
  /** The element of the figure, which the viewer takes the place of. */
  readonly run: HTMLElement;
  /** The viewer calls this to report whether the file is a recording or a log. */
  readonly answer: (isShown: Promise<boolean>) => void;
}

/** Shows the file in place of a figure. Resolves to false if it is no recording and no log. */
export function openRecording(file: File, figure: HTMLElement): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const loader = document.createElement('script');
    loader.src = siteUrl('recording.js');
    loader.addEventListener('error', () => reject(new LoadFailure()));
    loader.addEventListener('load', () => {
      // Each call loads the script anew. We send the event to its element, not to the document, so
      // that the copies from earlier calls don't receive it.
      loader.dispatchEvent(
        new CustomEvent<OpenRecordingRequest>(openRecordingEvent, {
          detail: { file, run: figure, answer: resolve },
        }),
      );
      loader.remove();
    });
    document.head.append(loader);
  });
}
