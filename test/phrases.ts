// Phrases of our output that several test files need, so that a rewording is fixed in one place.
// Prefer data to a phrase: an error's class, a status, a field, or a constant of the product.
//
// Some tests expect a phrase to be absent. If it were reworded, those tests would pass forever. So
// the test file that is named above each group finds the phrase in real output.

/**
 * Builds a regular expression around phrases. For example, regex`^${noLineInTime} \d+ s` is
 * /^did not print a line within \d+ s/. A phrase that is a string matches literally.
 */
export function regex(parts: TemplateStringsArray, ...phrases: (RegExp | string)[]): RegExp {
  const sources = phrases.map((phrase) =>
    typeof phrase === 'string' ? RegExp.escape(phrase) : `(?:${phrase.source})`,
  );
  return new RegExp(String.raw(parts, ...sources));
}

// apps/cli/grade/points.test.ts
export const anyNote = /Note:/;
export const typeError = /Type error/;
export const changesState = /modifies the state/;
export const breaksContract = /contract/;

// apps/stress/report/coverage.test.ts
export const couldNotJudge = /Could not judge/;
export const nothingIsBroken = /Nothing is broken/;
export const allRulesChecked = /Nothing is broken in this run, and all \d+ message rules/;
export const linearizability = /linearizab/i;

// apps/stress/judge/checks.test.ts
export const stillActed = /still acted/;

// apps/stress/virtual/search.test.ts
export const unrepeated = /the same run twice/;

// apps/stress/judge/applies.test.ts
export const appliesUnchecked =
  /This run does not show what the nodes apply, [^.]* were not checked/;

// apps/stress/judge/groups.test.ts
export const noServerStarted = /The judge did not see any server start/;

// apps/cli/grade/grade-choice.test.ts
export const notWithChapter = /The capstone cannot be graded together with a chapter/;

// chapters/attacks/facts-on-screen.long.ts
export const onlyDelays = /can only cause a delay/;
export const failsUntilFixed = /fails until you fix it/;
export const otherRulesAreOurs = /all other rules are ours/;

// apps/database/replay.test.ts
export const otherEffectCount = /the rules produce a different number/;

// lib/files/lock.test.ts
export const folderInUse = /is in use by a node that is running or paused/;

// apps/etcd-logs/ordinary.test.ts
export const noEndOfLeadership = /The logs don't show this leadership ending/;

// apps/grader/gradebook/downloads.test.ts
export const olderWork = /this work is older than/;

// apps/grader/gradebook/uploads-rows.test.ts
export const leftOutOfUpload = /not included in the files to upload/;

// apps/grader/intake/choose-program.test.ts
export const unclearWhichFile = /can't tell which of these files is the work/;

// released/corrected-rules.long.ts
export const addedAfterLink = /was added after this link was made/;

// lib/grader/child-process/process-node.long.ts
export const noLineInTime = /did not print a line within/;
export const programExited = /the program exited or closed its standard output/;
export const onlyForAnswers = /standard output is only for answers/;
export const debugOutputAdvice = /print debug output to standard error/;
export const dependOnlyOnRequest =
  /An answer must depend only on the request, not on earlier requests, the time, random numbers, or the order of a set or a map\./;

// lib/grader/child-process/process-node.test.ts
export const slowStarts = /starting it and answering `init`/;
export const combinedTimeLimit = /the limit for both together is/;

// lib/log-puzzles/ambiguous-input.test.ts
export const firstRowHint = /The first row was read as a log\. If it lists the indexes/;

// lib/log-puzzles/parse.test.ts
export const tooManyLogs = /the limit is 7 nodes/;

// lib/presentation/narrator/cluster-status.test.ts
export const outdatedLeader = /still thinks it leads term/;

// lib/stepper/edits/edited-chapter.long.ts
export const noRunChanges = "Your rules don't change any run";
export const noRunChangesInChapter = `${noRunChanges} in this chapter.`;

// lib/stepper/session.test.ts
export const goalNotReached = 'With the real rules, your moves do not reach the goal';

// lib/trace/format.test.ts
export const noTraceFile = /this trace file does not exist/;

// lib/type-check/advice/mistakes.test.ts
export const noSuchMember = /has no field or method/;

// lib/type-check/advice/unknown-fields.test.ts
export const fieldNeverRead = /nothing ever reads that field/;
