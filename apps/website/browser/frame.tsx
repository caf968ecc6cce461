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
import {
  isExerciseSolved,
  migrateSolvedNames,
  readExerciseResult,
} from './platform/exercise-results.ts';
import { isWebsiteStored, onStorageChange, readStorage } from './platform/storage.ts';
import { siteUrl } from './platform/site-url.ts';
import type * as CheckSaved from './workshop/check-saved.ts';
import { explainMissingWorkshop, isFromDisk } from './platform/from-disk.tsx';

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
showProgress();
onStorageChange(showProgress);
// The editor on this page changes the storage without an event.
document.querySelector('#chapters')?.addEventListener('beforetoggle', showProgress);
onArrival();
window.addEventListener('pageshow', ({ persisted }) => {
  if (persisted) onArrival();
});
offerOfflineCopy();

/** Runs again when the reader goes back to a page that the browser has kept alive. */
function onArrival(): void {
  rememberOpenLesson(allLessons);
  // If the checker can't be loaded, the marks go on saying that the code is not checked.
  checkUncheckedCode().catch(() => undefined);
}

function showProgress(): void {
  showExerciseResults();
  markWonChallenges();
  updateContinueLink(allLessons);
}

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
    const exercise = link.dataset.chapter ?? '';
    const result = readExerciseResult(exercise);
    setMark(link, 'progress', result ? ` ${formatResult(result)}` : '');
    link.classList.toggle('won', isExerciseSolved(exercise));
  }
}

/** Puts the text at the end of `parent`, in place of an earlier mark. */
function setMark(parent: Element, className: string, text: string): void {
  const mark =
    parent.querySelector(`.${className}`) ??
    parent.appendChild(Object.assign(document.createElement('span'), { className }));
  mark.textContent = text;
}

/** The checker is a large download, so only the front page loads it, and only if it has work. */
async function checkUncheckedCode(): Promise<void> {
  const cards = [...document.querySelectorAll<HTMLElement>('.cards a[data-chapter]')];
  const results = cards.map(({ dataset }) => readExerciseResult(dataset.chapter ?? ''));
  if (!results.includes('unchecked') || isFromDisk()) return;

  const { href } = new URL(siteUrl('workshop/check-saved.js'), location.href);
  const { checkSavedExercises } = (await import(href)) as typeof CheckSaved;
  await checkSavedExercises(showProgress);
}

function formatResult(result: ExerciseResult | 'unchecked'): string {
  if (result === 'unchecked') return '✎ not checked yet';

  const { isSolved, milestones } = result;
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
    setMark(link.querySelector('small') ?? link, 'win', ` · ${symbol} won in ${fewestMoves}`);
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
  const unsolved = lessonsAhead.find(({ chapter }) => !isExerciseSolved(chapter));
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
