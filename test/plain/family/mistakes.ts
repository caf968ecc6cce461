// Classic mistakes that can be planted in any design of the family: `nodeWith({ ...design, mistake })`. The code of each is
// behind `server.errs(name)`.

interface Mistake {
  readonly wrong: string;
  /** The line of Figure 2 that it breaks. The rules for servers are numbered in the order of their bullets. */
  readonly line: string;
  /** The rules of our own node that would hold the mistake, or `init`, as in the zoo. */
  readonly damages: readonly string[];
}

export const mistakes = {
  'does-not-write-its-term': {
    wrong: 'It never writes currentTerm to disk.',
    line: 'State: currentTerm',
    damages: ['adopt-newer-term', 'start-election'],
  },
  'does-not-write-its-vote': {
    wrong: 'It never writes votedFor to disk.',
    line: 'State: votedFor',
    damages: ['grant-vote', 'start-election'],
  },
  'does-not-restore-its-vote': {
    wrong: 'After a restart, it ignores the vote on its disk.',
    line: 'State: votedFor',
    damages: ['init'],
  },
  'leader-does-not-write-entries': {
    wrong: 'A leader counts its own copy of an entry, but does not write it.',
    line: 'State: log',
    damages: ['append-command'],
  },
  'acknowledges-before-writing': {
    wrong: 'A follower replies to AppendEntries first, and writes afterward.',
    line: 'State: written before responding',
    damages: ['append-entries', 'acknowledge'],
  },
  'frees-its-vote-for-a-leader': {
    wrong: 'It clears votedFor whenever it hears from a leader, even within a term.',
    line: 'State: votedFor',
    damages: ['follow-leader'],
  },
  'keeps-progress-when-reelected': {
    wrong: 'A leader keeps matchIndex from the last term that it led.',
    line: 'State: matchIndex',
    damages: ['become-leader'],
  },
  'follows-a-stale-leader': {
    wrong: 'It accepts AppendEntries from an earlier term.',
    line: 'AppendEntries 1',
    damages: ['refuse-stale-leader'],
  },
  'ignores-prev-log-term': {
    wrong: 'It checks only that it has some entry at prevLogIndex.',
    line: 'AppendEntries 2',
    damages: ['check-consistency'],
  },
  'accepts-every-heartbeat': {
    wrong: 'It skips the consistency check if a request has no entries.',
    line: 'AppendEntries 2',
    damages: ['check-consistency'],
  },
  'keeps-conflicting-entries': {
    wrong: 'It never deletes an entry, and appends only those past the end of its log.',
    line: 'AppendEntries 3',
    damages: ['truncate-conflict'],
  },
  'truncates-after-the-request': {
    wrong: 'It deletes all entries past the end of a request, even without a conflict.',
    line: 'AppendEntries 3',
    damages: ['truncate-conflict'],
  },
  'truncates-to-commit-index': {
    wrong: 'If the terms at prevLogIndex differ, it deletes all entries after commitIndex.',
    line: 'AppendEntries 3',
    damages: ['check-consistency', 'truncate-conflict'],
  },
  'appends-entries-again': {
    wrong: 'If it already has all entries of a request, it appends them again.',
    line: 'AppendEntries 4',
    damages: ['append-entries'],
  },
  'commits-past-the-request': {
    wrong: 'It limits leaderCommit to the end of its log, not to the end of the request.',
    line: 'AppendEntries 5',
    damages: ['learn-commit-index'],
  },
  'commits-while-refusing': {
    wrong: 'It takes leaderCommit from a request that fails the consistency check.',
    line: 'AppendEntries 5',
    damages: ['check-consistency', 'learn-commit-index'],
  },
  'acknowledges-its-whole-log': {
    wrong: 'A follower reports the end of its log as matching, not the end of the request.',
    line: 'Leaders 3',
    damages: ['acknowledge'],
  },
  'votes-twice': {
    wrong: 'It grants a vote without looking at votedFor.',
    line: 'RequestVote 2',
    damages: ['grant-vote'],
  },
  'compares-only-last-terms': {
    wrong: 'It votes for a shorter log that ends in the same term.',
    line: 'RequestVote 2',
    damages: ['grant-vote', 'grant-pre-vote'],
  },
  'votes-for-any-longer-log': {
    wrong: 'It votes for a longer log, even one that ends in an earlier term.',
    line: 'RequestVote 2',
    damages: ['grant-vote', 'grant-pre-vote'],
  },
  'applies-uncommitted-entries': {
    wrong: 'It applies entries as soon as they are in its log.',
    line: 'All Servers 1',
    damages: ['apply-committed'],
  },
  'keeps-its-role-in-a-newer-term': {
    wrong: 'It adopts a newer term without becoming a follower.',
    line: 'All Servers 2',
    damages: ['adopt-newer-term'],
  },
  'does-not-record-its-own-vote': {
    wrong: 'A candidate counts its own vote, but leaves votedFor empty.',
    line: 'Candidates 1',
    damages: ['start-election'],
  },
  'keeps-votes-for-the-next-election': {
    wrong: 'A candidate starts with the votes of its previous election.',
    line: 'Candidates 2',
    damages: ['start-election'],
  },
  'counts-old-votes': {
    wrong: 'A candidate counts replies from an earlier term.',
    line: 'Candidates 2',
    damages: ['count-vote'],
  },
  'counts-a-vote-twice': {
    wrong: 'A candidate counts replies, not voters.',
    line: 'Candidates 2',
    damages: ['count-vote'],
  },
  'wins-with-half': {
    wrong: 'A candidate wins with exactly half of the votes.',
    line: 'Candidates 2',
    damages: ['become-leader'],
  },
  'counts-old-acknowledgments': {
    wrong: 'A leader counts replies from an earlier term.',
    line: 'Leaders 3',
    damages: ['count-acknowledgment'],
  },
  'credits-what-it-would-send-now': {
    wrong: 'A leader computes matchIndex from its current nextIndex and log, not from the request.',
    line: 'Leaders 3',
    damages: ['count-acknowledgment'],
  },
  'commits-with-one-follower': {
    wrong: 'A leader commits what any one follower stores, whatever the size of the cluster.',
    line: 'Leaders 4',
    damages: ['advance-commit-index'],
  },
  'commits-entries-of-old-terms': {
    wrong: 'A leader commits an entry of an earlier term by counting its copies (Figure 8).',
    line: 'Leaders 4',
    damages: ['advance-commit-index'],
  },
} satisfies Record<string, Mistake>;

export type MistakeName = keyof typeof mistakes;

export const mistakeNames = Object.keys(mistakes) as MistakeName[];
