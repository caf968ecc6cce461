// Changes the environment of the test's own process, until the test ends.

import { execFileSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { Test } from 'tape';
import { createFolderWith } from './handed-in.ts';

/** Tape runs the latest teardown last, so only a test's first change may register one. */
const restoringTests = new WeakSet<Test>();

export function setVariables(t: Test, variables: Record<string, string>): void {
  if (!restoringTests.has(t)) {
    restoringTests.add(t);
    const before = { ...process.env };
    t.teardown(() => {
      for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
      Object.assign(process.env, before);
    });
  }
  Object.assign(process.env, variables);
}

/** Returns a folder with these shell scripts, by name, which stand in for real tools. */
export function createTools(scripts: Record<string, string>): string {
  const files = Object.entries(scripts).map(([name, code]) => [name, `#!/bin/sh\n${code}\n`]);
  const folder = createFolderWith(Object.fromEntries(files));
  for (const name of Object.keys(scripts)) chmodSync(join(folder, name), 0o755);
  return folder;
}

/** Puts these shell scripts first on the PATH. */
export function installTools(t: Test, scripts: Record<string, string>): void {
  setVariables(t, { PATH: createTools(scripts) + delimiter + process.env.PATH });
}

let pythonFolder: string | undefined;

/**
 * Makes `python3` the interpreter itself. A grading starts many processes, and a wrapper such as
 * pyenv's takes several times as long to start as Python.
 */
export function bypassPythonWrapper(t: Test): void {
  const args = ['-c', 'import sys; print(sys.executable)'];
  pythonFolder ??= dirname(execFileSync('python3', args, { encoding: 'utf8' }));
  setVariables(t, { PATH: pythonFolder + delimiter + process.env.PATH });
}
