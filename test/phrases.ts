// Words of ours that a test expects to be absent, in a file that cannot easily produce them.
// The test that is named beside each finds it in real output, so a rewording fails there, and is followed here.

// apps/cli/points.test.ts
export const anyNote = /Note:/;
export const typeError = /Type error/;
export const changesState = /modifies the state/;
export const breaksContract = /contract/;

// apps/stress/report/coverage.test.ts
export const couldNotJudge = /Could not judge/;
export const nothingIsBroken = /Nothing is broken/;
export const linearizability = /linearizab/i;

// apps/stress/judge/checks.test.ts
export const stillActed = /still acted/;

// apps/stress/virtual/search.test.ts
export const unrepeated = /the same run twice/;
