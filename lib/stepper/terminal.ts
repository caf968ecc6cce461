// The stepper on a real terminal: reads keys, draws screens, and gives the terminal back however the process ends.

import type { Key } from 'node:readline';
import { emitKeypressEvents } from 'node:readline';
import { saveRun } from './save.ts';
import type { Session } from './session.ts';
import { pressIn, quits } from './session.ts';
import { sessionScreen } from './session-screen.ts';
import type { Stages } from './stage.ts';
import { plainText } from '../terminal/text.ts';

const escape = '\u001b[';
const enter = `${escape}?1049h${escape}?25l`;
const leave = `${escape}?25h${escape}?1049l`;
/** Between these, a terminal that knows them waits until the drawing is complete. */
const begin = `${escape}?2026h`;
const end = `${escape}?2026l`;

/** Steps through the stages until the reader quits, or the input ends. */
export function stepThrough(stages: Stages, first: Session): Promise<void> {
  const { stdin: input, stdout: output } = process;
  const hasColors = output.hasColors();
  let session = first;
  let maxScroll = 0;
  const draw = (clear = '') => {
    // Some terminals do not know their size, and say 0.
    const size = { columns: output.columns || 80, rows: output.rows || 24 };
    const screen = sessionScreen(session, stages.count, size);
    maxScroll = screen.maxScroll;
    const drawn = screen.lines.map(
      (each, index) => `${escape}${index + 1};1H${escape}2K${hasColors ? each : plainText(each)}`,
    );
    output.write(begin + clear + drawn.join('') + end);
  };
  const drawAfresh = () => draw(`${escape}2J`);
  const restore = () => {
    input.setRawMode(false);
    output.write(leave);
  };
  return new Promise((resolve) => {
    const onKey = (text: string | undefined, pressed: Key) => {
      const name = nameOf(text, pressed);
      if (quits(session, name)) return quit();
      session = pressIn(session, name, { ...stages, save: saveRun }, maxScroll);
      draw();
    };
    const quit = () => {
      restore();
      process.off('exit', restore);
      for (const [signal, stop] of ends) process.off(signal, stop);
      output.off('resize', drawAfresh);
      input.off('keypress', onKey).off('end', quit).pause();
      resolve();
    };
    // This happens after an uncaught error, too.
    process.once('exit', restore);
    for (const [signal, stop] of ends) process.once(signal, stop);
    output.on('resize', drawAfresh);
    emitKeypressEvents(input);
    input.setRawMode(true);
    input.on('keypress', onKey).once('end', quit).resume();
    output.write(enter);
    drawAfresh();
  });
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
  // An Enter that was typed before the stepper had started arrives as a line feed.
  if (name === 'enter') return 'return';
  return text !== undefined && /^[^\p{Cc}]$/u.test(text) ? text : name;
}
