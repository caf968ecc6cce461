// Runs of chapter 9 about what a lease requires of the followers: they help no other node win while it lasts.

import { fieldOf, no, noNode } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { loseContact } from '../../08-persistence/scenarios/lead.ts';
import { leadAndSet, readByAnn } from './leases.ts';

export const lateRequest: Scenario = {
  name: 'late-request',
  title: 'A late request for votes',
  about:
    'A candidate wins its pre-vote while the leader is silent. Its request for votes arrives when the leader has a lease again.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    leadAndSet(run);
    run.prologue(() => {
      run.note('Three heartbeats are lost, so B and C hear nothing from A for 150 ms.', {
        A: { round: 4 },
      });
      for (let round = 0; round < 3; round++) {
        run.timeout('A', 'heartbeat');
        run.drop('AppendEntries', 'A', 'B');
        run.drop('AppendEntries', 'A', 'C');
      }
    });
    loseContact(run, 'B', 'C');
    run.timeout('C');
    run.deliver('PreVote', 'C', 'B');
    run.note("With B's pre-vote, C becomes a candidate in term 2.");
    run.deliver('PreVoteReply', 'B', 'C');
    run.timeout('A', 'heartbeat');
    run.note("C's request for votes is slow. A heartbeat from A reaches B first.");
    run.roundTrip('AppendEntries', 'A', 'B');
    run.askWhich(
      "So A has a lease. Now C's request for term 2 arrives. Who has B's vote afterward?",
      'Nobody has it. B has just heard from A, and A relies on that. So B adopts term 2 but does not vote.',
      noNode,
      fieldOf('B', 'votedFor'),
    );
    run.deliver('RequestVote', 'C', 'B');
    run.note('So A can answer a read at once. No other node can have changed x.');
    run.request('A', readByAnn);
  },
  outcome: {
    says: 'B is in term 2 and has not voted, and A has answered the read.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, B: { currentTerm: 2, votedFor: null } },
  },
};

export const restartedVoter: Scenario = {
  name: 'restarted-voter',
  title: 'A follower restarts during a lease',
  about:
    'A follower restarts and no longer knows that it heard from a leader. Then another node asks it for a pre-vote.',
  story: {
    stake:
      'With a lease, a leader answers reads without asking anybody, because its followers have promised to help elect nobody else for a short time. But that promise is not durable. Here, the one follower that the lease depends on restarts, just as another node tries to get elected.',
    teaches:
      "A lease is only as good as the followers' promises, so those have to outlast a crash. That takes no write to disk: a promise lasts for a fixed time, and a node that waits that long after a restart has kept any that it made. The thesis describes leases (§6.4.1), but not what a restart does to them, so this wait is our addition.",
  },
  repeats: 'read-by-lease',
  nodes: ['A', 'B', 'C'],
  shows: { logs: false, stores: false },
  script(run) {
    leadAndSet(run);
    run.note('From now on, nothing from A reaches C.');
    run.cut('A', 'C');
    run.beatUntilTimeout('C', 'A', 'B');
    run.turningPoint(
      "A's lease depends on B alone",
      "Nothing from A reaches C anymore, so C will soon be free to vote. But B has just replied to a heartbeat, and so has promised to help elect nobody else for 150 ms. That renews A's lease.",
      { stepsAgo: 0, arrived: ['B>A'], lost: ['A>C'] },
    );
    run.note("B has just replied to A's heartbeat, so A has a lease. Then B crashes.");
    run.crash('B');
    run.turningPoint(
      'B crashes and forgets its promise',
      "The time of the last heartbeat was only in B's memory. A does not notice the crash, and still relies on its lease.",
    );
    run.note('B no longer knows that A leads.');
    run.restart('B');
    run.note('C has not heard from A for 150 ms.');
    loseContact(run, 'C');
    run.timeout('C');
    run.ask(
      'B restarts, and hears from no leader. Then C times out and asks it for a pre-vote. Does B say yes?',
      'B refuses. It may have heard from a leader just before the crash, and that leader may have a lease. So B waits for one election timeout first.',
      no,
    );
    run.deliver('PreVote', 'C', 'B');
    run.mainPoint(
      'B restarts, and still refuses C',
      'B cannot know whether it made a promise just before the crash, so it acts as if it had. For 150 ms after a restart, it helps no candidate.',
    );
    run.deliver('PreVoteReply', 'B', 'C');
    run.note('So A can still answer a read at once.');
    run.request('A', readByAnn);
    run.turningPoint(
      "A's lease holds, and Ann reads 1",
      'Without B, C has no quorum, so A is still the only leader. Had B said yes, C could have been elected and changed x while A was still answering reads.',
    );
  },
  outcome: {
    says: 'C has not become a candidate, and A has answered the read.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, C: { role: 'pre-candidate', currentTerm: 1 } },
  },
};
