// Takes over a terminal: reads keys, draws screens, and gives the terminal back however the process ends.

import type { Key } from 'node:readline';
import { emitKeypressEvents } from 'node:readline';
import { stripStyles } from './text.ts';

const escape = '\u001b[';
/** Switches to the other screen, hides the cursor, and has the terminal mark pasted text. */
const enter = `${escape}?1049h${escape}?25l${escape}?2004h`;
const leave = `${escape}?2004l${escape}?25h${escape}?1049l`;
/** Between these, a terminal that knows them waits until the drawing is complete. */
const begin = `${escape}?2026h`;
const end = `${escape}?2026l`;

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

/** `linesFor` returns a line for every row. The end of the input arrives as the key `ctrl-d`. Pasted text does not count as keys. */
export function openFullScreen(
  linesFor: (size: TerminalSize) => readonly string[],
  onKey: (name: string) => void,
  onPaste?: (text: string) => void,
): FullScreen {
  const { stdin: input, stdout: output } = process;
  const hasColors = output.hasColors();
  const draw = (clear = '') => {
    // Some terminals do not know their size, and say 0.
    const drawn = linesFor({ columns: output.columns || 80, rows: output.rows || 24 }).map(
      (each, index) => `${escape}${index + 1};1H${escape}2K${hasColors ? each : stripStyles(each)}`,
    );
    output.write(begin + clear + drawn.join('') + end);
  };
  const drawAfresh = () => draw(`${escape}2J`);
  let pasted: string | undefined;
  const onKeypress = (text: string | undefined, key: Key) => {
    const name = nameOf(text, key);
    if (name === 'paste-start') pasted = '';
    else if (name === 'paste-end') {
      onPaste?.(pasted ?? '');
      pasted = undefined;
    } else if (pasted !== undefined && name !== 'ctrl-c') pasted += name.length === 1 ? name : '';
    else if (name === 'ctrl-z' && process.platform !== 'win32') suspend();
    else onKey(name);
  };
  // In raw mode, the terminal sends no signal for Ctrl-Z.
  const suspend = () => {
    output.write(leave);
    input.setRawMode(false);
    // The shell waits for the whole process group, which may include npm. This call returns after `fg`.
    process.kill(0, 'SIGTSTP');
    input.setRawMode(true);
    output.write(enter);
    drawAfresh();
    // If the window was resized meanwhile, only the shell has heard of it.
    process.kill(process.pid, 'SIGWINCH');
  };
  const onEnd = () => onKey('ctrl-d');
  const close = () => {
    process.off('exit', close).off('uncaughtExceptionMonitor', close);
    for (const [signal, stop] of ends) process.off(signal, stop);
    input.setRawMode(false).off('keypress', onKeypress).off('end', onEnd).pause();
    output.off('resize', drawAfresh).write(leave);
  };
  // An error that is printed before the screen closes would vanish with it.
  process.once('exit', close).once('uncaughtExceptionMonitor', close);
  for (const [signal, stop] of ends) process.once(signal, stop);
  emitKeypressEvents(input);
  input.setRawMode(true).on('keypress', onKeypress).once('end', onEnd).resume();
  output.on('resize', drawAfresh).write(enter);
  drawAfresh();
  return { draw, close };
}

/** The signals that end a process, each with its usual exit code. */
const ends = (
  [
    ['SIGHUP', 129],
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const
).map(([signal, code]) => [signal, () => process.exit(code)] as const);

/** A printable key by its character, any other by its name: `n`, `S`, `right`, `ctrl-c`. */
function nameOf(text: string | undefined, { name = '', ctrl }: Key): string {
  if (ctrl) return `ctrl-${name}`;
  // An Enter that was typed before the screen had opened arrives as a line feed.
  if (name === 'enter') return 'return';
  return text !== undefined && /^[^\p{Cc}]$/u.test(text) ? text : name;
}
