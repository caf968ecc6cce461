// The goals and checks of chapter 12, Paxos beside Raft, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 12 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { reaches, keeps, survives } = underTest(12);

// Messages are lost, delayed, and duplicated, links are cut, and nodes crash and restart. When the faults stop, every running node must learn which value is chosen. (Paxos Made Simple §2.1, §2.4, §2.5)
// Its code is in chapters/12-paxos/teaching/trials.ts.
test("Goal: Chooses one value in storms", async (t) => {
  reaches(t, 'paxos-storms');
});

// No two nodes learn that different values are chosen. (Paxos Made Simple §2.1)
// Its code is in chapters/12-paxos/teaching/properties.ts.
test("Safety: One value is chosen", async (t) => {
  keeps(t, 'One value is chosen');
});

// A node learns that a value is chosen only after a majority has accepted it in one term. (Paxos Made Simple §2.2, §2.3)
// Its code is in chapters/12-paxos/teaching/properties.ts.
test("Safety: What is learned is chosen", async (t) => {
  keeps(t, 'What is learned is chosen');
});

// At most one leader is elected in a term. (§5.2, Fig. 3)
// Its code is in lib/checks/properties/election.ts.
test("Safety: Election Safety", async (t) => {
  keeps(t, 'Election Safety');
});

// A node's currentTerm never decreases. (§5.1, Fig. 2 currentTerm)
// Its code is in lib/checks/properties/election.ts.
test("Safety: Terms never decrease", async (t) => {
  keeps(t, 'Terms never decrease');
});

// A node says that it has accepted a value only after it has written that value to its disk. (Paxos Made Simple §2.5)
// Its code is in chapters/12-paxos/teaching/properties.ts.
test("Safety: An accepted value is on disk", async (t) => {
  keeps(t, 'An accepted value is on disk');
});

// Before a node votes, acknowledges entries, or sends a message as the leader, it persists the state that the action relies on (term, vote, and entries). (§5, Fig. 2 Persistent state)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: Nothing is promised before it is written", async (t) => {
  keeps(t, 'Nothing is promised before it is written');
});

// After a crash, a node has the term, the vote, and the log that are on its disk. (§5.2, Fig. 2 Persistent state, thesis §3.8)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: A node restarts from its disk", async (t) => {
  keeps(t, 'A node restarts from its disk');
});

// A node persists its term before it replies to a request, even if it rejects the request. (Fig. 2 Persistent state, thesis §3.8)
// Its code is in lib/checks/properties/persistence.ts.
test("Paper: A term is written before it is sent", async (t) => {
  keeps(t, 'A term is written before it is sent');
});

// A node is a follower when it starts, including after a crash. (§5.2, Fig. 4)
// Its code is in lib/checks/properties/persistence.ts.
test("Paper: A node restarts as a follower", async (t) => {
  keeps(t, 'A node restarts as a follower');
});

// It tests the rule note-request. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a request before anybody leads", async (t) => {
  survives(t, "a request before anybody leads");
});

// It tests the rule prepare. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: two proposers at the same moment", async (t) => {
  survives(t, "two proposers at the same moment");
});

// It tests the rule prepare. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a proposer that has already accepted a value", async (t) => {
  survives(t, "a proposer that has already accepted a value");
});

// It tests the rule adopt-newer-term. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a crash after a promise", async (t) => {
  survives(t, "a crash after a promise");
});

// It tests the rule promise. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a proposer that has missed the choice", async (t) => {
  survives(t, "a proposer that has missed the choice");
});

// It tests the rule count-promise. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a promise for an earlier term", async (t) => {
  survives(t, "a promise for an earlier term");
});

// It tests the rule propose. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: promises that report different values", async (t) => {
  survives(t, "promises that report different values");
});

// It tests the rule accept. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a proposal that is overtaken", async (t) => {
  survives(t, "a proposal that is overtaken");
});

// It tests the rule accept. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a crash after a value is accepted", async (t) => {
  survives(t, "a crash after a value is accepted");
});

// It tests the rule count-acceptance. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: an acceptance that arrives twice", async (t) => {
  survives(t, "an acceptance that arrives twice");
});

// It tests the rule choose. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a proposal that reaches only a minority", async (t) => {
  survives(t, "a proposal that reaches only a minority");
});

// It tests the rule learn. Its script is listed in chapters/12-paxos/teaching/attacks.ts.
test("Attack: a node that has missed both phases", async (t) => {
  survives(t, "a node that has missed both phases");
});
