// Moves compiled code back to the lines on which it was written, because `node inspect` reads no source maps.

import { decode } from '@jridgewell/sourcemap-codec';

/** Takes what esbuild has made, with its source map. Code from several files, or with a string of several lines, stays as it is. */
export function restoreLineNumbers(compiled: string): string {
  const [code = '', map = ''] = compiled.split(/^\/\/# sourceMappingURL=.*base64,/m);
  const { sources, mappings } = JSON.parse(Buffer.from(map, 'base64').toString()) as {
    sources: string[];
    mappings: string;
  };
  const generated = code.split('\n');
  const places = decode(mappings);
  const kept = [...generated.entries()].filter(([, line]) => !/^\s*\/\//.test(line));
  if (sources.length > 1 || kept.some(([, line]) => line.split('`').length % 2 === 0))
    return compiled;
  const lines: string[] = [];
  for (const [number, line] of kept) {
    // Lines are only joined, never broken or reordered, so the program means the same. An import has moved to the top, so its
    // own line would push all that follows past theirs.
    // A line's indentation may still be mapped to the line before.
    const place =
      places[number]?.find(([column]) => column >= line.search(/\S/)) ?? places[number]?.[0];
    const written = line.includes('require(') ? 0 : (place?.[2] ?? 0);
    const own = Math.max(written, lines.length - 1);
    lines[own] = lines[own] === undefined ? line : `${lines[own]} ${line.trim()}`;
  }
  return lines.join('\n');
}
