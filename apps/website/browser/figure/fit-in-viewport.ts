// A figure (an interactive run in a lesson) should fit on the screen. From top to bottom, it has a
// header with a prompt, the "stage" with the picture, a caption, and a footer with a slider and
// buttons. This file tells the stylesheet how much height is left for the stage, and scrolls the
// figure into view when the reader clicks in it.

import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { isOnSmallPhone, scrollDownWithoutHiding } from '../stage/small-phone.ts';

/** The height that the bar at the top of the page covers. */
const barPx = 56;

export function useFitInViewport(box: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => (box.current ? keepInViewport(box.current) : undefined), []);
}

/** Returns a function that stops measuring. */
function keepInViewport(figure: HTMLElement): () => void {
  const partsAroundStage = [...figure.querySelectorAll(':scope > :is(header, .caption, footer)')];
  let widthPx = 0;
  let reservedPx = 0;
  let frame = 0;
  /** The target of the latest click, and its ancestors. */
  let clickPath: Element[] = [];

  const scroll = () => scrollAfterClick(figure, clickPath, partsAroundStage.at(-1));

  const measure = () => {
    // At one width, the reserved height only grows, or the picture would resize with every caption.
    const aroundPx = partsAroundStage.reduce((sum, part) => sum + part.clientHeight, 0);
    reservedPx = figure.clientWidth === widthPx ? Math.max(reservedPx, aroundPx) : aroundPx;
    widthPx = figure.clientWidth;
    figure.style.setProperty('--around-stage', `${reservedPx}px`);

    // A figure is `.detailed` while its Details panel is open, and then need not fit on the screen.
    const mayShrink = isOnSmallPhone(figure) && !figure.matches('.detailed');
    figure.style.setProperty(
      '--stage-overflow-px',
      mayShrink ? `${measureOptionalPx(figure)}` : '',
    );

    // A question may appear long after the click. A reader who has scrolled on is left alone.
    const { top, bottom } = figure.getBoundingClientRect();
    const coversMiddleOfScreen = top < innerHeight / 2 && bottom > innerHeight / 2;
    if (clickPath.length > 0 && coversMiddleOfScreen) scroll();
  };

  // An observer may not resize what another observer watches in the same frame.
  const observer = new ResizeObserver(() => {
    frame = requestAnimationFrame(measure);
  });
  for (const part of [figure, ...partsAroundStage]) observer.observe(part);

  figure.addEventListener('click', (event) => {
    clickPath = event.composedPath().filter((each) => each instanceof Element);
    // Wait until the click has changed the figure's height.
    requestAnimationFrame(scroll);
  });

  measure();
  return () => {
    observer.disconnect();
    cancelAnimationFrame(frame);
  };
}

function scrollAfterClick(
  figure: HTMLElement,
  clickPath: readonly Element[],
  footer: Element | undefined,
): void {
  // If the figure is embedded in another site, scrolling would move the page around it.
  if (figure.matches('.full-size')) return;

  const wasClicked = (selector: string) => clickPath.some((each) => each.matches(selector));
  // These clicks move through the run, so the reader wants to read the new caption.
  const needsCaption = wasClicked('.caption, footer, .next');
  const isSmallPhone = isOnSmallPhone(figure);
  const availablePx = innerHeight - (isSmallPhone ? 0 : barPx);
  const isTooTall = !figure.matches('.detailed') && figure.offsetHeight > availablePx;
  pinOutcome(figure, isTooTall && needsCaption && !isSmallPhone);

  if (!isTooTall) {
    figure.scrollIntoView({ block: 'nearest' });
    return;
  }
  // After a click further up, the prompt or a menu must stay in sight.
  if (!needsCaption) return;

  if (!isSmallPhone) {
    // Show the caption and the controls, and as much of the picture as fits.
    footer?.scrollIntoView({ block: 'end' });
    return;
  }
  // The slider must stay under the finger.
  if (!wasClicked('.slider')) showEssentials(figure);
}

/**
 * Keeps a prompt that states the run's outcome in sight while the page scrolls down. The header
 * then sticks at `--pinned-top`, where its prompt is right below the page's bar (see figure.css).
 */
function pinOutcome(figure: HTMLElement, isPinned: boolean): void {
  const prompt = figure.querySelector('.invitation p');
  const header = prompt?.closest('header');
  if (!prompt || !header) return;

  const abovePromptPx = topOf(prompt) - topOf(header);
  header.style.setProperty('--pinned-top', `${barPx - abovePromptPx}px`);
  header.classList.toggle('pinned', isPinned);
}

/**
 * Measures how much of a figure may be off a small phone's screen: the slider, and the header,
 * except for the prompt of a rule's switch.
 */
function measureOptionalPx(figure: HTMLElement): number {
  const firstEssential = figure.querySelector('.invitation:has([role=switch]) p, .stage');
  const slider = figure.querySelector('.slider');
  return figure.offsetHeight - (topOf(slider) - topOf(firstEssential));
}

/**
 * Shows the picture, the caption, and Next on a small phone, where the slider comes last. The
 * slider is given up first, then the header, and then the top of the picture. An outcome in the
 * prompt stays in sight.
 */
function showEssentials(figure: HTMLElement): void {
  const mustStayVisible = figure.querySelector('.invitation :is(.right, .wrong), .caption');
  const slider = figure.querySelector('.slider');
  if (mustStayVisible) scrollDownWithoutHiding(mustStayVisible, topOf(slider));
}

const topOf = (part: Element | null): number => part?.getBoundingClientRect().top ?? 0;
