// What comes of mistakes about terms and votes, in Raft and in Paxos.

import type { Voting } from '../../../chapters/03-voting/voting.ts';
import * as chapter3 from '../../../chapters/03-voting/voting.ts';
import * as chapter12 from '../../../chapters/12-paxos/paxos.ts';
import { acceptedIsOnDisk } from '../../../chapters/12-paxos/teaching/properties.ts';
import type { Paxos } from '../../../chapters/12-paxos/state.ts';
import { four, three } from '../../../lib/chapter/attack-moves.ts';
import { termNeverDecreasesWhileRunning } from '../../../lib/checks/properties/election.ts';
import { electionRestriction } from '../../../lib/checks/properties/rpc-handling.ts';
import { leadersAreElected, voteCountsOnce } from '../../../lib/checks/properties/vote-counting.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import type { Harm } from './harm.ts';
import { fromZoo, inChapter, leavingOut } from './harm.ts';
import { connect, leadApart, replicate } from './steps.ts';

const adoptAnyTerm = rulesFor<Voting>().refine(chapter3.adoptNewerTerm, {
  when: { 'the message has a newer term': (me, message) => message.term !== me.currentTerm },
});

const acceptInMemory = rulesFor<Paxos>().refine(chapter12.accept, {
  then(me, { term, value }, act) {
    me.accepted = { term, command: value };
    act.restartElectionTimer();
    act.reply({ type: 'AcceptReply', term, success: true });
  },
});

/** A and C stand for election in term 1, and B elects A. */
function rivals(run: Run): void {
  run.note('A and C both start term 1, and B votes for A.');
  run.timeout('A');
  run.timeout('C');
  run.roundTrip('RequestVote', 'A', 'B');
}

/** A node proposes a value in Paxos, and only B hears of it. */
function proposeToB(run: Run, node: string, value: string): void {
  run.request(node, value);
  run.timeout(node);
  run.roundTrip('Prepare', node, 'B');
  run.roundTrip('Accept', node, 'B');
}

export const elections: readonly Harm[] = [
  {
    property: termNeverDecreasesWhileRunning,
    mistake: 'A node adopts any term that differs from its own, even an older one.',
    ...inChapter('03-voting', replacing(chapter3.voting, adoptAnyTerm)),
    nodes: three,
    script(run) {
      rivals(run);
      run.note(
        "A's heartbeat is late, so B times out and starts term 2, where its old vote no longer matters.",
      );
      run.timeout('B');
      run.note(
        "Then C's request from term 1 arrives. B goes back to that term, no longer knows that it voted there, and votes for C.",
      );

      run.roundTrip('RequestVote', 'C', 'B');
    },
    repair: {
      does: 'Adopt the term of a message only if it is greater than currentTerm. Refuse a request from an older term, and put currentTerm in the reply.',
      here: 'B stays in term 2 and refuses C, so only A leads term 1.',
      paper: 'Raft paper, §5.1; Figure 2, “All Servers” and step 1 of RequestVote',
      rules: ['adopt-newer-term', 'refuse-stale-candidate'],
      alsoCheck: 'every line that sets currentTerm, also those that handle a reply or a restart',
    },
  },
  {
    property: leadersAreElected,
    ...fromZoo('half-elects'),
    mistake: 'A candidate leads as soon as half of the nodes have voted for it.',
    nodes: four,
    script(run) {
      connect(run, 'A', 'B');
      run.note(
        "The network is split in half, so A gets only its own vote and B's. Two of four are no quorum, but A takes the lead.",
        {
          A: { role: 'leader' },
        },
      );
      run.timeout('A');
      run.roundTrip('RequestVote', 'A', 'B');
      run.note("C does the same with D's vote.");
      run.timeout('C');
      run.roundTrip('RequestVote', 'C', 'D');
    },
    repair: {
      does: 'Lead only with the votes of more than half of all voters, the candidate included. Half is not enough, because the other half can elect somebody else.',
      here: 'A and C stay candidates: each has two votes, and needs three.',
      paper: 'Raft paper, §5.2; Figure 2, “Candidates”',
      rules: ['become-leader', 'count-vote'],
      alsoCheck:
        'that you count each voter once, only if it grants its vote, and only in the term of this election',
    },
  },
  {
    property: voteCountsOnce,
    ...fromZoo('vote-not-stored'),
    mistake: 'A node grants its vote, but does not set votedFor.',
    nodes: three,
    script(run) {
      rivals(run);
      run.note(
        "C's request arrives. B has not noted its vote for A, so it votes a second time in term 1.",
      );

      run.roundTrip('RequestVote', 'C', 'B');
    },
    repair: {
      does: 'Set votedFor when you grant a vote. For the rest of that term, refuse every other candidate.',
      here: 'B remembers its vote for A and refuses C, so only A leads term 1.',
      paper: 'Raft paper, §5.2; Figure 2, step 2 of RequestVote',
      rules: ['grant-vote'],
      alsoCheck:
        'that only a newer term clears votedFor, and that a candidate records its vote for itself',
    },
  },
  {
    property: electionRestriction,
    mistake: "A node votes without comparing the candidate's log with its own.",
    ...leavingOut('04-replication', {
      rule: 'grant-vote',
      condition: "the candidate's log is at least as up to date",
    }),
    nodes: three,
    script(run) {
      leadApart(run, 'A', 'B');
      replicate(run, 'A', 'x=1', 'B');
      connect(run, 'B', 'C');
      run.note('C has missed x=1. It times out twice, and asks for votes in term 2.');
      run.timeout('C');
      run.drop('RequestVote', 'C', 'B');
      run.timeout('C');
      run.note('B has x=1 and C does not, so B should refuse. But it votes for C.');
      run.roundTrip('RequestVote', 'C', 'B');
    },
    repair: {
      does: 'Before you vote, compare the last entries of the two logs. The log whose last entry has the later term is more up to date; if the terms are equal, the longer log is. Refuse a candidate whose log is less up to date than yours.',
      here: 'B refuses C, whose log is empty, so C does not win.',
      paper: 'Raft paper, §5.4.1; Figure 2, step 2 of RequestVote',
      rules: ['grant-vote'],
      alsoCheck:
        'that you compare the terms before the lengths, and use the term of your last entry, not currentTerm',
    },
  },
  {
    property: acceptedIsOnDisk,
    mistake: 'A node accepts a value, but does not write it to disk.',
    ...inChapter('12-paxos', replacing(chapter12.paxos, acceptInMemory)),
    nodes: three,
    script(run) {
      run.note(
        'This is Paxos, where the nodes choose one value. B has promised to listen to A, so A proposes x=1.',
        { A: { role: 'leader' } },
      );
      run.note('B accepts x=1 and tells A so, but keeps it only in memory.', {
        B: { accepted: { term: 1, command: 'x=1' } },
      });
      run.note('A and B are a quorum, so x=1 is chosen.', { A: { chosen: 'x=1' } });
      proposeToB(run, 'A', 'x=1');
      run.crash('B');
      run.note('B has forgotten x=1, so it cannot tell the next candidate about it.');
      run.restart('B');
      run.note('B reports no accepted value, so C is free to propose its own, x=2.', {
        C: { role: 'leader' },
      });
      proposeToB(run, 'C', 'x=2');
    },
    repair: {
      does: 'Write the accepted value and its term to disk, and only then reply.',
      here: 'B still knows x=1 after its restart and reports it, so C has to propose x=1, too.',
      paper: 'Paxos Made Simple, §2.5',
      rules: ['accept'],
      alsoCheck:
        'that the write comes before the reply, and that it happens again for each later proposal that you accept',
    },
  },
];
