// Each chapter has a page "What breaks without it". It lists "findings": what went wrong when a
// rule, or one of its conditions, was removed. This file opens a finding as an interactive run,
// right where the reader asks for it.

import { render } from 'preact';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { MissingPartResult } from '../../../../lib/search/missing-part.ts';
import { hasBrokenRun, isFindingLinked } from '../run/finding.ts';
import { isEmbedded } from '../lecture/embed.ts';
import { LoadFailureNotice } from '../platform/load-failure-notice.tsx';
import type { ReaderState } from '../platform/reader-state.ts';
import { isAtLink } from '../platform/reader-state.ts';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';
import type { BrokenRunPickerProps } from './broken-run-picker.tsx';

/** Resolves to undefined if the download fails. */
const loadPicker = () => import('./broken-run-picker.tsx').catch(() => undefined);

/**
 * In a lesson, makes the links to "What breaks without it" open the run in place. On that page
 * itself, gives each rule a button. Returns true if the reader's link leads to one of the runs.
 */
export async function startWhatBreaks(
  chapter: Chapter,
  allFindings: readonly MissingPartResult[],
  state: ReaderState,
): Promise<boolean> {
  let hasLinkedRun = false;
  const opening: Promise<void>[] = [];
  for (const [position, { opener, rule, section }] of [...listOpeners()].entries()) {
    const findings = allFindings.filter((each) => each.rule === rule && hasBrokenRun(each));
    if (findings.length === 0) continue;

    const name = `${position}:without:${rule}`;
    const open = attachRun(opener, section, { chapter, findings, state, name });
    const isLinked: boolean =
      !hasLinkedRun && findings.some((each) => isFindingLinked(each, state.link));
    hasLinkedRun ||= isLinked;

    const [savedVisibility] = state.read(`${name}:visibility`);
    const isOpen = savedVisibility === undefined ? isLinked : savedVisibility === 'open';
    if (!isOpen) continue;
    section.closest('details')?.setAttribute('open', '');
    opening.push(open({ scrolls: isLinked && isAtLink('run') }));
  }

  await Promise.all(opening);
  return hasLinkedRun;
}

/** Yields a link or a new button for each rule, with the `section` below which its run opens. */
function* listOpeners(): Generator<{ opener: HTMLElement; rule: string; section: Element }> {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href*="what-breaks.html#"]')) {
    yield { opener: link, rule: link.hash.slice(1), section: link.closest('blockquote') ?? link };
  }
  if (!location.pathname.endsWith('what-breaks.html')) return;

  for (const heading of document.querySelectorAll('main h2')) {
    const button = document.createElement('button');
    button.textContent = 'Watch it break';
    button.className = 'action';
    yield { opener: button, rule: heading.id, section: heading.nextElementSibling ?? heading };
  }
}

/** Makes a click on `opener` show or hide the run. Returns a function that shows it. */
function attachRun(
  opener: HTMLElement,
  section: Element,
  props: BrokenRunPickerProps,
): (options: { scrolls: boolean }) => Promise<void> {
  // A link is already in the page, but a new button from `listOpeners` is not.
  if (!opener.isConnected) section.after(opener);

  // The download starts as soon as the opener is shown, so that a click need not wait for it. In a
  // lesson, that is when the reader unfolds the rules.
  const fold = section.closest('details:not([open])');
  if (fold) fold.addEventListener('toggle', () => void loadPicker());
  else void loadPicker();

  const box = document.createElement('div');
  render(<p role="status">Loading the run…</p>, box);

  const open = async ({ scrolls }: { scrolls: boolean }) => {
    opener.ariaExpanded = 'true';

    // The run opens below the section that contains a link, or right below a button.
    const elementAbove = section.contains(opener) ? section : opener;
    elementAbove.after(box);
    const picker = await loadPicker();
    render(picker ? <picker.BrokenRunPicker {...props} /> : <LoadFailureNotice />, box);

    // The reader may have closed the run again while it was loading.
    if (scrolls && box.isConnected && !isEmbedded()) {
      requestAnimationFrame(() => scrollToAndAnchor(box, 'nearest'));
    }
  };

  opener.ariaExpanded = 'false';
  opener.addEventListener('click', (event) => {
    event.preventDefault();
    const { state, name } = props;
    state.save(`${name}:visibility`, [box.isConnected ? 'closed' : 'open']);
    state.showAddress('');
    if (!box.isConnected) return void open({ scrolls: true });

    opener.ariaExpanded = 'false';
    box.remove();
  });
  return open;
}
