// Makes room for a live figure on the screen, and keeps its still picture for paper.

/** Returns an empty element, right after the picture, into which the figure can be rendered. */
export function replaceStillPicture(still: Element): HTMLElement {
  const box = document.createElement('div');
  box.className = 'screen-only';
  still.classList.add('print-only');
  still.after(box);
  return box;
}
