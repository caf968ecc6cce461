// Fills the marked regions of a lesson: everything between `<!-- rules -->` and `<!-- /rules -->`
// is replaced, and everything else stays as its author wrote it.

/**
 * Returns the new lines of a region, or throws if it can't. In `<!-- proof: 3 -->`, the argument is
 * `3`. `textAbove` is the page up to and including the opening marker, already filled.
 */
export type RegionFiller = (
  argument: string | undefined,
  oldContent: string,
  textAbove: string,
) => readonly string[];

/** Captures the slash of a closing marker, the marker's kind, and its argument. */
const markerLine = /^<!-- (\/?)([a-z-]+)(?:: (.+?))? -->$/;
const codeFence = /^\s*(```|~~~)/;

/**
 * Fills every region of `text` with the filler for its kind. A marker in a code block opens no
 * region. Throws an error with the file and the line if a marker is unknown or not closed, or if a
 * filler throws.
 */
export function fillRegions(
  text: string,
  file: string,
  fillers: Readonly<Record<string, RegionFiller>>,
): string {
  const lines = text.split('\n');
  const output: string[] = [];
  let isInCodeBlock = false;

  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? '';
    output.push(line);
    if (codeFence.test(line)) isInCodeBlock = !isInCodeBlock;
    if (isInCodeBlock) continue;

    const marker = markerLine.exec(line);
    if (!marker) continue;

    const [, closingSlash, kind = '', argument] = marker;
    const fill = Object.hasOwn(fillers, kind) ? fillers[kind] : undefined;
    if (!fill) fail(file, index, `there is no marker named ${kind}`);
    if (closingSlash) {
      fail(file, index, `the closing marker ${line} has no matching opening marker`);
    }

    // Regions don't nest, so the next marker must close this one.
    const closingMarker = `<!-- /${kind} -->`;
    const endIndex = lines.findIndex(
      (other, position) => position > index && markerLine.test(other),
    );
    if (lines[endIndex] !== closingMarker) {
      fail(file, index, `expected ${closingMarker} before the next marker`);
    }

    const oldLines = lines.slice(index + 1, endIndex);
    try {
      const newLines = fill(argument, oldLines.join('\n').trim(), output.join('\n'));
      output.push('', ...newLines, '', closingMarker);
    } catch (error) {
      fail(file, index, error instanceof Error ? error.message : String(error));
    }

    // Go on after the closing marker.
    index = endIndex;
  }
  return output.join('\n');
}

function fail(file: string, index: number, problem: string): never {
  throw new Error(`${file}:${index + 1}: ${problem}`);
}
