// The goals and checks of chapter 1, Roles, as a tape suite. `npm run generate` writes this file.
// Run it on a submission with: npx raft-notebook test 1 FILE
// Or set SUBMISSION=FILE, and run this file with tsx. Without a submission, it tests our solution.

import test from 'tape';
import { underTest } from 'raft-notebook';

const { start, reaches, keeps, survives } = underTest(1);

// These tests spell out what the paper says. To write your own, copy one.
// They run last, because the goals, checks, and attacks below explain a mistake better.
function addPaperTests() {
  // Every node begins as a follower, and tries to lead when its election timer runs out. (§5.2)
  test('The first follower to time out takes over', async (t) => {
    const run = start('A', 'B', 'C');
    t.deepEqual(run.leaders(), [], 'at first, nobody leads');

    run.timeout('B');
    run.settle(); // Every message arrives, and no timer runs out.
    t.deepEqual(run.leaders(), ['B'], 'B times out, and leads');
    t.equal(run.stateOf('A').role, 'follower', 'A is still a follower');
  });

  // A node remains a follower for as long as it hears from the leader. (§5.2)
  test('Heartbeats keep the followers from taking over', async (t) => {
    const run = start('A', 'B', 'C');
    run.timeout('A');
    run.settle();

    const rolesOfB = new Set();
    run.listen(() => rolesOfB.add(run.stateOf('B').role)); // This runs after every step.
    run.runFor(2000);
    t.deepEqual([...rolesOfB], ['follower'], 'for two seconds, B only follows');
    t.deepEqual(run.leaders(), ['A'], 'A still leads');
  });

  // When the heartbeats stop, the followers assume that the leader is gone. (§5.2)
  test('A leader that crashes is replaced', async (t) => {
    const run = start('A', 'B', 'C');
    const first = run.leader(); // This waits until the nodes follow one leader.

    run.crash(first);
    t.deepEqual(run.leaders(), [], 'right after the crash, nobody leads');

    const second = run.leader();
    t.deepEqual(run.leaders(), [second], 'soon, exactly one of the others leads');
  });
}

// The leader crashes, and so does the next leader. Each time, the other nodes must soon agree on a new leader and keep that leader. (§5.2)
// Its code is in lib/trials/liveness/elections.ts.
test("Goal: Another node replaces a leader that crashes", async (t) => {
  reaches(t, 'leader-crashes');
});

// In this test, leaders come and go, and each leader reaches only some of the nodes. When the faults stop, the nodes must agree on one leader. If the nodes implement log repair, that leader must also serve clients, and every node must catch up. (§5.2, §5.3, §5.6)
// Its code is in lib/trials/safety/election-rounds.ts.
test("Goal: Recovers after many leaders", async (t) => {
  reaches(t, 'recovery');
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

addPaperTests();
