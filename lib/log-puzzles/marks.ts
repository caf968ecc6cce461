// Which entries a picture of the logs marks: those that are safe, and those that contradict each other.

import type { LogAnalysis } from './analyze.ts';
import type { ImpossibilityReason } from './contradictions.ts';
import type { Logs } from './logs.ts';
import { logStartsWith } from './logs.ts';

export type EntryMark = 'safe' | 'undecided' | 'contradiction';

/** True for the entries that the reason speaks of. */
function contradicts(logs: Logs, why: ImpossibilityReason, node: number, index: number): boolean {
  const log = logs[node] ?? [];
  if (why.kind === 'terms-decrease') {
    return node === why.node && [why.index - 1, why.index].includes(index);
  }
  if (why.kind === 'log-matching') {
    return why.nodes.includes(node) && [why.differAt, why.index].includes(index);
  }
  if (why.kind === 'term-starts-twice') return why.indexes[why.nodes.indexOf(node)] === index;
  // The first entry of the leader that can't have won, and the last entry of each log that would have refused it.
  const entries = [[...why.candidate, why.term], ...(why.kind === 'no-majority' ? why.rivals : [])];
  return entries.some((entry) => entry.length === index && logStartsWith(log, entry));
}

/** An entry that can be lost has no mark. */
export function findEntryMark(
  { logs, possible, entries }: LogAnalysis,
  node: number,
  index: number,
): EntryMark | undefined {
  if (possible.answer === 'impossible') {
    return contradicts(logs, possible.reason, node, index) ? 'contradiction' : undefined;
  }
  const found = entries.find((each) => each.index === index && each.holders.includes(node));
  const answer = found?.safety.answer;
  return answer === 'can-be-lost' ? undefined : answer;
}
