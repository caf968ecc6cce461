// Phrases that some tests expect to be absent from our output. If such a phrase were reworded,
// those tests would pass forever. So the test file that is named above each group finds the phrase
// in real output: a rewording fails there, and is then fixed here for all tests.

// apps/cli/grade/points.test.ts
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
