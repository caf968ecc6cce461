// Runs a command in a real pseudo-terminal, so that a test can press keys and wait for output.

import { setTimeout } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { spawn } from '@lydell/node-pty';
import type test from 'tape';

/** Switches to the terminal's alternate screen, and hides the cursor. */
export const takeOverScreen = '\u001b[?1049h\u001b[?25l';
/** Shows the cursor, and switches back to the normal screen. */
export const restoreScreen = '\u001b[?25h\u001b[?1049l';

/** Only so that a broken program fails the test instead of hanging it. */
const timeoutMs = 120_000;

/**
 * Runs a shell command in a terminal. Afterward, the terminal shows the exit code, as in `code 0`,
 * and then `icanon` if it reads whole lines again, or `-icanon` if it was left in raw mode.
 */
export function runInPseudoTerminal(t: test.Test, command: string, extraEnv = {}) {
  const script = [
    'unset CI NO_COLOR FORCE_COLOR NODE_DISABLE_COLORS',
    command,
    'echo "code $?"',
    'stty -a | tr " ;" "\\n" | grep -x -e icanon -e -icanon',
    // Keep the terminal open until the test ends.
    'read wait',
  ].join('; ');
  const terminal = spawn('/bin/sh', ['-c', script], {
    name: 'xterm-256color',
    env: { ...process.env, ...extraEnv },
  });
  t.teardown(() => terminal.kill('SIGKILL'));

  let output = '';
  terminal.onData((data) => {
    output += data;
  });

  return {
    terminal,

    /** Returns the output so far, with its escape sequences. */
    sent: () => output,

    /** Forgets the output so far, so that `shows` waits for something new. */
    forget(): void {
      output = '';
    },

    /**
     * Waits until the output, without its escape sequences, matches. Throws if the command ends
     * first, or if `isOver` holds for the output.
     */
    async shows(pattern: RegExp, isOver?: (output: string) => boolean): Promise<void> {
      const deadline = Date.now() + timeoutMs;
      while (!pattern.test(stripVTControlCharacters(output))) {
        const hasEnded = output.endsWith('icanon\r\n');
        if (isOver?.(output) || hasEnded || Date.now() > deadline) {
          throw new Error(`waited in vain for ${pattern}:\n${output}`);
        }
        await setTimeout(20);
      }
    },
  };
}

/** Whether to skip tests that need a terminal. There is no /bin/sh and no stty on Windows. */
export const skip = process.platform === 'win32';
