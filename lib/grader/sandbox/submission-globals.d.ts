// What a submission finds in the sandbox besides the language itself. Only its type check reads this.

declare function structuredClone<T>(value: T): T;

declare const console: Record<string, (...data: unknown[]) => void>;

declare const process: Record<'stdout' | 'stderr', { write(text: string): boolean }> & {
  env: Record<string, string | undefined>;
  argv: string[];
};
