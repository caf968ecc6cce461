// Makes room for a live figure on the screen, and keeps its still picture for paper.

export function replaceStillPicture(still: Element): HTMLElement {
  const box = document.createElement('div');
  box.className = 'screen-only';
  still.classList.add('print-only');
  still.after(box);
  return box;
}
