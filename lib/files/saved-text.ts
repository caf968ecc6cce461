// Handles text files as people really save them: too large, or with the Markdown fence that they
// were copied with.

/**
 * The limit for one source file. The longest solution has 15,000 characters. At twice this limit,
 * code can be nested so deeply that the bundler crashes.
 */
export const maxSourceCharacters = 100_000;

/**
 * The size of the longest allowed text in UTF-16, at two bytes for each character and two for the
 * byte order mark. A larger file is refused unread.
 */
export const maxSourceBytes = 2 * maxSourceCharacters + 2;

export const sourceLimitText = `the limit is ${maxSourceCharacters.toLocaleString('en-US')} characters and about ${Math.round(maxSourceBytes / 1000)} kB`;

/** Rounds up to a tenth of a megabyte, so that a size never seems to be within its limit. */
function formatMegabytes(bytes: number): string {
  const tenths = Math.ceil(bytes / 100_000);
  return `${(tenths / 10).toLocaleString('en-US')} MB`;
}

export function describeFileTooLarge(maxBytes: number, actualBytes?: number): string {
  const actual = actualBytes === undefined ? 'more' : formatMegabytes(actualBytes);
  return `expected a file of at most ${formatMegabytes(maxBytes)}, but got ${actual}`;
}

/** Matches a line of three or more backticks, perhaps followed by a language such as `ts`. */
const fencePattern = /^`{3,} ?\w*\s*$/;

/**
 * Extracts code that was pasted with its Markdown fence, and perhaps with prose around that. The
 * code keeps its line numbers. Text without a fence is returned unchanged. Returns undefined if
 * there are several code blocks, because it is unclear which one is meant.
 */
export function stripMarkdownFence(text: string): string | undefined {
  const lines = text.split('\n');
  const fenceLines = [...lines.keys()].filter((index) => fencePattern.test(lines[index] ?? ''));
  const [firstFence, secondFence] = fenceLines;
  if (firstFence === undefined) return text;

  // Someone who selects the code by hand may miss the opening fence, and copy only the closing one.
  const textBefore = lines.slice(0, firstFence).join('\n');
  const endsWithFence = lines.slice(firstFence + 1).every((line) => line.trim() === '');
  if (endsWithFence) return textBefore;

  // A fence after `/*` or a triple quote may be part of the program, in a comment or a Python
  // docstring, so the text is left alone.
  const mayBeInComment = /\/\*|"{3}|'{3}/.test(textBefore);
  if (mayBeInComment) return text;
  if (fenceLines.length > 2) return undefined;

  // Blank lines replace the prose and the opening fence. Without a closing fence, `secondFence` is
  // undefined, and the code runs to the end.
  const padding = '\n'.repeat(firstFence + 1);
  const code = lines.slice(firstFence + 1, secondFence).join('\n');
  return `${padding}${code}\n`;
}
