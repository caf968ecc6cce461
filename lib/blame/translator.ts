// Translates messages between our node and another one, which may name their fields differently.

import type { Message } from '../node/contract.ts';
import { piecesOfText } from './chunks.ts';
import { FieldNames } from './field-names.ts';
import type { Fields } from './fields.ts';
import { flat, pick } from './fields.ts';
import { isNothing } from './harmless.ts';

/** Replies that accept something and those that reject it say different things. */
const kindOfMessage = (message: Message): string =>
  `${message.type} ${'success' in message ? String(message.success) : ''}`;

export class Translator {
  /** For each kind of message, what the other node calls our fields. */
  private readonly fields = new Map<string, FieldNames>();
  /** Each field that the other node has sent, after the type of its message. */
  private readonly used = new Set<string>();
  /** Whether the offset of a snapshot says how many messages came before, and not how many characters. */
  private countsMessages = false;

  /** Learns from a message of the other node, and what ours would have said instead, if anything. */
  learn(message: Message, counterpart: Message | undefined): void {
    const fields = this.fields.get(kindOfMessage(message)) ?? new FieldNames({ isOfMessage: true });
    this.fields.set(kindOfMessage(message), fields);
    for (const field of Object.keys(message)) this.used.add(`${message.type} ${field}`);
    if (counterpart) fields.learn(counterpart, flat(message));
  }

  /** A message of the other node in our words. What we cannot translate is as our node would say it. */
  inOurWords(message: Message, counterpart: Message | undefined): Message {
    const names = this.fields.get(kindOfMessage(message))?.names;
    if (!names) return message;
    const { type, from, to } = message;
    const said = flat(message);
    const known = [...names].filter(([, name]) => name in said);
    const expected: Fields = { ...counterpart };
    const fields = Object.fromEntries(
      known.map(([field, name]): [string, unknown] => {
        const isSame = isNothing(said[name]) && isNothing(expected[field]);
        return [field, isSame ? expected[field] : said[name]];
      }),
    );
    const text = Object.entries(said).find(
      ([field, value]) => typeof value === 'string' && !['type', 'from', 'to'].includes(field),
    );
    const data = said[names.get('data') ?? ''] ?? text?.[1];
    const isOther = type === 'InstallSnapshot' && Array.isArray(expected.data);
    const pieces = isOther && !Array.isArray(data) ? this.piecesOf(data, fields.offset) : {};
    return { ...counterpart, type, from, to, ...fields, ...pieces };
  }

  /** A message of ours with only the fields that the other node's messages of this type have, under their names. */
  inTheirWords(message: Message): Message {
    const { type, from, to } = message;
    const said: Fields = { ...message };
    const fields = [...(this.fields.get(kindOfMessage(message))?.names ?? [])]
      .filter(([field]) => field in said)
      .map(([field, name]): [string, unknown] => [name, said[field]]);
    // These have the same name in every node that has them.
    const common = ['term', 'success', 'voteGranted'].filter((field) =>
      this.used.has(`${type} ${field}`),
    );
    return { type, from, to, ...pick(said, common), ...Object.fromEntries(fields) };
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
