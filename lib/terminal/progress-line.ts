// Shows the progress of a long command on standard error. A terminal gets one line that is redrawn
// in place, and a file or a pipe gets a new line now and then.

/** A terminal is redrawn no more often than a person can read. */
const terminalIntervalMs = 100;
const fileIntervalMs = 5000;

/** Moves the cursor to the start of the line, and erases the line. */
const eraseLine = '\r\u001b[K';

export class ProgressLine {
  /** A terminal shows the first text at once, but a file waits for a full interval. */
  private lastShownAtMs = process.stderr.isTTY ? -Infinity : performance.now();

  show(text: string): void {
    const { isTTY, columns } = process.stderr;
    const nowMs = performance.now();
    const intervalMs = isTTY ? terminalIntervalMs : fileIntervalMs;
    if (nowMs - this.lastShownAtMs < intervalMs) return;
    this.lastShownAtMs = nowMs;

    if (isTTY) {
      // A line that wrapped could not be erased completely.
      const maxLength = (columns || 80) - 1;
      process.stderr.write(eraseLine + text.slice(0, maxLength));
    } else {
      process.stderr.write(`${text}\n`);
    }
  }

  /** Call this before you print something else. A terminal then shows the next text at once. */
  clear(): void {
    if (!process.stderr.isTTY) return;
    process.stderr.write(eraseLine);
    this.lastShownAtMs = -Infinity;
  }
}
