// Finds what a node has done to its own state, as verbs that can be said of one node or of several, or denied.

import { fieldOf } from '../moment/step-summary.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeEvent, NodeState } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import type { Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { isEntry, list } from '../../trace/format-values.ts';

/** A verb in its plain form, and the rest: `commit`, `entry 3`. A change of role also has the rest for several nodes. */
export type VerbPhrase = readonly [verb: string, rest: string, plural?: string];

/** Only the event tells whether a new snapshot is the node's own. */
export function listChangePhrases(
  before: NodeState,
  after: NodeState,
  event?: NodeEvent,
): VerbPhrase[] {
  return [
    ...roleChanges(before, after),
    ...(event?.type === 'InstallSnapshot'
      ? [...snapshotChanges(before, after, 'install'), ...logChanges(before, after)]
      : [...logChanges(before, after), ...snapshotChanges(before, after, event ? 'take' : 'have')]),
    ...valueChanges(before, after),
  ];
}

function roleChanges(
  before: NodeState,
  { id, role, currentTerm, votedFor }: NodeState,
): VerbPhrase[] {
  const phrases: VerbPhrase[] = [];
  const isNewTerm = currentTerm !== before.currentTerm;
  const inTerm = currentTerm === undefined ? '' : ` in term ${currentTerm}`;
  if (role !== before.role || (isNewTerm && role !== 'follower')) {
    phrases.push([
      'become',
      `${role === 'leader' ? role : `a ${role}`}${inTerm}`,
      `${role}s${inTerm}`,
    ]);
  } else if (isNewTerm) phrases.push(['move', `to term ${currentTerm}`]);
  if (votedFor && votedFor !== id && (votedFor !== before.votedFor || isNewTerm)) {
    phrases.push(['vote', `for ${votedFor}`]);
  }
  return phrases;
}

/** A node's log before and after, and the first index after its snapshot at which the two differ. */
export function diffNodeLogs(before: Partial<NodeState>, after: Partial<NodeState>) {
  const old = logOf(before);
  const log = logOf(after);
  return { old, log, from: Math.max(old.firstDifference(log), log.lastIncludedIndex + 1) };
}

function logChanges(before: NodeState, after: NodeState): VerbPhrase[] {
  const phrases: VerbPhrase[] = [];
  const { old, log, from: earliest } = diffNodeLogs(before, after);
  const term = after.currentTerm;
  // A faulty node may keep entries behind those that it replaces, or behind a snapshot.
  let [from, kept] = [earliest, 0];
  const stays = (index: number) =>
    index >= from && index <= old.lastIndex && sameContent(old.entryAt(index), log.entryAt(index));
  while (stays(from)) from++;
  while (old.lastIndex === log.lastIndex && stays(log.lastIndex - kept)) kept++;
  if (from <= old.lastIndex) {
    phrases.push(['delete', formatEntryRange(from, old.lastIndex - kept, old, term)]);
  }
  const appended = from <= log.lastIndex && formatEntryRange(from, log.lastIndex - kept, log, term);
  if (appended) phrases.push(['append', appended]);
  const first = (before.commitIndex ?? 0) + 1;
  const last = after.commitIndex ?? 0;
  if (first > last) return phrases;
  const known = pickLogHolding(last, before, after);
  const committed = formatEntryRange(first, last, known, term);
  // Two entries may go by the same words.
  const what = committed === appended && first !== from ? `entry ${first}` : committed;
  // Only a leader commits. A follower takes note of that, rightly or not.
  if (after.role === 'leader' || (before.role === 'leader' && before.currentTerm === term)) {
    // A commit lets a leader go on with a change of the voters, so it comes before the entry for that.
    const isFirst = before.role === 'leader' && last < from && log.entryAt(from)?.configuration;
    phrases.splice(isFirst ? 0 : phrases.length, 0, ['commit', what]);
  } else if (what !== appended) phrases.push(['mark', `${what} as committed`]);
  else phrases.push(['mark', `${first === last ? 'it' : 'them'} as committed`]);
  return phrases;
}

function snapshotChanges(before: NodeState, after: NodeState, verb: string): VerbPhrase[] {
  const [had, has] = [before, after].map(({ snapshot }) => snapshot?.lastIncludedIndex ?? 0);
  if (has && has !== had) return [[verb, `a snapshot up to entry ${has}`]];
  const { lastIncludedIndex } = logOf(after);
  return lastIncludedIndex > logOf(before).lastIncludedIndex
    ? [['discard', `the log up to entry ${lastIncludedIndex}`]]
    : [];
}

/** Paxos agrees on a single value. */
function valueChanges(before: NodeState, after: NodeState): VerbPhrase[] {
  const [accepted, chosen] = ['accepted', 'chosen'].map(
    (name) => !sameContent(fieldOf(before, name), fieldOf(after, name)) && fieldOf(after, name),
  );
  const phrases: VerbPhrase[] = [];
  if (isEntry(accepted)) {
    phrases.push([after.role === 'leader' ? 'propose' : 'accept', accepted.command]);
  }
  if (typeof chosen === 'string') phrases.push(['learn', `that ${chosen} is chosen`]);
  return phrases;
}

/** The log in which to look up a committed entry. A snapshot may have replaced it in the same step. */
export function pickLogHolding(index: number, before: NodeState, after: NodeState): Log {
  const old = logOf(before);
  const log = logOf(after);
  const { lastIncludedIndex, lastIncludedTerm } = log;
  const isReplaced = index <= lastIncludedIndex;
  return isReplaced && old.termAt(lastIncludedIndex) === lastIncludedTerm ? old : log;
}

const irregular: Readonly<Record<string, string>> = { have: 'has', would: 'would' };

/** `moves to term 2 and votes for A`; of several nodes, `move to term 2 and vote for A`. */
export function formatVerbPhrases(phrases: readonly VerbPhrase[], areSeveral = false): string {
  const form = (verb: string) => (areSeveral ? verb : (irregular[verb] ?? `${verb}s`));
  const does = (verb: string, rest: string) =>
    phrases.some((each) => each[0] === verb && each[1] === rest);
  const said = phrases.flatMap(([verb, rest, plural]) => {
    if (areSeveral && plural !== undefined) return `${verb} ${plural}`;
    if (!does('append', rest)) return `${form(verb)} ${rest}`;
    if (verb !== 'append') return [];
    const first = form(does('delete', rest) ? 'replace' : verb);
    return `${first}${does('commit', rest) ? ` and ${form('commit')}` : ''} ${rest}`;
  });
  // `appends and commits x=1 and answers` would be hard to read.
  return said.length === 2 && said.some((each) => each.includes(' and '))
    ? said.join(', and ')
    : list(said);
}

/** A single entry goes by its command. Every term has a no-op, so one that is not from `currentTerm` names its own. */
export function formatEntryRange(
  first: number,
  last: number,
  log: Log,
  currentTerm?: number,
): string {
  const only = first === last ? log.entryAt(first) : undefined;
  if (only?.configuration) {
    return `the ${only.configuration.length > 1 ? 'joint' : 'new'} configuration`;
  }
  if (only?.command === noOp) {
    return (currentTerm ?? only.term) === only.term
      ? 'the no-op'
      : `the no-op of term ${only.term}`;
  }
  if (only?.command) return only.command;
  if (last > first + 1) return `entries ${first} to ${last}`;
  return first === last ? `entry ${first}` : `entries ${first} and ${last}`;
}
