// A "wrapped" node hides its state in an object. As docs/protocol.md suggests, it keeps its history
// of events in the field `$private`, and replays that in every step. This is slow and makes large
// states, but it must stay within the limits of a whole grading.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { gradeWithThreads } from '../apps/cli/solutions.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { wrappedPython, wrappedTypeScript } from './wrapped.ts';

test('a wrapped class in Python gets full marks for Figure 2', async (t) => {
  const { folder, command } = wrappedPython();
  const flags = ['--exec', command, '--features', 'figure-2', '--runs', createEmptyFolder(t)];

  const { text } = await gradeWithThreads(folder, ...flags);

  t.match(text, /120 of 120 points/);
});

test('a wrapped class in TypeScript gets full marks for Figure 2 in the sandbox', async (t) => {
  const file = join(createEmptyFolder(t), 'raft.ts');
  writeFileSync(file, wrappedTypeScript());
  const flags = ['--features', 'figure-2', '--runs', createEmptyFolder(t)];

  const { text } = await gradeWithThreads(file, ...flags);

  t.match(text, /120 of 120 points/);
});
