// Checks something now and after each save. A save cancels the check before it.

import { fstatSync, readdirSync, statSync, watch } from 'node:fs';
import { join, resolve as resolvePath } from 'node:path';

/** What a compiler makes of a program, and what the program itself or `tee` may write during each check. */
const byproduct = /\.(class|exe|o|pyc|log|out|err|jsonl)$|(?<!^CMakeLists)\.txt$/;

/** The files of a program, in any language. */
const isSource = (name: string) => /^[^.].*\.\w+$/.test(name) && !byproduct.test(name);

/** True if our own output goes to this file, whatever it is called. */
const isOutput = (file: string) =>
  tryOrUndefined(() => {
    const { dev, ino } = statSync(file, { bigint: true });
    return [process.stdout, process.stderr]
      .map(({ fd }) => fstatSync(fd, { bigint: true }))
      .some((output) => output.isFile() && output.dev === dev && output.ino === ino);
  });

/** A file or a folder may vanish at any moment. That is a change like any other, and no error. */
export function tryOrUndefined<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}

/** Changes whenever the file is saved. Undefined if it is missing, or holds our output. */
export function readFileStamp(file: string): string | undefined {
  const stats = tryOrUndefined(() => statSync(file));
  return stats?.isFile() && !isOutput(file)
    ? [file, stats.size, stats.mtimeMs, stats.ctimeMs].join()
    : undefined;
}

/** The names, sizes, and times of the sources. It never enters a subfolder, so node_modules or .venv costs nothing. */
function snapshotOf(folders: readonly string[]): string {
  const stampsIn = (folder: string) =>
    tryOrUndefined(() => readdirSync(folder))
      ?.filter(isSource)
      .toSorted()
      .flatMap((name) => readFileStamp(join(folder, name)) ?? []);
  return JSON.stringify(folders.map(stampsIn));
}

/** An editor does several things in one save. After this time without one, it is done. */
const quietMs = 30;

/** How long a save can go unnoticed if no event tells of it. */
const pollMs = 250;

/**
 * Calls `onSave` once for each save, until the returned function is called.
 *
 * Only a new snapshot counts as a save. An event just makes us look sooner, because events are unreliable: a watcher stays with
 * a folder that was deleted or moved away, and a Windows drive under WSL sends none.
 */
function watchSaves(listFolders: () => readonly string[], onSave: () => void): () => void {
  let folders = listFolders();
  let saved = snapshotOf(folders);
  let timer: NodeJS.Timeout | undefined;
  /** If the folders then differ from `expected`, the editor may still be writing. */
  const lookIn = (delayMs: number, expected?: string) => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const now = snapshotOf(folders);
      if (now === saved) return lookIn(pollMs, saved);
      if (expected !== undefined && now !== expected) return lookIn(quietMs, now);
      // The change may have added an import, or replaced a folder.
      folders = listFolders();
      saved = snapshotOf(folders);
      closeWatchers();
      watchers = openWatchers();
      lookIn(pollMs, saved);
      onSave();
    }, delayMs);
  };
  const openWatcher = (folder: string) =>
    watch(folder, (_, name) => {
      if (name === null || (isSource(name) && !isOutput(join(folder, name)))) lookIn(quietMs);
    }).on('error', () => lookIn(pollMs, saved));
  const openWatchers = () => folders.map((folder) => tryOrUndefined(() => openWatcher(folder)));
  const closeWatchers = () => watchers.forEach((watcher) => watcher?.close());
  let watchers = openWatchers();
  lookIn(pollMs, saved);
  return () => {
    clearTimeout(timer);
    closeWatchers();
  };
}

/** Is called at once after a save, and returns the work itself, which begins when the work before it has ended. */
type Check = (signal: AbortSignal) => () => Promise<unknown>;

/** Goes on until it is stopped, or a check throws, other than because it was cancelled. */
export function checkEachSave(
  listFolders: () => readonly string[],
  stop: AbortSignal | undefined,
  check: Check,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let latest = new AbortController();
    let checking: Promise<unknown> = Promise.resolve();
    const cwd = process.cwd();
    const begin = () => {
      // If our working folder was replaced, relative paths would still lead into the old one.
      tryOrUndefined(() => process.chdir(cwd));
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
    const stopWatching = watchSaves(
      () => [...new Set(listFolders().map((folder) => resolvePath(cwd, folder)))],
      begin,
    );
    const end = () => {
      latest.abort();
      stopWatching();
    };
    stop?.addEventListener('abort', () => {
      end();
      resolve();
    });
    begin();
  });
}
