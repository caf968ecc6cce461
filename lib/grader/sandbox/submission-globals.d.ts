// Declares the globals that script.ts gives a submission in the sandbox, besides those of the
// language itself. These declarations are for type-checking students' code.

declare function structuredClone<T>(value: T): T;

declare const console: Record<string, (...data: unknown[]) => void>;

declare const process: Record<'stdout' | 'stderr', { write(text: string): boolean }> & {
  env: Record<string, string | undefined>;
  argv: string[];
};
