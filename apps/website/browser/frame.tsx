// The script that every page of the website loads. It adds the search, keeps the keyboard's focus
// in interactive runs, marks the chapters and the challenges that the reader has finished, and
// offers to store the website for offline use.

import { render } from 'preact';
import { isEmbedded } from './lecture/embed.ts';
import { OfflineChoice } from './offline-choice.tsx';
import { PageSearch } from './site-search/page-search.tsx';
import { showPassage } from './site-search/passage.ts';
import { keepFocusInRuns } from './platform/keep-focus.ts';
import { readFewestMoves, savePageToContinue, readPageToContinue } from './platform/progress.ts';
import { installScrollAnchoring } from './platform/scroll-anchor.ts';
import type { ExerciseResult } from './platform/exercise-results.ts';
import { migrateSolvedNames, readExerciseResult } from './platform/exercise-results.ts';
import { isWebsiteStored, readStorage } from './platform/storage.ts';
import { explainMissingWorkshop } from './platform/from-disk.tsx';

interface Lesson {
  /** The chapter's folder, such as `03-voting`. */
  readonly chapter: string;
  /** The path from the website's root. */
  readonly page: string;
  readonly title: string;
}

migrateSolvedNames();
startSearchAndScrolling();
keepFocusInRuns();
explainMissingWorkshop();
const allLessons = listLessons();
rememberOpenLesson(allLessons);
showExerciseResults();
markWonChallenges();
updateContinueLink(allLessons);
offerOfflineCopy();

function startSearchAndScrolling(): void {
  const search = document.querySelector<HTMLElement>('#search');
  if (search) render(<PageSearch />, search);

  const column = document.querySelector('.column main');
  if (column) installScrollAnchoring(column);

  // `showPassage` scrolls to the passage that a search result names, and on arrival also to a plain
  // anchor. After a reload or Back, the browser restores the scroll position by itself.
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const hasJustArrived = column !== null && !isEmbedded() && arrival?.type === 'navigate';
  showPassage(hasJustArrived);
  // On a later change of the address, the browser scrolls to a plain anchor by itself.
  addEventListener('hashchange', () => showPassage(false));
}

function listLessons(): Lesson[] {
  const links = document.querySelectorAll<HTMLAnchorElement>('#chapters a[data-chapter]');
  return [...links].map((link) => {
    const chapter = link.dataset.chapter ?? '';
    // "3 Voting" becomes "Chapter 3: Voting".
    const title = link.textContent.replace(/^(\d+) /, 'Chapter $1: ');
    return { chapter, page: `chapters/${chapter}/index.html`, title };
  });
}

function rememberOpenLesson(lessons: readonly Lesson[]): void {
  for (const { chapter, page, title } of lessons) {
    if (location.pathname.includes(`/chapters/${chapter}/`) && !isEmbedded()) {
      savePageToContinue(page, title);
    }
  }
}

/** Marks the exercises in the list of lessons and on the front page's cards. */
function showExerciseResults(): void {
  for (const link of document.querySelectorAll<HTMLElement>('a[data-chapter]')) {
    const mark = link.appendChild(document.createElement('span'));
    mark.className = 'progress';
    const update = () => {
      const result = readExerciseResult(link.dataset.chapter ?? '');
      mark.textContent = result ? ` ${formatResult(result)}` : '';
      link.classList.toggle('won', result?.isSolved === true);
    };

    update();
    // The code may have changed in another tab, before the reader came back, or in this page.
    addEventListener('storage', update);
    addEventListener('pageshow', update);
    link.closest('[popover]')?.addEventListener('beforetoggle', update);
  }
}

function formatResult({ isSolved, milestones }: ExerciseResult): string {
  if (isSolved) return '✓ solved';
  if (milestones === 0) return '✎ started';
  return milestones === 1 ? '✎ 1 milestone reached' : `✎ ${milestones} milestones reached`;
}

function markWonChallenges(): void {
  for (const link of document.querySelectorAll<HTMLElement>('a[data-challenge]')) {
    const fewestMoves = readFewestMoves(link.dataset.challenge ?? '');
    if (fewestMoves === undefined) continue;

    // As in golf, par is the number of moves to match.
    const symbol = fewestMoves <= Number(link.dataset.par) ? '★' : '✓';
    link.classList.add('won');
    link.querySelector('small')?.append(` · ${symbol} won in ${fewestMoves}`);
  }
}

function updateContinueLink(lessons: readonly Lesson[]): void {
  const link = document.querySelector<HTMLAnchorElement>('#continue');
  // Earlier releases stored only the name of the chapter, under the key 'last'.
  const findLegacyLesson = () => lessons.find(({ chapter }) => chapter === readStorage('last'));
  const lastVisited = readPageToContinue() ?? findLegacyLesson();
  if (!link || !lastVisited) return;

  // If that page is a lesson, continue with the first unsolved lesson from there on.
  const position = lessons.findIndex(({ page }) => page === lastVisited.page);
  const lessonsAhead = position < 0 ? [] : lessons.slice(position);
  const unsolved = lessonsAhead.find(({ chapter }) => !readExerciseResult(chapter)?.isSolved);
  const { page, title } = unsolved ?? lastVisited;
  link.href = `./${page}`;
  link.textContent = `Continue: ${title}`;
}

function offerOfflineCopy(): void {
  const box = document.querySelector('#offline');
  if (!box || isEmbedded()) return;

  void isWebsiteStored().then((isStored) => {
    const isSupported = isStored !== undefined;
    if (isSupported) render(<OfflineChoice isStored={isStored} />, box);
  });
}
