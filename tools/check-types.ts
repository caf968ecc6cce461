// Type-checks our code once for each runtime. A file that several runtimes load is checked for each
// of them, so it can use only the syntax and the built-ins that they all have.
// The error "Cannot find global type 'Disposable'" names no file: it means that such a file has a
// `using` declaration, which only Node.js may run.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { packageRoot } from '../lib/files/root.ts';

export const projects = {
  node: 'tsconfig.json',
  browser: 'apps/website/browser/tsconfig.json',
  sandbox: 'lib/grader/sandbox/tsconfig.guest.json',
  exercises: 'chapters/tsconfig.exercises.json',
};

/** The arguments for Node.js that check the project of this tsconfig. */
export const buildTypeCheckArgs = (project: string): string[] => [
  join(packageRoot, 'node_modules/typescript-native/bin/tsc'),
  '--project',
  project,
  // Node.js strips types without looking at other files, so `type` must mark each import and export
  // of a type. In a tsconfig, this option would make tsx demand that of a reader's edits, too.
  '--verbatimModuleSyntax',
  // The projects are checked in parallel, and more threads for each would repeat work.
  '--singleThreaded',
];

async function checkTypes(project: string): Promise<void> {
  const args = buildTypeCheckArgs(project);
  const compiler = spawn(process.execPath, args, { cwd: packageRoot, stdio: 'inherit' });
  await once(compiler, 'close');
  if (compiler.exitCode === 0) return;

  console.error(`The type check failed with ${project}.`);
  process.exitCode = 1;
}

if (import.meta.main) void Promise.all(Object.values(projects).map(checkTypes));
