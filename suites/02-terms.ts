// The goals and checks of chapter 2, Terms, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 2 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start, reaches, keeps, survives } = underTest(2);

// These tests spell out what the paper says. To write your own, copy one.
// They run last, because the goals, checks, and attacks below explain a mistake better.
function addPaperTests() {
  // Terms count up with each election, and nodes learn them from each other's messages. (§5.1, §5.2)
  test('Each election starts a new term', async (t) => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.settle(); // Every message arrives, and no timer runs out.
    t.equal(run.stateOf('A').currentTerm, 1, 'A leads in term 1');
    t.equal(run.stateOf('B').currentTerm, 1, 'B has learned that term');

    run.crash('A');
    const next = run.leader(); // This waits until the nodes follow one leader.
    t.ok(run.stateOf(next).currentTerm > 1, 'the next leader has a newer term');
  });

  // A node that sees a newer term adopts it, and becomes a follower. (§5.1)
  test('A leader that sees a newer term steps down', async (t) => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.settle('A', 'B'); // Only the messages between these nodes arrive.
    run.timeout('B');
    run.settle('B', 'C');
    t.deepEqual(run.leaders(), ['A', 'B'], 'A does not know that B has replaced it');

    run.deliver('AppendEntries', 'B', 'A');
    t.equal(run.stateOf('A').role, 'follower', "B's heartbeat makes A a follower");
    t.equal(run.stateOf('A').currentTerm, 2, "A adopts B's term");
  });

  // A node rejects a request from an older term. (§5.1)
  test('A heartbeat from an older term changes nothing', async (t) => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.settle('A', 'B');
    run.timeout('B');
    run.settle('B', 'C'); // Now B leads in term 2, but A has not heard of that.

    run.timeout('A', 'heartbeat');
    run.settle('A', 'B');
    t.equal(run.stateOf('B').role, 'leader', 'B still leads');
    t.equal(run.stateOf('B').currentTerm, 2, 'B keeps its term');
  });
}

// A leader is cut off, and the other nodes elect a new leader in a newer term. When the old leader comes back, it must step down, and the new leader must remain the leader. (§5.1)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: The leader of a newer term wins", async (t) => {
  reaches(t, 'old-leader');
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

// The leader crashes, and so does the next leader. Each time, the other nodes must soon agree on a new leader and keep that leader. (§5.2)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: Another node replaces a leader that crashes", async (t) => {
  reaches(t, 'leader-crashes');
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

// When a node hears from the leader of an older term, the node replies with its own term. (§5.1, Fig. 2 AppendEntries 1)
// Its code is in lib/checks/properties/pre-vote.ts.
test("Paper: A node in an older term is told the newer one", async (t) => {
  keeps(t, 'A node in an older term is told the newer one');
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a node that has missed a term", async (t) => {
  survives(t, "a node that has missed a term");
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a leader that has been replaced", async (t) => {
  survives(t, "a leader that has been replaced");
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a timer that ran out long ago", async (t) => {
  survives(t, "a timer that ran out long ago");
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a message from an older term", async (t) => {
  survives(t, "a message from an older term");
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a reply from the leader's own term", async (t) => {
  survives(t, "a reply from the leader's own term");
});

// It tests the rule refuse-stale-leader. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: an old leader that has not heard the news", async (t) => {
  survives(t, "an old leader that has not heard the news");
});

// It tests the rule refuse-stale-leader. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a heartbeat from the current leader", async (t) => {
  survives(t, "a heartbeat from the current leader");
});

// It tests the rule start-election. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a second election", async (t) => {
  survives(t, "a second election");
});

// It tests the rule become-leader. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: the first heartbeat of a new term", async (t) => {
  survives(t, "the first heartbeat of a new term");
});

// It tests the rule send-heartbeats. Its script is listed in chapters/02-terms/teaching/attacks.ts.
test("Attack: a later heartbeat", async (t) => {
  survives(t, "a later heartbeat");
});

addPaperTests();
