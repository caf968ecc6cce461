// Puts compiled JavaScript on the lines of its source. esbuild drops types and blank lines, and
// breaks lines its own way. A source map could undo that, but `node inspect` reads none, and
// Node.js applies none to code that `node:vm` has compiled. Once every token is back on its line,
// stack traces and debuggers are right without one.

import { decode } from '@jridgewell/sourcemap-codec';

/** A token of the compiled code, with the place in the source that it comes from. */
interface Anchor {
  readonly offset: number;
  /** Lines and columns count from 0. */
  readonly line: number;
  readonly column: number;
}

/**
 * Changes only the layout of `code`, which `mappings` maps to one source file. The code must end
 * each statement with a semicolon, and have no comment or string that needs its line breaks.
 */
export function keepSourceLines(code: string, mappings: string): string {
  const pieces: string[] = [];
  let copiedUpTo = 0;
  let currentLine = 0;

  for (const { offset, line, column } of selectInSourceOrder(listAnchors(code, mappings))) {
    if (line === currentLine) continue;

    const lastWord = findLastWord(code, offset);
    if (wordsWithoutBreak.has(lastWord)) continue;

    // A line break would end the statement `return`, but `return 0, x` still returns x.
    const filler = lastWord === 'return' || lastWord === 'throw' ? ' 0,' : '';
    const before = joinLines(code.slice(copiedUpTo, offset));
    pieces.push(before, filler, '\n'.repeat(line - currentLine), ' '.repeat(column));
    copiedUpTo = offset;
    currentLine = line;
  }
  return [...pieces, joinLines(code.slice(copiedUpTo))].join('');
}

/** JavaScript allows no line break after these words, as in `yield x` or `break outer`. */
const wordsWithoutBreak = new Set(['yield', 'async', 'using', 'break', 'continue']);

/** Returns `return` at the x in `{ return x`, but nothing in `it.return x` or `return(x`. */
function findLastWord(code: string, offset: number): string {
  const lineSoFar = code.slice(code.lastIndexOf('\n', offset - 1) + 1, offset);
  return /(?<![\w$.#])([a-z]+) +$/.exec(lineSoFar)?.[1] ?? '';
}

const joinLines = (code: string): string =>
  code
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .join(' ');

function listAnchors(code: string, mappings: string): Anchor[] {
  const segmentsByLine = decode(mappings);
  const anchors: Anchor[] = [];
  let importCount = 0;
  let lineStart = 0;

  for (const [index, text] of code.split('\n').entries()) {
    const areAllImports = importCount === anchors.length;
    for (const [start, , line, column = 0] of segmentsByLine[index] ?? []) {
      if (line !== undefined) anchors.push({ offset: lineStart + start, line, column });
    }
    if (areAllImports && text.includes('require(')) importCount = anchors.length;
    lineStart += text.length + 1;
  }

  // esbuild moves imports to the top. Putting one back on line 20 would push the code that was
  // written above it down to line 20, too.
  const firstCodeLine = anchors[importCount]?.line ?? Infinity;
  return anchors.filter(({ line }, index) => index >= importCount || line <= firstCodeLine);
}

/**
 * Code can be spaced out, but not reordered, and esbuild does reorder some: the end of an enum
 * repeats its name, for example. So this selects as many anchors as possible whose lines never
 * decrease. Of the lines 1, 2, 9, 3, 4, 1, it selects 1, 2, 3, 4.
 */
function selectInSourceOrder(anchors: readonly Anchor[]): Anchor[] {
  // `ends[n]` is the last anchor of the sequence of n + 1 anchors that ends on the lowest line.
  const ends: Anchor[] = [];
  const previous = new Map<Anchor, Anchor | undefined>();
  for (const anchor of anchors) {
    const position = ends.findLastIndex(({ line }) => line <= anchor.line) + 1;
    previous.set(anchor, ends[position - 1]);
    ends[position] = anchor;
  }

  const selected: Anchor[] = [];
  for (let anchor = ends.at(-1); anchor; anchor = previous.get(anchor)) selected.push(anchor);
  return selected.reverse();
}
