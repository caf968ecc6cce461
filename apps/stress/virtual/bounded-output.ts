// Keeps the beginning and the end of what a program prints, however much that is.

/** Of each end. That holds the stacks of about a thousand goroutines. */
const maxLength = 1_000_000;

export class BoundedOutput {
  private head = '';
  private tail = '';
  /** Of all that was printed. */
  length = 0;

  add(text: string): void {
    const room = maxLength - this.head.length;
    this.head += text.slice(0, room);
    this.tail += text.slice(room);
    this.length += text.length;
    if (this.tail.length > 2 * maxLength) this.tail = this.tail.slice(-maxLength);
  }

  get text(): string {
    const isWhole = this.head.length + this.tail.length === this.length;
    return `${this.head}${isWhole ? '' : '\n\n[…]\n\n'}${this.tail}`;
  }
}
