// Sets up the figures (the interactive runs in the lessons) as their pages do, but without a
// browser. A figure may have an experiment (its `invitation`), or a switch that turns a rule off.

import { parseFigureMarker } from '../../../../../apps/website/browser/figure/marker.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { invitationsIn } from '../../../../../chapters/teaching/invitations.ts';
import { lessonFile } from '../../../../../lib/chapter/files.ts';
import { logOf } from '../../../../../lib/node/log.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';

/** In a lesson's Markdown, each figure begins with a line such as `<!-- picture: late-vote -->`. */
const markerLine = /^<!-- picture: (.+) -->$/gm;

async function createFigure(lesson: string, markerText: string) {
  const marker = parseFigureMarker(markerText);
  // A run of another chapter has that chapter in its name: `01-roles/two-leaders`.
  const [run, chapterName = lesson] = marker.run.split('/').reverse();
  const chapter = chapters.find(({ name }) => name === chapterName);
  const scenario = chapter.scenarios.find(({ name }) => name === run);

  // The figure opens at the run's first turning point, the first step with a caption.
  const live = createLiveRun(chapter, scenario);
  const original = { live, step: playLiveRun(live).points[0].step };

  const { invitations, switches } = await invitationsIn(chapterName);
  return {
    name: `${chapterName}/${run}`,
    marker: { ...marker, rule: switches[run] },
    original,
    invitation: invitations[run],
  };
}

/** A run is played once for each object that describes it, so all tests get the same objects. */
const figuresByLesson = new Map();

function createFigures(lesson: string) {
  const markers = [...readPackageFile(lessonFile(lesson)).matchAll(markerLine)];
  return Promise.all(markers.map(([, markerText]) => createFigure(lesson, markerText)));
}

/** The figures of a lesson such as `03-voting`, in the order of the page. */
export const figuresOf = (lesson: string) =>
  figuresByLesson.getOrInsertComputed(lesson, createFigures);

export async function allFigures() {
  const lessons = [...chapters.map(({ name }) => name), 'overview'];
  return (await Promise.all(lessons.map(figuresOf))).flat();
}

/** An experiment or a switch must show its result within this many moves and presses of Next. */
export const maxPresses = 6;

/**
 * Reads the click that a prompt asks for, if any. For `Click C and choose “Time out.”`, it returns
 * the node "C" and the label "Time out".
 */
export function clickIn(prompt: string) {
  const [, node, label] = /^Click (\w).* choose “(.+?)\.”/.exec(prompt) ?? [];
  return node && { node, label };
}

/**
 * Whether, in the step before this moment, a leader has committed up to an entry from an earlier
 * term. That is the bug of the rules in chapters 4 and 5.
 */
export function commitsOldEntry({ lastStep, before, world }) {
  const oldState = before.states[lastStep?.node];
  const state = world.states[lastStep?.node];
  const hasLeaderCommitted = state?.role === 'leader' && state.commitIndex > oldState.commitIndex;
  return hasLeaderCommitted && logOf(state).termAt(state.commitIndex) < state.currentTerm;
}
