// Checks something now and after each save. A save cancels the check before it.

import { fstatSync, statSync, watch } from 'node:fs';
import { join } from 'node:path';

/** What a compiler makes of a program, and what the program itself or `tee` may write during each check. */
const byproduct = /\.(class|exe|o|pyc|log|out|err|jsonl)$|(?<!^CMakeLists)\.txt$/;

/** The files of a program, in any language. */
const isSource = (name: string) => /^[^.].*\.\w+$/.test(name) && !byproduct.test(name);

/** True if our own output goes to this file, whatever it is called. */
function isOutput(file: string): boolean {
  try {
    const { dev, ino } = statSync(file, { bigint: true });
    return [process.stdout, process.stderr]
      .map(({ fd }) => fstatSync(fd, { bigint: true }))
      .some((output) => output.isFile() && output.dev === dev && output.ino === ino);
  } catch {
    // An editor may remove a file for a moment while it saves.
    return false;
  }
}

/** An editor does several things in one save. After this time without one, it is done. */
const quietMs = 30;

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
    const onChange = (folder: string, name: string | null) => {
      if (name !== null && (!isSource(name) || isOutput(join(folder, name)))) return;
      clearTimeout(timer);
      timer = setTimeout(begin, quietMs);
    };
    const watchers = folders.map((folder) => watch(folder, (_, name) => onChange(folder, name)));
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
