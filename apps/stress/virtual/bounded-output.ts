// Keeps the beginning and the end of what a program prints, however much that is.

/** How much is kept at each end. That is enough for the stacks of about a thousand goroutines. */
const maxLength = 1_000_000;

export class BoundedOutput {
  private head = '';
  private tail = '';
  /** The length of everything that was printed, including what was dropped. */
  length = 0;

  add(text: string): void {
    const headSpace = maxLength - this.head.length;
    this.head += text.slice(0, headSpace);
    this.tail += text.slice(headSpace);
    this.length += text.length;
    // Trimming only at twice the limit avoids a copy on every call.
    if (this.tail.length > 2 * maxLength) this.tail = this.tail.slice(-maxLength);
  }

  get text(): string {
    const isComplete = this.head.length + this.tail.length === this.length;
    return `${this.head}${isComplete ? '' : '\n\n[…]\n\n'}${this.tail}`;
  }
}
