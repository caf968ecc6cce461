// Parses JSON that is longer than the longest string, as on the disk of a store from before there was a limit to its size.

import { constants } from 'node:buffer';

const [quote, backslash, comma, colon, openList, closeList, openObject, closeObject] =
  Buffer.from('"\\,:[]{}');

/** Expects valid JSON without spaces between its parts. A list or an object that is too long is parsed item by item. */
export function parseLongJson(
  json: Buffer,
  maxBytes: number = constants.MAX_STRING_LENGTH,
): unknown {
  const isList = json[0] === openList;
  if (json.length <= maxBytes || !(isList || json[0] === openObject)) {
    return JSON.parse(json.toString());
  }
  const parts = partsOf(json).map((part) => parseLongJson(part, maxBytes));
  if (isList) return parts;
  return Object.fromEntries(
    parts.flatMap((name, place) => (place % 2 === 0 ? [[String(name), parts[place + 1]]] : [])),
  );
}

/** The items of a list, or the names and values of an object in turns. */
function partsOf(json: Buffer): Buffer[] {
  const parts: Buffer[] = [];
  let depth = 0;
  let begin = 1;
  for (let place = 1; place < json.length - 1; place++) {
    const byte = json[place];
    if (byte === quote) place = endOfString(json, place);
    else if (byte === openList || byte === openObject) depth += 1;
    else if (byte === closeList || byte === closeObject) depth -= 1;
    else if (depth === 0 && (byte === comma || byte === colon)) {
      parts.push(json.subarray(begin, place));
      begin = place + 1;
    }
  }
  return json.length > 2 ? [...parts, json.subarray(begin, -1)] : [];
}

function endOfString(json: Buffer, begin: number): number {
  for (let end = json.indexOf('"', begin + 1); end >= 0; end = json.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (json[end - backslashes - 1] === backslash) backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
  return json.length;
}
