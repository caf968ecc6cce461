// Translates messages between our node and another one, as far as the meaning of their fields is certain.

import { startedTermOf } from '../../checks/effects.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message } from '../../node/contract.ts';
import { piecesOfText } from './chunks.ts';
import type { Fields } from './fields.ts';
import { pick } from './fields.ts';
import { isNothing } from './harmless.ts';

/** The fields of messages that Figures 2 and 13 name, besides `term`. */
const ofPaper = new Set([
  ...['lastLogIndex', 'lastLogTerm', 'voteGranted'],
  ...['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit', 'success'],
  ...['lastIncludedIndex', 'lastIncludedTerm', 'offset', 'data', 'done'],
]);

/** Replies that accept something and those that reject it say different things. */
const kindOfMessage = (message: Message): string =>
  `${message.type} ${'success' in message ? String(message.success) : ''}`;

export class Translator {
  /** For each kind of message and each field that both nodes send: whether it has always had our value. */
  private readonly agrees = new Map<string, boolean>();
  /** Each field that the other node has sent, after the type of its message. */
  private readonly used = new Set<string>();
  /** Whether the offset of a snapshot says how many messages came before, and not how many characters. */
  private countsMessages = false;

  /** Learns from a message of the other node, and what ours would have said instead, if anything. */
  learn(message: Message, counterpart: Message | undefined): void {
    const expected: Fields = { ...counterpart };
    for (const [field, value] of Object.entries(message)) {
      this.used.add(`${message.type} ${field}`);
      if (!(field in expected) || !counterpart) continue;
      if (kindOfMessage(counterpart) !== kindOfMessage(message)) continue;
      const key = `${kindOfMessage(message)} ${field}`;
      this.agrees.set(key, this.agrees.get(key) !== false && sameContent(value, expected[field]));
    }
  }

  /** The fields of a message whose meaning is certain: the paper names them, or they have our name and always our value. */
  certainIn(message: Message): string[] {
    return Object.keys(message).filter(
      (field) =>
        ['type', 'from', 'to'].includes(field) ||
        (this.used.has(`${message.type} ${field}`) &&
          (ofPaper.has(field) ||
            (field === 'term' && startedTermOf(message) !== undefined) ||
            this.agrees.get(`${kindOfMessage(message)} ${field}`) === true)),
    );
  }

  /** A message of the other node in our words. What we cannot translate is as our node would say it. */
  inOurWords(message: Message, counterpart: Message | undefined): Message {
    if (!counterpart) return message;
    const said: Fields = { ...message };
    const expected: Fields = { ...counterpart };
    const fields = Object.fromEntries(
      this.certainIn(message)
        .filter((field) => field in expected)
        .map((field): [string, unknown] => {
          const isSame = isNothing(said[field]) && isNothing(expected[field]);
          return [field, isSame ? expected[field] : said[field]];
        }),
    );
    const isOther = message.type === 'InstallSnapshot' && !Array.isArray(said.data);
    return { ...counterpart, ...fields, ...(isOther && this.piecesOf(said.data, fields.offset)) };
  }

  /** A message with only the fields that may be shown side by side. */
  certainPartOf(message: Message): Message {
    const { type, from, to } = message;
    return { type, from, to, ...pick(message, this.certainIn(message)) };
  }

  /**
   * A snapshot may travel as text. To our node, each character is a piece then, or each message if its offset counts messages. What
   * they say does not matter to it (withContent). Anything else comes as a whole.
   */
  private piecesOf(data: unknown, offset: unknown): Fields {
    if (typeof data !== 'string') return { offset: 0, data: [] };
    this.countsMessages ||= Number(offset) > 0 && Number(offset) < data.length;
    return { data: piecesOfText(this.countsMessages ? [data] : data) };
  }
}
