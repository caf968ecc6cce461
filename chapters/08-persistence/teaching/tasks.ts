// What a student decides in the exercise of chapter 8.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'adopt-newer-term': {
    purpose: 'A node that sees a newer term adopts it, becomes a follower, and may vote again.',
    writes: ['also'],
  },
  'grant-vote': { purpose: 'A node gives a candidate its vote.', writes: ['then'] },
  'append-command': {
    purpose: "The leader appends a client's command to its log, and replicates it.",
    writes: ['then'],
  },
  'truncate-conflict': {
    purpose: "A follower gives up the entries that conflict with the leader's.",
    writes: ['also'],
  },
  'append-entries': { purpose: "A follower appends the leader's entries.", writes: ['also'] },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'a crash right after a vote',
    rule: 'grant-vote',
    harm(run) {
      for (const candidate of ['A', 'C']) {
        run.timeout(candidate);
        run.roundTrip('PreVote', candidate, 'B');
      }
      const { message } = run.cluster.find({ type: 'RequestVote', from: 'A', to: 'B' });
      const { effects = [] } = run.cluster.ask(run.stateOf('B'), message) ?? {};
      run.crashAfter(effects.findIndex(({ type }) => type === 'send') + 1);
      run.roundTrip('RequestVote', 'A', 'B');
      run.restart('B');
      run.roundTrip('RequestVote', 'C', 'B');
    },
    hints: [
      'Suppose that the voter crashes just after its reply has left. What does it know when another candidate asks in the same term?',
      'votedFor is persistent state, and must be on disk before the node responds (Fig. 2). A node that forgets its vote can vote twice in a term, and then two candidates can win it.',
      'Call `act.persist({ votedFor: me.votedFor });` after you set me.votedFor, and before act.reply.',
    ],
  },
  {
    attack: 'a restart in an older term',
    rule: 'adopt-newer-term',
    hints: [
      'If the node crashed now, which term would it restart in? Whose messages would it accept then?',
      'currentTerm is persistent state, and must be on disk before the node responds (Fig. 2). A node that falls back to an older term can vote twice in a term, or let a deposed leader replace the entries of a newer one (thesis §3.8).',
      'Call `act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });`. A vote belongs to its term, so write both at once.',
    ],
  },
  {
    attack: 'a follower that crashes after it acknowledges',
    rule: 'append-entries',
    hints: [
      "What does the leader conclude from this follower's reply? Is that still true after the follower restarts?",
      'The log is persistent state, and must be on disk before the node responds (Fig. 2). The leader counts each acknowledgment as a copy, so a follower that forgets an entry can undo a commit.',
      'Call `act.persist({ log: { from: prevLogIndex + 1, entries } });`. A later rule sends the reply.',
    ],
  },
  {
    attack: 'deleted entries that return after a crash',
    rule: 'truncate-conflict',
    hints: [
      'Compare the log in memory with the one on disk. What became of the old entries after the last new one?',
      'A follower deletes a conflicting entry and all that follow it (§5.3), and its log is persistent state (Fig. 2). Writing the new entries replaces only as many old ones. After a crash, the rest would be back, behind entries that they never followed.',
      'Call `act.persist({ log: { upTo: me.log.lastIndex } });`. me.log is already shorter at this point.',
    ],
  },
  {
    attack: 'a leader that crashes with its own copy in memory',
    rule: 'append-command',
    hints: [
      'Which nodes does the leader count when it commits this entry? Which of them still have it after a crash?',
      'The leader counts its own log toward the majority, so its copy must be on disk before it commits (thesis §3.8). It may write while the entry travels (thesis §10.2.1), but it is simpler to write first.',
      'After the append, and before the loop that calls sendEntries, call `act.persist({ log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) } });`.',
    ],
  },
];
