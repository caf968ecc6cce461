// The goals and checks of chapter 11, Membership, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 11 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { reaches, keeps, survives } = underTest(11);

// Two of five nodes are removed, one after the other. After that, two of the three remaining voters must be enough to commit. Then one of the removed nodes is added back, and must catch up. (§6, thesis §4.1)
// Its code is in lib/trials/liveness/membership.ts.
test("Goal: A majority is one of the current members", async (t) => {
  reaches(t, 'remove-and-add');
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

// A node is cut off until the other nodes have discarded entries that it needs. After it comes back, the network loses some messages, and clients keep sending commands. The node must still end up in the same state as the others. (§7, Fig. 13)
// Its code is in lib/trials/liveness/snapshots.ts.
test("Goal: A node that was away for a long time catches up", async (t) => {
  reaches(t, 'left-behind');
});

// One follower's replies are lost for a while. Then the other follower crashes. The leader must still commit new entries, which now requires acknowledgments from the first follower. (§5.3, §7)
// Its code is in lib/trials/liveness/snapshots.ts.
test("Goal: A follower whose replies were lost is counted again", async (t) => {
  reaches(t, 'unheard');
});

// A node needs a snapshot, and must catch up even if its delivery is disrupted: one of the three nodes crashes, the leader is cut off, a reply is lost, or clients keep writing. Nodes must also be able to elect a leader when snapshots have replaced all their log entries. (§7, Fig. 13, thesis §6.2)
// Its code is in lib/trials/liveness/snapshots.ts.
test("Goal: A snapshot arrives, whatever interrupts it", async (t) => {
  reaches(t, 'interrupted-snapshots');
});

// The cluster must keep working while members, including the leader, are removed, added, and replaced. A change must finish even if its first messages are lost, if clients keep writing, or if no client writes at all. If nodes crash during a change, a majority of the old configuration and a majority of the new one must be enough to finish it. A leader that keeps leading must answer the requests that are waiting when the voters change. With CheckQuorum, a leader that removes itself must step down if it hears from too few voters. If a leader steps down during a change and is reelected, it must still serve clients and carry out changes. The administrator must be told if a request is refused or aborted. (§6, thesis §4.1, §4.2, §4.3)
// Its code is in lib/trials/liveness/membership.ts.
test("Goal: Members come and go", async (t) => {
  reaches(t, 'changes-of-members');
});

// One of three members is down. The cluster must keep working, even if a new node or the target of a leadership transfer never replies. Afterward, it must still be possible to remove the member that is down. (thesis §3.10, §4.2.1)
// Its code is in lib/trials/liveness/membership.ts.
test("Goal: A new node that never replies", async (t) => {
  reaches(t, 'unreachable-node');
});

// A new node is added while one member is down. Then the leader crashes, and only the new node has the whole log. The member that missed the change comes back. It must vote for the new node, even though its own configuration does not include that node. (thesis §4.1)
// Its code is in lib/trials/liveness/membership.ts.
test("Goal: A new member gets votes from nodes that do not know it", async (t) => {
  reaches(t, 'new-member-leads');
});

// In a cluster of two nodes, the leader removes itself. Later, a leader that is the only voter adds the other node. Each time the leader appends an entry for one of these changes, both nodes crash before the other node receives the entry. After they restart, they must elect a leader. (thesis §4.1, §4.2.2, Fig. 4.6)
// Its code is in lib/trials/liveness/membership.ts.
test("Goal: Two nodes, and a change that only one of them stores", async (t) => {
  reaches(t, 'last-of-two');
});

// Clusters of one to five nodes go through combinations of load, slow links, lost messages, partitions, and crashes. Afterward, while the load continues, a bare majority must serve the clients. Members must be able to leave and join, even after a request to add a node that is down. A healthy majority must also serve the clients if the other nodes never recover from their faults. (§6, §8, thesis §3.10, §4.1, §4.2, §4.3)
// Its code is in lib/trials/liveness/survive-storms.ts.
test("Goal: Changes its members through storms and restarts", async (t) => {
  reaches(t, 'storms-with-changes');
});

// Membership changes follow one another, and leadership is transferred while they are in progress. Messages are delayed, and some leaders can reach hardly any other node. In the end, a bare majority (of both the old and the new configuration, during joint consensus) must be enough to finish the last change and serve the clients. (§6, thesis §3.10, §4.1, §4.2, §4.3)
// Its code is in lib/trials/liveness/constant-changes.ts.
test("Goal: Members and leaders keep changing", async (t) => {
  reaches(t, 'constant-changes');
});

// The target of a leadership transfer must become leader soon, no matter how many commands arrive in the meantime. If the target is too far behind to catch up in time, the leader may abort the transfer; the test then requests it again later. The cluster must serve clients again if the target crashes or never gets TimeoutNow, and also after repeated or conflicting requests from administrators. If a leader steps down during a transfer and is reelected, it must still serve clients and carry out transfers. (thesis §3.10, §4.2.3, §6.4.1)
// Its code is in lib/trials/liveness/transfers.ts.
test("Goal: Leadership is handed over under load", async (t) => {
  reaches(t, 'handing-over-under-load');
});

// Clients send 120 commands. By then, each node must have replaced some of its log entries with a snapshot. (§7, Fig. 12)
// Its code is in lib/trials/liveness/snapshots.ts.
test("Goal: Logs do not grow forever", async (t) => {
  reaches(t, 'short-logs');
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

// A node discards only entries that its snapshot covers. This applies both in memory and on disk. (§7, Fig. 12)
// Its code is in lib/checks/properties/snapshot.ts.
test("Safety: The snapshot covers what the log lacks", async (t) => {
  keeps(t, 'The snapshot covers what the log lacks');
});

// lastIncludedTerm is the term of the last entry that a snapshot replaces. (§7, Fig. 12, Fig. 13)
// Its code is in lib/checks/properties/snapshot.ts.
test("Safety: A snapshot has the term of its last entry", async (t) => {
  keeps(t, 'A snapshot has the term of its last entry');
});

// Nodes that have applied the same entries, whether one by one or from a snapshot, have the same state and the same sessions. (§7, §8, thesis §6.3)
// Its code is in lib/checks/properties/snapshot.ts.
test("Safety: A snapshot is the state after its last entry", async (t) => {
  keeps(t, 'A snapshot is the state after its last entry');
});

// If a node receives a snapshot whose last entry is already in the node's log, the node keeps the entries after that one. (§7, Fig. 13 InstallSnapshot 6)
// Its code is in lib/checks/properties/snapshot.ts.
test("Safety: A snapshot deletes no entry that follows it", async (t) => {
  keeps(t, 'A snapshot deletes no entry that follows it');
});

// If a node installs a snapshot whose last entry is not in the node's log, the node discards its whole log. (§7, Fig. 13 InstallSnapshot 7)
// Its code is in lib/checks/properties/snapshot.ts.
test("Safety: A snapshot replaces a log that conflicts with it", async (t) => {
  keeps(t, 'A snapshot replaces a log that conflicts with it');
});

// A node that has applied entries beyond a snapshot does not roll back its state machine if that snapshot arrives again. (§7, Fig. 13 InstallSnapshot 6)
// Its code is in lib/checks/properties/snapshot.ts.
test("Safety: An old snapshot changes nothing", async (t) => {
  keeps(t, 'An old snapshot changes nothing');
});

// A node that has a snapshot goes on to load that snapshot into its state machine. (§7, Fig. 13 InstallSnapshot 8)
// Its code is in lib/checks/properties/snapshot.ts.
test("Paper: A snapshot is applied", async (t) => {
  keeps(t, 'A snapshot is applied');
});

// A node that receives a snapshot chunk from the leader of its term follows that leader and resets its election timer. (§7, Fig. 13, §5.2)
// Its code is in lib/checks/properties/snapshot.ts.
test("Paper: A chunk is a sign of life", async (t) => {
  keeps(t, 'A chunk is a sign of life');
});

// A node uses the latest configuration in its log, committed or not. (§6, thesis §4.1)
// Its code is in lib/checks/properties/membership.ts.
test("Safety: The latest configuration is in force", async (t) => {
  keeps(t, 'The latest configuration is in force');
});

// A leader appends a configuration only after the previous one is committed. For a single-server change, the leader must also have committed an entry from its own term. (§6, thesis §4.1; the correction of 2015)
// Its code is in lib/checks/properties/membership.ts.
test("Safety: One change at a time", async (t) => {
  keeps(t, 'One change at a time');
});

// A leader can add or remove one voter directly. Any larger change takes two steps: first a joint configuration of the current voters and the new voters, and then a configuration of only the new voters. (§6, thesis §4.1, §4.3, Fig. 4.2, Fig. 4.3)
// Its code is in lib/checks/properties/membership.ts.
test("Safety: Old and new voters overlap", async (t) => {
  keeps(t, 'Old and new voters overlap');
});

// A leader commits an entry only when it knows that a majority of the voters has stored the entry. During joint consensus, that takes separate majorities of the old and the new configuration. (§6, thesis §4.1, §4.3)
// Its code is in lib/checks/properties/membership.ts.
test("Safety: Every group of voters commits", async (t) => {
  keeps(t, 'Every group of voters commits');
});

// A snapshot holds the latest configuration as of its last included index, not a later configuration. (§7, thesis §5.1)
// Its code is in lib/checks/properties/membership.ts.
test("Safety: A snapshot holds the members of the cluster", async (t) => {
  keeps(t, 'A snapshot holds the members of the cluster');
});

// A leader that removes itself from the cluster keeps leading until the new configuration is committed. (§6, thesis §4.2.2)
// Its code is in lib/checks/properties/membership.ts.
test("Paper: A leader stays until its removal is committed", async (t) => {
  keeps(t, 'A leader stays until its removal is committed');
});

// A leader steps down once a configuration that does not include the leader is committed. (§6, thesis §4.2.2)
// Its code is in lib/checks/properties/membership.ts.
test("Paper: A removed leader steps down", async (t) => {
  keeps(t, 'A removed leader steps down');
});

// A leader makes a node a voter only after that node has caught up. The node must store every entry that the leader had when the request to add the node arrived. (thesis §4.2.1)
// Its code is in lib/checks/properties/membership.ts.
test("Paper: A new voter has caught up", async (t) => {
  keeps(t, 'A new voter has caught up');
});

// A node that is the leader, or hears from one, does not adopt a candidate's newer term. The exception is an election that the leader asked for. (§6, thesis §4.2.3)
// Its code is in lib/checks/properties/membership.ts.
test("Paper: A leader is not disturbed", async (t) => {
  keeps(t, 'A leader is not disturbed');
});

// After telling another node to start an election, a leader does not use its lease to answer reads for the rest of its term, even if it aborts the transfer. (thesis §3.10, §6.4.1; its length is our own addition)
// Its code is in lib/checks/properties/transfer.ts.
test("Safety: A lease ends with a transfer", async (t) => {
  keeps(t, 'A lease ends with a transfer');
});

// A TimeoutNow from the leader of an older term does not make a node start an election. (§5.1, thesis §3.10)
// Its code is in lib/checks/properties/transfer.ts.
test("Safety: Nobody obeys a former leader", async (t) => {
  keeps(t, 'Nobody obeys a former leader');
});

// A TimeoutNow from the leader of an older term does not make a node start an election. (§5.1, thesis §3.10)
// Its code is in lib/checks/properties/transfer.ts.
test("Paper: Nobody obeys a former leader", async (t) => {
  keeps(t, 'Nobody obeys a former leader');
});

// A leader tells another node to start an election only when that node stores the leader's whole log. (thesis §3.10)
// Its code is in lib/checks/properties/transfer.ts.
test("Paper: A successor stores the whole log", async (t) => {
  keeps(t, 'A successor stores the whole log');
});

// A node does not refuse to vote for the leader's chosen successor just because the node still hears from the leader, or is the leader itself. (thesis §3.10, §4.2.3)
// Its code is in lib/checks/properties/transfer.ts.
test("Paper: A successor gets votes", async (t) => {
  keeps(t, 'A successor gets votes');
});

// It tests the rule begin-change. Its script is listed in chapters/11-membership/teaching/attacks.ts.
test("Attack: a second change before the first is committed", async (t) => {
  survives(t, "a second change before the first is committed");
});

// It tests the rule begin-change. Its script is listed in chapters/11-membership/teaching/attacks.ts.
test("Attack: a change that an earlier leader left behind", async (t) => {
  survives(t, "a change that an earlier leader left behind");
});

// It tests the rule leave-joint. Its script is listed in chapters/11-membership/teaching/attacks.ts.
test("Attack: old voters that have not heard of the change", async (t) => {
  survives(t, "old voters that have not heard of the change");
});

// It tests the rule become-leader. Its script is listed in chapters/11-membership/teaching/attacks.ts.
test("Attack: a majority of the wrong nodes", async (t) => {
  survives(t, "a majority of the wrong nodes");
});

// It tests the rule resign. Its script is listed in chapters/11-membership/teaching/attacks.ts.
test("Attack: a removal that only the leader knows of", async (t) => {
  survives(t, "a removal that only the leader knows of");
});

// It tests the rule disregard-candidate. Its script is listed in chapters/11-membership/teaching/attacks.ts.
test("Attack: a candidate that would depose a healthy leader", async (t) => {
  survives(t, "a candidate that would depose a healthy leader");
});
