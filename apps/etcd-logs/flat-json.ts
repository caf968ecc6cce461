// Reads a log that was exported as a JSON array, or as indented JSON, as if it had one record in each line.

import type { LineSource } from '../../lib/lines.ts';
import { tryParseJson, createLineTooLongError, maxLineLength } from '../../lib/lines.ts';
import { parseLogPhrase } from './server-logs/phrases.ts';

/** A prefix such as `[pod/etcd-0]` also begins with a bracket. */
const opening = /^\s*(?:\[\s*(?:[{"]|$)|\{\s*$)/;

/** The same log, with a line for each record. Any other log stays as it is. */
export const withFlatJson = (source: LineSource): LineSource => ({
  name: source.name,
  async *lines() {
    const records = new Records(source.name);
    let isJson: boolean | undefined;
    for await (const some of source.lines()) {
      const first = isJson === undefined ? some.find((text) => text.trim() !== '') : undefined;
      if (first !== undefined) isJson = opening.test(first);
      yield isJson ? some.flatMap((text) => records.endingIn(text)) : some;
    }
    // An export may be cut off.
    if (isJson) yield records.close();
  },
});

class Records {
  private readonly name: string;
  /** The record that has begun: a piece for each of its lines. */
  private pieces: string[] = [];
  private length = 0;
  private depth = 0;
  private count = 0;
  private isInArray = false;

  constructor(name: string) {
    this.name = name;
  }

  /** The records that end in the next line of the file. */
  endingIn(text: string): string[] {
    if (this.depth === 0 && !/^\s*(?:[\]{",]|$)/.test(text) && !opening.test(text)) return [text];
    const done: string[][] = [];
    let from = 0;
    for (let at = 0; at < text.length; at++) {
      const char = text[at];
      if (this.depth === 0) from = at;
      if (char === '"') {
        for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === '\\') at++;
        if (this.depth === 0) done.push([unquoted(text.slice(from, at + 1))]);
      } else if (this.depth === 0 && char === (this.isInArray ? ']' : '[')) {
        this.isInArray = !this.isInArray;
      } else if (char === '{' || char === '[') this.depth++;
      else if ((char === '}' || char === ']') && this.depth > 0 && --this.depth === 0) {
        this.add(text.slice(from, at + 1));
        done.push(this.close());
      }
    }
    if (this.depth > 0) this.add(text.slice(from));
    return done.flat();
  }

  private add(piece: string): void {
    this.length += piece.length;
    if (this.length > maxLineLength) throw createLineTooLongError(this.name, this.count + 1);
    // PowerShell puts two spaces after a key.
    this.pieces.push(piece.trim().replace(/^("[^"]*") *: +/, '$1:'));
  }

  close(): string[] {
    const { pieces } = this;
    [this.pieces, this.length] = [[], 0];
    this.count++;
    if (pieces.length <= 1) return pieces;
    // What wraps many messages is no record. As one line, all but one of them would be lost.
    const phrases = pieces.flatMap((piece) =>
      piece.includes(' term ') ? (JSON.stringify(parseLogPhrase(piece)) ?? []) : [],
    );
    return new Set(phrases).size > 1 ? pieces : [pieces.join('')];
  }
}

function unquoted(text: string): string {
  const value = tryParseJson(text);
  return typeof value === 'string' ? value.trimEnd() : text;
}
