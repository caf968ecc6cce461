// Takes over the terminal for a full-screen program. It reads keys, draws screens, and restores the
// terminal when the process exits, crashes, or is ended by a signal.

import type { Key } from 'node:readline';
import { emitKeypressEvents } from 'node:readline';
import { stripStyles } from './text.ts';

/** The Control Sequence Introducer, which starts each of the terminal commands below. */
const csi = '\u001b[';
/** Switches to the alternate screen, hides the cursor, and has the terminal mark pasted text. */
const enterFullScreen = `${csi}?1049h${csi}?25l${csi}?2004h`;
const leaveFullScreen = `${csi}?2004l${csi}?25h${csi}?1049l`;
/** A terminal that supports these two commands shows everything between them at once. */
const beginUpdate = `${csi}?2026h`;
const endUpdate = `${csi}?2026l`;
const clearScreen = `${csi}2J`;
const clearLine = `${csi}2K`;
const moveToRow = (row: number) => `${csi}${row};1H`;

/** Each handler exits with the conventional code, which is 128 plus the signal's number. */
const signalHandlers = [
  ['SIGHUP', () => process.exit(129)],
  ['SIGINT', () => process.exit(130)],
  ['SIGTERM', () => process.exit(143)],
] as const;

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

export interface FullScreen {
  draw(): void;
  close(): void;
}

export const hasTerminal = (): boolean =>
  process.stdin.isTTY && process.stdout.isTTY && process.env.TERM !== 'dumb';

/**
 * `render` must return a line for every row. The end of the input arrives as the key `ctrl-d`.
 * Pasted text goes to `onPaste`, and does not count as keys.
 */
export function openFullScreen(
  render: (size: TerminalSize) => readonly string[],
  onKey: (name: string) => void,
  onPaste?: (text: string) => void,
): FullScreen {
  const { stdin: input, stdout: output } = process;
  const hasColors = output.hasColors();
  /** The text of a paste that is still arriving. It is undefined outside a paste. */
  let pastedText: string | undefined;

  function draw(prefix = ''): void {
    // Some terminals do not know their size, and report 0.
    const lines = render({ columns: output.columns || 80, rows: output.rows || 24 });
    const rows = lines.map(
      (line, index) => moveToRow(index + 1) + clearLine + (hasColors ? line : stripStyles(line)),
    );
    output.write(beginUpdate + prefix + rows.join('') + endUpdate);
  }

  const clearAndDraw = () => draw(clearScreen);
  const onEnd = () => onKey('ctrl-d');

  function onKeypress(text: string | undefined, key: Key): void {
    const name = keyNameOf(text, key);
    if (name === 'paste-start') {
      pastedText = '';
    } else if (name === 'paste-end') {
      onPaste?.(pastedText ?? '');
      pastedText = undefined;
    } else if (name === 'ctrl-c') {
      // Ctrl-C has to work even in a paste that never ends.
      onKey(name);
    } else if (pastedText !== undefined) {
      // A paste arrives key by key. Keep its characters, and drop named keys such as `return`.
      if (name.length === 1) pastedText += name;
    } else if (name === 'ctrl-z' && process.platform !== 'win32') {
      suspend();
    } else {
      onKey(name);
    }
  }

  /** In raw mode, the terminal sends no signal for Ctrl-Z, so we have to stop ourselves. */
  function suspend(): void {
    output.write(leaveFullScreen);
    input.setRawMode(false);

    // The shell waits for the whole process group, which may include npm, so the signal goes to the
    // group. This call returns when the user resumes the program with `fg`.
    const ownProcessGroup = 0;
    process.kill(ownProcessGroup, 'SIGTSTP');

    input.setRawMode(true);
    output.write(enterFullScreen);
    clearAndDraw();
    // If the window was resized meanwhile, only the shell has heard of it, so send the signal now.
    process.kill(process.pid, 'SIGWINCH');
  }

  function close(): void {
    process.off('exit', close).off('uncaughtExceptionMonitor', close);
    for (const [signal, handler] of signalHandlers) process.off(signal, handler);
    input.setRawMode(false).off('keypress', onKeypress).off('end', onEnd).pause();
    output.off('resize', clearAndDraw).write(leaveFullScreen);
  }

  // The screen must close before an uncaught error is printed, or the error would vanish with it.
  process.once('exit', close).once('uncaughtExceptionMonitor', close);
  for (const [signal, handler] of signalHandlers) process.once(signal, handler);

  emitKeypressEvents(input);
  input.setRawMode(true).on('keypress', onKeypress).once('end', onEnd).resume();
  output.on('resize', clearAndDraw).write(enterFullScreen);
  clearAndDraw();
  return { draw, close };
}

/** Returns the character of a printable key (`n`, `S`), or else a name (`right`, `ctrl-c`). */
function keyNameOf(text: string | undefined, { name = '', ctrl }: Key): string {
  if (ctrl) return `ctrl-${name}`;

  // An Enter that was typed before the screen had opened arrives as a line feed.
  if (name === 'enter') return 'return';

  const isPrintable = text !== undefined && /^[^\p{Cc}]$/u.test(text);
  return isPrintable ? text : name;
}
