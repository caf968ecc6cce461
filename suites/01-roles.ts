// The goals and checks of chapter 1, Roles, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 1 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { reaches, keeps, survives } = underTest(1);

// The leader crashes, and so does the next one. Each time, the others soon follow a new leader, which stays. (§5.2)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: Another node replaces a leader that crashes", async (t) => {
  reaches(t, 'leader-crashes');
});

// Leaders come and go, and each reaches only some of the others. When the faults stop, the nodes follow one leader. If they repair their logs, it serves its clients and every node catches up. (§5.2, §5.3, §5.6)
// Its code is in lib/trials/safety/election-rounds.ts.
test("Goal: Recovers after many leaders", async (t) => {
  reaches(t, 'recovery');
});

// A leader has its heartbeat timer running, and every other node its election timer. (§5.2, Fig. 2 Followers 2, Leaders 1)
// Its code is in lib/checks/properties/election.ts.
test("Paper: Nobody waits forever", async (t) => {
  keeps(t, 'Nobody waits forever');
});

// A node that hears from the current leader is a follower and restarts its election timer. (§5.2, Fig. 2 Followers 2, Candidates 3)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A node follows the leader", async (t) => {
  keeps(t, 'A node follows the leader');
});

// A leader sends a heartbeat to every other node as soon as it is elected. (§5.2, Fig. 2 Leaders 1)
// Its code is in lib/checks/properties/rpc-handling.ts.
test("Paper: A new leader speaks up", async (t) => {
  keeps(t, 'A new leader speaks up');
});

// It tests the rule start-election. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: a cluster without a leader", async (t) => {
  survives(t, "a cluster without a leader");
});

// It tests the rule become-leader. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: a leader that nobody knows of", async (t) => {
  survives(t, "a leader that nobody knows of");
});

// It tests the rule become-leader. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: the wait for the second heartbeat", async (t) => {
  survives(t, "the wait for the second heartbeat");
});

// It tests the rule become-leader. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: an event at a follower", async (t) => {
  survives(t, "an event at a follower");
});

// It tests the rule send-heartbeats. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: a heartbeat timer that runs out", async (t) => {
  survives(t, "a heartbeat timer that runs out");
});

// It tests the rule send-heartbeats. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: a timer that is left over", async (t) => {
  survives(t, "a timer that is left over");
});

// It tests the rule follow-leader. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: an election timer that keeps counting", async (t) => {
  survives(t, "an election timer that keeps counting");
});

// It tests the rule follow-leader. Its script is listed in chapters/01-roles/teaching/attacks.ts.
test("Attack: two leaders that hear each other", async (t) => {
  survives(t, "two leaders that hear each other");
});
