// Extra text about a chapter's rules, for its lesson and its generated exercise. Each rule has a
// one-sentence description, and this file holds what does not fit there.
//
// The rest of an exercise is defined in the chapter's folder: finished.ts has the rules that come
// finished, teaching/tasks.ts what a student has to work out, and teaching/attacks.ts the tests.

export interface ExercisePlan {
  /**
   * By rule name, what the rule's description leaves out: edge cases, and what else the grader
   * requires. A note appears beside its rule in the lesson. It also appears in the exercise, unless
   * the rule comes finished or is listed in tasks.ts.
   */
  readonly notes?: Readonly<Record<string, string>>;
  /**
   * By rule name, what the student's `also` (an action that extends the one inherited from an
   * earlier chapter) has to do. The rule's description can't serve, because it covers both actions.
   */
  readonly adds?: Readonly<Record<string, string>>;
  /**
   * By rule name, the lines that the exercise supplies, because omitting them does no harm that a
   * test could show. Each key is a condition's name or a statement's code. Its value is a one-line
   * comment on when the line matters.
   */
  readonly readyMade?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export const exercisePlans: Readonly<Record<string, ExercisePlan>> = {
  '01-roles': {
    readyMade: {
      'start-election': {
        'is not the leader':
          'this matters from chapter 2 on, where each election starts a new term.',
        'act.restartElectionTimer();':
          'this matters from chapter 3 on, where a candidate can lose and must try again.',
      },
    },
  },
  '02-terms': {
    adds: { 'start-election': 'the node starts a new term' },
    notes: {
      'adopt-newer-term':
        'A leader that steps down must restart its election timer, which may have run out while it led.',
    },
  },
  '04-replication': {
    notes: {
      'append-command':
        'A Log never changes: append and upTo return a new one, so assign it to me.log.',
      'check-consistency': 'Indexes start at 1. entryAt(0) is undefined, but termAt(0) is 0.',
      'apply-committed':
        'A leader answers only for entries of its own term, and not for a no-op. Other nodes apply entries without answering.',
    },
  },
  '07-prevote': {
    notes: {
      'start-election':
        'This rule sees every event, so it must clear preVotesGranted, or it would fire again. It also does everything that start-election and request-votes did before.',
    },
  },
  '08-persistence': {
    notes: { 'start-election': 'As in chapter 7, it must clear preVotesGranted.' },
  },
  '09-clients': {
    notes: {
      'apply-committed':
        "A number that is lower than the session's is a late copy of an earlier command. Its client has moved on, so it gets no answer. That is also why a client that loses count needs a new name: its commands would look like late copies.",
      'answer-again': "Here, even a follower answers, because the result can't change anymore.",
      'note-round':
        'A round only asks whether the follower knows of a newer term. So a reply counts even if it rejects the entries or acknowledges nothing new. A reply from an earlier term never counts: its sender may have voted for somebody else since.',
      'cancel-reads':
        'A node that is reelected numbers its rounds from 1 again, so it must forget the replies from its old term.',
      'refuse-stale-leader':
        "The refusal doesn't repeat the message's round. Say that A sends round 6 in term 1, and the message reaches B only when A leads again, in term 3. If B replied with term 3 and round 6, A would take that for a reply to round 6 of term 3, which B has never seen.",
      'read-by-lease':
        'Our rules have no clock, so the leader measures its lease in rounds: two heartbeat intervals are 100 ms.',
      'grant-vote':
        "Why isn't it enough to refuse pre-votes? C may have won its pre-vote just before B heard from the leader again. If B then gave C a real vote, C could win during the lease.",
    },
  },
  '10-snapshots': {
    notes: {
      'compact-log':
        'Our nodes save the snapshot and shorten the log in one atomic write, so a restart never finds the job half done.',
      'skip-old-snapshot':
        'Still reply that the snapshot is installed, so that the leader moves on.',
      'ask-for-chunk':
        "Even the last chunk doesn't prove that the snapshot is complete: the follower may have lost the others in a restart.",
      'send-more':
        'If a chunk gets no reply, the next heartbeat repeats it. Say that the first copy was only slow. Now the follower replies to both copies, and asks for the next chunk twice. If the leader answered both replies, every later chunk would travel twice, too. So it answers only one.',
      'note-snapshot-contact':
        'A follower that is receiving a snapshot replies only to chunks. If those replies did not count, CheckQuorum could make the leader step down in the middle of a long transfer.',
      'begin-snapshot':
        'A snapshot is newer if it ends at a higher index, or if it comes from the leader of a newer term, even with the same lastIncludedIndex. Two leaders may lay out the same state differently, so their chunks do not fit together.',
      'install-snapshot':
        'One write saves the snapshot, and cuts the log on disk, too. Otherwise, entries that discard-log deleted would come back after a crash.',
      'skip-discarded':
        'The reply reports success, with the last index of the snapshot as lastIndex. A rejection would only send the leader further back, to entries that the follower has discarded as well.',
    },
  },
  '11-membership': {
    notes: {
      'begin-change': 'A new request replaces a change that is still catching up.',
      'change-one':
        "A Configuration is a list of groups of voters: [['A', 'B', 'C']], or [oldVoters, newVoters] in joint consensus.",
      'use-configuration':
        'A new configuration may bring new peers, and a leader sends each peer what it lacks.',
      'compact-log':
        'The snapshot records the configuration as of its last index, because a later one may still be truncated.',
      'become-leader':
        "A candidate's own vote counts only if it is a voter. In a joint configuration, it needs a majority of each group.",
      'leave-joint':
        'If the leader crashes after the joint configuration is committed, the next leader finishes the change.',
      'obey-timeout-now':
        'Ignore a TimeoutNow from an older term. It would break the lease of a newer leader.',
      'cancel-reads':
        "A leader that steps down forgets any change that it hasn't appended yet. If it is reelected, it must not carry out a request from long ago.",
      'restart-election-timer':
        'After a restart, our nodes refuse to vote, because a leader may hold a lease. Until now, a node stopped refusing when it asked for pre-votes. A node outside its own configuration may never ask, so now it stops at any election timeout.',
      'disregard-candidate':
        'The rule does nothing itself. It only keeps the later rules from seeing the request, and so from adopting its term.',
      'transfer-leadership':
        'The election timer is the deadline of the transfer. A second request must not extend it, or an impatient administrator could keep the leader from ever giving up. Until the transfer ends, the leader appends nothing, not even a configuration.',
    },
  },
  '12-paxos': {
    notes: {
      prepare:
        'A timer that has run out stays off until it is restarted. A node needs its next timeout in either case: this attempt may fail, or a client may ask later.',
      choose: 'This rule sees every event, including a Chosen from another node.',
    },
    readyMade: {
      'note-request': {
        'wants no value yet':
          'this matters if a second request arrives, though either value would be safe.',
      },
      prepare: {
        'does not know which value is chosen':
          'once a value is chosen, more terms would only choose it again.',
      },
      accept: {
        "act.reply({ type: 'AcceptReply', term: me.currentTerm, success: false });":
          'silence would be safe, too, but this tells an outdated leader the newer term.',
      },
      choose: {
        "me.role = 'follower';":
          'a node that stayed leader would repeat its announcement at the next event.',
      },
      learn: {
        "me.role = 'follower';":
          'this saves messages if the node is in the middle of an attempt of its own.',
      },
    },
  },
  '13-database': {
    notes: {
      'read-by-index':
        'If no round is under way, this rule has to start one itself. It is the last rule to see the request, so begin-read-round cannot do that. A round for reads postpones the next heartbeat, so start it with the large limits, as a heartbeat does.',
    },
  },
};
