// When pictures load and figures grow above the visible text, that text moves. Most browsers undo
// this with scroll anchoring. For the others, such as Safari, this file picks a visible element as
// the "anchor", and scrolls so that it stays at the same height on the screen.

/** Sets the anchor. It is an event, because each script has its own copy of this module. */
const anchorEvent = 'land';

/** Scrolls to the target of a link, which stays there until the reader scrolls or clicks. */
export function scrollToAndAnchor(target: Element, block: ScrollLogicalPosition = 'start'): void {
  target.scrollIntoView({ block });
  target.dispatchEvent(new Event(anchorEvent, { bubbles: true }));
}

const topOf = (element: Element) => element.getBoundingClientRect().top;

/**
 * Finds the first block that reaches below the top eighth of the screen. Pictures are skipped,
 * because an interactive figure may replace them.
 */
const findFirstVisible = (main: Element): Element =>
  [...main.querySelectorAll(':scope > :not(p:has(img))')].find(
    (each) => each.getBoundingClientRect().bottom > innerHeight / 8,
  ) ?? main;

export function installScrollAnchoring(main: Element): void {
  const hasNativeAnchoring = getComputedStyle(main).overflowAnchor === 'auto';
  if (hasNativeAnchoring) return;

  let anchor = main;
  let topOnScreenPx = topOf(main);
  let lastScrollPx = scrollY;
  let topInPagePx = topOnScreenPx + scrollY;

  const measure = () => {
    lastScrollPx = scrollY;
    topInPagePx = topOf(anchor) + scrollY;
  };
  const setAnchor = (element: Element) => {
    anchor = element;
    topOnScreenPx = topOf(anchor);
    measure();
  };
  const update = () => {
    if (!anchor.checkVisibility()) return setAnchor(findFirstVisible(main));

    const hasLayoutShifted = Math.abs(topOf(anchor) + scrollY - topInPagePx) >= 1;
    if (hasLayoutShifted) {
      scrollBy(0, topOf(anchor) - topOnScreenPx);
      measure();
    } else if (scrollY !== lastScrollPx) {
      // The reader has scrolled.
      setAnchor(findFirstVisible(main));
    }
  };

  new ResizeObserver(update).observe(main);
  addEventListener('scroll', update);
  main.addEventListener(anchorEvent, ({ target }) => {
    if (target instanceof Element) setAnchor(target);
  });
  // What a click opens must grow downward, even if the anchor was below it.
  main.addEventListener('click', () => setAnchor(findFirstVisible(main)), { capture: true });
}
