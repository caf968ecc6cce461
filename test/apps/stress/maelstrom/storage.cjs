// Keeps a node's term, vote, snapshot, and log in a journal that survives SIGKILL.
const fs = require('node:fs');
const path = require('node:path');

const toLine = (change) => `${JSON.stringify(change)}\n`;

/** Indexes start at 1. Without a folder, nothing is kept. */
class Storage {
  term = 0;
  votedFor = null;
  snapshot = { index: 0, term: 0, data: { values: [], served: [] } };
  /** The entries after the snapshot. */
  entries = [];
  #file;
  #descriptor;

  constructor(folder, id) {
    if (!folder) return;
    fs.mkdirSync(folder, { recursive: true });
    this.#file = path.join(folder, `${id}.jsonl`);
    this.#descriptor = fs.openSync(this.#file, 'a');
    const bytes = fs.readFileSync(this.#file);
    // A kill can tear the last line. No message has relied on it yet.
    const end = bytes.lastIndexOf('\n') + 1;
    fs.truncateSync(this.#file, end);
    for (const line of bytes.toString('utf8', 0, end).split('\n')) {
      if (line) this.#apply(JSON.parse(line));
    }
  }

  get lastIndex() {
    return this.snapshot.index + this.entries.length;
  }

  entryAt(index) {
    return this.entries[index - this.snapshot.index - 1];
  }

  termAt(index) {
    return index === this.snapshot.index ? this.snapshot.term : this.entryAt(index)?.term;
  }

  entriesAfter(index, limit = Infinity) {
    const start = index - this.snapshot.index;
    return this.entries.slice(start, start + limit);
  }

  setTermAndVote(term, votedFor) {
    this.#record({ term, votedFor });
  }

  /** Deletes everything after the index, and then appends. */
  replaceAfter(index, entries) {
    this.#record({ after: index, entries });
  }

  /** Starts a new journal from the snapshot. */
  compact(snapshot) {
    const agrees = this.termAt(snapshot.index) === snapshot.term;
    this.entries = agrees ? this.entriesAfter(snapshot.index) : [];
    this.snapshot = snapshot;
    if (!this.#file) return;
    const { term, votedFor, entries } = this;
    fs.writeFileSync(`${this.#file}.new`, toLine({ term, votedFor, snapshot, entries }));
    fs.renameSync(`${this.#file}.new`, this.#file);
    fs.closeSync(this.#descriptor);
    this.#descriptor = fs.openSync(this.#file, 'a');
  }

  #record(change) {
    if (this.#file) fs.appendFileSync(this.#descriptor, toLine(change));
    this.#apply(change);
  }

  #apply(change) {
    if (change.after === undefined) {
      Object.assign(this, change);
    } else {
      const start = Math.max(0, change.after - this.snapshot.index);
      this.entries.splice(start, Infinity, ...change.entries);
    }
  }
}

module.exports = { Storage };
