// Starts the notebook in a page: each still picture of a run becomes a live run. In a worker, it searches.

import { render } from 'preact';
import { chapters } from '../../../chapters/chapters.ts';
import type { Finding } from '../../../lib/search/missing-part.ts';
import { Game } from './challenges/game.tsx';
import { markWaysBack, showWayBack } from './challenges/way-back.ts';
import { startFigures } from './figure/start.tsx';
import { isEmbedded, showWholePage } from './lecture/embed.ts';
import { Playground } from './playground/playground.tsx';
import { answerSearch } from './violation-search.ts';
import { startWhatBreaks } from './what-breaks.tsx';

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
function startGames(): void {
  const [box, playground] = ['#challenge', '#playground'].map((id) =>
    document.querySelector<HTMLElement>(id),
  );
  if (playground) render(<Playground />, playground);
  const all = chapters.flatMap((chapter) =>
    (chapter.challenges ?? []).map((challenge) => ({ chapter, challenge })),
  );
  const place = all.findIndex(({ challenge }) => challenge.name === box?.dataset.name);
  const found = all[place];
  if (box && found)
    render(<Game {...found} next={all[place + 1]?.challenge} isFirst={place === 0} />, box);
}

/** A lesson contains what is known to break without its rules. True if the address leads to one of those runs. */
function startFindings(address: string): boolean {
  const data = document.querySelector<HTMLElement>('#what-breaks');
  const chapter = chapters.find(({ name }) => name === data?.dataset.chapter);
  const { root = '' } = document.querySelector<HTMLElement>('#search')?.dataset ?? {};
  if (!data || !chapter) return false;
  return startWhatBreaks(chapter, JSON.parse(data.textContent) as Finding[], root, address);
}

async function startPage(): Promise<void> {
  const { currentScript } = document;
  const script = currentScript instanceof HTMLScriptElement ? currentScript.src : '';
  const address = location.hash.slice(1);
  startGames();
  const isOpen = startFindings(address);
  openDroppedFiles();
  markWaysBack();
  if (!isOpen || !isEmbedded()) await startFigures(isOpen ? '' : address, script);
  if (!document.querySelector('.full-size')) showWholePage();
  showWayBack();
}

if (typeof document === 'undefined') answerSearch(chapters);
else {
  void startPage();
  // A shared moment of a run on the page that is open.
  addEventListener(
    'hashchange',
    () => /^#(run|moves|chapter)=/.test(location.hash) && location.reload(),
  );
}
