// What a submission finds in the sandbox besides the language itself. Only its type check reads this.

declare function structuredClone<T>(value: T): T;

declare const console: Record<
  'log' | 'info' | 'warn' | 'error' | 'debug',
  (...data: unknown[]) => void
>;
