// The main script of the website's lessons: it turns each still picture of a run into a "figure",
// which the reader can step through and change.
// Beside it, frame.tsx runs on every page, front.tsx, tour.tsx, and recording.tsx start their own
// pages, and offline.ts is a service worker. Read on in this order:
//
// - run/live-run.ts is the model: a scripted run plus the reader's moves.
// - stage/cluster-view.tsx draws the cluster, and figure/live.tsx builds a figure around it.
// - challenges/, playground/, tour/, and workshop/ each hold one feature.
// - platform/ wraps the browser's storage, history, scrolling, and files.

import { render } from 'preact';
import { chapters } from '../../../chapters/chapters.ts';
import type { MissingPartResult } from '../../../lib/search/missing-part.ts';
import { addReturnAnchors, scrollToReturnAnchor } from './challenges/return-link.ts';
import { startFigures } from './figure/start.tsx';
import { isEmbedded, showWholePage } from './lecture/embed.ts';
import { LoadFailureNotice } from './platform/load-failure-notice.tsx';
import { LoadFailure, loadOnDemand } from './platform/on-demand.ts';
import type { ReaderState } from './platform/reader-state.ts';
import { openReaderState } from './platform/reader-state.ts';
import { loadChapterChallenges } from './run/load-scenarios.ts';
import { startWhatBreaks } from './figure/what-breaks.tsx';

/** A file that is dropped beside a figure opens in the first figure, and not as a new page. */
function openDroppedFiles(): void {
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => {
    if (event.defaultPrevented) return;
    event.preventDefault();
    const run = document.querySelector('.live');
    run?.dispatchEvent(new DragEvent('drop', { dataTransfer: event.dataTransfer }));
    run?.scrollIntoView();
  });
}

async function startPlayground(box: HTMLElement): Promise<void> {
  const { Playground } = await loadOnDemand(import('./playground/playground.tsx'));
  render(<Playground state={openReaderState('chapter')} />, box);
}

/** A challenge is a puzzle in which the reader plays the network. Each has its own page. */
async function startChallenge(): Promise<void> {
  const box = document.querySelector<HTMLElement>('#challenge');
  const chapter = chapters.find(({ name }) => name === box?.dataset.chapter);
  if (!box || !chapter) return;

  const [{ ChallengeGame }, challenges] = await Promise.all([
    loadOnDemand(import('./challenges/game.tsx')),
    loadChapterChallenges(chapter),
  ]);
  const { name, next, nextTitle = '' } = box.dataset;
  const challenge = challenges.find((each) => each.name === name);
  if (!challenge) return;

  const isFirst = chapter === chapters[0] && challenge === challenges[0];
  const following = next ? { name: next, title: nextTitle } : undefined;
  const chapterWithChallenges = { ...chapter, challenges };
  render(
    <ChallengeGame
      {...{ challenge, isFirst }}
      state={openReaderState('moves')}
      chapter={chapterWithChallenges}
      next={following}
    />,
    box,
  );
}

/**
 * A lesson embeds, as JSON, the runs that break without its rules. Returns true if the address
 * leads to one of those runs.
 */
async function startBrokenRuns(state: ReaderState): Promise<boolean> {
  const data = document.querySelector<HTMLElement>('#what-breaks');
  const chapter = chapters.find(({ name }) => name === data?.dataset.chapter);
  if (!data || !chapter) return false;
  return startWhatBreaks(chapter, JSON.parse(data.textContent) as MissingPartResult[], state);
}

async function startPage(): Promise<void> {
  const state = openReaderState('run');
  const playground = document.querySelector<HTMLElement>('#playground');
  if (playground) await startPlayground(playground);
  await startChallenge();
  const linksToBrokenRun = await startBrokenRuns(state);
  openDroppedFiles();
  addReturnAnchors();

  if (!linksToBrokenRun) {
    await startFigures(state);
  } else if (!isEmbedded()) {
    // The broken run has used the address, so the other figures start without one. A page that is
    // embedded in another site shows only the linked run, and needs no other figures.
    await startFigures({ ...state, link: '' });
  }

  if (!document.querySelector('.full-size')) showWholePage();
  scrollToReturnAnchor();
}

/** The pictures of a lesson stay still if their runs can't be loaded, and the reader learns why. */
function reportLoadFailure(error: unknown): void {
  if (!(error instanceof LoadFailure)) throw error;

  const box = document.createElement('div');
  box.className = 'load-failure';
  document.querySelector('main')?.prepend(box);
  render(<LoadFailureNotice />, box);
  showWholePage();
}

startPage().catch(reportLoadFailure);
