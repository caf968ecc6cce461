// The figures of the lessons, as their pages set them up.

import { parseFigureMarker } from '../../../../../apps/website/browser/figure/marker.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { invitationsIn } from '../../../../../chapters/teaching/invitations.ts';
import { lessonFile } from '../../../../../lib/chapter/files.ts';
import { logOf } from '../../../../../lib/node/log.ts';
import { readPackageFile } from '../../../../../lib/root.ts';

export const figuresOf = (lesson: string) =>
  Promise.all(
    [...readPackageFile(lessonFile(lesson)).matchAll(/^<!-- picture: (.+) -->$/gm)].map(
      async ([, argument]) => {
        const marker = parseFigureMarker(argument);
        const [run, folder = lesson] = marker.run.split('/').reverse();
        const chapter = chapters.find(({ name }) => name === folder);
        const live = createLiveRun(
          chapter,
          chapter.scenarios.find(({ name }) => name === run),
        );
        const original = { live, step: playLiveRun(live).points[0].step };
        const { invitations, switches } = await invitationsIn(folder);
        return {
          name: `${folder}/${run}`,
          marker: { ...marker, rule: switches[run] },
          original,
          invitation: invitations[run],
        };
      },
    ),
  );

export const allFigures = async () =>
  (await Promise.all([...chapters.map(({ name }) => name), 'overview'].map(figuresOf))).flat();

/** A reader gives up on an experiment or a switch that takes more moves and presses of Next. */
export const maxPresses = 6;

/** What these words tell a reader to click right now. */
export function clickIn(words: string) {
  const [, node, label] = /^Click (\w).* choose “(.+?)\.”/.exec(words) ?? [];
  return node && { node, label };
}

/** Whether a leader has just committed up to an entry from an earlier term, which is the bug of chapters 4 and 5. */
export function commitsOldEntry({ lastStep: happened, before, world }) {
  const [was, is] = [before, world].map(({ states }) => states[happened?.node]);
  if (is?.role !== 'leader' || !(is.commitIndex > was.commitIndex)) return false;
  return logOf(is).termAt(is.commitIndex) < is.currentTerm;
}
