// Tells whether this tab's view of the storage is recent. Each tab reads its own copy of the
// storage, which the browser updates between the tab's tasks. So a tab that has "paused", because
// it was busy, frozen, or showing a dialog, can handle a key before it hears what others have done.

export const tickMs = 100;

/** A longer gap between two ticks is a pause. A hidden tab gets only one tick per second. */
export const longestGapMs = 1200;

/** After a pause, a tab has this many ticks to hear what the other tabs have stored. */
const ticksToCatchUp = 3;

export class PauseDetector {
  private lastTickMs = performance.now();
  private ticksSincePause = ticksToCatchUp;

  constructor() {
    setInterval(() => {
      this.ticksSincePause = this.isTickOverdue() ? 0 : this.ticksSincePause + 1;
      this.lastTickMs = performance.now();
    }, tickMs);
  }

  isCaughtUp(): boolean {
    return !this.isTickOverdue() && this.ticksSincePause >= ticksToCatchUp;
  }

  private isTickOverdue(): boolean {
    return performance.now() - this.lastTickMs > longestGapMs;
  }
}
