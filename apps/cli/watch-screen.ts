// What `watch` shows during one check. A terminal is drawn anew each time, and anything else gets each piece of news once, in order.

import type { Grading } from '../grader/grade.ts';
import type { FirstLook } from '../../lib/grader/first-look.ts';
import { oneLine } from '../../lib/grader/report/clean.ts';
import { barred } from '../../lib/grader/report/text.ts';
import { plainText, styled } from '../../lib/terminal/text.ts';

/** Also clears what has scrolled off, so that no old verdict is left. */
const clear = '\x1b[2J\x1b[3J\x1b[H';

interface Output {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

export interface Screen {
  /** Connects a grading to the screen. */
  readonly following: Pick<Grading, 'signal' | 'onFirstLook' | 'onTypes'>;
  /** Adds to the final answer, and takes the place of a first look. */
  add(text: string): void;
  /** Adds the rest of the final answer. */
  end(text: string): void;
}

const print = (text: string) => void process.stdout.write(text);

/** For `--once`: only the final answer. */
export const plainScreen: Screen = { following: {}, add: print, end: print };

/** Says at once that it is checking. Once it is cancelled, it says nothing more. */
export function stagedScreen(
  name: string,
  signal: AbortSignal,
  output: Output = process.stdout,
): Screen {
  const parts = { heading: `Checking ${oneLine(name)}…\n`, final: '', types: '', look: '' };
  const show = (news: string) => {
    if (signal.aborted) return;
    const { heading, final, types, look } = parts;
    // The failure may fill a small screen, so it comes last.
    output.write(output.isTTY ? clear + heading + final + types + look : news);
  };
  const paragraph = (lines: readonly string[]) =>
    ['', ...lines, ''].map((line) => (output.isTTY ? line : plainText(line))).join('\n');
  show(parts.heading);
  return {
    following: {
      signal,
      onFirstLook: (look) => show((parts.look = paragraph(sayFirstLook(look)))),
      onTypes(notes) {
        if (notes.length > 0) show((parts.types = paragraph(notes.flatMap(barred))));
      },
    },
    add(text) {
      parts.final += text;
      parts.look = '';
      show(text);
    },
    end(text) {
      Object.assign(parts, { heading: '', final: parts.final + text, types: '', look: '' });
      show(`\n${text}\n`);
    },
  };
}

function sayFirstLook({ failure }: FirstLook): string[] {
  if (!failure) return ['Nothing wrong so far, in the shortest runs. Checking the rest…'];
  return [
    styled('bad', '✗ A first failure'),
    ...barred(`${failure.verdict}\n${failure.details}`),
    '',
    'Checking the rest…',
  ];
}
