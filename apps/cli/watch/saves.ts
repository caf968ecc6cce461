// Runs a check at once, and again each time that a source file in some folders is saved. A save
// cancels the check before it. Saves are detected by comparing "snapshots": strings with the name,
// size, and times of each source file.

import type { FSWatcher } from 'node:fs';
import { fstatSync, readdirSync, statSync, watch } from 'node:fs';
import { join, resolve as resolvePath } from 'node:path';

/** An editor does several things in one save. After this long without a change, it is done. */
const quietMs = 30;

/** How long a save can go unnoticed if the file system sends no event for it. */
const pollMs = 250;

/**
 * Is called at once after a save, and returns the work itself, which begins when the previous
 * check's work has ended. `signal` is aborted by the next save.
 */
type PrepareCheck = (signal: AbortSignal) => () => Promise<unknown>;

/** Resolves when `stop` is aborted. Rejects if a check throws without having been cancelled. */
export function checkEachSave(
  listFolders: () => readonly string[],
  stop: AbortSignal | undefined,
  prepareCheck: PrepareCheck,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const cwd = process.cwd();
    let latestCheck = new AbortController();
    let queue: Promise<unknown> = Promise.resolve();

    function beginCheck(): void {
      // If our working folder was replaced, relative paths would still lead into the old one.
      tryOrUndefined(() => process.chdir(cwd));

      latestCheck.abort();
      latestCheck = new AbortController();
      const { signal } = latestCheck;
      const work = prepareCheck(signal);

      // Two checks at once would build the same program, and write to the same files.
      queue = queue
        .then(() => (signal.aborted ? undefined : work()))
        .catch((error: Error) => {
          if (signal.aborted) return;
          shutDown();
          reject(error);
        });
    }

    function shutDown(): void {
      latestCheck.abort();
      stopWatching();
    }

    const listAbsoluteFolders = () => [
      ...new Set(listFolders().map((folder) => resolvePath(cwd, folder))),
    ];
    const stopWatching = watchSaves(listAbsoluteFolders, beginCheck);
    stop?.addEventListener('abort', () => {
      shutDown();
      resolve();
    });
    beginCheck();
  });
}

/**
 * Calls `onSave` once for each save, until the returned function is called.
 *
 * Only a new snapshot counts as a save. An event from the file system just makes us compare sooner,
 * because events are unreliable: a watcher stays with a folder that was deleted or moved away, and
 * a Windows drive under WSL sends none.
 */
function watchSaves(listFolders: () => readonly string[], onSave: () => void): () => void {
  let folders = listFolders();
  let savedSnapshot = takeSnapshot(folders);
  let timer: NodeJS.Timeout | undefined;
  let watchers = openWatchers();

  /** There is one timer, so this replaces whatever was scheduled. */
  function schedule(action: () => void, delayMs: number): void {
    clearTimeout(timer);
    timer = setTimeout(action, delayMs);
  }

  function schedulePoll(): void {
    schedule(() => poll(savedSnapshot), pollMs);
  }

  /** A change counts once two snapshots in a row agree. Until then, the editor may be writing. */
  function poll(previousSnapshot: string): void {
    const snapshot = takeSnapshot(folders);
    if (snapshot === savedSnapshot) schedulePoll();
    else if (snapshot === previousSnapshot) acceptSave();
    else schedule(() => poll(snapshot), quietMs);
  }

  /** The events have stopped for `quietMs`, so a change needs no second snapshot. */
  function compareAfterEvents(): void {
    if (takeSnapshot(folders) === savedSnapshot) schedulePoll();
    else acceptSave();
  }

  function acceptSave(): void {
    // The change may have added an import, or replaced a folder.
    folders = listFolders();
    savedSnapshot = takeSnapshot(folders);
    closeWatchers();
    watchers = openWatchers();

    schedulePoll();
    onSave();
  }

  function openWatcher(folder: string): FSWatcher {
    const watcher = watch(folder, (_event, name) => {
      // Some platforms don't say which file has changed.
      const mayBeSave = name === null || (isSourceName(name) && !isOurOutput(join(folder, name)));
      if (mayBeSave) schedule(compareAfterEvents, quietMs);
    });
    return watcher.on('error', schedulePoll);
  }

  /** A folder that is missing gets no watcher, and is left to the polling. */
  function openWatchers(): (FSWatcher | undefined)[] {
    return folders.map((folder) => tryOrUndefined(() => openWatcher(folder)));
  }

  function closeWatchers(): void {
    for (const watcher of watchers) watcher?.close();
  }

  schedulePoll();
  return () => {
    clearTimeout(timer);
    closeWatchers();
  };
}

/** This never enters a subfolder, so node_modules or .venv costs nothing. */
function takeSnapshot(folders: readonly string[]): string {
  const readStamps = (folder: string) =>
    tryOrUndefined(() => readdirSync(folder))
      ?.filter(isSourceName)
      .toSorted()
      .map((name) => readFileStamp(join(folder, name)))
      .filter((stamp) => stamp !== undefined);
  return JSON.stringify(folders.map(readStamps));
}

/**
 * Returns a string that changes whenever the file is saved, or undefined if the file is missing or
 * holds our output.
 */
export function readFileStamp(file: string): string | undefined {
  const stats = tryOrUndefined(() => statSync(file));
  if (!stats?.isFile() || isOurOutput(file)) return undefined;
  return [file, stats.size, stats.mtimeMs, stats.ctimeMs].join();
}

/**
 * Matches what a compiler makes of a program, and what the program itself or `tee` may write during
 * each check. That includes every .txt file except CMakeLists.txt.
 */
const byproductPattern = /\.(class|exe|o|pyc|log|out|err|jsonl)$|(?<!^CMakeLists)\.txt$/;

/** A program may be in any language, so any visible file with an extension can be its source. */
function isSourceName(name: string): boolean {
  return /^[^.].*\.\w+$/.test(name) && !byproductPattern.test(name);
}

/** True if our standard output or standard error is redirected to this file. */
function isOurOutput(file: string): boolean | undefined {
  return tryOrUndefined(() => {
    const { dev, ino } = statSync(file, { bigint: true });
    return [process.stdout, process.stderr]
      .map(({ fd }) => fstatSync(fd, { bigint: true }))
      .some((output) => output.isFile() && output.dev === dev && output.ino === ino);
  });
}

/** A file or a folder may vanish at any moment. That is a change like any other, and no error. */
export function tryOrUndefined<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
