// A rule is off if no message has shown a *feature* that it needs, such as the field leaderCommit.
// Either the program never sent that feature, or it did so under a name that the judge doesn't
// know. Only in the second case may a bug have passed unseen in the messages. This file tells the
// two apart, by looking for an unread type or field that could be the missing feature.

import { isRecord } from '../../../lib/node/canonical.ts';
import type { MessageFeature } from './checks.ts';
import { stressChecks } from './checks.ts';
import type { MessageCoverage, MessageTypeStats } from './message-coverage.ts';
import { looksLikePayload } from './message.ts';

/** For each feature, the message that should have had it. */
export const messageKindByFeature: Readonly<Record<MessageFeature, string>> = {
  RequestVote: 'RequestVote',
  'lastLogIndex and lastLogTerm': 'RequestVote',
  'the field voteGranted': 'the reply to RequestVote',
  AppendEntries: 'AppendEntries',
  'entries with their place and term': 'AppendEntries',
  'the field leaderCommit': 'AppendEntries',
  'the field success': 'the reply to AppendEntries',
};

/**
 * Matches fields such as `from`, `leaderId`, and `node_id`. They name a node, which no rule needs.
 */
const nodeFieldPattern =
  /^(from|to|src|dest|((leader|candidate|sender|follower|node|server)[_-]?)?(id)?)$/i;

/** Lists the unread fields that might matter, with a sample value. An empty object can't matter. */
export const listUnreadFields = ({ unread }: MessageTypeStats) =>
  [...unread].filter(
    ([name, value]) =>
      !nodeFieldPattern.test(name) && (!isRecord(value) || looksLikePayload(value)),
  );

const hasUnreadValue = (stats: MessageTypeStats, fits: (value: unknown) => boolean) =>
  listUnreadFields(stats).some(([, value]) => fits(value));

/**
 * Lists the message types whose unknown names have kept a rule off. A rule doesn't count if it also
 * needs a feature that the program never sent, because no name would turn it on.
 */
export function listTypesThatHideRules(coverage: MessageCoverage): MessageTypeStats[] {
  const types = Object.values(stressChecks).flatMap((rule) => {
    const missing = coverage.listMissingFeatures(rule);
    const suspects = missing.map((feature) => listTypesThatMayHave(feature, coverage));
    return suspects.every((each) => each.length > 0) ? suspects.flat() : [];
  });
  return [...new Set(types)];
}

export const hasHiddenRules = (coverage: MessageCoverage): boolean =>
  listTypesThatHideRules(coverage).length > 0;

function listTypesThatMayHave(
  feature: MessageFeature,
  { messageTypes, highestIndex }: MessageCoverage,
): MessageTypeStats[] {
  const types = [...messageTypes.values()];
  const expected = types.filter(({ means }) => means === messageKindByFeature[feature]);
  const unknown = types.filter(({ means }) => means === undefined);
  // If the whole message is missing, any unknown type may be it.
  if (expected.length === 0) return unknown;

  // Otherwise, the program may have a second type for that message, which would have a term.
  const withTerm = unknown.filter(({ read }) => read.has('term'));
  switch (feature) {
    case 'RequestVote':
    case 'AppendEntries':
      return withTerm;
    case 'lastLogIndex and lastLogTerm':
      return expected.filter((stats) => hasUnreadValue(stats, mayBeNumbers));
    case 'entries with their place and term':
      return [...expected.filter(hasUnreadEntries), ...withTerm.filter(mayCarryEntries)];
    case 'the field leaderCommit':
      return [
        ...expected.filter((stats) => mayHaveCommitIndex(stats, highestIndex)),
        ...withTerm.filter(({ read }) => read.has('leaderCommit')),
      ];
    case 'the field voteGranted':
    case 'the field success':
      return [...listRepliesWithUnreadAnswer(expected), ...withTerm];
    default:
      return feature satisfies never;
  }
}

const mayBeNumbers = (value: unknown) => Number.isInteger(value) || looksLikePayload(value);

const mayCarryEntries = (stats: MessageTypeStats) =>
  stats.read.has('entries') || hasUnreadValue(stats, looksLikePayload);

/** True if an AppendEntries may have entries whose field, place, or term has an unknown name. */
function hasUnreadEntries(stats: MessageTypeStats): boolean {
  const { because, read, unread } = stats;
  // Without a reason for leaving entries unread, the messages had none.
  if (because === undefined) return false;
  if (hasUnreadValue(stats, looksLikePayload)) return true;
  if ([...unread.keys()].some((name) => name.startsWith('entries.'))) return true;

  const hasPlace = read.has('prevLogIndex') && read.has('prevLogTerm');
  return !hasPlace && hasUnreadValue(stats, Number.isInteger);
}

/**
 * A number beyond the end of every log, such as a timestamp, is no commit index. Some programs send
 * the committed index plus 1.
 */
const mayHaveCommitIndex = (stats: MessageTypeStats, highestIndex: number) =>
  hasUnreadValue(stats, (value) => Number.isInteger(value) && Number(value) <= highestIndex + 1);

/** `replies` are all types of replies to one kind of request. None of them was read as a yes. */
function listRepliesWithUnreadAnswer(replies: readonly MessageTypeStats[]): MessageTypeStats[] {
  return replies.filter((stats) => {
    const { because, read } = stats;
    // An unknown field has cast doubt on the answer.
    if (because !== undefined) return true;
    if (read.has('voteGranted')) return false;
    if (read.has('success')) return hasUnreadValue(stats, (value) => typeof value === 'boolean');

    // The type itself may be the answer, as with `append_ok` and `append_failed`.
    return replies.length > 1 || listUnreadFields(stats).length > 0;
  });
}
