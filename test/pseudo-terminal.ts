// Runs a command in a real pseudo-terminal.

import { setTimeout } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { spawn } from '@lydell/node-pty';
import type test from 'tape';

/** Other screen on and cursor off, and the other way round. */
export const takeOverScreen = '\u001b[?1049h\u001b[?25l';
export const restoreScreen = '\u001b[?25h\u001b[?1049l';

/** Only so that a broken program fails the test instead of hanging it. */
const patience = 120_000;

/** Runs a command in a terminal, and then shows its exit code and whether the terminal reads lines again. */
export function runInPseudoTerminal(t: test.Test, command: string, more = {}) {
  const script =
    `unset CI NO_COLOR FORCE_COLOR NODE_DISABLE_COLORS; ${command}; echo "code $?"; ` +
    `stty -a | tr " ;" "\\n" | grep -x -e icanon -e -icanon; read wait`;
  const terminal = spawn('/bin/sh', ['-c', script], {
    name: 'xterm-256color',
    env: { ...process.env, ...more },
  });
  t.teardown(() => terminal.kill('SIGKILL'));
  let sent = '';
  terminal.onData((data) => (sent += data));
  return {
    terminal,
    sent: () => sent,
    /** Forgets what was sent so far, so that `shows` waits for something new. */
    forget: () => void (sent = ''),
    /** Waits until the terminal was sent this text. It gives up when the command ends, or `isOver` holds for what was sent. */
    async shows(text: RegExp, isOver?: (sent: string) => boolean): Promise<void> {
      const limit = Date.now() + patience;
      while (!text.test(stripVTControlCharacters(sent))) {
        if (isOver?.(sent) || sent.endsWith('icanon\r\n') || Date.now() > limit)
          throw new Error(`waited in vain for ${text}:\n${sent}`);
        await setTimeout(20);
      }
    },
  };
}

// There is no /bin/sh and no stty on Windows.
export const skip = process.platform === 'win32';
