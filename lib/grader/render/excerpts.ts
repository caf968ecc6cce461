// Lays out excerpts of a student's code for a terminal, with headings and line numbers. There are
// often fewer rows than the code needs, so each source line gets a rank, and the lines with the
// worst ranks are left out. Lines that the student wrote are kept first, whichever function they
// are in. A "line" is a line of source, which may wrap into several "rows" on the screen.

import { stripStyles, applyStyle, wrapToColumns } from '../../terminal/text.ts';
import type { ShownCode } from '../../exercise/problem.ts';

interface Excerpts {
  /** The rows needed for the headings, and for all lines except supplied helpers and filler. */
  readonly neededRows: number;
  /** Returns as much of the code as fits in this many rows. */
  readonly show: (rows: number) => string[];
}

/** Lines with a lower rank get space first. */
const ranks = {
  /** The line that is known to be at fault. */
  marked: 0,
  student: 1,
  /** A line that came with the exercise. */
  supplied: 2,
  /** A line of an excerpt, other than the first, that came entirely with the exercise. */
  suppliedHelper: 3,
  /** A line on which nothing runs, such as a comment or a signature. */
  filler: 4,
};

interface Line {
  readonly rows: readonly string[];
  readonly rank: number;
  /**
   * Breaks ties in rank in favor of earlier excerpts. The first two excerpts have the same value,
   * because the fault may be in either.
   */
  readonly excerptOrder: number;
  /**
   * Breaks further ties in favor of lines near the excerpt's focus, which is its marked line, or
   * else its first. The distance counts only the lines of the same rank on the way there.
   */
  readonly distance: number;
}

/** An excerpt with its formatted lines. */
interface Listing {
  readonly code: ShownCode;
  readonly lines: readonly Line[];
}

/** Consecutive excerpts under one heading. */
interface Section {
  readonly first: Listing;
  readonly others: Listing[];
}

export const cleanTerminalText = (text: string) => stripStyles(text.replaceAll('\t', '  '));

export function layOutExcerpts(code: readonly ShownCode[], columns: number): Excerpts {
  const listings = code.map((excerpt, position) => buildListing(excerpt, position, columns));
  const bestFirst = listings
    .flatMap(({ lines }) => lines)
    .toSorted(
      (a, b) => a.rank - b.rank || a.excerptOrder - b.excerptOrder || a.distance - b.distance,
    );
  const countUpToRank = (rank: number) => bestFirst.filter((line) => line.rank <= rank).length;

  const renderBestLines = (count: number, { sharesHeadings = false } = {}) => {
    const kept = new Set(bestFirst.slice(0, count));
    const sections = groupIntoSections(listings, kept, sharesHeadings);
    return sections.flatMap((section) => renderSection(section, kept, columns));
  };

  const show = (rows: number) => {
    // Try fewer and fewer lines until they fit. Each line takes at least one row.
    for (let count = Math.min(bestFirst.length, rows); count > 0; count--) {
      // Filler is kept or dropped in groups, because half of a signature is useless. The first
      // two excerpts share an `excerptOrder`, and form one group; each later excerpt is its own.
      // Filler sorts last, group by group, so comparing the two lines at the cut is enough.
      const lastKept = bestFirst[count - 1];
      const firstOmitted = bestFirst[count];
      const splitsFillerGroup =
        lastKept?.rank === ranks.filler && lastKept.excerptOrder === firstOmitted?.excerptOrder;
      if (splitsFillerGroup) continue;

      const shown = renderBestLines(count);
      if (shown.length <= rows) return shown;

      // Before dropping one of the student's lines, try with fewer headings.
      if (count === countUpToRank(ranks.student)) {
        const compact = renderBestLines(count, { sharesHeadings: true });
        if (compact.length <= rows) return compact;
      }
    }

    // Not even one line fits, so only the headings of error locations remain.
    return renderBestLines(0).slice(0, rows);
  };

  return { neededRows: renderBestLines(countUpToRank(ranks.supplied)).length, show };
}

function buildListing(code: ShownCode, position: number, columns: number): Listing {
  const { line: firstLine, lines, markedLine, suppliedLines, fillerLines } = code;
  const isSuppliedHelper = position > 0 && suppliedLines?.length === lines.length;
  const rankOf = (lineNumber: number, text: string) => {
    if (lineNumber === markedLine) return ranks.marked;
    if (text.trim() === '' || fillerLines?.includes(lineNumber)) return ranks.filler;
    if (isSuppliedHelper) return ranks.suppliedHelper;
    return suppliedLines?.includes(lineNumber) ? ranks.supplied : ranks.student;
  };
  const lineRanks = lines.map((text, offset) => rankOf(firstLine + offset, text));
  const focusOffset = (markedLine ?? firstLine) - firstLine;

  const formatted = lines.map(cleanTerminalText).map((text, offset) => {
    const rows = formatLine(text, firstLine + offset, code, columns);
    const rank = rankOf(firstLine + offset, text);
    const ranksBetween = lineRanks.slice(
      Math.min(offset, focusOffset),
      Math.max(offset, focusOffset),
    );
    const distance = ranksBetween.filter((other) => other === rank).length;
    return { rows, rank, excerptOrder: Math.max(1, position), distance };
  });
  return { code, lines: formatted };
}

/** Formats a line like `> 12 │ return true;`. Its continuation rows are indented by 2 more. */
function formatLine(text: string, lineNumber: number, code: ShownCode, columns: number): string[] {
  // Deep indentation is capped at a quarter of the screen, to leave room for the code.
  const indent = ' '.repeat(Math.min(text.search(/\S|$/), columns / 4));
  const mark = lineNumber === code.markedLine ? applyStyle('bad', '>') : ' ';
  const content = text.trim();
  // The mark and ` │ ` take 4 columns.
  const width = columns - lineNumberWidth(code) - indent.length - 4;

  const rows = wrapToColumns(content, content.length > width ? width - 2 : width);
  return rows.map((row, position) =>
    position === 0
      ? `${mark}${formatGutter(String(lineNumber), code)}${indent}${row}`
      : ` ${formatGutter('', code)}${indent}  ${row}`,
  );
}

const lineNumberWidth = ({ line, lines }: ShownCode) =>
  Math.max(3, String(line + lines.length - 1).length);

const formatGutter = (text: string, code: ShownCode) =>
  applyStyle('quiet', `${text.padStart(lineNumberWidth(code))} │ `);

/**
 * Decides which excerpts get a heading. The location of an error gets one even if none of its code
 * is shown. With `sharesHeadings`, other consecutive excerpts from the same file share a heading.
 */
function groupIntoSections(
  listings: readonly Listing[],
  kept: ReadonlySet<Line>,
  sharesHeadings: boolean,
): Section[] {
  const sections: Section[] = [];
  for (const listing of listings) {
    const { code, lines } = listing;
    const previous = sections.at(-1);
    // An excerpt without lines is a stack frame outside the student's files.
    const isErrorLocation = code.lines.length === 0 || code.markedLine !== undefined;
    const isVisible = lines.some((line) => kept.has(line));
    const canShare = sharesHeadings && previous?.first.code.file === code.file;

    if (isErrorLocation || (isVisible && !canShare)) {
      sections.push({ first: listing, others: [] });
    } else {
      // A hidden excerpt joins the previous section, too, which counts its lines as omitted.
      previous?.others.push(listing);
    }
  }
  return sections;
}

/** Renders a heading, the kept lines, and a count of the student's lines omitted after them. */
function renderSection(
  { first, others }: Section,
  kept: ReadonlySet<Line>,
  columns: number,
): string[] {
  const isKept = (line: Line) => kept.has(line);
  const visible = [first, ...others.filter(({ lines }) => lines.some(isKept))];

  const { file, line, markedLine } = first.code;
  const labels = visible.flatMap(({ code }) => code.label ?? []).join(', ');
  const heading = cleanTerminalText(`${file}:${markedLine ?? line} ${labels}`.trimEnd());
  const headingRows = wrapToColumns(heading, columns).map((row) => applyStyle('strong', row));

  const rows = visible.flatMap(({ lines }, position) => renderKeptLines(lines, kept, position > 0));

  const allLines = [first, ...others].flatMap(({ lines }) => lines);
  const afterLastKept = allLines.slice(allLines.findLastIndex(isKept) + 1);
  const omitted = afterLastKept.filter(({ rank }) => rank === ranks.student).length;
  if (rows.length > 0 && omitted > 0) {
    const noun = omitted === 1 ? 'line' : 'lines';
    rows.push(` ${formatGutter('…', first.code)}${omitted} more ${noun}`);
  }
  return [...headingRows, ...rows];
}

/** Puts `⋮` in the margin of a line that comes after omitted lines, or after another excerpt. */
function renderKeptLines(
  lines: readonly Line[],
  kept: ReadonlySet<Line>,
  followsExcerpt: boolean,
): string[] {
  const followsGap = (position: number) => {
    const lastKept = lines.slice(0, position).findLastIndex((line) => kept.has(line));
    const isFirstKept = lastKept === -1;
    if (!isFirstKept) return lastKept < position - 1;

    // Omitted filler at the top of an excerpt does not count as a gap.
    return followsExcerpt || lines.slice(0, position).some(({ rank }) => rank < ranks.filler);
  };

  return lines.flatMap((line, position) => {
    if (!kept.has(line)) return [];
    if (!followsGap(position)) return line.rows;
    return line.rows.map((row, rowNumber) => (rowNumber === 0 ? row.replace(/^ /, '⋮') : row));
  });
}
