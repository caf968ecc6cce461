// Helpers for a small phone, where the cluster's picture, its caption, and the main button barely
// fit on the screen together.

/** The stylesheets decide what counts as a small phone, by setting `--stage-compact`. */
export const isOnSmallPhone = (element: Element | null): boolean =>
  element !== null && getComputedStyle(element).getPropertyValue('--stage-compact') !== '';

/**
 * Scrolls so that whatever is `bottomPx` below the top of the screen reaches the bottom edge, but
 * stops before the top of `first` would leave the screen.
 */
export function scrollDownWithoutHiding(first: Element, bottomPx: number): void {
  scrollBy(0, Math.min(first.getBoundingClientRect().top, bottomPx - innerHeight));
}
