// The goals and checks of chapter 2, Terms, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 2 FILE

import test from 'tape';
import { underTest } from 'raft-notebook';

const { missed, broken } = underTest(2);

// A leader is cut off, and the others elect one in a newer term. When the old one comes back, it is the one that steps down. (§5.1)
// Its code is in lib/trials/elections.ts.
test("Goal: The leader of a newer term wins", async (t) => {
  t.equal(missed('old-leader'), undefined);
});

// Leaders come and go, and each reaches only some of the others. When the faults stop, the nodes follow one leader. If they repair their logs, it serves its clients and every node catches up. (§5.2, §5.3, §5.6)
// Its code is in lib/trials/rounds.ts.
test("Goal: Recovers after many leaders", async (t) => {
  t.equal(missed('recovery'), undefined);
});

// Two of five nodes crash while they lead. One of the other three was cut off and has missed an election. These three elect a leader. (§5.1, §5.2)
// Its code is in lib/trials/elections.ts.
test("Goal: Nodes in different terms elect a leader", async (t) => {
  t.equal(missed('scattered-terms'), undefined);
});

// The leader crashes, and so does the next one. Each time, the others soon follow a new leader, which stays. (§5.2)
// Its code is in lib/trials/elections.ts.
test("Goal: Another node replaces a leader that crashes", async (t) => {
  t.equal(missed('leader-crashes'), undefined);
});

// A leader has its heartbeat timer running, and every other node its election timer. (§5.2, Fig. 2 Followers 2, Leaders 1)
// Its code is in lib/checks/election-properties.ts.
test("Paper: Nobody waits forever", async (t) => {
  t.equal(broken('Nobody waits forever'), undefined);
});

// A node that hears from the current leader is a follower and restarts its election timer. (§5.2, Fig. 2 Followers 2, Candidates 3)
// Its code is in lib/checks/message-properties.ts.
test("Paper: A node follows the leader", async (t) => {
  t.equal(broken('A node follows the leader'), undefined);
});

// A leader sends a heartbeat to every other node as soon as it is elected. (§5.2, Fig. 2 Leaders 1)
// Its code is in lib/checks/message-properties.ts.
test("Paper: A new leader speaks up", async (t) => {
  t.equal(broken('A new leader speaks up'), undefined);
});

// A node's currentTerm never goes back. (§5.1, Fig. 2 currentTerm)
// Its code is in lib/checks/election-properties.ts.
test("Safety: Terms never decrease", async (t) => {
  t.equal(broken('Terms never decrease'), undefined);
});

// A node that stands for election starts a new term. A rejected message is no reason to stand. (§5.2, Fig. 2 Followers 2, Candidates 1)
// Its code is in lib/checks/election-properties.ts.
test("Paper: An election starts a new term", async (t) => {
  t.equal(broken('An election starts a new term'), undefined);
});

// A node that receives a message from a newer term adopts that term. Only a candidate may be ignored, by a node that hears from a leader. (§5.1, §6, Fig. 2 All Servers 2)
// Its code is in lib/checks/election-properties.ts.
test("Paper: A newer term is adopted", async (t) => {
  t.equal(broken('A newer term is adopted'), undefined);
});

// A leader goes on if somebody rejects a heartbeat that it sent when it led an earlier term. (§5.1, Fig. 2 All Servers 2, nextIndex)
// Its code is in lib/checks/reply-properties.ts.
test("Paper: A leader survives a late rejection", async (t) => {
  t.equal(broken('A leader survives a late rejection'), undefined);
});

// A node replies with its own term, so that a leader or a candidate of an older term learns of the newer one. (§5.1, Fig. 2 Results)
// Its code is in lib/checks/message-properties.ts.
test("Paper: A reply tells the current term", async (t) => {
  t.equal(broken('A reply tells the current term'), undefined);
});

// A node rejects entries and heartbeats if their term is older than its own. (§5.1, Fig. 2 AppendEntries 1)
// Its code is in lib/checks/message-properties.ts.
test("Paper: A leader of an older term changes nothing", async (t) => {
  t.equal(broken('A leader of an older term changes nothing'), undefined);
});

// A node replies with its own term to a leader of an older one. (§5.1, Fig. 2 AppendEntries 1)
// Its code is in lib/checks/pre-vote-properties.ts.
test("Paper: A node in an older term is told the newer one", async (t) => {
  t.equal(broken('A node in an older term is told the newer one'), undefined);
});
