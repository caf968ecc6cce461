// The goals and checks of chapter 3, Voting, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 3 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start, reaches, keeps, survives } = underTest(3);

// These tests spell out what the paper says. To write your own, copy one.
// They run last, because the goals, checks, and attacks below explain a mistake better.
function addPaperTests() {
  // A candidate needs the votes of a majority of the whole cluster, and its own vote counts. (§5.2)
  test('Half of the votes are too few, and one more is enough', async (t) => {
    const run = start('A', 'B', 'C', 'D', 'E', 'F');
    run.timeout('A');

    run.settle('A', 'B', 'C'); // Only the messages among these nodes arrive.
    t.deepEqual(run.leaders(), [], 'with 3 of 6 nodes behind it, A does not lead');

    run.settle('A', 'B', 'C', 'D');
    t.deepEqual(run.leaders(), ['A'], 'with 4 of 6, A leads');
  });

  // A node has one vote in each term, so at most one candidate wins that term. (§5.2)
  test('Of two candidates, the first to ask gets the vote', async (t) => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.timeout('C');

    run.settle('A', 'B');
    t.deepEqual(run.leaders(), ['A'], 'A asks B first, and wins');

    run.settle('C', 'B');
    t.deepEqual(run.leaders(), ['A'], 'C asks B too late');

    run.settle();
    t.equal(run.stateOf('C').role, 'follower', 'C hears from A, and gives up');
  });

  // Heartbeats prevent new elections. When they stop, the others vote again, in a new term. (§5.2)
  test('A leader stays until it crashes', async (t) => {
    const run = start('A', 'B', 'C');
    const first = run.leader(); // This waits until the nodes follow one leader.
    const term = run.stateOf(first).currentTerm;

    run.runFor(2000);
    t.equal(run.stateOf(first).currentTerm, term, 'for two seconds, there is no election');

    run.crash(first);
    const second = run.leader();
    t.ok(run.stateOf(second).currentTerm > term, 'another node leads, in a newer term');
  });
}

// Five nodes are split into a group of three and a group of two. The group of three must elect a leader, and the group of two must not. (§5.2)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: A majority elects a leader, and a minority does not", async (t) => {
  reaches(t, 'majority-elects');
});

// In this test, leaders come and go, and each leader reaches only some of the nodes. When the faults stop, the nodes must agree on one leader. If the nodes implement log repair, that leader must also serve clients, and every node must catch up. (§5.2, §5.3, §5.6)
// Its code is in lib/trials/safety/election-rounds.ts.
test("Goal: Recovers after many leaders", async (t) => {
  reaches(t, 'recovery');
});

// In a cluster of five nodes, two leaders crash, one after the other. One of the three remaining nodes was cut off, so it has missed an election. These three nodes must elect a leader. (§5.1, §5.2)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: Nodes in different terms elect a leader", async (t) => {
  reaches(t, 'scattered-terms');
});

// The nodes must elect a leader and keep it. If that leader crashes, they must elect another and keep it, too. A bare majority must be enough, in clusters of up to seven nodes. Every client must get an answer without retrying, even if many clients ask at once or a client asks a follower. If the nodes have a log, the cluster must keep its leader and make progress even if clients write constantly, or if one message is lost, duplicated, or delayed. If the nodes can restart, a follower's restart must not depose the leader. (§5.2, §5.3, §5.6)
// Its code is in lib/trials/liveness/steady-leader.ts.
test("Goal: A leader stays", async (t) => {
  reaches(t, 'steady-leader');
});

// Four nodes are split into two halves, so no node can win an election. When the network heals, the nodes must elect a leader. (§5.2, Fig. 2 Candidates 2)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: Half is not a majority", async (t) => {
  reaches(t, 'even-split');
});

// A leader keeps its heartbeat timer running, and every other node keeps its election timer running. (§5.2, Fig. 2 Followers 2, Leaders 1)
// Its code is in lib/checks/properties/election.ts.
test("Paper: Nobody waits forever", async (t) => {
  keeps(t, 'Nobody waits forever');
});

// A node that hears from the current leader becomes or remains a follower, and restarts its election timer. (§5.2, Fig. 2 Followers 2, Candidates 3)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A node follows the leader", async (t) => {
  keeps(t, 'A node follows the leader');
});

// A leader sends a heartbeat to every other node as soon as it is elected. (§5.2, Fig. 2 Leaders 1)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A new leader speaks up", async (t) => {
  keeps(t, 'A new leader speaks up');
});

// A node's currentTerm never decreases. (§5.1, Fig. 2 currentTerm)
// Its code is in lib/checks/properties/election.ts.
test("Safety: Terms never decrease", async (t) => {
  keeps(t, 'Terms never decrease');
});

// A node that starts an election increments its term. A rejected message is not a reason to start an election. (§5.2, Fig. 2 Followers 2, Candidates 1)
// Its code is in lib/checks/properties/election.ts.
test("Paper: An election starts a new term", async (t) => {
  keeps(t, 'An election starts a new term');
});

// A node that receives a message from a newer term adopts that term. As an exception, a node that hears from a leader may ignore a vote request. (§5.1, §6, Fig. 2 All Servers 2)
// Its code is in lib/checks/properties/election.ts.
test("Paper: A newer term is adopted", async (t) => {
  keeps(t, 'A newer term is adopted');
});

// A leader does not step down just because a node rejects a heartbeat that the leader sent in an earlier term. (§5.1, Fig. 2 All Servers 2, nextIndex)
// Its code is in lib/checks/properties/append-replies.ts.
test("Paper: A leader survives a late rejection", async (t) => {
  keeps(t, 'A leader survives a late rejection');
});

// A node puts its current term in its replies, so that a leader or candidate from an older term learns of the newer term. (§5.1, Fig. 2 Results)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A reply tells the current term", async (t) => {
  keeps(t, 'A reply tells the current term');
});

// A node rejects a leader's message if the message's term is older than the node's current term. (§5.1, Fig. 2 AppendEntries 1)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A leader of an older term changes nothing", async (t) => {
  keeps(t, 'A leader of an older term changes nothing');
});

// At most one leader is elected in a term. (§5.2, Fig. 3)
// Its code is in lib/checks/properties/election.ts.
test("Safety: Election Safety", async (t) => {
  keeps(t, 'Election Safety');
});

// A candidate becomes leader only after it has received votes from a quorum in its term. (§5.2, §6, Fig. 2 Candidates 2)
// Its code is in lib/checks/properties/vote-counting.ts.
test("Safety: A leader has a majority", async (t) => {
  keeps(t, 'A leader has a majority');
});

// In each term, a node's vote counts for at most one candidate. (§5.2, Fig. 2 RequestVote 2)
// Its code is in lib/checks/properties/vote-counting.ts.
test("Safety: A vote counts for one candidate", async (t) => {
  keeps(t, 'A vote counts for one candidate');
});

// A node votes for at most one candidate in a term. A vote for itself counts as that one vote. (§5.2, Fig. 2 votedFor)
// Its code is in lib/checks/properties/election.ts.
test("Paper: One vote per term", async (t) => {
  keeps(t, 'One vote per term');
});

// A candidate or a leader has voted for itself in its term. (§5.2, Fig. 2 Candidates 1)
// Its code is in lib/checks/properties/election.ts.
test("Paper: A candidate votes for itself", async (t) => {
  keeps(t, 'A candidate votes for itself');
});

// A node remembers its vote until the next term. (§5.2, Fig. 2 votedFor)
// Its code is in lib/checks/properties/election.ts.
test("Paper: A vote is kept", async (t) => {
  keeps(t, 'A vote is kept');
});

// A candidate remains a candidate until it wins, another node wins, or its election timer runs out. It does not give up just because it is refused a vote or a rival asks for its vote. (§5.2)
// Its code is in lib/checks/properties/election.ts.
test("Paper: A candidate waits while it can still win", async (t) => {
  keeps(t, 'A candidate waits while it can still win');
});

// A node that votes for another node resets its election timer, which gives the candidate a full election timeout to win. (§5.2, Fig. 2 Followers 2)
// Its code is in lib/checks/properties/election.ts.
test("Paper: A voter resets its election timer", async (t) => {
  keeps(t, 'A voter resets its election timer');
});

// A node that refuses to vote for a candidate does not reset its election timer. (§5.2, Fig. 2 Followers 2)
// Its code is in lib/checks/properties/election.ts.
test("Paper: A refusal does not reset the election timer", async (t) => {
  keeps(t, 'A refusal does not reset the election timer');
});

// When a voter's election timer runs out, the voter restarts the timer and asks all other voters for their support. If it starts an election, it increments its term. (§5.2, Fig. 2 Followers 2, Candidates 1 and 4)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: An election timeout starts an election", async (t) => {
  keeps(t, 'An election timeout starts an election');
});

// A node that hears from no leader grants its vote whenever the voting rules allow it. (§5.2, §5.4.1, §6, Fig. 2 RequestVote 2)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A vote is refused only for a reason", async (t) => {
  keeps(t, 'A vote is refused only for a reason');
});

// A node rejects a vote request whose term is older than the node's current term. (§5.1, Fig. 2 RequestVote 1)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A candidate of an older term gets no vote", async (t) => {
  keeps(t, 'A candidate of an older term gets no vote');
});

// It tests the rule grant-vote. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: two candidates in one term", async (t) => {
  survives(t, "two candidates in one term");
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: an election that nobody wins", async (t) => {
  survives(t, "an election that nobody wins");
});

// It tests the rule count-vote. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: a voter that says no", async (t) => {
  survives(t, "a voter that says no");
});

// It tests the rule count-vote. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: a vote that arrives twice", async (t) => {
  survives(t, "a vote that arrives twice");
});

// It tests the rule count-vote. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: a vote from an earlier election", async (t) => {
  survives(t, "a vote from an earlier election");
});

// It tests the rule become-leader. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: a cluster that splits in half", async (t) => {
  survives(t, "a cluster that splits in half");
});

// It tests the rule become-leader. Its script is listed in chapters/03-voting/teaching/attacks.ts.
test("Attack: a cluster of seven", async (t) => {
  survives(t, "a cluster of seven");
});

addPaperTests();
