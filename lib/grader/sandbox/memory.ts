// Saves the memory of a WebAssembly engine, and restores it later, so that no step of a node can
// affect the next. Copying only the pages that were in use takes less time than the step itself.
//
// The layout is: the engine's static data, its stack (mostly zeros), its heap, and free pages.
//
// Only the static data, the part of the stack that held data at first, and the heap are saved.
// A step may leave bytes in the rest of the stack, or beyond the saved heap. The allocator's
// records are restored, so the engine treats that memory as free again. We assume that the engine
// never lets a program read memory that it hasn't initialized. Nothing here enforces that.

/** Our pages are a quarter of the size of WebAssembly's, so that little unused memory is copied. */
const pageBytes = 16_384;

/**
 * We fill the free pages with this value, so that `save` can see how far the heap has grown. Zeros
 * would not do, because a program may fill a page with zeros itself.
 */
const unusedMarker = 0xa5a5a5a5;

interface SavedRange {
  readonly offset: number;
  readonly bytes: Uint8Array;
}

export class ResettableMemory {
  private readonly memory: WebAssembly.Memory;
  /** The unused pages of the stack, which are never saved. `end` is exclusive. */
  private readonly unusedStack: { readonly start: number; readonly end: number };
  private savedRanges: readonly SavedRange[] = [];

  /** Must be called before the engine runs a program, because it marks the free pages. */
  constructor(memory: WebAssembly.Memory) {
    this.memory = memory;
    const lastUsedPage = this.findLastPageNotFilledWith(0);
    // The engine doesn't say where its stack is, so we take the longest stretch of zeros for it.
    this.unusedStack = this.findLongestZeroRange(lastUsedPage);
    new Uint32Array(memory.buffer, (lastUsedPage + 1) * pageBytes).fill(unusedMarker);
  }

  /** The size of the memory, which grows when the engine needs more, and never shrinks. */
  get bytes(): number {
    return this.memory.buffer.byteLength;
  }

  save(): void {
    const copyPages = (from: number, to: number): SavedRange => ({
      offset: from * pageBytes,
      bytes: new Uint8Array(this.memory.buffer).slice(from * pageBytes, to * pageBytes),
    });
    const { unusedStack } = this;
    const heapEnd = this.findLastPageNotFilledWith(unusedMarker) + 1;
    this.savedRanges = [copyPages(0, unusedStack.start), copyPages(unusedStack.end, heapEnd)];
  }

  reset(): void {
    const all = new Uint8Array(this.memory.buffer);
    for (const { offset, bytes } of this.savedRanges) all.set(bytes, offset);
  }

  private findLongestZeroRange(endPage: number): { start: number; end: number } {
    let longest = { start: 0, end: 0 };
    let start = 0;
    for (let page = 0; page < endPage; page++) {
      if (!this.isFilled(page, 0)) {
        start = page + 1;
      } else if (page + 1 - start > longest.end - longest.start) {
        longest = { start, end: page + 1 };
      }
    }
    return longest;
  }

  private findLastPageNotFilledWith(value: number): number {
    let page = this.memory.buffer.byteLength / pageBytes - 1;
    while (page > 0 && this.isFilled(page, value)) page -= 1;
    return page;
  }

  private isFilled(page: number, value: number): boolean {
    // This also runs in a browser, which has no Buffer. A plain loop is much faster than `every`.
    const words = new Uint32Array(this.memory.buffer, page * pageBytes, pageBytes / 4);
    for (let position = 0; position < words.length; position++) {
      if (words[position] !== value) return false;
    }
    return true;
  }
}
