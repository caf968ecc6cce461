// Each save starts one check, whatever becomes of the folder and its events.

import { EventEmitter } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import type { Test } from 'tape';
import test from 'tape';
import { listScriptInputFolders } from '../../../../apps/cli/watch/inputs.ts';
import { checkEachSave } from '../../../../apps/cli/watch/saves.ts';
import { createFolderWith } from '../../grader/handed-in.ts';

/** The test has the clock, and the watchers send only what it emits. `checksAfter` counts the checks that a change starts. */
function watching(t: Test, script = 'raft.py') {
  const folder = createFolderWith({ 'raft.py': 'first' });
  const watchers: EventEmitter[] = [];
  mock.timers.enable({ apis: ['setTimeout'] });
  mock.method(fs, 'watch', (_: string, onChange: () => void) => {
    watchers.push(Object.assign(new EventEmitter().on('change', onChange), { close() {} }));
    return watchers.at(-1);
  });
  const stop = new AbortController();
  t.teardown(() => {
    stop.abort();
    mock.reset();
  });
  const list = () =>
    listScriptInputFolders([join(folder, script)]).filter((each) => each.startsWith(folder));
  let checks = 0;
  void checkEachSave(list, stop.signal, () => {
    checks++;
    return async () => undefined;
  });
  const checksAfter = (change: () => unknown, waitMs = 1000) => {
    checks = 0;
    change();
    for (let ms = 0; ms < waitMs; ms += 10) mock.timers.tick(10);
    return checks;
  };
  const write = (text: string, name = 'raft.py') => fs.writeFileSync(join(folder, name), text);
  const emit = (...event: [string, ...unknown[]]) => watchers.at(-1).emit(...event);
  return { folder, watchers, checksAfter, write, emit };
}

test('a save without an event is checked once, even if the event comes later', (t) => {
  const { checksAfter, write, emit } = watching(t);
  t.equal(
    checksAfter(() => write('the second')),
    1,
  );
  t.equal(
    checksAfter(() => emit('change', 'change', 'raft.py')),
    0,
  );
  t.end();
});

test('an event starts the check without waiting for a poll, and the poll starts no other', (t) => {
  const { checksAfter, write, emit } = watching(t);
  write('the second');
  t.equal(
    checksAfter(() => emit('change', 'change', 'raft.py'), 30),
    1,
  );
  t.equal(
    checksAfter(() => undefined),
    0,
  );
  t.end();
});

test('after a watcher fails and its folder is replaced, a new one takes over', (t) => {
  const { folder, watchers, checksAfter, write, emit } = watching(t);
  emit('error', new Error('EPERM'));
  t.equal(
    checksAfter(() => fs.rmSync(folder, { recursive: true })),
    1,
  );
  const before = watchers.length;
  fs.mkdirSync(folder);
  t.equal(
    checksAfter(() => write('restored')),
    1,
  );
  t.equal(watchers.length, before + 1);
  t.end();
});

test('a file in another folder counts as long as it is imported, even before it exists', (t) => {
  const exercise = 'chapters/03-voting/exercise.ts';
  const { folder, checksAfter, write } = watching(t, exercise);
  for (const [name, text, checks] of [
    [exercise, "import '../helpers.js';", 1],
    ['chapters/helpers.ts', "export * from '../Shared/Math'; import './03-voting/exercise';", 1],
    ['Shared/Math/index.ts', "import 'raft-notebook/mine/half.ts';", 1],
    ['mine/half.ts', '', 1],
    [exercise, '', 1],
    ['mine/half.ts', '// Nobody imports this now.', 0],
  ] as const) {
    fs.mkdirSync(join(folder, name, '..'), { recursive: true });
    t.equal(
      checksAfter(() => write(text, name)),
      checks,
      name,
    );
  }
  t.end();
});

test('logs and subfolders are no saves', (t) => {
  const { folder, checksAfter, write } = watching(t);
  for (const name of ['node_modules', '.venv', 'raft.dSYM']) {
    fs.mkdirSync(join(folder, name));
    t.equal(
      checksAfter(() => write('', join(name, 'index.js'))),
      0,
      name,
    );
  }
  t.equal(
    checksAfter(() => write('', 'raft.log')),
    0,
  );
  t.end();
});
