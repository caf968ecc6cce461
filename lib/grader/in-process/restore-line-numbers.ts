// Moves compiled JavaScript back to the line numbers of its TypeScript source. `node inspect` reads
// no source maps, so without this a student would be shown the wrong line at every breakpoint.
// apps/grader/debug/load-for-debugger.ts calls it for each file that it compiles.

import type { SourceMapSegment } from '@jridgewell/sourcemap-codec';
import { decode } from '@jridgewell/sourcemap-codec';

/**
 * Takes esbuild's output with an inline source map, and returns the code with each line as close to
 * its original line number as possible. Lines are only joined or spaced out, never split or
 * reordered, so the program means the same. Where that is not enough, the input is returned as is.
 */
export function restoreLineNumbers(compiled: string): string {
  const [code = '', encodedMap = ''] = compiled.split(/^\/\/# sourceMappingURL=.*base64,/m);
  const { sources, mappings } = JSON.parse(Buffer.from(encodedMap, 'base64').toString()) as {
    sources: string[];
    mappings: string;
  };
  const segmentsByLine = decode(mappings);

  // A `//` comment would swallow any code that is joined to its line.
  const codeLines = [...code.split('\n').entries()].filter(([, line]) => !/^\s*\/\//.test(line));

  // Several sources have no common line numbers, and moving a string's lines would change it.
  const hasMultilineString = codeLines.some(([, line]) => hasUnpairedBacktick(line));
  if (sources.length > 1 || hasMultilineString) return compiled;

  const output: string[] = [];
  for (const [index, line] of codeLines) {
    // If the output is already past the original line, the code joins the last line so far.
    const target = Math.max(originalLineOf(line, segmentsByLine[index] ?? []), output.length - 1);
    const existing = output[target];
    output[target] = existing === undefined ? line : `${existing} ${line.trim()}`;
  }

  // The holes in the array become blank lines.
  return output.join('\n');
}

/** Returns the source line, counted from 0, on which a compiled line belongs, or 0 if unknown. */
function originalLineOf(line: string, segments: readonly SourceMapSegment[]): number {
  // esbuild moves imports to the top. Putting one back on line 20 would push all the code that
  // was written above it down to line 20, too.
  if (line.includes('require(')) return 0;

  // The indentation may still be mapped to the previous source line, so prefer the code after it.
  const codeColumn = line.search(/\S/);
  const segment = segments.find(([column]) => column >= codeColumn) ?? segments[0];
  const sourceLine = segment?.[2];
  return sourceLine ?? 0;
}

function hasUnpairedBacktick(line: string): boolean {
  const backticks = line.split('`').length - 1;
  return backticks % 2 === 1;
}
