// Resets the memory of a WebAssembly engine to what it was at an earlier moment. It copies only the pages that were in use
// then, which takes less time than one step of a node.

/** A quarter of a page of WebAssembly, so that little unused memory is copied. */
const pageBytes = 16_384;

/** No program leaves a whole page like this, not even by writing zeros. */
const untouched = 0xa5a5a5a5;

interface Piece {
  readonly at: number;
  readonly bytes: Uint8Array;
}

export class ResettableMemory {
  private readonly memory: WebAssembly.Memory;
  /** The pages of the stack that are still unused: the longest row of empty pages. They are never saved. */
  private readonly stack: { readonly start: number; readonly end: number };
  private pieces: readonly Piece[] = [];

  /** Must be called before the engine runs a program, because it marks the free pages. */
  constructor(memory: WebAssembly.Memory) {
    this.memory = memory;
    let start = 0;
    let longest = 0;
    let row = 0;
    const last = this.lastPage(0);
    for (let page = 0; page < last; page++) {
      row = this.isFilled(page, 0) ? row + 1 : 0;
      if (row > longest) [start, longest] = [page + 1 - row, row];
    }
    this.stack = { start, end: start + longest };
    new Uint32Array(memory.buffer, (last + 1) * pageBytes).fill(untouched);
  }

  /** It grows when the engine needs more, and never shrinks. */
  get bytes(): number {
    return this.memory.buffer.byteLength;
  }

  save(): void {
    const piece = (from: number, to: number): Piece => ({
      at: from * pageBytes,
      bytes: new Uint8Array(this.memory.buffer).slice(from * pageBytes, to * pageBytes),
    });
    const { start, end } = this.stack;
    this.pieces = [piece(0, start), piece(end, this.lastPage(untouched) + 1)];
  }

  reset(): void {
    const all = new Uint8Array(this.memory.buffer);
    for (const { at, bytes } of this.pieces) all.set(bytes, at);
  }

  /** The last page that is not filled with this word. */
  private lastPage(value: number): number {
    let page = this.memory.buffer.byteLength / pageBytes - 1;
    while (page > 0 && this.isFilled(page, value)) page -= 1;
    return page;
  }

  private isFilled(page: number, value: number): boolean {
    // Also runs in a browser, which has no Buffer. A plain loop is much faster than `every`.
    const words = new Uint32Array(this.memory.buffer, page * pageBytes, pageBytes / 4);
    for (let at = 0; at < words.length; at++) if (words[at] !== value) return false;
    return true;
  }
}
