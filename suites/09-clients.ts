// The goals and checks of chapter 9, Clients, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 9 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { reaches, keeps, survives } = underTest(9);

// A client appends to a key, and then sends the same command again. A read must show that the command was executed only once. (§8, thesis §6.3)
// Its code is in lib/trials/liveness/clients.ts.
test("Goal: A command that is sent twice is executed once", async (t) => {
  reaches(t, 'exactly-once');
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

// One node has a longer log, but another node's last entry has a newer term, so the shorter log is more up to date. The node with the more up-to-date log must be elected, even if its rival has a higher currentTerm. (§5.4.1)
// Its code is in lib/trials/liveness/replication.ts.
test("Goal: A newer log wins over a longer one", async (t) => {
  reaches(t, 'longer-but-older');
});

// In this test, a leader can still send to its followers, but gets replies from too few voters. The leader must step down, and the other nodes must elect a new leader. (thesis §6.2)
// Its code is in lib/trials/liveness/partitions.ts.
test("Goal: A leader that hears too few nodes steps down", async (t) => {
  reaches(t, 'deaf-leader');
});

// A node comes back after it was cut off for a long time. Its return must not depose the leader. (thesis §9.6)
// Its code is in lib/trials/liveness/partitions.ts.
test("Goal: A node that comes back disturbs nobody", async (t) => {
  reaches(t, 'quiet-return');
});

// In this test, all nodes crash at once and restart. They must elect a leader, and must still have every command that they had applied. (§5.2, §5.4, Fig. 2 Persistent state, thesis §3.8)
// Its code is in lib/trials/liveness/restarts.ts.
test("Goal: Finished commands survive a power failure", async (t) => {
  reaches(t, 'power-failure');
});

// A leader crashes, and a client retries its command, sending it only to the new leader. The new leader must answer, whether or not it has committed anything yet. A leader must also answer every kind of read, even after it has been deposed and reelected. (§8, thesis §6.3, §6.4)
// Its code is in lib/trials/liveness/clients.ts.
test("Goal: A new leader answers a client that asks again", async (t) => {
  reaches(t, 'retries');
});

// Clusters of one to five nodes go through combinations of load, slow links, lost messages, partitions, and crashes. Afterward, while the load continues, a bare majority must serve the clients. Every node must catch up, and every kind of request must get an answer. A healthy majority must also serve the clients if the other nodes never recover from their faults. (§5.6, §8, thesis §6.3, §6.4)
// Its code is in lib/trials/liveness/survive-storms.ts.
test("Goal: Serves its clients through storms and restarts", async (t) => {
  reaches(t, 'storms-with-clients');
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

// A leader never overwrites or deletes entries in its log; it only appends. (§5.3, Fig. 3)
// Its code is in lib/checks/properties/log.ts.
test("Safety: Leader Append-Only", async (t) => {
  keeps(t, 'Leader Append-Only');
});

// If two logs have an entry with the same index and term, the logs are identical up through that index. (§5.3, Fig. 3)
// Its code is in lib/checks/properties/log.ts.
test("Safety: Log Matching", async (t) => {
  keeps(t, 'Log Matching');
});

// If an entry is committed in a term, the leaders of all later terms have that entry in their logs. (§5.4, Fig. 3)
// Its code is in lib/checks/properties/log.ts.
test("Safety: Leader Completeness", async (t) => {
  keeps(t, 'Leader Completeness');
});

// No two nodes ever apply different entries at the same index. (§5.4.3, Fig. 3)
// Its code is in lib/checks/properties/log.ts.
test("Safety: State Machine Safety", async (t) => {
  keeps(t, 'State Machine Safety');
});

// A node votes only for a candidate whose log is at least as up to date as its own. The log whose last entry has the later term is more up to date. If those terms are equal, the longer log is more up to date. (§5.4.1, Fig. 2 RequestVote 2)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Safety: Only an up-to-date candidate gets a vote", async (t) => {
  keeps(t, 'Only an up-to-date candidate gets a vote');
});

// A leader whose term is over cannot change the log of a node that is in a newer term. (§5.1, §5.4.3, Fig. 2 AppendEntries 1)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Safety: Entries from an older term are rejected", async (t) => {
  keeps(t, 'Entries from an older term are rejected');
});

// A leader does not reuse matchIndex values from an earlier term, because another leader might have replaced entries since then. (Fig. 2 Volatile state on leaders)
// Its code is in lib/checks/properties/leader.ts.
test("Safety: matchIndex starts over in each term", async (t) => {
  keeps(t, 'matchIndex starts over in each term');
});

// A follower's log matches the leader's log up to the leader's matchIndex for that follower. (§5.3, Fig. 2 matchIndex)
// Its code is in lib/checks/properties/leader.ts.
test("Safety: matchIndex is true", async (t) => {
  keeps(t, 'matchIndex is true');
});

// A reply to a request that the leader sent in an earlier term does not tell the leader what the follower stores now. (§5.1, §5.3, Fig. 2 matchIndex)
// Its code is in lib/checks/properties/leader.ts.
test("Safety: A reply counts only in the term of its request", async (t) => {
  keeps(t, 'A reply counts only in the term of its request');
});

// A leader commits an entry only when enough nodes have stored the entry that every quorum includes at least one of them. (§5.3, Fig. 2 Leaders 4)
// Its code is in lib/checks/properties/leader.ts.
test("Safety: A committed entry is stored", async (t) => {
  keeps(t, 'A committed entry is stored');
});

// A node deletes entries only if its leader sends conflicting entries. Otherwise, the node could delete a committed entry. (§5.3, Fig. 2 AppendEntries 3)
// Its code is in lib/checks/properties/follower.ts.
test("Safety: Only a conflict deletes entries", async (t) => {
  keeps(t, 'Only a conflict deletes entries');
});

// A node never deletes or changes an entry that it knows to be committed. (§5.3, §5.4)
// Its code is in lib/checks/properties/state-machine.ts.
test("Safety: A committed entry stays", async (t) => {
  keeps(t, 'A committed entry stays');
});

// A node that is not the leader appends only entries that a leader has sent to it. (§5.3, Fig. 2 Leaders 2)
// Its code is in lib/checks/properties/follower.ts.
test("Safety: Only a leader creates entries", async (t) => {
  keeps(t, 'Only a leader creates entries');
});

// A node sends entries only in a term in which it was elected leader. (§5.1, §5.3)
// Its code is in lib/checks/properties/follower.ts.
test("Safety: Entries come from the leader of their term", async (t) => {
  keeps(t, 'Entries come from the leader of their term');
});

// A node that is not the leader never raises its commitIndex above the highest commitIndex of the leaders that it has heard from. (§5.3, Fig. 2 AppendEntries 5)
// Its code is in lib/checks/properties/follower.ts.
test("Safety: A follower commits only what its leader has committed", async (t) => {
  keeps(t, 'A follower commits only what its leader has committed');
});

// The commitIndex of a node is never beyond the end of its log. (§5.3, Fig. 2 AppendEntries 5)
// Its code is in lib/checks/properties/follower.ts.
test("Safety: A committed entry is in the log", async (t) => {
  keeps(t, 'A committed entry is in the log');
});

// After a message from its leader, a follower commits only entries that are also in the leader's log. (§5.3, Fig. 2 AppendEntries 2 and 5)
// Its code is in lib/checks/properties/heartbeat.ts.
test("Safety: Only entries that match the leader count", async (t) => {
  keeps(t, 'Only entries that match the leader count');
});

// A node applies the committed entries of its log in order, each only once. (§5.3, Fig. 2 All Servers 1)
// Its code is in lib/checks/properties/state-machine.ts.
test("Safety: Each entry is applied once, in order", async (t) => {
  keeps(t, 'Each entry is applied once, in order');
});

// The state machine holds the result of the applied entries. (§2, §5.3, §8, thesis §6.3)
// Its code is in lib/checks/properties/client.ts.
test("Safety: The state machine follows the log", async (t) => {
  keeps(t, 'The state machine follows the log');
});

// Two nodes that have applied the same entries are in the same state. (§5.4.3, §2)
// Its code is in lib/checks/properties/state-machine.ts.
test("Safety: State machines agree", async (t) => {
  keeps(t, 'State machines agree');
});

// A node tells a client that a command was applied only if the command is committed. (§5.3, §8, Fig. 2 Leaders 2)
// Its code is in lib/checks/properties/state-machine.ts.
test("Safety: A client hears only of committed commands", async (t) => {
  keeps(t, 'A client hears only of committed commands');
});

// A follower accepts a heartbeat only if its log has an entry at prevLogIndex whose term is prevLogTerm. (§5.3, Fig. 2 AppendEntries 2)
// Its code is in lib/checks/properties/heartbeat.ts.
test("Paper: A heartbeat is checked like entries", async (t) => {
  keeps(t, 'A heartbeat is checked like entries');
});

// Followers are passive. A node replicates its log and sends heartbeats only while it is the leader. (§5.1, §5.2)
// Its code is in lib/checks/properties/follower.ts.
test("Paper: Only a leader sends entries", async (t) => {
  keeps(t, 'Only a leader sends entries');
});

// A leader begins its term without knowing what any follower stores, so matchIndex starts at 0. (Fig. 2 matchIndex)
// Its code is in lib/checks/properties/leader.ts.
test("Paper: A new leader knows nothing yet", async (t) => {
  keeps(t, 'A new leader knows nothing yet');
});

// Within its term, a leader never lowers its matchIndex for a follower. (Fig. 2 matchIndex)
// Its code is in lib/checks/properties/leader.ts.
test("Paper: matchIndex only grows", async (t) => {
  keeps(t, 'matchIndex only grows');
});

// When a follower acknowledges entries, the leader moves nextIndex past them. Otherwise, the leader would resend those entries forever. (§5.3, Fig. 2 Leaders 3)
// Its code is in lib/checks/properties/leader.ts.
test("Paper: An acknowledgment moves nextIndex on", async (t) => {
  keeps(t, 'An acknowledgment moves nextIndex on');
});

// nextIndex is at least 1, and at most one more than the leader's last log index. (§5.3, Fig. 2 nextIndex)
// Its code is in lib/checks/properties/append-replies.ts.
test("Paper: nextIndex is an index to send from", async (t) => {
  keeps(t, 'nextIndex is an index to send from');
});

// A running node does not lower its commitIndex just because a message carries a lower value. (Fig. 2 commitIndex, AppendEntries 5)
// Its code is in lib/checks/properties/follower.ts.
test("Paper: commitIndex only grows", async (t) => {
  keeps(t, 'commitIndex only grows');
});

// A node tells a client that a command was applied only after the node has applied that command. (Fig. 2 Leaders 2)
// Its code is in lib/checks/properties/state-machine.ts.
test("Paper: A command is applied before it is answered", async (t) => {
  keeps(t, 'A command is applied before it is answered');
});

// A node that is not the leader redirects clients to the leader that it hears from. If the node hears from no leader, its answer names either an earlier leader or none. (§5.1, §8)
// Its code is in lib/checks/properties/state-machine.ts.
test("Paper: Clients are sent to a leader", async (t) => {
  keeps(t, 'Clients are sent to a leader');
});

// A leader commits entries from older terms only by committing an entry from its current term. (§5.4.2, Fig. 2 Leaders 4)
// Its code is in lib/checks/properties/leader.ts.
test("Safety: A leader commits by an entry of its own term", async (t) => {
  keeps(t, 'A leader commits by an entry of its own term');
});

// A leader steps down if it has not heard from a majority for an election timeout. This check gives the leader four election timeouts to do so. (thesis §6.2)
// Its code is in lib/checks/properties/check-quorum.ts.
test("Paper: A leader without a majority steps down", async (t) => {
  keeps(t, 'A leader without a majority steps down');
});

// A node that is asked for a pre-vote keeps its term, its vote, its role, and its timers. The exception is a request from a candidate that is already in a newer term. (thesis §9.6)
// Its code is in lib/checks/properties/pre-vote.ts.
test("Paper: A pre-vote changes nothing", async (t) => {
  keeps(t, 'A pre-vote changes nothing');
});

// A node grants a pre-vote only if it is not the leader, does not hear from a leader, and finds the candidate's log up to date. If those conditions are met, the node must grant the pre-vote, unless the node is itself a candidate or is in a newer term. (thesis §9.6, §4.2.3)
// Its code is in lib/checks/properties/pre-vote.ts.
test("Paper: A pre-vote says what a vote would be", async (t) => {
  keeps(t, 'A pre-vote says what a vote would be');
});

// A node starts an election only after a quorum has granted pre-votes that the node requested in its current term. (thesis §9.6)
// Its code is in lib/checks/properties/pre-vote.ts.
test("Paper: An election needs pre-votes from a majority", async (t) => {
  keeps(t, 'An election needs pre-votes from a majority');
});

// When a node hears from the leader of an older term, the node replies with its own term. (§5.1, Fig. 2 AppendEntries 1)
// Its code is in lib/checks/properties/pre-vote.ts.
test("Paper: A node in an older term is told the newer one", async (t) => {
  keeps(t, 'A node in an older term is told the newer one');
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

// A leader commits an entry only when the entry is on enough disks that no crash can undo the commit. (§5.3, thesis §3.8, §10.2.1)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: A committed entry is on disk", async (t) => {
  keeps(t, 'A committed entry is on disk');
});

// A node can crash after any write, so it never deletes an entry from its disk only to write it again. (§5.3, Fig. 2 Persistent state)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: An entry stays on disk", async (t) => {
  keeps(t, 'An entry stays on disk');
});

// A node can crash after any write, so it writes the next term before it clears its vote, or does both in one write. (§5.2, Fig. 2 Persistent state)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: A vote stays on disk", async (t) => {
  keeps(t, 'A vote stays on disk');
});

// A node can crash after any write, so a commitIndex on its disk must never cover entries that are not yet on that disk. (§5.3, Fig. 2 Persistent state; our own addition)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: commitIndex is not ahead of the disk", async (t) => {
  keeps(t, 'commitIndex is not ahead of the disk');
});

// A node can crash after any write, so the log on its disk must always be in order: no entry may have an older term than the entry before it. (§5.3, Fig. 2 Persistent state)
// Its code is in lib/checks/properties/persistence.ts.
test("Safety: The log on disk is in order", async (t) => {
  keeps(t, 'The log on disk is in order');
});

// Each command appears to take effect at a single instant between its request and its answer. (§8, thesis §6.3, §6.4)
// Its code is in lib/checks/properties/client.ts.
test("Safety: Linearizability", async (t) => {
  keeps(t, 'Linearizability');
});

// A client gets the result from when its command was executed, no matter how much later the answer is sent. (§8, thesis §6.3)
// Its code is in lib/checks/properties/client.ts.
test("Safety: An answer is the result of the command", async (t) => {
  keeps(t, 'An answer is the result of the command');
});

// A node answers a read only after it has applied everything that was committed when the client asked. (§8, thesis §6.4)
// Its code is in lib/checks/properties/client.ts.
test("Safety: A read sees what was committed before it", async (t) => {
  keeps(t, 'A read sees what was committed before it');
});

// Before a leader answers a read, a quorum must reply to messages that the leader sent after the read arrived, unless the read goes through the log or uses a lease. Only a leader can use a lease. (§8, thesis §6.4)
// Its code is in lib/checks/properties/read.ts.
test("Safety: A majority confirms a read", async (t) => {
  keeps(t, 'A majority confirms a read');
});

// After replying to a leader, a node does not vote, not even for itself, until a timer runs out that it started with that reply or later. As an exception, the node may vote for the successor that the leader has chosen. (thesis §4.2.3, §6.4.1; after a restart, our own addition)
// Its code is in lib/checks/properties/client.ts.
test("Safety: A node that hears from a leader does not vote", async (t) => {
  keeps(t, 'A node that hears from a leader does not vote');
});

// It tests the rule apply-committed. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a command that is in the log twice", async (t) => {
  survives(t, "a command that is in the log twice");
});

// It tests the rule apply-committed. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a late copy of an earlier command", async (t) => {
  survives(t, "a late copy of an earlier command");
});

// It tests the rule read-by-index. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a read at a leader that has been replaced", async (t) => {
  survives(t, "a read at a leader that has been replaced");
});

// It tests the rule read-by-index. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a read at a leader that was just elected", async (t) => {
  survives(t, "a read at a leader that was just elected");
});

// It tests the rule note-round. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a reply to a round of an earlier term", async (t) => {
  survives(t, "a reply to a round of an earlier term");
});

// It tests the rule read-by-lease. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a lease that has run out", async (t) => {
  survives(t, "a lease that has run out");
});

// It tests the rule read-by-lease. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: a lease at a leader that was just elected", async (t) => {
  survives(t, "a lease at a leader that was just elected");
});

// It tests the rule grant-vote. Its script is listed in chapters/09-clients/teaching/attacks.ts.
test("Attack: an election during a lease", async (t) => {
  survives(t, "an election during a lease");
});
