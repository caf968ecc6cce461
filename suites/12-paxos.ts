// The goals and checks of chapter 12, Paxos beside Raft, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 12 FILE

import test from 'tape';
import { underTest } from 'raft-notebook';

const { missed, broken } = underTest(12);

// Messages are lost, late, and duplicated, links are cut, and nodes crash and restart. When the faults stop, every node learns which value is chosen. (Paxos Made Simple §2.1, §2.4, §2.5)
// Its code is in chapters/12-paxos/teaching/trials.ts.
test("Goal: Chooses one value in storms", async (t) => {
  t.equal(missed('paxos-storms'), undefined);
});

// No two nodes learn that different values are chosen. (Paxos Made Simple §2.1)
// Its code is in chapters/12-paxos/teaching/properties.ts.
test("Safety: One value is chosen", async (t) => {
  t.equal(broken('One value is chosen'), undefined);
});

// A node learns that a value is chosen only after a majority has accepted it in one term. (Paxos Made Simple §2.2, §2.3)
// Its code is in chapters/12-paxos/teaching/properties.ts.
test("Safety: What is learned is chosen", async (t) => {
  t.equal(broken('What is learned is chosen'), undefined);
});

// At most one leader is elected in a term. (§5.2, Fig. 3)
// Its code is in lib/checks/election-properties.ts.
test("Safety: Election Safety", async (t) => {
  t.equal(broken('Election Safety'), undefined);
});

// A node's currentTerm never goes back. (§5.1, Fig. 2 currentTerm)
// Its code is in lib/checks/election-properties.ts.
test("Safety: Terms never decrease", async (t) => {
  t.equal(broken('Terms never decrease'), undefined);
});

// A node says that it has accepted a value only after it has written that value to its disk. (Paxos Made Simple §2.5)
// Its code is in chapters/12-paxos/teaching/properties.ts.
test("Safety: An accepted value is on disk", async (t) => {
  t.equal(broken('An accepted value is on disk'), undefined);
});

// A node votes, acknowledges entries, or speaks as the leader only when the term, the vote, and the entries that it relies on are durable on its disk. (§5, Fig. 2 Persistent state)
// Its code is in lib/checks/persistence-properties.ts.
test("Safety: Nothing is promised before it is written", async (t) => {
  t.equal(broken('Nothing is promised before it is written'), undefined);
});

// After a crash, a node has the term, the vote, and the log that are on its disk. (§5.2, Fig. 2 Persistent state, thesis §3.8)
// Its code is in lib/checks/persistence-properties.ts.
test("Safety: A node restarts from its disk", async (t) => {
  t.equal(broken('A node restarts from its disk'), undefined);
});

// A node persists its term before it refuses a request, or asks for votes. (Fig. 2 Persistent state, thesis §3.8)
// Its code is in lib/checks/persistence-properties.ts.
test("Paper: A term is written before it is sent", async (t) => {
  t.equal(broken('A term is written before it is sent'), undefined);
});

// A node is a follower when it starts, also after a crash. (§5.2, Fig. 4)
// Its code is in lib/checks/persistence-properties.ts.
test("Paper: A node restarts as a follower", async (t) => {
  t.equal(broken('A node restarts as a follower'), undefined);
});
