// Tunes V8 for work that runs much code, each part of it only briefly: grading, checking types, and our tests.

/** Node 20 spends CPU time on optimizing functions that are soon done, so we make it wait longer. Later versions lack the flag. */
export const lateOptimizationFlags: readonly string[] = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000']
  : [];
