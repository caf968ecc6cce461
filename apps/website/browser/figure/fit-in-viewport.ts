// Keeps a figure whole on the screen: its picture takes only the room that the other parts leave, and it scrolls into view when it is used.

import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { isOnSmallPhone, scrollDownWithoutHiding } from '../stage/small-phone.ts';

/** What the bar at the top of the page covers. */
const barPx = 56;

/** Lets the header slide under the bar only as far as the invitation's words, once they tell an outcome (see figure.css). */
function pinOutcome(figure: HTMLElement, isPinned: boolean): void {
  const words = figure.querySelector('.invitation p');
  const header = words?.closest('header');
  if (!words || !header) return;
  const abovePx = words.getBoundingClientRect().top - header.getBoundingClientRect().top;
  header.style.setProperty('--pinned-top', `${barPx - abovePx}px`);
  header.classList.toggle('pinned', isPinned);
}

const topOf = (part: Element | null): number => part?.getBoundingClientRect().top ?? 0;

/** How much of a figure may be off a small phone's screen: the slider, and the header, except for what a switch says. */
function optionalPxOf(figure: HTMLElement): number {
  const first = figure.querySelector('.invitation:has([role=switch]) p, .stage');
  const last = figure.querySelector('.slider');
  return figure.offsetHeight - (topOf(last) - topOf(first));
}

/** Shows the picture, the caption, and Next. The slider gives way, then the header, and last the top of the picture. An outcome stays in sight. */
function showEssentials(figure: HTMLElement): void {
  const first = figure.querySelector('.invitation :is(.right, .wrong), .caption');
  if (first) scrollDownWithoutHiding(first, topOf(figure.querySelector('.slider')));
}

/** Sets `--around-stage`. It only grows, or the picture would change its size with every caption. */
export function useFitInViewport(box: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const { current: figure } = box;
    if (!figure) return undefined;
    const parts = [...figure.querySelectorAll(':scope > :is(header, .caption, footer)')];
    let widthPx = 0;
    let mostPx = 0;
    let frame = 0;
    /** The elements around the latest click. */
    let clicked: Element[] = [];
    const wasIn = (selector: string) => clicked.some((each) => each.matches(selector));
    const showAll = () => {
      // In an embed, this would scroll the page around it.
      if (figure.matches('.full-size')) return;
      // After a click further up, the invitation or a menu must stay in sight.
      const needsCaption = wasIn('.caption, footer, .next');
      const isSmall = isOnSmallPhone(figure);
      const roomPx = innerHeight - (isSmall ? 0 : barPx);
      const isTooTall = !figure.matches('.detailed') && figure.offsetHeight > roomPx;
      pinOutcome(figure, isTooTall && needsCaption && !isSmall);
      if (!isTooTall) figure.scrollIntoView({ block: 'nearest' });
      // Of a figure that is too tall, the caption and the controls come first, and then as much of the picture as fits.
      else if (needsCaption && !isSmall) parts.at(-1)?.scrollIntoView({ block: 'end' });
      // The slider must stay under the finger.
      else if (needsCaption && !wasIn('.slider')) showEssentials(figure);
    };
    const use = (event: Event) => {
      clicked = event.composedPath().filter((each) => each instanceof Element);
      // After the click has changed the figure's height.
      requestAnimationFrame(showAll);
    };
    const measure = () => {
      const aroundPx = parts.reduce((sum, part) => sum + part.clientHeight, 0);
      mostPx = figure.clientWidth === widthPx ? Math.max(mostPx, aroundPx) : aroundPx;
      widthPx = figure.clientWidth;
      figure.style.setProperty('--around-stage', `${mostPx}px`);
      const mayShrink = isOnSmallPhone(figure) && !figure.matches('.detailed');
      figure.style.setProperty('--stage-overflow-px', mayShrink ? `${optionalPxOf(figure)}` : '');
      // A question may come long after the click. A reader who has scrolled on is left alone.
      const { top, bottom } = figure.getBoundingClientRect();
      if (clicked.length > 0 && top < innerHeight / 2 && bottom > innerHeight / 2) showAll();
    };
    // An observer may not resize what another one observes in the same frame.
    const observer = new ResizeObserver(() => (frame = requestAnimationFrame(measure)));
    for (const part of [figure, ...parts]) observer.observe(part);
    figure.addEventListener('click', use);
    measure();
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, []);
}
