// The early chapters each show their Raft as one program. All those programs come from a single
// template, and this file extracts one chapter's version. The template has these markers:
//
//   code //@ 3+      this line exists from chapter 3 on; `3-5` and `3` work, too
//   //> 3+           so do all lines up to the matching //<, and such blocks may nest
//   //= grant-vote   the rule of that name starts on the next line
//   {chapter}        stands for the chapter's number

export interface ChapterProgram {
  readonly text: string;
  /** The line on which each rule starts, counted from 1. */
  readonly ruleLines: ReadonlyMap<string, number>;
}

/** A block whose `//>` has been read, but whose `//<` has not. */
interface OpenBlock {
  readonly isKept: boolean;
  readonly lineIndex: number;
}

/** Matches a line that is only a marker. For `  //> 3+`, it captures `>` and `3+`. */
const markerLine = /^ *\/\/([<>=@]) ?(.*)$/;

/** Throws an error with the template's line number if a marker is invalid. */
export function extractChapterProgram(template: string, chapter: number): ChapterProgram {
  const lines: string[] = [];
  const ruleLines = new Map<string, number>();
  const openBlocks: OpenBlock[] = [];

  for (const [lineIndex, templateLine] of template.trimEnd().split('\n').entries()) {
    const [line = '', range] = templateLine.split(' //@ ');
    const isInRange = range === undefined || includesChapter(range, chapter, lineIndex);
    const isKept = isInRange && openBlocks.every((block) => block.isKept);

    const [, marker, argument = ''] = markerLine.exec(line) ?? [];
    if (marker === '@') fail(lineIndex, '//@ belongs at the end of a line of code');

    if (marker === '>') {
      openBlocks.push({ isKept: includesChapter(argument, chapter, lineIndex), lineIndex });
    } else if (marker === '<') {
      if (openBlocks.length === 0) fail(lineIndex, 'this //< has no open block to close');
      openBlocks.pop();
    } else if (isKept && marker === '=') {
      if (ruleLines.has(argument)) {
        fail(lineIndex, `the rule ${argument} starts twice in chapter ${chapter}`);
      }
      ruleLines.set(argument, lines.length + 1);
    } else if (isKept) {
      addLine(lines, line.replaceAll('{chapter}', `${chapter}`));
    }
  }

  const [unclosed] = openBlocks;
  if (unclosed) fail(unclosed.lineIndex, 'this block is never closed');
  return { text: `${lines.join('\n')}\n`, ruleLines };
}

/**
 * Where a block was left out, a blank line may end up before another blank line or a closing brace.
 * This function drops it.
 */
function addLine(lines: string[], line: string): void {
  if (lines.at(-1) === '' && (line === '' || line.trim() === '}')) lines.pop();
  lines.push(line);
}

function includesChapter(range: string, chapter: number, lineIndex: number): boolean {
  const match = /^(\d+)(?:(\+)|-(\d+))?$/.exec(range);
  if (!match) fail(lineIndex, `expected chapters such as 3, 3+, or 3-5, but got "${range}"`);

  const [, first, plusSign, last] = match;
  const lastChapter = plusSign ? Infinity : Number(last ?? first);
  return chapter >= Number(first) && chapter <= lastChapter;
}

function fail(lineIndex: number, problem: string): never {
  throw new Error(`line ${lineIndex + 1} of the template: ${problem}`);
}
