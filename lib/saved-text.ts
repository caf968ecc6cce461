// The text of a file as people really save it: in UTF-8 or UTF-16, with or without a BOM, and with any line endings.

/** Of one source file. The longest solution has 15,000. At twice this limit, code can be nested so deeply that the bundler crashes. */
export const maxSourceCharacters = 100_000;

/** A larger file has too many characters in UTF-16, at two bytes each and a BOM, so it is refused unread. */
export const maxSourceBytes = 2 * maxSourceCharacters + 2;

export const sourceLimitText = `a file may have ${maxSourceCharacters.toLocaleString('en-US')} characters and about ${Math.round(maxSourceBytes / 1000)} kB`;

/** Rounded up, so that a size never seems to be within its limit. */
const megabytes = (bytes: number) =>
  `${(Math.ceil(bytes / 100_000) / 10).toLocaleString('en-US')} MB`;

export const describeFileTooLarge = (maxBytes: number, bytes?: number): string =>
  `expected a file of at most ${megabytes(maxBytes)}, found ${bytes === undefined ? 'more' : megabytes(bytes)}`;

/** The text, without a BOM, and with `\n` at the end of each line. */
export const decodeSavedText = (bytes: Uint8Array): string =>
  new TextDecoder(detectEncoding(bytes)).decode(bytes).replace(/\r\n?/g, '\n');

/** Code and JSON begin with an ASCII character, so UTF-16 without a BOM has a zero in its first two bytes. */
export function detectEncoding([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}

/**
 * Code that was pasted with its Markdown fence, and perhaps words around that: only the code, on the same lines. Any other text
 * stays as it is. Undefined if there are several blocks, because it is unclear which is meant.
 */
export function stripMarkdownFence(text: string): string | undefined {
  const lines = text.split('\n');
  const fences = lines.flatMap((line, index) => (/^`{3,} ?\w*\s*$/.test(line) ? [index] : []));
  const [start, end = lines.length] = fences;
  if (start === undefined) return text;
  const before = lines.slice(0, start).join('\n');
  // Whoever selects by hand may miss the opening fence.
  if (lines.slice(start + 1).every((line) => line.trim() === '')) return before;
  // A program can have a fence in a comment or a docstring.
  if (/\/\*|"{3}|'{3}/.test(before)) return text;
  if (fences.length > 2) return undefined;
  return `${'\n'.repeat(start + 1)}${lines.slice(start + 1, end).join('\n')}\n`;
}
