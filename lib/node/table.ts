// A table: an immutable map from strings to strings, for large stores. It reads like a plain object, but an update copies only
// one chunk of values and shares the rest (copy-on-write).

type Texts = Readonly<Record<string, string>>;

const chunkSize = 256;

interface Parts {
  /** Each key has a slot. Derived tables append to the same list and map, so only the first `size` slots belong to this one. */
  readonly keys: string[];
  readonly slots: Map<string, number>;
  readonly size: number;
  /** The values, by slot. */
  readonly chunks: readonly (readonly string[])[];
}

const internals = new WeakMap<Texts, Parts>();

/** A plain record is converted only once, so all tables that come from it share their chunks. */
const converted = new WeakMap<Texts, Texts>();

const valueAt = ({ chunks }: Parts, slot: number) =>
  chunks[Math.floor(slot / chunkSize)]?.[slot % chunkSize] ?? '';

function slotOf({ slots, size }: Parts, key: string | symbol): number | undefined {
  const slot = typeof key === 'string' ? slots.get(key) : undefined;
  return slot !== undefined && slot < size ? slot : undefined;
}

function tableFrom(parts: Parts): Texts {
  const table: Texts = new Proxy<Texts>(
    {},
    {
      get(plain, key): unknown {
        const slot = slotOf(parts, key);
        return slot === undefined ? Reflect.get(plain, key) : valueAt(parts, slot);
      },
      getOwnPropertyDescriptor(_, key) {
        const slot = slotOf(parts, key);
        if (slot === undefined) return undefined;
        return { value: valueAt(parts, slot), enumerable: true, configurable: true };
      },
      has: (plain, key) => slotOf(parts, key) !== undefined || key in plain,
      ownKeys: () => keysOf(table),
      set: () => false,
    },
  );
  internals.set(table, parts);
  return table;
}

const indexed = (keys: string[]) => ({
  keys,
  slots: new Map(keys.map((key, slot) => [key, slot])),
});

/** The same keys and values as a table. */
export function tableOf(record: Texts): Texts {
  const known = internals.has(record) ? record : converted.get(record);
  if (known) return known;
  const keys = Object.keys(record);
  const chunks = Array.from({ length: Math.ceil(keys.length / chunkSize) }, (_, number) =>
    keys.slice(number * chunkSize, (number + 1) * chunkSize).map((key) => record[key] ?? ''),
  );
  const table = tableFrom({ ...indexed(keys), size: keys.length, chunks });
  converted.set(record, table);
  return table;
}

/** The record with a new value for one key. A table stays a table, and a plain record is copied. */
export function withValue(record: Texts, key: string, value: string): Texts {
  const parts = internals.get(record);
  if (!parts) return { ...record, [key]: value };
  const slot = slotOf(parts, key) ?? parts.size;
  // Another table derived from this one may have given the next slot to a different key.
  const isTaken = (parts.keys[slot] ?? key) !== key;
  const { keys, slots } = isTaken ? indexed(parts.keys.slice(0, slot)) : parts;
  keys[slot] = key;
  slots.set(key, slot);
  const number = Math.floor(slot / chunkSize);
  const chunks = parts.chunks.slice();
  const chunk = chunks[number]?.slice() ?? [];
  chunk[slot % chunkSize] = value;
  chunks[number] = chunk;
  return tableFrom({ keys, slots, size: Math.max(parts.size, slot + 1), chunks });
}

const isIndex = (key: string) => /^(0|[1-9]\d{0,9})$/.test(key) && Number(key) < 2 ** 32 - 1;

/** Like `Object.keys`, but faster for a table. Whole numbers come first, so the order is the same after a trip through JSON. */
export function keysOf(record: Texts): string[] {
  const parts = internals.get(record);
  if (!parts) return Object.keys(record);
  const keys = parts.keys.slice(0, parts.size);
  const numbers = keys.filter(isIndex).sort((one, other) => Number(one) - Number(other));
  return numbers.length === 0 ? keys : numbers.concat(keys.filter((key) => !isIndex(key)));
}

/** The keys whose values changed since `earlier`, with those values. Undefined unless `table` is a table derived from it. */
export function changesSince(earlier: Texts, table: Texts): [string, string][] | undefined {
  const before = internals.get(converted.get(earlier) ?? earlier);
  const after = internals.get(table);
  if (!before || before.keys !== after?.keys || before.size > after.size) return undefined;
  const changes: [string, string][] = [];
  for (const [number, chunk] of after.chunks.entries()) {
    const old = before.chunks[number];
    if (chunk === old) continue;
    chunk.forEach((value, at) => {
      if (value !== old?.[at]) changes.push([after.keys[number * chunkSize + at] ?? '', value]);
    });
  }
  return changes;
}
