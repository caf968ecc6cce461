// A file must give the same text, or the same refusal, whole and in chunks of any size.

import test from 'tape';
import { decodeChunks, decodeText, UndecodableFile } from '../../../lib/files/decode.ts';

const text = '// 投票 ü€😀\r\nconst node = 1;\n';
const inUtf16 = (each) => Buffer.from(each, 'utf16le');

/** Returns the distinct outcomes of decoding the bytes whole, and in chunks of several sizes. */
async function decodeEveryWay(bytes) {
  async function* split(size) {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
  }
  async function decodeInChunks(size) {
    let decoded = '';
    for await (const chunk of decodeChunks(split(size), 'a.ts')) decoded += chunk;
    return decoded;
  }
  const decodeWhole = async () => decodeText(bytes, 'a.ts');

  const outcomes = [decodeWhole(), ...[1, 2, 3, 5, 5000].map(decodeInChunks)].map((outcome) =>
    outcome.catch((error) => (error instanceof UndecodableFile ? error.message : error)),
  );
  return [...new Set(await Promise.all(outcomes))];
}

test('UTF-8, and UTF-16 with a byte order mark, give the text without the mark', async (t) => {
  const files = {
    'UTF-8': Buffer.from(text),
    'UTF-8 with a mark': Buffer.from(`\uFEFF${text}`),
    'little-endian': inUtf16(`\uFEFF${text}`),
    'big-endian': inUtf16(`\uFEFF${text}`).swap16(),
  };

  for (const [label, bytes] of Object.entries(files)) {
    t.deepEqual(await decodeEveryWay(bytes), [text], label);
  }
});

test('UTF-16 without a byte order mark is refused, whatever it begins with', async (t) => {
  const refusal =
    'The text in a.ts seems to be in UTF-16 without a byte order mark, so it cannot be read; save it as UTF-8.';
  const longComment = '//每个节点在一个任期内只能投一票\n'.repeat(100);

  for (const each of [text, `投票\n${text}`, `\n\n${text}`, longComment + text]) {
    t.deepEqual(await decodeEveryWay(inUtf16(each)), [refusal], 'little-endian');
    t.deepEqual(await decodeEveryWay(inUtf16(each).swap16()), [refusal], 'big-endian');
  }
});

test('UTF-8 is read even if it is empty, tiny, or has NUL characters', async (t) => {
  // A log that is truncated while its program keeps writing begins with NULs. So do the
  // files that macOS puts beside a program, such as `._raft.py`.
  for (const each of ['', 'a', `${'\0'.repeat(50)}leader`, "join('\0')", '\0\x05\x16\x07']) {
    t.deepEqual(await decodeEveryWay(Buffer.from(each)), [each]);
  }
});
