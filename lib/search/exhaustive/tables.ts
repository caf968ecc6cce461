// Compact tables for the exhaustive search, which remembers millions of states. To "intern" a value
// is to give it a small integer id, so that equal values get the same id. Most tables live in typed
// arrays. Keys are always compared in full, so a hash collision never merges two different states.

import { canonical } from '../../node/canonical.ts';

/** A growable list of 32-bit integers. An element that was never set reads as 0. */
export class Ints {
  length = 0;
  private words = new Int32Array(1024);

  get(index: number): number {
    return index < this.length ? (this.words[index] ?? 0) : 0;
  }

  set(index: number, value: number): void {
    if (index >= this.words.length) this.words = growArray(this.words, index + 1);
    if (index >= this.length) this.length = index + 1;
    this.words[index] = value;
  }

  push(value: number): void {
    this.set(this.length, value);
  }
}

/** Interns tuples of `width` integers. The ids are 0, 1, 2, and so on, in order of insertion. */
export class TupleTable {
  /** The number of distinct tuples so far. */
  count = 0;
  readonly width: number;
  /** All tuples, end to end. The tuple with a given id starts at `id * width`. */
  private words: Int32Array;
  /**
   * A hash table with linear probing. Each slot holds a tuple's id plus one, or 0 if it is empty.
   * The length is a power of two, so `& (length - 1)` wraps a position around.
   */
  private slots = new Int32Array(1024);

  constructor(width: number) {
    this.width = width;
    this.words = new Int32Array(width * 512);
  }

  /** Returns a tuple's id. A new tuple is copied, so the caller may reuse its array. */
  intern(tuple: Int32Array): number {
    const { width, words, slots } = this;
    const mask = slots.length - 1;
    let slot = hashOf(tuple, 0, width) & mask;
    for (let entry = slots[slot] ?? 0; entry !== 0; entry = slots[slot] ?? 0) {
      const offset = (entry - 1) * width;
      let column = 0;
      while (column < width && words[offset + column] === tuple[column]) column++;
      if (column === width) return entry - 1;
      slot = (slot + 1) & mask;
    }

    const id = this.count++;
    slots[slot] = id + 1;
    const offset = id * width;
    if (offset + width > words.length) this.words = growArray(words, offset + width);
    for (let column = 0; column < width; column++) this.words[offset + column] = tuple[column] ?? 0;

    // Probing gets slow in a crowded table, so it doubles when it is more than 5/8 full.
    if (this.count * 8 > slots.length * 5) this.growSlots();
    return id;
  }

  /** Returns one element of a tuple. */
  at(id: number, column: number): number {
    return this.words[id * this.width + column] ?? 0;
  }

  /** Copies the tuple with this id into `tuple`. */
  read(id: number, tuple: Int32Array): void {
    const offset = id * this.width;
    for (let column = 0; column < this.width; column++) {
      tuple[column] = this.words[offset + column] ?? 0;
    }
  }

  private growSlots(): void {
    const slots = new Int32Array(this.slots.length * 2);
    const mask = slots.length - 1;
    for (let id = 0; id < this.count; id++) {
      let slot = hashOf(this.words, id * this.width, this.width) & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = id + 1;
    }
    this.slots = slots;
  }
}

/** Memoizes a function of one id. It stores each result plus one, so it can't cache a -1. */
export class IntMemo {
  private readonly compute: (argument: number) => number;
  /** For each argument, the result plus one, or 0 if it has not been computed. */
  private readonly values = new Ints();

  constructor(compute: (argument: number) => number) {
    this.compute = compute;
  }

  of(argument: number): number {
    const known = this.values.get(argument);
    if (known !== 0) return known - 1;
    const value = this.compute(argument);
    this.values.set(argument, value + 1);
    return value;
  }
}

/** Memoizes a function of two integers. As in `IntMemo`, it should not return -1. */
export class IntPairMemo {
  private readonly pairs = new TupleTable(2);
  private readonly pair = new Int32Array(2);
  private readonly values: IntMemo;

  constructor(compute: (one: number, other: number) => number) {
    const { pairs } = this;
    this.values = new IntMemo((id) => compute(pairs.at(id, 0), pairs.at(id, 1)));
  }

  of(one: number, other: number): number {
    this.pair[0] = one;
    this.pair[1] = other;
    return this.values.of(this.pairs.intern(this.pair));
  }
}

/** The id of the empty set in every `SetTable`. */
export const emptySetId = 0;

/**
 * Interns sets of integers. A set is stored as a pair: the id of the set without its largest
 * member, and that member. So {2, 5} is (the id of {2}, 5), and sets share their storage.
 */
export class SetTable {
  private readonly pairs = new TupleTable(2);
  private readonly pair = new Int32Array(2);

  constructor() {
    // This placeholder takes the first id, which is `emptySetId`.
    this.internPair(-1, -1);
  }

  /** Returns the id of the set with these members. */
  of(members: readonly number[]): number {
    return members.reduce((set, member) => this.with(set, member), emptySetId);
  }

  /** Returns the id of the set with `member` added. */
  with(set: number, member: number): number {
    const largest = this.pairs.at(set, 1);
    if (set === emptySetId || member > largest) return this.internPair(set, member);
    if (member === largest) return set;

    const smallerMembers = this.pairs.at(set, 0);
    return this.internPair(this.with(smallerMembers, member), largest);
  }

  /** Lists the members in ascending order. */
  membersOf(set: number): readonly number[] {
    const members: number[] = [];
    for (let rest = set; rest !== emptySetId; rest = this.pairs.at(rest, 0)) {
      members.push(this.pairs.at(rest, 1));
    }
    return members.reverse();
  }

  private internPair(others: number, largest: number): number {
    this.pair[0] = others;
    this.pair[1] = largest;
    return this.pairs.intern(this.pair);
  }
}

/** Interns objects, which count as equal if they have the same canonical text. */
export class Interner<T> {
  private readonly ids = new Map<string, number>();
  private readonly values: T[] = [];

  intern(value: T): number {
    const key = canonical(value);
    const known = this.ids.get(key);
    if (known !== undefined) return known;
    this.ids.set(key, this.values.length);
    return this.values.push(value) - 1;
  }

  value(id: number): T {
    const value = this.values[id];
    if (value === undefined) throw new Error(`there is no value number ${id}`);
    return value;
  }
}

function growArray(words: Int32Array, atLeast: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(Math.max(words.length * 2, atLeast));
  larger.set(words);
  return larger;
}

/**
 * Hashes one tuple. The multipliers are the usual ones for mixing bits: 2^32 divided by the golden
 * ratio (rounded to a prime), and a constant from MurmurHash3.
 */
function hashOf(words: Int32Array, offset: number, width: number): number {
  let hash = 0;
  for (let column = 0; column < width; column++) {
    hash = Math.imul(hash ^ (words[offset + column] ?? 0), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x85ebca6b);
  return hash ^ (hash >>> 13);
}
