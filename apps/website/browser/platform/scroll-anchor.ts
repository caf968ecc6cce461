// Keeps the reader's place while pictures load and figures grow above it, in a browser without scroll anchoring, such as Safari.

/** An event, because each of a page's scripts has its own copy of this module. */
const landing = 'land';

/** Scrolls to the place that a link names. It stays there until the reader scrolls or clicks. */
export function scrollToAndAnchor(place: Element, block: ScrollLogicalPosition = 'start'): void {
  place.scrollIntoView({ block });
  place.dispatchEvent(new Event(landing, { bubbles: true }));
}

const topOf = (element: Element) => element.getBoundingClientRect().top;

/** A picture is no anchor, because a figure may take its place. */
const firstInSight = (main: Element): Element =>
  [...main.querySelectorAll(':scope > :not(p:has(img))')].find(
    (each) => each.getBoundingClientRect().bottom > innerHeight / 8,
  ) ?? main;

export function installScrollAnchoring(main: Element): void {
  if (getComputedStyle(main).overflowAnchor === 'auto') return;
  let anchor = main;
  let onScreenPx = topOf(main);
  let scrolledPx = scrollY;
  let inPagePx = onScreenPx + scrollY;
  const measure = () => {
    scrolledPx = scrollY;
    inPagePx = topOf(anchor) + scrollY;
  };
  const hold = (element: Element) => {
    anchor = element;
    onScreenPx = topOf(anchor);
    measure();
  };
  const update = () => {
    if (!anchor.checkVisibility()) return hold(firstInSight(main));
    if (Math.abs(topOf(anchor) + scrollY - inPagePx) >= 1) {
      scrollBy(0, topOf(anchor) - onScreenPx);
      measure();
    } else if (scrollY !== scrolledPx) hold(firstInSight(main));
  };
  new ResizeObserver(update).observe(main);
  addEventListener('scroll', update);
  main.addEventListener(landing, ({ target }) => target instanceof Element && hold(target));
  // What a click opens must grow downward, even if the anchor was below it.
  main.addEventListener('click', () => hold(firstInSight(main)), { capture: true });
}
