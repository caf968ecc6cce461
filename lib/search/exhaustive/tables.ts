// Tables for the millions of things that a search remembers, most of them in typed arrays. Two different keys are never
// taken for the same one: a hash only says where to look.

import { canonical } from '../../node/canonical.ts';

/** A list of 32-bit numbers that grows. A number that was never set is 0. */
export class Ints {
  length = 0;
  private words = new Int32Array(1024);

  get(index: number): number {
    return index < this.length ? (this.words[index] ?? 0) : 0;
  }

  set(index: number, value: number): void {
    if (index >= this.words.length) this.words = grown(this.words, index + 1);
    if (index >= this.length) this.length = index + 1;
    this.words[index] = value;
  }

  push(value: number): void {
    this.set(this.length, value);
  }
}

/** Gives each different tuple of numbers, all of one width, a number: 0, 1, 2, … */
export class TupleTable {
  /** How many different tuples there are. */
  count = 0;
  readonly width: number;
  private words: Int32Array;
  /** Where a hash leads: the number of a tuple plus one, or 0. */
  private slots = new Int32Array(1 << 10);

  constructor(width: number) {
    this.width = width;
    this.words = new Int32Array(width << 9);
  }

  /** The number of a tuple. If `count` has grown, the tuple is new. */
  intern(tuple: Int32Array): number {
    const { width, words, slots } = this;
    const last = slots.length - 1;
    let slot = hashOf(tuple, 0, width) & last;
    for (let held = slots[slot] ?? 0; held !== 0; held = slots[slot] ?? 0) {
      const offset = (held - 1) * width;
      let place = 0;
      while (place < width && words[offset + place] === tuple[place]) place++;
      if (place === width) return held - 1;
      slot = (slot + 1) & last;
    }
    const id = this.count++;
    slots[slot] = id + 1;
    const offset = id * width;
    if (offset + width > words.length) this.words = grown(words, offset + width);
    for (let place = 0; place < width; place++) this.words[offset + place] = tuple[place] ?? 0;
    if (this.count * 8 > slots.length * 5) this.growSlots();
    return id;
  }

  /** One number of a tuple. */
  at(id: number, place: number): number {
    return this.words[id * this.width + place] ?? 0;
  }

  read(id: number, tuple: Int32Array): void {
    const offset = id * this.width;
    for (let place = 0; place < this.width; place++) tuple[place] = this.words[offset + place] ?? 0;
  }

  private growSlots(): void {
    const slots = new Int32Array(this.slots.length * 2);
    const last = slots.length - 1;
    for (let id = 0; id < this.count; id++) {
      let slot = hashOf(this.words, id * this.width, this.width) & last;
      while (slots[slot] !== 0) slot = (slot + 1) & last;
      slots[slot] = id + 1;
    }
    this.slots = slots;
  }
}

/** Remembers a function of one number. It may return any number but -1. */
export class IntMemo {
  private readonly compute: (argument: number) => number;
  /** Each value plus one, or 0 if it is not known. */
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

/** Remembers a function of two numbers. It may return any number but -1. */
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

/** Gives each different set of numbers a number; the empty set is 0. A set is its largest member and the set of the others. */
export class SetTable {
  private readonly pairs = new TupleTable(2);
  private readonly pair = new Int32Array(2);

  constructor() {
    this.joined(-1, -1);
  }

  of(members: readonly number[]): number {
    return members.reduce((set, member) => this.with(set, member), 0);
  }

  /** The set with one more member. */
  with(set: number, member: number): number {
    const largest = this.pairs.at(set, 1);
    if (set === 0 || member > largest) return this.joined(set, member);
    if (member === largest) return set;
    return this.joined(this.with(this.pairs.at(set, 0), member), largest);
  }

  /** The members in ascending order. */
  membersOf(set: number): readonly number[] {
    const members: number[] = [];
    for (let rest = set; rest !== 0; rest = this.pairs.at(rest, 0)) {
      members.push(this.pairs.at(rest, 1));
    }
    return members.reverse();
  }

  private joined(others: number, largest: number): number {
    this.pair[0] = others;
    this.pair[1] = largest;
    return this.pairs.intern(this.pair);
  }
}

/** Gives each different value a number: 0, 1, 2, … */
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

function grown(words: Int32Array, atLeast: number): Int32Array<ArrayBuffer> {
  const more = new Int32Array(Math.max(words.length * 2, atLeast));
  more.set(words);
  return more;
}

function hashOf(words: Int32Array, offset: number, width: number): number {
  let hash = 0;
  for (let place = 0; place < width; place++) {
    hash = Math.imul(hash ^ (words[offset + place] ?? 0), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x85ebca6b);
  return hash ^ (hash >>> 13);
}
