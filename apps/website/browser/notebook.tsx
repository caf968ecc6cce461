// Starts the notebook in a page: each still picture of a run becomes a live run. In a worker, it searches.

import { render } from 'preact';
import { chapters } from '../../../chapters/chapters.ts';
import type { MissingPartResult } from '../../../lib/search/missing-part.ts';
import { addReturnAnchors, scrollToReturnAnchor } from './challenges/return-link.ts';
import { startFigures } from './figure/start.tsx';
import { isEmbedded, showWholePage } from './lecture/embed.ts';
import { loadChapterChallenges } from './run/load-scenarios.ts';
import { serveViolationSearch } from './run/violation-search.ts';
import { startWhatBreaks } from './figure/what-breaks.tsx';

/** A file that is dropped beside a run opens in the first one, instead of leaving the page. */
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

/** A challenge and the playground have a page of their own. */
async function startGames(): Promise<void> {
  const [box, playground] = ['#challenge', '#playground'].map((id) =>
    document.querySelector<HTMLElement>(id),
  );
  if (playground) {
    const { Playground } = await import('./playground/playground.tsx');
    render(<Playground />, playground);
  }
  const chapter = chapters.find(({ name }) => name === box?.dataset.chapter);
  if (!box || !chapter) return;
  const [{ ChallengeGame: Game }, all] = await Promise.all([
    import('./challenges/game.tsx'),
    loadChapterChallenges(chapter),
  ]);
  const { name, next, nextTitle = '' } = box.dataset;
  const challenge = all.find((each) => each.name === name);
  if (!challenge) return;
  const isFirst = chapter === chapters[0] && challenge === all[0];
  const following = next ? { name: next, title: nextTitle } : undefined;
  const whole = { ...chapter, challenges: all };
  render(<Game {...{ challenge, isFirst }} chapter={whole} next={following} />, box);
}

/** A lesson contains what is known to break without its rules. True if the address leads to one of those runs. */
function startFindings(address: string): boolean {
  const data = document.querySelector<HTMLElement>('#what-breaks');
  const chapter = chapters.find(({ name }) => name === data?.dataset.chapter);
  if (!data || !chapter) return false;
  return startWhatBreaks(chapter, JSON.parse(data.textContent) as MissingPartResult[], address);
}

async function startPage(): Promise<void> {
  const address = location.hash.slice(1);
  await startGames();
  const isOpen = startFindings(address);
  openDroppedFiles();
  addReturnAnchors();
  if (!isOpen || !isEmbedded()) await startFigures(isOpen ? '' : address);
  if (!document.querySelector('.full-size')) showWholePage();
  scrollToReturnAnchor();
}

if (typeof document === 'undefined') serveViolationSearch(chapters);
else {
  void startPage();
  // A shared moment of a run on the page that is open.
  addEventListener(
    'hashchange',
    () => /^#(run|moves|chapter)=/.test(location.hash) && location.reload(),
  );
}
