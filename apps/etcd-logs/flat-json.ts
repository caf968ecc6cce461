// Log viewers often export a log as a JSON array, or as indented JSON, but our parsers expect one
// record on each line. This file converts such an export while it is read. It scans brackets rather
// than calling JSON.parse, so the export may be large or cut off.

import type { LineSource } from '../../lib/files/lines.ts';
import { tryParseJson, createLineTooLongError, maxLineLength } from '../../lib/files/lines.ts';
import { parseLogPhrase } from './server-logs/phrases.ts';

/** Matches `[`, `[{`, `["`, or a lone `{`, but not a prefix such as `[pod/etcd-0]`. */
const exportOpening = /^\s*(?:\[\s*(?:[{"]|$)|\{\s*$)/;

/** Matches what can come between two records: `]`, `{`, `"`, a comma, or a blank line. */
const exportContinuation = /^\s*(?:[\]{",]|$)/;

/** Returns the same log with one line for each record. A log in another format is unchanged. */
export const withFlatJson = (source: LineSource): LineSource => ({
  name: source.name,
  async *lines() {
    const splitter = new RecordSplitter(source.name);
    // The first line that is not blank decides.
    let isExport: boolean | undefined;
    for await (const batch of source.lines()) {
      if (isExport === undefined) {
        const firstLine = batch.find((text) => text.trim() !== '');
        if (firstLine !== undefined) isExport = exportOpening.test(firstLine);
      }
      yield isExport ? batch.flatMap((text) => splitter.addLine(text)) : batch;
    }
    // An export may be cut off in the middle of a record.
    if (isExport) yield splitter.finishRecord();
  },
});

/** A record is an object, or a string that holds a line of the log. */
class RecordSplitter {
  private readonly fileName: string;
  /** The unfinished record, with a piece for each of its lines. */
  private pieces: string[] = [];
  private recordLength = 0;
  private recordCount = 0;
  /** The number of open brackets in the unfinished record. It is 0 between records. */
  private depth = 0;
  private isInOuterArray = false;

  constructor(fileName: string) {
    this.fileName = fileName;
  }

  /** Takes the next line of the file, and returns the records that end in it. */
  addLine(text: string): string[] {
    const isPlainText =
      this.depth === 0 && !exportContinuation.test(text) && !exportOpening.test(text);
    if (isPlainText) return [text];

    const finished: string[][] = [];
    let recordStart = 0;
    for (let position = 0; position < text.length; position++) {
      const char = text[position];
      const isBetweenRecords = this.depth === 0;
      if (isBetweenRecords) recordStart = position;

      // The brackets of the array around all records don't count toward `depth`.
      const outerBracket = this.isInOuterArray ? ']' : '[';
      if (char === '"') {
        // Skip the string, which may contain brackets. Between records, it is a record itself.
        position = findClosingQuote(text, position);
        if (isBetweenRecords) finished.push([unquote(text.slice(recordStart, position + 1))]);
      } else if (isBetweenRecords && char === outerBracket) {
        this.isInOuterArray = !this.isInOuterArray;
      } else if (char === '{' || char === '[') {
        this.depth++;
      } else if (!isBetweenRecords && (char === '}' || char === ']')) {
        this.depth--;
        if (this.depth > 0) continue;
        this.addPiece(text.slice(recordStart, position + 1));
        finished.push(this.finishRecord());
      }
    }

    if (this.depth > 0) this.addPiece(text.slice(recordStart));
    return finished.flat();
  }

  private addPiece(piece: string): void {
    this.recordLength += piece.length;
    if (this.recordLength > maxLineLength) {
      throw createLineTooLongError(this.fileName, this.recordCount + 1);
    }
    // PowerShell puts two spaces after a key, so `"msg":  "x"` becomes `"msg":"x"`.
    this.pieces.push(piece.trim().replace(/^("[^"]*") *: +/, '$1:'));
  }

  /** Ends the current record, and returns the lines that it becomes. */
  finishRecord(): string[] {
    const { pieces } = this;
    this.pieces = [];
    this.recordLength = 0;
    this.recordCount++;
    if (pieces.length <= 1) return pieces;

    // An object may wrap many log messages. Joined into one line, all but one would be lost.
    return countDistinctPhrases(pieces) > 1 ? pieces : [pieces.join('')];
  }
}

/** Counts the different statements about terms, such as "became leader at term 2". */
function countDistinctPhrases(pieces: readonly string[]): number {
  const phrases = new Set<string>();
  for (const piece of pieces) {
    const phrase = piece.includes(' term ') ? parseLogPhrase(piece) : undefined;
    if (phrase) phrases.add(JSON.stringify(phrase));
  }
  return phrases.size;
}

/** Returns a position at or past the end of the text if the string is not closed. */
function findClosingQuote(text: string, openingQuote: number): number {
  let position = openingQuote + 1;
  while (position < text.length && text[position] !== '"') {
    position += text[position] === '\\' ? 2 : 1;
  }
  return position;
}

function unquote(text: string): string {
  const value = tryParseJson(text);
  return typeof value === 'string' ? value.trimEnd() : text;
}
