// Writes and reads the JSON of a program's requests and answers. Each has the whole log, which a step seldom changes and then
// mostly extends, so only the new entries are converted. The results are those of JSON.stringify and JSON.parse.

import { randomUUID } from 'node:crypto';
import { isRecord } from '../../lib/node/canonical.ts';
import { tryParseJson } from '../../lib/lines.ts';
import type { NodeEvent, NodeState } from '../../lib/node/contract.ts';

/** Stands in for the log while the rest is converted. No client can guess it. */
const placeholder = randomUUID();

interface Known {
  readonly entries: readonly unknown[];
  /** The list without its closing bracket, as the program has printed it, and as we write it. */
  readonly printed: string;
  readonly written: string;
}

const nothing: Known = { entries: [], printed: '[', written: '[' };

/** Remembers the log of one node's latest answer, if that is a plain list. */
export class LogJsonCache {
  private known = nothing;

  formatStepRequest(state: NodeState, event: NodeEvent): string {
    const { entries, written } = this.known;
    const { log } = state;
    const isKnown =
      Array.isArray(log) &&
      log.length === entries.length &&
      entries.every((entry, place) => entry === log[place]);
    if (!isKnown) return JSON.stringify({ step: { state, event } });
    const rest = JSON.stringify({ step: { state: { ...state, log: placeholder }, event } });
    return rest.replace(`"${placeholder}"`, () => `${written}]`);
  }

  /** Undefined if the line is not JSON. */
  parse(line: string): unknown {
    return this.withKnownLog(line) ?? tryParseJson(line);
  }

  /** Undefined unless the first list that is called `log` turns out to be the state's. */
  private withKnownLog(line: string): unknown {
    const field = /"log":\s*(?=\[)/.exec(line);
    if (!field) return undefined;
    const start = field.index + field[0].length;
    const isExtended = line.slice(start, start + this.known.printed.length) === this.known.printed;
    const { entries, printed, written } = isExtended ? this.known : nothing;
    const end = endOfList(line, start + printed.length);
    if (end === undefined) return undefined;
    const answer = tryParseJson(`${line.slice(0, start)}"${placeholder}"${line.slice(end + 1)}`);
    if (!isRecord(answer) || !isRecord(answer.state) || answer.state.log !== placeholder) {
      return undefined;
    }
    // After known entries, the text goes on with a comma, so something has to stand before it.
    const isFirst = entries.length === 0;
    const list = tryParseJson(
      `[${isFirst ? '' : 'null'}${line.slice(start + printed.length, end)}]`,
    );
    if (!Array.isArray(list)) return undefined;
    const added: unknown[] = list.slice(isFirst ? 0 : 1);
    if (added.length > 0 || !isExtended) {
      this.known = {
        entries: entries.concat(added),
        printed: line.slice(start, end),
        written: `${written}${isFirst ? '' : ','}${JSON.stringify(added).slice(1, -1)}`,
      };
    }
    return { ...answer, state: { ...answer.state, log: this.known.entries } };
  }
}

/** The place of the bracket that closes the list in which `from` is. */
function endOfList(text: string, from: number): number | undefined {
  let depth = 1;
  let isInString = false;
  for (let place = from; place < text.length; place++) {
    const character = text[place];
    if (character === '\\') place++;
    else if (character === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (character === '[') depth++;
    else if (character === ']' && --depth === 0) return place;
  }
  return undefined;
}
