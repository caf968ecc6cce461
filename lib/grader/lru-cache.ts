// A cache in memory that keeps only its most recently used values.

export class LruCache<Value> {
  /** A Map keeps its keys in order of insertion, so the least recently used key comes first. */
  private readonly values = new Map<string, Value>();
  private readonly capacity: number;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get(key: string): Value | undefined {
    const value = this.values.get(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  set(key: string, value: Value): void {
    this.values.delete(key);
    this.values.set(key, value);
    if (this.values.size <= this.capacity) return;

    const [oldestKey] = this.values.keys();
    if (oldestKey !== undefined) this.values.delete(oldestKey);
  }
}
