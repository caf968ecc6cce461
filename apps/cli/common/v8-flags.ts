// Tunes V8 for work that runs a lot of code, but each part of it only briefly: grading, type
// checking, and our tests.

/**
 * Node.js 20 wastes CPU time on optimizing functions that are soon done, so this flag makes it wait
 * longer before it optimizes. Later versions lack the flag.
 */
export const lateOptimizationFlags: readonly string[] = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000']
  : [];
