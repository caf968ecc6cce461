// Tunes V8 for work that runs much code, each part of it only briefly: grading, checking types, and our tests.

/** Node 20 optimizes functions so eagerly that this takes about a quarter of a grading's CPU time. Later versions lack the flag. */
export const lateOptimizationFlags: readonly string[] = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000']
  : [];
