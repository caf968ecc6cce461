// When the control with the keyboard's focus is removed, hidden, or disabled, a browser moves the
// focus to the page's body. The arrow keys then no longer step through the run, and a screen reader
// loses its place. In an interactive run (an element with the class `live`), controls come and go
// with each step, so this file hands the focus to another control of the same run.

/** The buttons on the nodes and messages of the picture. */
const pictureTargets = '.cluster [data-target]';

/** Where the focus goes, best first: the main button, else another control below the picture. */
const fallbacks = ['.main', 'footer :is(button, select, a)', 'button'];

const isUsable = (control: HTMLElement): boolean =>
  !control.matches(':disabled') && control.getClientRects().length > 0;

export function keepFocusInRuns(): void {
  let watched: { control: HTMLElement; observer: MutationObserver } | undefined;

  document.addEventListener('focusin', ({ target }) => {
    watched?.observer.disconnect();
    watched = undefined;
    if (!(target instanceof HTMLElement)) return;

    const run = target.closest('.live');
    if (run) watched = { control: target, observer: watchControl(target, run) };
  });

  // A click on plain text takes the focus away on purpose, and causes no `focusin`.
  document.addEventListener('pointerdown', ({ target }) => {
    if (target instanceof Node && watched?.control.contains(target)) return;
    watched?.observer.disconnect();
  });
}

/** Moves the focus as soon as a change in `run` has taken it from `control`. */
function watchControl(control: HTMLElement, run: Element): MutationObserver {
  // A reader who is in the picture stays there.
  const selectors = control.matches(pictureTargets) ? [pictureTargets, ...fallbacks] : fallbacks;

  const observer = new MutationObserver(() => {
    if (document.activeElement === control && isUsable(control)) return;

    // The control itself comes first, because it also loses the focus when it is merely reordered.
    const others = selectors.flatMap((selector) => [
      ...run.querySelectorAll<HTMLElement>(selector),
    ]);
    [control, ...others].find(isUsable)?.focus({ preventScroll: true });
  });
  observer.observe(run, { subtree: true, childList: true, attributeFilter: ['class', 'disabled'] });
  return observer;
}
