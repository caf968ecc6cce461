// Writes a reader's position in a figure (an interactive run in a lesson) as an address, and reads
// it again: for a link, and for the state that a reload returns to. ../run/address.ts encodes the
// run and its step. This file adds the question: `question=open`, or one step later,
// `question=answered`, with the reader's choice in `answer` unless they only revealed the answer.

import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { RunPosition } from '../run/address.ts';
import { formatRunAddress, hasAddress, parseRunAddress } from '../run/address.ts';
import { playLiveRun } from '../run/live-run.ts';
import type { FigurePosition } from './position.ts';
import { positionAfterAnswer } from './position.ts';

/** Undo goes back this far after a reload. Each address repeats all the moves before it. */
const maxSavedPositions = 50;

export function formatFigureAddress(position: FigurePosition, namesChapter = false): string {
  const { asking, chosen } = position;
  const fields = new URLSearchParams(formatRunAddress(position, namesChapter));
  if (asking) fields.set('question', asking === 'asked' ? 'open' : 'answered');
  if (chosen !== undefined) fields.set('answer', chosen);
  return String(fields);
}

/** Adds the question that the address names, if the run has it at that position. */
export function withLinkedQuestion(position: RunPosition, address: string): FigurePosition {
  const fields = new URLSearchParams(address);
  const question = fields.get('question');
  if (question === null) return position;

  const { live, step } = position;
  const { trace, choices } = playLiveRun(live);
  if (question === 'open' && trace.steps[step]?.question) return { ...position, asking: 'asked' };
  if (question !== 'answered' || !trace.steps[step - 1]?.question) return position;

  const chosen = choices.get(step)?.find((choice) => choice === fields.get('answer'));
  return { ...position, ...positionAfterAnswer({ live, step: step - 1 }, chosen) };
}

/** Leaves out the runs that have no address, such as one from a file. */
export const formatSavedPositions = (positions: readonly FigurePosition[]): string[] =>
  positions
    .filter(({ live }) => hasAddress(live))
    .slice(-maxSavedPositions)
    .map((position) => formatFigureAddress(position, /* namesChapter */ true));

/** `chapters` are those whose runs the figure can show. */
export function parseSavedPositions(
  addresses: readonly string[],
  chapters: readonly Chapter[],
): FigurePosition[] {
  return addresses.flatMap((address) => {
    const chapterName = new URLSearchParams(address).get('from');
    const position = chapters
      .filter(({ name }) => name === chapterName)
      .map((chapter) => parseRunAddress(address, chapter))
      .find((each) => each !== undefined);
    return position ? [withLinkedQuestion(position, address)] : [];
  });
}
