// Measures the JSON of a value without building it. The JSON of a large cluster's states can be
// longer than the longest string that Node.js allows.

import { Log } from '../../lib/node/log.ts';

/**
 * Returns at least the number of bytes in the value's JSON, counting a comma after each item. For
 * example, `[1,2]` counts as 6. Stops counting once the result is over `maxBytes`.
 */
export function measureJson(value: unknown, maxBytes: number): number {
  if (value instanceof Log) return measureJson(value.toJSON(), maxBytes);
  if (typeof value !== 'object' || value === null) {
    return Buffer.byteLength(JSON.stringify(value) ?? 'null');
  }

  // The parts of an object alternate between keys and values. A colon or a comma follows each.
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.entries(value).flat();
  let bytes = '[]'.length;
  for (const part of parts) {
    bytes += measureJson(part, maxBytes - bytes) + 1;
    if (bytes > maxBytes) break;
  }
  return bytes;
}
