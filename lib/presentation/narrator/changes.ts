// Compares two states of a node, and describes the difference in words, such as "moves to term 2
// and votes for A". The changes are first listed as verb phrases that are not yet conjugated, so
// that callers can use them for one node or several, or negate them.

import { fieldOf } from '../moment/step-summary.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import type { Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { isEntry, list } from '../../trace/format-values.ts';

/**
 * A verb in its plain form and the words after it: `['commit', 'entry 3']`. A change of role also
 * has those words for several nodes: `['become', 'a follower', 'followers']`.
 */
export type VerbPhrase = readonly [verb: string, rest: string, plural?: string];

/** Only the event tells whether a node took a new snapshot itself, or installed the leader's. */
export function listChangePhrases(
  before: NodeState,
  after: NodeState,
  event?: NodeEvent,
): VerbPhrase[] {
  const phrases = listRoleChanges(before, after);
  if (event?.type === 'InstallSnapshot') {
    phrases.push(
      ...listSnapshotChanges(before, after, 'install'),
      ...listLogChanges(before, after),
    );
  } else {
    // Without an event, the neutral "has a snapshot" is all that we can say.
    const verb = event ? 'take' : 'have';
    phrases.push(...listLogChanges(before, after), ...listSnapshotChanges(before, after, verb));
  }
  phrases.push(...listPaxosChanges(before, after));
  return phrases;
}

function listRoleChanges(before: NodeState, after: NodeState): VerbPhrase[] {
  const { id, role, currentTerm, votedFor } = after;
  const isNewTerm = currentTerm !== before.currentTerm;
  const phrases: VerbPhrase[] = [];

  // A candidate that starts another election "becomes a candidate" again, in the new term.
  const takesRole = role !== before.role || (isNewTerm && role !== 'follower');
  if (takesRole) {
    const inTerm = currentTerm === undefined ? '' : ` in term ${currentTerm}`;
    const singular = role === 'leader' ? role : `a ${role}`;
    phrases.push(['become', `${singular}${inTerm}`, `${role}s${inTerm}`]);
  } else if (isNewTerm) {
    phrases.push(['move', `to term ${currentTerm}`]);
  }

  const isNewVote = votedFor !== before.votedFor || isNewTerm;
  if (votedFor && votedFor !== id && isNewVote) phrases.push(['vote', `for ${votedFor}`]);
  return phrases;
}

/** Returns a node's old and new log, and the first index after its snapshot where they differ. */
export function diffNodeLogs(before: Partial<NodeState>, after: Partial<NodeState>) {
  const old = logOf(before);
  const log = logOf(after);
  return { old, log, from: Math.max(old.firstDifference(log), log.lastIncludedIndex + 1) };
}

/**
 * Like `diffNodeLogs`, but skips equal entries at both ends of the difference. A faulty node may
 * keep entries after those that it replaces, or after a snapshot.
 */
function findChangedRange(before: NodeState, after: NodeState) {
  const { old, log, from: firstDifference } = diffNodeLogs(before, after);
  const isKept = (index: number) =>
    index <= old.lastIndex && sameContent(old.entryAt(index), log.entryAt(index));

  let from = firstDifference;
  while (isKept(from)) from++;

  let keptAtEnd = 0;
  if (old.lastIndex === log.lastIndex) {
    while (log.lastIndex - keptAtEnd >= from && isKept(log.lastIndex - keptAtEnd)) keptAtEnd++;
  }
  return { old, log, from, keptAtEnd };
}

/** Lists the entries that the node has deleted, appended, and committed. */
function listLogChanges(before: NodeState, after: NodeState): VerbPhrase[] {
  const { old, log, from, keptAtEnd } = findChangedRange(before, after);
  const term = after.currentTerm;
  const phrases: VerbPhrase[] = [];
  if (from <= old.lastIndex) {
    phrases.push(['delete', formatEntryRange(from, old.lastIndex - keptAtEnd, old, term)]);
  }
  const appended =
    from <= log.lastIndex ? formatEntryRange(from, log.lastIndex - keptAtEnd, log, term) : '';
  if (appended) phrases.push(['append', appended]);

  const firstCommitted = (before.commitIndex ?? 0) + 1;
  const lastCommitted = after.commitIndex ?? 0;
  if (firstCommitted > lastCommitted) return phrases;

  const committedLog = pickLogHolding(lastCommitted, before, after);
  let committed = formatEntryRange(firstCommitted, lastCommitted, committedLog, term);

  // `formatVerbPhrases` takes equal names for the same entry. If an older entry merely has the same
  // command as the appended one, it is named by its index instead.
  const isNamesake = committed === appended && firstCommitted !== from;
  if (isNamesake) committed = `entry ${firstCommitted}`;

  // Only a leader commits. A follower takes note of a commit, rightly or not.
  const wasLeader = before.role === 'leader';
  const actsAsLeader = after.role === 'leader' || (wasLeader && before.currentTerm === term);
  if (!actsAsLeader) {
    const pronoun = firstCommitted === lastCommitted ? 'it' : 'them';
    return [...phrases, ['mark', `${committed === appended ? pronoun : committed} as committed`]];
  }

  // The commit usually comes last. But if the leader has committed older entries and appended a
  // configuration, then the commit is what let it go on with the change, so it comes first.
  const commit: VerbPhrase = ['commit', committed];
  const commitsFirst = wasLeader && lastCommitted < from && log.entryAt(from)?.configuration;
  return commitsFirst ? [commit, ...phrases] : [...phrases, commit];
}

function listSnapshotChanges(before: NodeState, after: NodeState, verb: string): VerbPhrase[] {
  const oldIndex = before.snapshot?.lastIncludedIndex ?? 0;
  const newIndex = after.snapshot?.lastIncludedIndex ?? 0;
  if (newIndex && newIndex !== oldIndex) return [[verb, `a snapshot up to entry ${newIndex}`]];

  // A node may also shorten its log without a new snapshot.
  const { lastIncludedIndex } = logOf(after);
  return lastIncludedIndex > logOf(before).lastIncludedIndex
    ? [['discard', `the log up to entry ${lastIncludedIndex}`]]
    : [];
}

/** Paxos agrees on a single value, which a node first accepts and then learns to be chosen. */
function listPaxosChanges(before: NodeState, after: NodeState): VerbPhrase[] {
  const valueIfChanged = (name: string) =>
    sameContent(fieldOf(before, name), fieldOf(after, name)) ? undefined : fieldOf(after, name);
  const accepted = valueIfChanged('accepted');
  const chosen = valueIfChanged('chosen');

  const phrases: VerbPhrase[] = [];
  if (isEntry(accepted)) {
    phrases.push([after.role === 'leader' ? 'propose' : 'accept', accepted.command]);
  }
  if (typeof chosen === 'string') phrases.push(['learn', `that ${chosen} is chosen`]);
  return phrases;
}

/** Picks the log in which to look up a committed entry, which a new snapshot may have replaced. */
export function pickLogHolding(index: number, before: NodeState, after: NodeState): Log {
  const old = logOf(before);
  const log = logOf(after);
  const { lastIncludedIndex, lastIncludedTerm } = log;
  const isReplaced = index <= lastIncludedIndex;
  if (!isReplaced) return log;

  // If the old log agrees with the snapshot's last entry, its earlier entries match, too (§5.3).
  return old.termAt(lastIncludedIndex) === lastIncludedTerm ? old : log;
}

const irregularVerbs: Readonly<Record<string, string>> = { have: 'has', would: 'would' };

/** Returns `moves to term 2 and votes for A`, or for several nodes, `move to term 2 and vote…`. */
export function formatVerbPhrases(phrases: readonly VerbPhrase[], areSeveral = false): string {
  const conjugate = (verb: string) => (areSeveral ? verb : (irregularVerbs[verb] ?? `${verb}s`));
  const hasPhrase = (verb: string, rest: string) =>
    phrases.some((each) => each[0] === verb && each[1] === rest);

  const clauses: string[] = [];
  for (const [verb, rest, plural] of phrases) {
    if (areSeveral && plural !== undefined) {
      clauses.push(`${verb} ${plural}`);
      continue;
    }

    // All phrases about the appended entries merge into the `append` phrase. For example, deleting,
    // appending, and committing `x=1` becomes `replaces and commits x=1`.
    const isAboutAppended = hasPhrase('append', rest);
    if (isAboutAppended && verb !== 'append') continue;

    const mainVerb = isAboutAppended && hasPhrase('delete', rest) ? 'replace' : verb;
    const isAlsoCommitted = isAboutAppended && hasPhrase('commit', rest);
    const andCommits = isAlsoCommitted ? ` and ${conjugate('commit')}` : '';
    clauses.push(`${conjugate(mainVerb)}${andCommits} ${rest}`);
  }

  // Without a comma, `appends and commits x=1 and answers` would be hard to read.
  const needsComma = clauses.length === 2 && clauses.some((each) => each.includes(' and '));
  return needsComma ? clauses.join(', and ') : list(clauses);
}

/**
 * Names a single entry by its command (`x=1`), and several by their indexes (`entries 2 to 5`).
 * Each leader appends a no-op, so a no-op that is not from `currentTerm` is named with its term.
 */
export function formatEntryRange(
  first: number,
  last: number,
  log: Log,
  currentTerm?: number,
): string {
  const single = first === last ? log.entryAt(first) : undefined;
  if (single?.configuration) {
    return `the ${single.configuration.length > 1 ? 'joint' : 'new'} configuration`;
  }
  if (single?.command === noOp) {
    const isFromOtherTerm = (currentTerm ?? single.term) !== single.term;
    return isFromOtherTerm ? `the no-op of term ${single.term}` : 'the no-op';
  }
  if (single?.command) return single.command;
  if (last > first + 1) return `entries ${first} to ${last}`;
  return first === last ? `entry ${first}` : `entries ${first} and ${last}`;
}
