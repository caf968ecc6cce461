// The sessions of all clients, in the order of their latest commands. A table never changes, but the next one shares almost
// everything with it, so neither a write nor a snapshot takes longer because there are many clients.

import type { Snapshot } from '../../lib/node/contract.ts';

type Sessions = Snapshot['sessions'];
export type Session = Sessions[string];

interface Row {
  readonly client: string;
  readonly session: Session;
  /** Grows with each row, also from one journal to the next. */
  readonly number: number;
  /** The place of this client's row before; -1 if there is none. */
  readonly previous: number;
}

/** Later tables add rows to the same journal. Each table sees only a range of them. */
class Journal {
  readonly rows: Row[] = [];
  readonly lastPlaces = new Map<string, number>();
  /** Tables with the same origin come from one another. */
  readonly origin: symbol;

  constructor(origin = Symbol()) {
    this.origin = origin;
  }

  add(client: string, session: Session, number: number): void {
    const previous = this.lastPlaces.get(client) ?? -1;
    this.lastPlaces.set(client, this.rows.push({ client, session, number, previous }) - 1);
  }
}

/** A journal may have this many obsolete rows besides one for each session. Then it is copied without them. */
const spareRows = 100;

const tables = new WeakMap<Sessions, SessionTable>();

export class SessionTable {
  readonly size: number;
  private readonly journal: Journal;
  private readonly begin: number;
  private readonly end: number;

  private constructor(journal: Journal, begin: number, end: number, size: number) {
    this.journal = journal;
    this.begin = begin;
    this.end = end;
    this.size = size;
  }

  /** A plain record is converted only once, so all tables that come from it have the same origin. */
  static of(record: Sessions): SessionTable {
    const known = tables.get(record);
    if (known) return known;
    const rows = Object.entries(record).map(([client, session], number) => ({
      client,
      session,
      number,
    }));
    const table = SessionTable.from(rows);
    tables.set(record, table);
    return table;
  }

  private static from(rows: readonly Omit<Row, 'previous'>[], origin?: symbol): SessionTable {
    const journal = new Journal(origin);
    for (const { client, session, number } of rows) journal.add(client, session, number);
    return new SessionTable(journal, 0, rows.length, rows.length);
  }

  get(client: string): Session | undefined {
    return this.rowOf(client)?.session;
  }

  /** The table in which this client is the latest. */
  with(client: string, session: Session): SessionTable {
    const { journal, begin, end, size } = this;
    // Another table that comes from this one has taken the next place.
    if (end < journal.rows.length) return SessionTable.from(this.rows()).with(client, session);
    if (end > 2 * size + spareRows) {
      return SessionTable.from(this.rows(), journal.origin).with(client, session);
    }
    const added = this.rowOf(client) ? 0 : 1;
    journal.add(client, session, this.lastNumber + 1);
    return new SessionTable(journal, begin, end + 1, size + added);
  }

  /** The table with only so many of the latest clients. */
  latest(count: number): SessionTable {
    let { begin, size } = this;
    for (; size > count; begin++) {
      const row = this.journal.rows[begin];
      if (row && this.rowOf(row.client) === row) size -= 1;
    }
    return size === this.size ? this : new SessionTable(this.journal, begin, this.end, size);
  }

  /** The clients that have had a command since an earlier table, oldest first. All of them if this one comes from elsewhere. */
  since(earlier?: SessionTable): (readonly [client: string, session: Session])[] {
    const isRelated = earlier?.journal.origin === this.journal.origin;
    const rows = this.rows(isRelated ? earlier.lastNumber : -1);
    return rows.map(({ client, session }) => [client, session]);
  }

  /** Reads like a plain record, which is what the rules expect. */
  asRecord(): Sessions {
    const find = (key: string | symbol) => (typeof key === 'string' ? this.get(key) : undefined);
    const record = new Proxy<Sessions>(
      {},
      {
        get: (plain, key): unknown => find(key) ?? Reflect.get(plain, key),
        getOwnPropertyDescriptor(_, key) {
          const value = find(key);
          return value && { value, enumerable: true, configurable: true };
        },
        has: (plain, key) => find(key) !== undefined || key in plain,
        ownKeys: () => this.rows().map(({ client }) => client),
        set: () => false,
      },
    );
    tables.set(record, this);
    return record;
  }

  private get lastNumber(): number {
    return this.journal.rows[this.end - 1]?.number ?? -1;
  }

  private rowOf(client: string): Row | undefined {
    const { rows, lastPlaces } = this.journal;
    let place = lastPlaces.get(client) ?? -1;
    while (place >= this.end) place = rows[place]?.previous ?? -1;
    return place < this.begin ? undefined : rows[place];
  }

  /** The latest row of each client, if it comes after a number. */
  private rows(after = -1): Row[] {
    const found = new Map<string, Row>();
    for (let place = this.end - 1; place >= this.begin; place--) {
      const row = this.journal.rows[place];
      if (!row || row.number <= after) break;
      if (!found.has(row.client)) found.set(row.client, row);
    }
    return [...found.values()].reverse();
  }
}
