// What a stage does on a small phone, where its cluster, its caption, and the main button barely fit on the screen together.

/** The stylesheets decide which screens and pages those are. */
export const isOnSmallPhone = (element: Element | null): boolean =>
  element !== null && getComputedStyle(element).getPropertyValue('--stage-compact') !== '';

/** Scrolls `bottomPx` of the screen to its lower edge, but never `first` past its upper one. */
export function scrollDownWithoutHiding(first: Element, bottomPx: number): void {
  scrollBy(0, Math.min(first.getBoundingClientRect().top, bottomPx - innerHeight));
}
