// The hints for the capstone, in which a student writes Raft from a blank file, by the name of the
// milestone. The first hint says what to read, the second what to write, and the third is nearly
// the answer. They use the names of Figure 2, because the student may work in any language.

import type { Hint } from '../../../lib/chapter/task.ts';

export const milestoneHints: Readonly<Record<string, Hint>> = {
  'capstone-elect': [
    'Read §5.1 and §5.2, and in Figure 2, RequestVote and the rules for all servers, followers, and candidates. Leave out the log for now. Then ask of each event: which fields change, what is sent, and which timer has to run afterward?',
    'Write the rule about higher terms first, because it applies to every request and reply. Then go through one election: the election timeout, RequestVote, its reply, the heartbeats of the winner, and AppendEntries with its reply. A timer fires only once, and a reply may arrive late or twice.',
    'A higher term makes a node a follower in that term, with votedFor null. A leader that steps down restarts its election timer. Refuse a request from a lower term. Otherwise, grant a vote if votedFor is null or the candidate. Restart the election timer when you start an election, grant a vote, or hear from the leader of your term, which also turns a candidate into a follower. A candidate counts its own vote, and each voter of its current term once. It leads as soon as it has more than half of the whole cluster.',
  ],
  'capstone-replicate': [
    'Read §5.3 and §5.4.1, and in Figure 2, AppendEntries and the rules for leaders. Follow one command from the client to the answer. When may a follower store it? How does the leader learn how much of its log a follower has? And who may lead next?',
    'The leader appends a command, and sends each follower the entries from its nextIndex on. A follower checks prevLogIndex and prevLogTerm, also in a heartbeat. Add a field to the reply that says up to which index the logs match, and set matchIndex from it. Then write committing, applying, and answering. Last, let voters compare logs.',
    "A new leader sets each nextIndex to its last index + 1, and each matchIndex to 0. A successful reply vouches for prevLogIndex plus the number of entries in the request. It counts only in the leader's current term, and never lowers matchIndex. The leader commits an entry of its own term once a majority stores it, counting itself. A follower raises commitIndex to the smaller of leaderCommit and the index that it vouches for. A voter compares the terms of the last entries, and only if they are equal, their indexes.",
  ],
  'capstone-repair': [
    'Read the second half of §5.3, with Figure 7, and in Figure 2, AppendEntries 3 and Leaders 3. A follower has rejected a message. What should the leader send next? And once the logs match at prevLogIndex, which entries of the follower have to go?',
    'After a rejection from its own term, the leader lowers nextIndex and tries again. A follower deletes an entry only if a new one has the same index and another term. Requests and rejections may arrive late or twice, so try your code on an old one of each.',
    "Compare the new entries with the log one by one. At the first index with another term, delete that entry and all that follow it. Then append the entries that are missing. Without a conflict, delete nothing, even if the log goes on after the last new entry. The leader never needs to lower a follower's nextIndex below its matchIndex + 1, which is at least 1.",
  ],
  'capstone-commit-safely': [
    'Read §5.4.2, with Figure 8, and in Figure 2, Leaders 4. When does your leader commit an entry? Could such an entry still be lost?',
    'In Figure 8, a majority stores an entry from an old term, and it is still lost, because a node with a newer last entry can win an election. So a leader counts copies only of entries from its own term. Look at the place where your leader raises commitIndex.',
    'Find the highest index that a majority stores, counting the leader. Raise commitIndex to it only if the term of that entry is currentTerm. That commits all earlier entries, too.',
  ],
  'capstone-restart': [
    'Read "State" in Figure 2, and the part of the lesson about the disk. Suppose that your node crashes after any one of its effects. What have others heard from it by then, and what does it still know?',
    "Find each place that changes currentTerm, votedFor, or the log, and add a persist effect before any message or answer that relies on the change. That includes the leader's own copy of an entry, and the entries that a follower deletes. Then make init start from what was saved.",
    'Write currentTerm and votedFor in one persist, because a vote belongs to its term. For the log, upTo deletes everything after an index, and entries are written from the index in from. Give upTo only on a conflict, with the index before the first conflicting entry. After a crash, take currentTerm, votedFor, and log from saved. The node starts as a follower, with commitIndex and lastApplied at 0.',
  ],
};
