// Parses JSON that is longer than the longest string that Node.js allows. Early releases did not
// limit the size of the store, so a snapshot on their disks can be that long.

import { constants } from 'node:buffer';

const [quote, backslash, comma, colon, openList, closeList, openObject, closeObject] =
  Buffer.from('"\\,:[]{}');

/** Expects valid JSON without whitespace. A list or object that is too long is parsed by item. */
export function parseLongJson(
  json: Buffer,
  maxBytes: number = constants.MAX_STRING_LENGTH,
): unknown {
  const isList = json[0] === openList;
  const canBeSplit = isList || json[0] === openObject;
  if (json.length <= maxBytes || !canBeSplit) return JSON.parse(json.toString());

  const parts = splitTopLevel(json).map((part) => parseLongJson(part, maxBytes));
  if (isList) return parts;

  // The parts of an object alternate between keys and values.
  const fields: [string, unknown][] = [];
  for (let position = 0; position < parts.length; position += 2) {
    fields.push([String(parts[position]), parts[position + 1]]);
  }
  return Object.fromEntries(fields);
}

/** Splits `[1,[2,3]]` into `1` and `[2,3]`, and `{"a":1}` into `"a"` and `1`. */
function splitTopLevel(json: Buffer): Buffer[] {
  const parts: Buffer[] = [];
  let depth = 0;
  let begin = 1;
  for (let offset = 1; offset < json.length - 1; offset++) {
    const byte = json[offset];
    if (byte === quote) offset = findEndOfString(json, offset);
    else if (byte === openList || byte === openObject) depth += 1;
    else if (byte === closeList || byte === closeObject) depth -= 1;
    else if (depth === 0 && (byte === comma || byte === colon)) {
      parts.push(json.subarray(begin, offset));
      begin = offset + 1;
    }
  }

  const isEmpty = json.length <= 2;
  return isEmpty ? [] : [...parts, json.subarray(begin, -1)];
}

/** Finds the closing quote. A quote after an odd number of backslashes is escaped. */
function findEndOfString(json: Buffer, begin: number): number {
  for (let end = json.indexOf('"', begin + 1); end >= 0; end = json.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (json[end - backslashes - 1] === backslash) backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
  return json.length;
}
