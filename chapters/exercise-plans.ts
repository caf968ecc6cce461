// What each exercise leaves out, and what it adds, beyond the gaps that follow from the rules of its chapter. The rules that come
// finished are in a chapter's finished.ts, and the steps of a long exercise in its teaching/steps.ts.

export interface ExercisePlan {
  /** By rule, the condition that a student has to discover. Without it, the grade must fail. */
  readonly withheld?: Readonly<Record<string, string>>;
  /** By rule, what the grader requires and the rule's sentence does not say. */
  readonly notes?: Readonly<Record<string, string>>;
}

export const exercisePlans: Readonly<Record<string, ExercisePlan>> = {
  '02-terms': {
    notes: {
      'adopt-newer-term':
        'A leader that steps down must restart its election timer, which may have run out while it led.',
    },
  },
  '04-replication': {
    withheld: { 'count-acknowledgment': 'the reply is from the current term' },
    notes: {
      'append-command':
        'A Log never changes: append and upTo return a new one, so assign it to me.log.',
      'check-consistency': 'Indexes start at 1. entryAt(0) is undefined, but termAt(0) is 0.',
      'apply-committed':
        'A leader answers only for entries of its own term, and not for a no-op. Other nodes apply entries without answering.',
    },
  },
  '05-conflict-backoff': { withheld: { 'jump-back': 'the reply is about the latest attempt' } },
  '06-partitions': { withheld: { 'note-contact': 'the follower is not on the list yet' } },
  '07-prevote': {
    withheld: { 'grant-pre-vote': 'does not hear from a leader' },
    notes: {
      'start-election':
        'This rule sees every event, so it must clear preVotesGranted, or it would fire again. It also does everything that start-election and request-votes did before.',
    },
  },
  // Chapter 8 adds no condition that could be withheld.
  '08-persistence': {
    notes: { 'start-election': 'As in chapter 7, it must clear preVotesGranted.' },
  },
  '09-clients': { withheld: { 'read-by-index': 'an entry of its own term is committed' } },
  '10-snapshots': {
    withheld: { 'store-chunk': 'it begins where the last one ended' },
    notes: {
      'begin-snapshot':
        'A snapshot from a leader with a newer term counts as newer, even if it has the same lastIncludedIndex.',
      'install-snapshot':
        'Write { snapshot, log } in one persist. Cut the log on disk, too: the write needs upTo as well as lastIncludedIndex and lastIncludedTerm. Otherwise, entries that discard-log deleted come back after a crash.',
      'skip-discarded':
        'The reply reports success, with the last index of the snapshot as lastIndex.',
    },
  },
  '11-membership': {
    withheld: { 'begin-change': 'an entry of its own term is committed' },
    notes: {
      'begin-change':
        'A new request replaces a change that is still catching up. Each new node needs a nextIndex and a matchIndex. In otherwise, refuse the request with act.answer.',
      'change-one':
        "A Configuration is a list of groups of voters: [['A', 'B', 'C']], or [oldVoters, newVoters] in joint consensus. Once it is in the log, clear me.change.",
      'use-configuration':
        'The peers may have changed, too, and a leader sends each what it lacks.',
      'disregard-candidate':
        'Leave then() empty. Because of last: true, no later rule sees the request.',
      'transfer-leadership':
        'The election timer is the deadline of the transfer. In otherwise, refuse the request with act.answer(`leader ${target}`, …).',
    },
  },
  '12-paxos': { withheld: { 'count-promise': 'the reply is from the current term' } },
  '13-database': { withheld: { 'begin-read-round': 'a read waits for the next round' } },
};
