// Hands a file to the script that shows recordings of stress runs and logs of real clusters. That one is loaded only now, because few readers need it.

import { siteUrl } from '../platform/site-url.ts';

export const openRecordingEvent = 'open-recording';

export interface OpenRecordingRequest {
  readonly file: File;
  readonly run: HTMLElement;
  /** Gets whether the file is a recording or a log. */
  readonly answer: (isShown: Promise<boolean>) => void;
}

/** Shows the file in place of a run; false if it is neither. */
export function openRecording(file: File, run: HTMLElement): Promise<boolean> {
  return new Promise((answer, reject) => {
    const loader = document.createElement('script');
    loader.src = siteUrl('recording.js');
    loader.addEventListener('error', () => reject(new Error(`${loader.src} could not be loaded.`)));
    loader.addEventListener('load', () => {
      // Only the script of this element listens to it, however many recordings have been opened.
      loader.dispatchEvent(
        new CustomEvent<OpenRecordingRequest>(openRecordingEvent, {
          detail: { file, run, answer },
        }),
      );
      loader.remove();
    });
    document.head.append(loader);
  });
}
