// Adds what every page of the website has: the search, and how far the reader has come.

import { render } from 'preact';
import { isEmbedded } from './lecture/embed.ts';
import { OfflineChoice } from './offline-choice.tsx';
import { PageSearch } from './site-search/page-search.tsx';
import { showPassage } from './site-search/passage.ts';
import { readFewestMoves, savePageToContinue, readPageToContinue } from './platform/progress.ts';
import { installScrollAnchoring } from './platform/scroll-anchor.ts';
import { readSolvedChapters } from './platform/solved.ts';
import { isWebsiteStored, readStorage } from './platform/storage.ts';
import { explainMissingWorkshop } from './platform/from-disk.tsx';

const search = document.querySelector<HTMLElement>('#search');
if (search) render(<PageSearch />, search);
const column = document.querySelector('.column main');
if (column) installScrollAnchoring(column);
const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
showPassage(column !== null && !isEmbedded() && arrival?.type === 'navigate');
addEventListener('hashchange', () => showPassage(false));
explainMissingWorkshop();

const lessons = [...document.querySelectorAll<HTMLAnchorElement>('#chapters a[data-chapter]')].map(
  (link) => {
    const { chapter = '' } = link.dataset;
    return {
      link,
      chapter,
      page: `chapters/${chapter}/index.html`,
      title: link.textContent.replace(/^(\d+) /, 'Chapter $1: '),
    };
  },
);
for (const { link, chapter, page, title } of lessons) {
  if (readSolvedChapters().includes(chapter)) link.append(' ✓ solved');
  if (location.pathname.includes(`/chapters/${chapter}/`) && !isEmbedded()) {
    savePageToContinue(page, title);
  }
}

for (const link of document.querySelectorAll<HTMLElement>('a[data-challenge]')) {
  const best = readFewestMoves(link.dataset.challenge ?? '');
  if (best === undefined) continue;
  link.classList.add('won');
  link
    .querySelector('small')
    ?.append(best <= Number(link.dataset.par) ? ` · ★ won in ${best}` : ` · ✓ won in ${best}`);
}

const start = document.querySelector<HTMLAnchorElement>('#continue');
// Earlier versions stored only the name of the chapter.
const last = readPageToContinue() ?? lessons.find(({ chapter }) => chapter === readStorage('last'));
if (start && last) {
  const place = lessons.findIndex(({ page }) => page === last.page);
  const unsolved = lessons
    .slice(place)
    .find(({ chapter }) => !readSolvedChapters().includes(chapter));
  const { page, title } = (place >= 0 && unsolved) || last;
  start.href = `./${page}`;
  start.textContent = `Continue: ${title}`;
}

const offline = document.querySelector('#offline');
if (offline && !isEmbedded()) {
  void isWebsiteStored().then((isStored) => {
    if (isStored !== undefined) render(<OfflineChoice isStored={isStored} />, offline);
  });
}
