// Turns the bytes of a user's file into text, whole or as a stream, in Node.js and in a browser. A
// file is in UTF-8, unless it begins with the byte order mark (BOM) of UTF-16. The text has no BOM.

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** Says what is wrong with a file that is refused, after a subject such as "this file". */
export const undecodableClause =
  'seems to be in UTF-16 without a byte order mark, so it cannot be read; save it as UTF-8';

/** The message is for the user. */
export class UndecodableFile extends Error {
  constructor(name: string) {
    super(`The text in ${name} ${undecodableClause}.`);
  }
}

const createDecoder = (firstBytes: Uint8Array) =>
  new TextDecoder(getBOMEncoding(firstBytes) ?? 'utf-8');

/** Only the start of a text is checked, because a crash can leave any bytes in a good log. */
const checkedCharacters = 1000;

/**
 * UTF-16 without a BOM is often valid UTF-8, in which `node` reads as `n\0o\0d\0e\0`. That must not
 * pass for a program with a syntax error, or for a log without events.
 */
function assertReadable(text: string, name: string): void {
  // Code may open with a long comment in Chinese, but even then its first character is ASCII.
  const beginsWithWideAscii = /^\0?[\t\n\r -~]\0/.test(text);
  const hasWideAsciiWord = /([ -~]\0){4}/.test(text.slice(0, checkedCharacters));
  if (beginsWithWideAscii || hasWideAsciiWord) throw new UndecodableFile(name);
}

/** Throws UndecodableFile, whose message calls the file `name`. */
export function decodeText(bytes: Uint8Array, name: string): string {
  const text = createDecoder(bytes).decode(bytes);
  assertReadable(text, name);
  return text;
}

/** Like `decodeText`, but the text has `\n` for every line ending. */
export const decodeSavedText = (bytes: Uint8Array, name: string): string =>
  decodeText(bytes, name).replace(/\r\n?/g, '\n');

/** Like `decodeText`, for a stream. It drops a character that the stream's end cuts in two. */
export async function* decodeChunks(
  chunks: AsyncIterable<Uint8Array>,
  name: string,
): AsyncGenerator<string> {
  let decoder: ReturnType<typeof createDecoder> | undefined;
  let start = '';

  for await (const chunk of withWholeBom(chunks)) {
    decoder ??= createDecoder(chunk);
    const text = decoder.decode(chunk, { stream: true });
    if (start.length < checkedCharacters) {
      start += text;
      assertReadable(start, name);
    }
    yield text;
  }
}

const utf16BomBytes = 2;

/** Joins the first chunks until they could hold a BOM, because a pipe may deliver a single byte. */
async function* withWholeBom(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let heldBack: Uint8Array | undefined = new Uint8Array();

  for await (const chunk of chunks) {
    if (!heldBack) {
      yield chunk;
      continue;
    }

    heldBack = concatBytes(heldBack, chunk);
    if (heldBack.length < utf16BomBytes) continue;
    yield heldBack;
    heldBack = undefined;
  }

  if (heldBack) yield heldBack;
}

function concatBytes(first: Uint8Array, second: Uint8Array): Uint8Array {
  const joined = new Uint8Array(first.length + second.length);
  joined.set(first);
  joined.set(second, first.length);
  return joined;
}
