// Runs a command in a process that has run others, because loading and warming up take longer than most commands do.

import { execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { killProcessTree } from '../../../lib/grader/sandbox/command.ts';
import { v8Flags } from '../../../tools/test-processes.ts';

/** A process for each environment, because threads keep the one that they started with. */
const folders = new Map<string, string>();

/** Returns a folder with the process's output, and with two named pipes, on which a test can wait without `await`. */
function start(env: NodeJS.ProcessEnv): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-warm-'));
  const pipes = ['requests', 'replies'].map((name) => join(folder, name));
  execFileSync('mkfifo', pipes);
  const output = ['stdout', 'stderr'].map((name) => openSync(join(folder, name), 'a'));
  // If a command ends the whole process, the shell replies in its place.
  const script = `"$0" ${v8Flags.join(' ')} "$1" "$2" "$3"; echo "{ \\"status\\": $?, \\"hasEnded\\": true }" > "$3"`;
  const program = [process.execPath, join(__dirname, 'warm-process.js'), ...pipes];
  const child = spawn('sh', ['-c', script, ...program], {
    env,
    stdio: ['ignore', ...output],
    detached: true,
  });
  output.forEach((file) => closeSync(file));
  child.unref();
  // Tape's own listener calls process.exit, so one that comes after it would never run.
  process.prependOnceListener('exit', () => {
    if (child.exitCode === null) killProcessTree(child.pid);
    rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}

export function runWarm(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv) {
  const key = JSON.stringify(env);
  const folder = folders.get(key) ?? start(env);
  folders.set(key, folder);
  writeFileSync(join(folder, 'requests'), JSON.stringify({ cwd, args }));
  const { status, hasEnded } = JSON.parse(readFileSync(join(folder, 'replies'), 'utf8'));
  if (hasEnded) folders.delete(key);
  const [stdout, stderr] = ['stdout', 'stderr'].map((name) => {
    const text = readFileSync(join(folder, name), 'utf8');
    writeFileSync(join(folder, name), '');
    return text;
  });
  return { status, stdout, stderr };
}
