// An immutable map from each client to its *session* (the number and result of its latest command),
// ordered from the least to the most recently active. Copying it for each write or snapshot would
// be slow with many clients. So tables share an append-only *journal* of rows, and each table is a
// range of that journal. Within the range, a client's last row counts, and the others are obsolete.

import type { Snapshot } from '../../lib/node/contract.ts';

type Sessions = Snapshot['sessions'];
export type Session = Sessions[string];

/** Comes before every position and every row number. */
const none = -1;

interface Row {
  readonly client: string;
  readonly session: Session;
  /** Grows with each row, also from one journal to the next. */
  readonly number: number;
  /** The position of this client's previous row in the journal, or `none`. */
  readonly previous: number;
}

/** Later tables add rows to the same journal. Each table sees only a range of them. */
class Journal {
  readonly rows: Row[] = [];
  readonly lastPositions = new Map<string, number>();
  /** Survives when obsolete rows are dropped. Row numbers are comparable within one origin. */
  readonly origin: symbol;

  constructor(origin = Symbol()) {
    this.origin = origin;
  }

  add(client: string, session: Session, number: number): void {
    const previous = this.lastPositions.get(client) ?? none;
    this.lastPositions.set(client, this.rows.length);
    this.rows.push({ client, session, number, previous });
  }
}

/** With more obsolete rows than this, plus one per session, a journal is copied without them. */
const spareRows = 100;

/** The table behind each record that was converted by `of`, or made by `asRecord`. */
const tables = new WeakMap<Sessions, SessionTable>();

export class SessionTable {
  readonly size: number;
  private readonly journal: Journal;
  /** This table sees the rows from `begin` up to, but not including, `end`. */
  private readonly begin: number;
  private readonly end: number;

  private constructor(journal: Journal, begin: number, end: number, size: number) {
    this.journal = journal;
    this.begin = begin;
    this.end = end;
    this.size = size;
  }

  /** A plain record is converted only once, so all tables that come from it share an origin. */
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

  /** Returns a table in which this client has this session, and is the most recent. */
  with(client: string, session: Session): SessionTable {
    const { journal, begin, end, size } = this;

    // If another table has already appended to the journal, this one branches off with a copy.
    if (end < journal.rows.length) return SessionTable.from(this.rows()).with(client, session);

    // There are `end - size` obsolete rows, and up to `size + spareRows` of them are tolerated.
    const hasManyObsoleteRows = end > 2 * size + spareRows;
    if (hasManyObsoleteRows) {
      return SessionTable.from(this.rows(), journal.origin).with(client, session);
    }

    const added = this.rowOf(client) ? 0 : 1;
    journal.add(client, session, this.lastNumber + 1);
    return new SessionTable(journal, begin, end + 1, size + added);
  }

  /** Returns a table with only the `count` most recent clients. */
  latest(count: number): SessionTable {
    let { begin, size } = this;
    // Drop the oldest rows. A client goes away only with its last row, not with an obsolete one.
    for (; size > count; begin++) {
      const row = this.journal.rows[begin];
      if (row && this.rowOf(row.client) === row) size -= 1;
    }
    return size === this.size ? this : new SessionTable(this.journal, begin, this.end, size);
  }

  /**
   * Lists the clients that were active since an earlier table, oldest first. Lists all clients if
   * no table is given, or if this table does not descend from it.
   */
  since(earlier?: SessionTable): (readonly [client: string, session: Session])[] {
    const isRelated = earlier?.journal.origin === this.journal.origin;
    const rows = this.rows(isRelated ? earlier.lastNumber : none);
    return rows.map(({ client, session }) => [client, session]);
  }

  /** Returns a read-only proxy that looks like the plain record that a node's state has. */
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
    return this.journal.rows[this.end - 1]?.number ?? none;
  }

  private rowOf(client: string): Row | undefined {
    const { rows, lastPositions } = this.journal;
    let position = lastPositions.get(client) ?? none;
    // Skip the rows that later tables have appended.
    while (position >= this.end) position = rows[position]?.previous ?? none;
    return position < this.begin ? undefined : rows[position];
  }

  /** Lists the latest row of each client, oldest first, leaving out rows up to `afterNumber`. */
  private rows(afterNumber = none): Row[] {
    const rowByClient = new Map<string, Row>();
    for (let position = this.end - 1; position >= this.begin; position--) {
      const row = this.journal.rows[position];
      if (!row || row.number <= afterNumber) break;
      if (!rowByClient.has(row.client)) rowByClient.set(row.client, row);
    }
    return [...rowByClient.values()].reverse();
  }
}
