// Checks something now and after each save. A save cancels the check before it.

import { watch } from 'node:fs';

/** The files of a program, in any language, and not what a compiler makes of them. */
const isSource = (name: string) => /^[^.].*\.(?!class$|exe$|o$|pyc$)\w+$/.test(name);

/** An editor does several things in one save. After this time without one, it is done. */
const quietMs = 50;

/** Is called at once after a save, and returns the work itself, which begins when the work before it has ended. */
type Check = (signal: AbortSignal) => () => Promise<unknown>;

/** Goes on until it is stopped, or a check throws, other than because it was cancelled. */
export function checkEachSave(
  folders: readonly string[],
  stop: AbortSignal | undefined,
  check: Check,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let latest = new AbortController();
    let checking: Promise<unknown> = Promise.resolve();
    let timer: NodeJS.Timeout | undefined;
    const begin = () => {
      latest.abort();
      latest = new AbortController();
      const { signal } = latest;
      const work = check(signal);
      // Two checks at once would build the same program, and write the same runs.
      checking = checking
        .then(() => signal.aborted || work())
        .catch((error: Error) => {
          if (signal.aborted) return;
          end();
          reject(error);
        });
    };
    const onChange = (_: string, name: string | null) => {
      if (name !== null && !isSource(name)) return;
      clearTimeout(timer);
      timer = setTimeout(begin, quietMs);
    };
    const watchers = folders.map((folder) => watch(folder, onChange));
    const end = () => {
      latest.abort();
      clearTimeout(timer);
      for (const watcher of watchers) watcher.close();
    };
    stop?.addEventListener('abort', () => {
      end();
      resolve();
    });
    begin();
  });
}
