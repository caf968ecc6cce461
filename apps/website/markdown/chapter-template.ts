// Cuts one chapter's program out of a source that holds those of all chapters. These are the markers:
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

/** Throws, with the line, at a marker that makes no sense. */
export function extractChapterProgram(source: string, chapter: number): ChapterProgram {
  const lines: string[] = [];
  const ruleLines = new Map<string, number>();
  const blocks: { readonly isKept: boolean; readonly index: number }[] = [];
  for (const [index, marked] of source.trimEnd().split('\n').entries()) {
    const [line = '', range] = marked.split(' //@ ');
    const [, marker, argument = ''] = /^ *\/\/([<>=@]) ?(.*)$/.exec(line) ?? [];
    const isKept =
      (range === undefined || includes(range, chapter, index)) &&
      blocks.every((block) => block.isKept);
    if (marker === '>') blocks.push({ isKept: includes(argument, chapter, index), index });
    else if (marker === '<') {
      if (!blocks.pop()) fail(index, 'no block is open');
    } else if (marker === '@') fail(index, '//@ belongs at the end of a line of code');
    else if (!isKept) continue;
    else if (marker === '=') {
      if (ruleLines.has(argument)) fail(index, `${argument} starts twice in chapter ${chapter}`);
      ruleLines.set(argument, lines.length + 1);
    } else addLine(lines, line.replaceAll('{chapter}', `${chapter}`));
  }
  if (blocks[0]) fail(blocks[0].index, 'this block is never closed');
  return { text: `${lines.join('\n')}\n`, ruleLines };
}

/** Where a block was left out, two blank lines may meet, or one may end up before a closing brace. */
function addLine(lines: string[], line: string): void {
  if (lines.at(-1) === '' && (line === '' || line.trim() === '}')) lines.pop();
  lines.push(line);
}

function includes(range: string, chapter: number, index: number): boolean {
  const [, first, isOpen, last = first] = /^(\d+)(?:(\+)|-(\d+))?$/.exec(range) ?? [];
  if (first === undefined) fail(index, `expected chapters such as 3, 3+, or 3-5, not "${range}"`);
  return chapter >= Number(first) && (isOpen !== undefined || chapter <= Number(last));
}

function fail(index: number, what: string): never {
  throw new Error(`line ${index + 1} of the source: ${what}`);
}
