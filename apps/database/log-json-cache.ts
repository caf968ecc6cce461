// A node that runs as a separate program gets its whole state as JSON with each event, and prints
// the whole next state. The log is most of that, and a step usually keeps or extends it. So this
// cache converts only the new entries. Its results equal those of JSON.stringify and JSON.parse.

import { randomUUID } from 'node:crypto';
import { isRecord } from '../../lib/node/canonical.ts';
import { tryParseJson } from '../../lib/files/lines.ts';
import type { NodeEvent, NodeState } from '../../lib/node/contract.ts';

/** Stands in for the log while the rest is converted. No client can guess it. */
const placeholder = randomUUID();

interface CachedLog {
  readonly entries: readonly unknown[];
  /** The JSON of the entries without the closing bracket, as the program has printed it. */
  readonly printed: string;
  /** The same, as JSON.stringify writes it. */
  readonly written: string;
}

const emptyLog: CachedLog = { entries: [], printed: '[', written: '[' };

/** Remembers the log of one node's latest answer, if that is a plain list. */
export class LogJsonCache {
  private cached = emptyLog;

  formatStepRequest(state: NodeState, event: NodeEvent): string {
    const { entries, written } = this.cached;
    const { log } = state;
    const isCached =
      Array.isArray(log) &&
      log.length === entries.length &&
      entries.every((entry, position) => entry === log[position]);
    if (!isCached) return JSON.stringify({ step: { state, event } });

    // The replacement is a function, so that a `$` in the log has no special meaning.
    const rest = JSON.stringify({ step: { state: { ...state, log: placeholder }, event } });
    return rest.replace(`"${placeholder}"`, () => `${written}]`);
  }

  /** Undefined if the line is not JSON. */
  parse(line: string): unknown {
    return this.parseUsingCache(line) ?? tryParseJson(line);
  }

  /**
   * Parses an answer, and caches its log. Returns undefined unless the first list that is called
   * `log` turns out to be the state's.
   */
  private parseUsingCache(line: string): unknown {
    // Find the log's brackets. If it begins with the cached text, that part needs no scanning.
    const field = /"log":\s*(?=\[)/.exec(line);
    if (!field) return undefined;
    const start = field.index + field[0].length;
    const isExtended =
      line.slice(start, start + this.cached.printed.length) === this.cached.printed;
    const { entries, printed, written } = isExtended ? this.cached : emptyLog;
    const newTextStart = start + printed.length;
    const end = findEndOfList(line, newTextStart);
    if (end === undefined) return undefined;

    // Parse everything but the log.
    const answer = tryParseJson(`${line.slice(0, start)}"${placeholder}"${line.slice(end + 1)}`);
    if (!isRecord(answer) || !isRecord(answer.state) || answer.state.log !== placeholder) {
      return undefined;
    }

    // Parse the new entries. After cached entries, the text goes on with a comma, so a dummy
    // element has to stand before it: `,{…}` is parsed as `[null,{…}]`.
    const hasCachedEntries = entries.length > 0;
    const newText = line.slice(newTextStart, end);
    const list = tryParseJson(hasCachedEntries ? `[null${newText}]` : `[${newText}]`);
    if (!Array.isArray(list)) return undefined;
    const added: unknown[] = hasCachedEntries ? list.slice(1) : list;

    const isUnchanged = isExtended && added.length === 0;
    if (!isUnchanged) {
      const separator = hasCachedEntries ? ',' : '';
      const addedJson = JSON.stringify(added).slice(1, -1);
      this.cached = {
        entries: entries.concat(added),
        printed: line.slice(start, end),
        written: `${written}${separator}${addedJson}`,
      };
    }
    return { ...answer, state: { ...answer.state, log: this.cached.entries } };
  }
}

/** Finds the bracket that closes a list, starting from a position between its items. */
function findEndOfList(text: string, from: number): number | undefined {
  let depth = 1;
  let isInString = false;
  for (let position = from; position < text.length; position++) {
    const character = text[position];
    // A backslash escapes the next character, so that character is skipped.
    if (character === '\\') position++;
    else if (character === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (character === '[') depth++;
    else if (character === ']') depth--;

    if (depth === 0) return position;
  }
  return undefined;
}
