// The key-value store is immutable, and copying a large object for each command would be slow. A
// "table" is a Proxy that reads like a plain object of strings, but is cheap to update: each key
// has a numbered slot, the values are stored by slot in chunks, and an update copies only one
// chunk and shares the rest. The exported functions accept both tables and plain objects.

type StringRecord = Readonly<Record<string, string>>;

const chunkSize = 256;

interface TableData {
  /**
   * The keys, by slot. To avoid copying, tables that derive from each other share `keys` and
   * `slots` and append to them. So only the first `size` slots belong to this table.
   */
  readonly keys: string[];
  readonly slots: Map<string, number>;
  readonly size: number;
  /** The values, by slot. */
  readonly chunks: readonly (readonly string[])[];
}

const dataByTable = new WeakMap<object, TableData>();

/** A plain record is converted only once, so all tables that come from it share their chunks. */
const tableByRecord = new WeakMap<StringRecord, StringRecord>();

const valueAt = ({ chunks }: TableData, slot: number) =>
  chunks[Math.floor(slot / chunkSize)]?.[slot % chunkSize] ?? '';

function slotOf({ slots, size }: TableData, key: string | symbol): number | undefined {
  const slot = typeof key === 'string' ? slots.get(key) : undefined;
  return slot !== undefined && slot < size ? slot : undefined;
}

function createTable(data: TableData): StringRecord {
  const table: StringRecord = new Proxy<StringRecord>(
    {},
    {
      get(plain, key): unknown {
        const slot = slotOf(data, key);
        return slot === undefined ? Reflect.get(plain, key) : valueAt(data, slot);
      },
      getOwnPropertyDescriptor(_, key) {
        const slot = slotOf(data, key);
        if (slot === undefined) return undefined;
        return { value: valueAt(data, slot), enumerable: true, configurable: true };
      },
      has: (plain, key) => slotOf(data, key) !== undefined || key in plain,
      ownKeys: () => keysOf(table),
      set: () => false,
    },
  );
  dataByTable.set(table, data);
  return table;
}

const withSlots = (keys: string[]) => ({
  keys,
  slots: new Map(keys.map((key, slot) => [key, slot])),
});

export const isTable = (record: object): record is StringRecord => dataByTable.has(record);

/** Converts a plain record to a table. A table is returned as it is. */
export function tableOf(record: StringRecord): StringRecord {
  if (dataByTable.has(record)) return record;

  const cached = tableByRecord.get(record);
  if (cached) return cached;

  const keys = Object.keys(record);
  const chunks = Array.from({ length: Math.ceil(keys.length / chunkSize) }, (_, chunkNumber) => {
    const start = chunkNumber * chunkSize;
    return keys.slice(start, start + chunkSize).map((key) => record[key] ?? '');
  });

  const table = createTable({ ...withSlots(keys), size: keys.length, chunks });
  tableByRecord.set(record, table);
  return table;
}

/** The record with a new value for one key. A table stays a table, and a plain record is copied. */
export function withValue(record: StringRecord, key: string, value: string): StringRecord {
  const data = dataByTable.get(record);
  if (!data) return { ...record, [key]: value };

  // An existing key keeps its slot, and a new key gets the next one.
  const slot = slotOf(data, key) ?? data.size;

  // If another table that shares `keys` has already given that slot to a different key, the result
  // needs its own copy. Otherwise, we can write to the shared `keys` without disturbing any table.
  const keyInSlot = data.keys[slot];
  const isTaken = keyInSlot !== undefined && keyInSlot !== key;
  const { keys, slots } = isTaken ? withSlots(data.keys.slice(0, slot)) : data;
  keys[slot] = key;
  slots.set(key, slot);

  const chunkNumber = Math.floor(slot / chunkSize);
  const chunks = data.chunks.slice();
  const chunk = chunks[chunkNumber]?.slice() ?? [];
  chunk[slot % chunkSize] = value;
  chunks[chunkNumber] = chunk;
  return createTable({ keys, slots, size: Math.max(data.size, slot + 1), chunks });
}

/** Whether JavaScript treats a key as an array index: `0` and `42`, but not `007` or `-1`. */
const isArrayIndex = (key: string) => /^(0|[1-9]\d{0,9})$/.test(key) && Number(key) < 2 ** 32 - 1;

/**
 * Like `Object.keys`, but faster for a table. As in a plain object, integer keys come first, in
 * ascending order. So the order is the same after a trip through JSON.
 */
export function keysOf(record: StringRecord): string[] {
  const data = dataByTable.get(record);
  if (!data) return Object.keys(record);

  const keys = data.keys.slice(0, data.size);
  const numbers = keys.filter(isArrayIndex).sort((one, other) => Number(one) - Number(other));
  return numbers.length === 0 ? keys : numbers.concat(keys.filter((key) => !isArrayIndex(key)));
}

/**
 * Lists the keys whose values have changed since `earlier`, with their new values. Returns
 * undefined if the two don't share their keys as a table and its descendant do.
 */
export function changesSince(
  earlier: StringRecord,
  table: StringRecord,
): [string, string][] | undefined {
  // `earlier` may be a plain record, which is then represented by the table that was made from it.
  const before = dataByTable.get(tableByRecord.get(earlier) ?? earlier);
  const after = dataByTable.get(table);
  if (!before || !after) return undefined;
  if (before.keys !== after.keys || before.size > after.size) return undefined;

  const changes: [string, string][] = [];
  for (const [chunkNumber, chunk] of after.chunks.entries()) {
    const oldChunk = before.chunks[chunkNumber];
    if (chunk === oldChunk) continue;

    chunk.forEach((value, offset) => {
      if (value === oldChunk?.[offset]) return;
      const key = after.keys[chunkNumber * chunkSize + offset] ?? '';
      changes.push([key, value]);
    });
  }
  return changes;
}
