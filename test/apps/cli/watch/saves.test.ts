// `checkEachSave` is how `watch` notices saves. It listens to events from the file system, and also
// polls, because events can be late or missing. Each save must start exactly one check. These tests
// use real files, but a fake clock and fake events.

import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import type { Test } from 'tape';
import test from 'tape';
import { listScriptInputFolders } from '../../../../apps/cli/watch/inputs.ts';
import { checkEachSave } from '../../../../apps/cli/watch/saves.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { mockFs } from '../../../mock-fs.ts';

/**
 * Starts `checkEachSave` for a script in a new folder, and lets it run its first check. `fs.watch`
 * is replaced by watchers that send no events of their own.
 */
function startWatching(t: Test, script = 'raft.py') {
  const folder = createFolderWith({ 'raft.py': 'first' });
  const watchers: EventEmitter[] = [];
  const stop = new AbortController();
  t.teardown(() => {
    stop.abort();
    mock.reset();
  });
  // The fake clock comes after `mockFs`, and goes before it, or it would leak into our imports.
  mockFs(t, 'watch', (_: string, onChange: () => void) => {
    const watcher = Object.assign(new EventEmitter(), { close() {} });
    watcher.on('change', onChange);
    watchers.push(watcher);
    return watcher;
  });
  mock.timers.enable({ apis: ['setTimeout'] });

  const listFolders = () =>
    listScriptInputFolders([join(folder, script)]).filter((each) => each.startsWith(folder));
  let checks = 0;
  void checkEachSave(listFolders, stop.signal, () => {
    checks++;
    return async () => undefined;
  });

  /** Advances the clock, and returns how many checks have begun since the previous call. */
  function waitAndCountChecks(waitMs = 1000) {
    for (let ms = 0; ms < waitMs; ms += 10) mock.timers.tick(10);
    const count = checks;
    checks = 0;
    return count;
  }
  // The first check, which needs no save, doesn't count.
  checks = 0;

  const write = (name: string, text: string) => fs.writeFileSync(join(folder, name), text);
  const sendChangeEvent = (name: string) => watchers.at(-1).emit('change', 'change', name);
  return { folder, watchers, waitAndCountChecks, write, sendChangeEvent };
}

test('polling finds a save without an event, and a late event starts no second check', (t) => {
  const { waitAndCountChecks, write, sendChangeEvent } = startWatching(t);

  write('raft.py', 'the second');
  const checksAfterSave = waitAndCountChecks();

  sendChangeEvent('raft.py');
  const checksAfterEvent = waitAndCountChecks();

  t.equal(checksAfterSave, 1);
  t.equal(checksAfterEvent, 0);
  t.end();
});

test('an event starts the check without waiting for a poll, and the poll starts no other', (t) => {
  const { waitAndCountChecks, write, sendChangeEvent } = startWatching(t);

  write('raft.py', 'the second');
  sendChangeEvent('raft.py');
  // An event is handled after 30 ms of quiet. A poll comes only every 250 ms.
  const checksBeforePoll = waitAndCountChecks(30);
  const checksAfterPoll = waitAndCountChecks();

  t.equal(checksBeforePoll, 1);
  t.equal(checksAfterPoll, 0);
  t.end();
});

test('after a watcher fails and its folder is replaced, a new watcher takes over', (t) => {
  const { folder, watchers, waitAndCountChecks, write } = startWatching(t);

  watchers.at(-1).emit('error', new Error('EPERM'));
  fs.rmSync(folder, { recursive: true });
  const checksAfterDeletion = waitAndCountChecks();
  const watcherCountBefore = watchers.length;

  fs.mkdirSync(folder);
  write('raft.py', 'restored');
  const checksAfterRestoring = waitAndCountChecks();

  t.equal(checksAfterDeletion, 1);
  t.equal(checksAfterRestoring, 1);
  t.equal(watchers.length, watcherCountBefore + 1);
  t.end();
});

test('a file in another folder is watched while it is imported, even before it exists', (t) => {
  const exercise = 'chapters/03-voting/exercise.ts';
  const { folder, waitAndCountChecks, write } = startWatching(t, exercise);
  const saves = [
    // Each of these files imports the next one, which doesn't exist yet. The imports use .js for
    // .ts, a folder for its index.ts, a cycle, and the package's name for the project's root.
    { name: exercise, text: "import '../helpers.js';", checks: 1 },
    {
      name: 'chapters/helpers.ts',
      text: "export * from '../Shared/Math'; import './03-voting/exercise';",
      checks: 1,
    },
    { name: 'Shared/Math/index.ts', text: "import 'raft-notebook/mine/half.ts';", checks: 1 },
    { name: 'mine/half.ts', text: '', checks: 1 },
    // The exercise drops its import, so the end of the chain is no longer watched.
    { name: exercise, text: '', checks: 1 },
    { name: 'mine/half.ts', text: '// Nobody imports this now.', checks: 0 },
  ];

  for (const { name, text, checks } of saves) {
    fs.mkdirSync(join(folder, name, '..'), { recursive: true });
    write(name, text);
    const actualChecks = waitAndCountChecks();

    t.equal(actualChecks, checks, name);
  }
  t.end();
});

test('a new file in a subfolder starts no check', (t) => {
  const { folder, waitAndCountChecks, write } = startWatching(t);

  // raft.dSYM is a folder whose name looks like that of a source file.
  for (const subfolder of ['node_modules', '.venv', 'raft.dSYM']) {
    fs.mkdirSync(join(folder, subfolder));
    write(join(subfolder, 'index.js'), '');
    const checks = waitAndCountChecks();

    t.equal(checks, 0, subfolder);
  }
  t.end();
});

test('a new log file starts no check', (t) => {
  const { waitAndCountChecks, write } = startWatching(t);

  write('raft.log', '');
  const checks = waitAndCountChecks();

  t.equal(checks, 0);
  t.end();
});
