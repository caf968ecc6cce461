// A table of a puzzle's logs highlights some entries. If the logs are impossible, it marks the
// entries that prove so. Otherwise, it marks the entries that are safe (every future leader has
// them), and those for which the analysis could not decide.

import type { LogAnalysis } from './analyze.ts';
import type { ImpossibilityReason } from './contradictions.ts';
import type { Logs, Terms } from './logs.ts';
import { logStartsWith } from './logs.ts';

export type EntryMark = 'safe' | 'undecided' | 'contradiction';

/** Whether the reason why the logs are impossible relies on this node's entry at this index. */
function isCitedBy(logs: Logs, reason: ImpossibilityReason, node: number, index: number): boolean {
  const log = logs[node] ?? [];
  if (reason.kind === 'terms-decrease') {
    return node === reason.node && [reason.index - 1, reason.index].includes(index);
  }
  if (reason.kind === 'log-matching') {
    return reason.nodes.includes(node) && [reason.differAt, reason.index].includes(index);
  }
  if (reason.kind === 'term-starts-twice') {
    // The term starts at `indexes[0]` on `nodes[0]`, and at `indexes[1]` on `nodes[1]`.
    return reason.nodes.some((cited, side) => cited === node && reason.indexes[side] === index);
  }

  // The other reasons say that the leader of `term` can't have won with the log `candidate`. They
  // cite its first entry as leader, and the last entry of each rival (a log that would refuse it).
  const rivals = reason.kind === 'no-majority' ? reason.rivals : [];
  const leaderLog = [...reason.candidate, reason.term];
  const endsAtThisEntry = (cited: Terms) => cited.length === index && logStartsWith(log, cited);
  return [leaderLog, ...rivals].some(endsAtThisEntry);
}

/** An entry that can be lost has no mark. */
export function findEntryMark(
  { logs, possible, entries }: LogAnalysis,
  node: number,
  index: number,
): EntryMark | undefined {
  if (possible.answer === 'impossible') {
    return isCitedBy(logs, possible.reason, node, index) ? 'contradiction' : undefined;
  }
  const result = entries.find((each) => each.index === index && each.holders.includes(node));
  const answer = result?.safety.answer;
  return answer === 'can-be-lost' ? undefined : answer;
}
