// Runs of chapter 7 about nodes that hear from a leader: why they refuse to elect another one, and when that is wrong.

import { hasVotedFor, no, yes } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { elect, ledByA } from './lead.ts';

function losesContact(run: Run, node: string): void {
  run.note(
    `Each heartbeat restarts the contact timer, which lasts the shortest election timeout. Once it has run out, ${node} no longer counts as hearing from a leader.`,
  );
  run.prologue(() => run.timeout(node, 'contact'));
}

export const returnsInPeace: Scenario = {
  name: 'returns-in-peace',
  title: 'A node that was cut off asks for pre-votes',
  about: 'C is cut off and tries to lead, again and again. Then the network heals.',
  story: {
    stake:
      'In basic Raft, a node that is cut off starts one term after another, and unseats a healthy leader when it comes back. These nodes first hold a pre-vote: they ask whether a majority would vote for them, and start a new term only then. This time, the leader stays.',
    teaches:
      "PreVote protects a leader in two ways (thesis §9.6). A node that is cut off can't reach a quorum, so its term doesn't rise. And when it is back, nodes that have recently heard from a leader tell it no. Comparing logs would not have been enough, because C's was as good as anybody's.",
  },
  challenge: 'comeback',
  ...ledByA(['A', 'B', 'C']),
  script(run) {
    run.note('A leads term 1. The network cuts off C.');
    run.partition(['A', 'B'], ['C']);
    run.beatUntilTimeout('C', 'A', 'B');
    losesContact(run, 'C');
    run.note(
      'C asks whether it could win term 2. Nobody gets its question, so it stays in term 1.',
    );
    run.timeout('C');
    run.turningPoint(
      'C is cut off, and times out',
      "Before it starts a new term, a node asks whether the others would vote for it. Nobody gets C's question, so it stays in term 1, which A still leads.",
    );
    run.beatUntilTimeout('C', 'A', 'B');
    run.heal();
    run.note('C has not heard from A yet, so it asks again, still about term 2.');
    run.timeout('C');
    run.ask(
      'The network heals, and C asks for pre-votes again. Its log is as long as those of A and B. Which of them says yes?',
      'Neither does. A is the leader, and B hears from it, so neither sees a need for an election.',
      ['Neither', 'A', 'B', 'Both'],
    );
    run.deliver('PreVote', 'C', 'A');
    run.deliver('PreVote', 'C', 'B');
    run.mainPoint(
      'C is back, and both say no',
      "A is the leader, and B hears from it: B's contact timer, which each heartbeat restarts, is still running. So neither sees a need for an election.",
      { arrived: ['C>A', 'C>B'] },
    );
    run.deliver('PreVoteReply', 'A', 'C');
    run.deliver('PreVoteReply', 'B', 'C');
    run.timeout('A', 'heartbeat');
    run.note("With A's next heartbeat, C follows it again.");
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'C follows A again',
      'C never started a newer term, so nothing forces A to step down. One heartbeat has brought C back, and the cluster had a leader all along.',
    );
  },
  whyNot: [
    {
      A: "With A's yes, C would have a quorum, and would depose A itself.",
      B: "With B's yes, C would have a quorum, and would depose a healthy leader.",
      Both: "A good log isn't enough.",
    },
  ],
  outcome: {
    says: 'A still leads term 1, and C follows it again.',
    nodes: {
      A: { role: 'leader', currentTerm: 1 },
      C: { role: 'follower', currentTerm: 1, leaderId: 'A' },
    },
  },
};

export const formerAnswer: Scenario = {
  name: 'former-answer',
  title: 'A reply from an earlier time as leader',
  about: 'A leads, is replaced, and leads again. Then a reply from its first term arrives.',
  ...ledByA(['A', 'B', 'C'], 'B', 'C'),
  script(run) {
    run.timeout('A', 'heartbeat');
    run.note("B replies to A's heartbeat, but the reply is slow.");
    run.deliver('AppendEntries', 'A', 'B');
    run.prologue(() => {
      run.timeout('B', 'contact');
      elect(run, 'C', 'B');
    });
    run.note("C was elected for term 2 with B's vote. Now it is cut off.");
    run.partition(['C'], ['A', 'B']);
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B', 1);
    run.note('A learns of term 2 from B.');
    run.deliver('AppendEntriesReply', 'B', 'A', 2);
    run.note('A is elected for term 3.', { A: { role: 'leader', currentTerm: 3 } });
    run.prologue(() => elect(run, 'A', 'B'));
    run.ask(
      'Now the reply from term 1 arrives. What does A do with it?',
      'Nothing. It says what B stored in term 1, and that A could reach B in term 1.',
      ['It ignores the reply', 'It counts B as reachable', "It updates B's matchIndex"],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.prologue(() => run.settle('A', 'B'));
  },
  outcome: {
    says: 'A leads term 3 and has committed its own entry.',
    nodes: { A: { role: 'leader', currentTerm: 3, commitIndex: 2 } },
  },
};

/** A reaches B but hears from nobody, and C times out. C has every entry, so only A's heartbeats can make B refuse it. */
function deafLeader(run: Run): void {
  run.note('A leads term 1. Then the links to it fail.');
  run.cut('B', 'A');
  run.cut('C', 'A');
  run.request('A', 'x=1');
  run.note('B and C store x=1, but their replies are lost, so A cannot commit it.');
  run.settle();
  run.note('The link from A to C fails, too. A still reaches B.');
  run.cut('A', 'C');
  run.turningPoint(
    'The leader can reach B, but hears nobody',
    "B and C have stored a client's x=1, but no reply gets through to A, so it can't commit. Now the link from A to C has failed, too. B and C can still talk. The no-op is an empty entry with which a leader starts its term.",
    { lost: ['B>A', 'C>A'] },
  );
  run.beatUntilTimeout('A', 'A', 'B');
  losesContact(run, 'C');
  run.note('C asks B whether it would vote for C.');
  run.timeout('C');
  run.note('B hears from A, so it says no.');
  run.deliver('PreVote', 'C', 'B');
}

export const stalled: Scenario = {
  name: 'stalled',
  title: 'PreVote without CheckQuorum',
  about: 'A does not step down. It cannot commit anything, and nobody can replace it.',
  story: {
    stake:
      "With PreVote, a node asks for support before it starts an election, and nodes that still hear from a leader refuse. But that also keeps a useless leader in place: one that can send but not receive, and so can't commit anything. The rule against this is CheckQuorum: a leader steps down when no majority replies. These nodes lack it, and get stuck.",
    teaches:
      "Without PreVote, C would have pulled B into a newer term, where A's heartbeats no longer count, and the two could have elected a leader. PreVote closes that way out (thesis §9.6). If followers stand by any leader that they hear, the leader has to give up when it can't hear them (thesis §6.2). So use PreVote together with CheckQuorum, as this chapter's nodes otherwise do.",
  },
  ...ledByA(['A', 'B', 'C'], 'C'),
  variant: 'without-check-quorum',
  script(run) {
    deafLeader(run);
    run.deliver('PreVoteReply', 'B', 'C');
    run.note('An election timeout has passed. A has heard from nobody, but it does not step down.');
    run.timeout('A');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      "A hears nobody, but doesn't step down",
      'C has timed out and asked for support, but B still hears from A, and said no. With CheckQuorum, A would now give up, because nobody has replied for a whole election timeout. These nodes lack that rule, so A sends its next heartbeat.',
      { arrived: ['B>C'] },
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.beatUntilTimeout('C', 'A', 'B');
    run.timeout('C');
    run.note("A's heartbeats still reach B, so B says no again. It will go on like this forever.");
    run.deliver('PreVote', 'C', 'B');
    run.mainPoint(
      'B refuses C again, and the cluster is stuck',
      "C's log is as good as B's. But A keeps resending x=1, which counts as a heartbeat, so B neither backs C nor starts an election itself. A can't commit. B and C are a working quorum, but they will never elect a leader.",
      { arrived: ['C>B', 'A>B'] },
    );
    run.deliver('PreVoteReply', 'B', 'C');
  },
  outcome: {
    says: 'A cannot commit, and C cannot be elected.',
    nodes: {
      A: { role: 'leader', currentTerm: 1, commitIndex: 1 },
      C: { role: 'pre-candidate', currentTerm: 1 },
    },
  },
};

export const unstalled: Scenario = {
  name: 'check-quorum-ends-it',
  title: 'PreVote with CheckQuorum',
  about: 'A still reaches B, but no reply reaches A. This time, the nodes use CheckQuorum, too.',
  story: {
    stake:
      "A leader can send to one follower but hears nobody, so it can't commit any command. That follower still stands by it, and says no when the third node asks for support in a pre-vote, the poll before an election. This time, the nodes also have CheckQuorum.",
    teaches:
      'The two rules complement each other. PreVote keeps followers from unseating a leader that works (thesis §9.6), and CheckQuorum removes one that no longer hears from a quorum (thesis §6.2). Together, they turn this failure into a pause of a few election timeouts.',
  },
  repeats: 'stalled',
  ...ledByA(['A', 'B', 'C'], 'C'),
  script(run) {
    deafLeader(run);
    run.turningPoint(
      "B won't help C replace the leader",
      "C has timed out, and asked whether B would vote for it. C's log is as good as B's, but B still hears from A, so it says no.",
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.ask(
      'An election timeout has passed, and A has heard from nobody. What does it do?',
      'It steps down and sends no more heartbeats. So B will lose contact, too.',
      ['It steps down', 'It keeps leading', 'It starts term 2'],
    );
    run.timeout('A');
    run.turningPoint(
      'A steps down',
      "A leader gives up if no quorum has replied for a whole election timeout. This is called CheckQuorum. Without A's heartbeats, B's contact timer will run out, and B will be free to vote.",
    );
    run.timeout('B', 'contact');
    run.note('B asks C.');
    run.timeout('B');
    run.note('C hears from no leader either, so it would vote for B.');
    run.settle();
    run.mainPoint(
      'B takes over and commits x=1',
      'B timed out, too, and C voted for it. B has committed a no-op of its own, and x=1 with it. The cluster works again.',
      { arrived: ['RequestVoteReply C>B'] },
    );
  },
  outcome: {
    says: 'B leads term 2, and x=1 is committed after all.',
    nodes: { A: { role: 'follower' }, B: { role: 'leader', currentTerm: 2, machine: { x: '1' } } },
  },
};

/** A and C ask B for pre-votes. Its yes reaches these candidates. */
export function bothAskB(run: Run, ...answered: string[]): void {
  run.prologue(() => {
    run.note('A and C ask for pre-votes, and B says yes to both.', { C: { role: 'candidate' } });
    run.timeout('A');
    run.timeout('C');
    for (const candidate of ['A', 'C']) run.deliver('PreVote', candidate, 'B');
    for (const candidate of answered) run.deliver('PreVoteReply', 'B', candidate);
  });
}

/** A and C are candidates in term 1. B votes for A, restarts, and then gets C's request. */
export function votesTwice(run: Run, restarts: string, votedFor: string, answer: string): void {
  bothAskB(run, 'A', 'C');
  run.turningPoint(
    'A and C both run in term 1',
    'Each has voted for itself, and needs one more vote. So B will decide the election.',
  );
  run.note('A and C are candidates in term 1. B votes for A.');
  run.deliver('RequestVote', 'A', 'B');
  run.note("With B's vote, A becomes leader.");
  run.deliver('RequestVoteReply', 'B', 'A');
  run.turningPoint(
    "A wins with B's vote",
    "A's request reached B first. C's request for the same term is still on its way.",
  );
  run.crash('B');
  run.turningPoint('B crashes', "A's election counts on B not voting again in term 1.");
  run.note(restarts);
  run.restart('B');
  run.ask(
    "B restarts, and then gets C's request for term 1. Does C get B's vote?",
    answer,
    votedFor === 'C' ? yes : no,
    hasVotedFor('B', 'C'),
  );
  run.deliver('RequestVote', 'C', 'B');
}

export const forgottenVote: Scenario = {
  name: 'forgotten-vote',
  closesChapter: true,
  title: 'A voter restarts without a disk',
  about:
    'B votes, crashes, and restarts. Then another candidate of the same term asks for its vote.',
  story: {
    stake:
      "A term has only one leader because each node votes only once in it. But these nodes keep everything in memory, while real Raft keeps a node's vote on disk. One quick restart in the middle of an election is enough to get two leaders.",
    teaches:
      'A vote is a promise, and it has to outlast a crash. So a Raft node writes its term and its vote to disk before it replies, and does the same with its log (Figure 2, thesis §3.8). The pre-vote, the poll before an election, is no help, because a node may say yes to both rivals. Chapter 8 adds the disk.',
  },
  challenge: 'vote-twice',
  nodes: ['A', 'B', 'C'],
  script(run) {
    votesTwice(
      run,
      'B is running again, with the state that every node starts with.',
      'C',
      "C gets it. B's term and vote were only in memory, so it has forgotten that it voted for A.",
    );
    run.deliver('RequestVoteReply', 'B', 'C');
    run.mainPoint(
      'B votes again, and C wins the same term',
      "B forgot its term and its vote for A when it restarted. Then C's request brought it back to term 1, and it voted again. Now both leaders have counted B's vote.",
      { arrived: ['C>B', 'B>C'] },
    );
  },
  outcome: {
    says: 'A and C both lead term 1.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, C: { role: 'leader', currentTerm: 1 } },
    violates: 'Election Safety',
  },
};
