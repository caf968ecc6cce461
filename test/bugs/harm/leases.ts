// What comes of an election while the leader still trusts its lease. Its heartbeat timer is never late in these runs, because
// a slow clock breaks a lease without any mistake.

import { setByBen } from '../../../chapters/09-clients/scenarios/requests.ts';
import { exchangeNewest, three } from '../../../lib/chapter/attack-moves.ts';
import { votersHonorLeases } from '../../../lib/checks/properties/client.ts';
import {
  noLeaseAfterTransfer,
  staleTimeoutNowIsIgnored,
} from '../../../lib/checks/properties/transfer.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Harm } from './harm.ts';
import { fromZoo, leavingOut } from './harm.ts';
import { beat, connect, lead, replicate } from './steps.ts';

/** Ben writes x at the new leader. Then Ann reads it at the old one. */
function staleRead(run: Run, old: string, leader: string, follower: string, but = ''): void {
  replicate(run, leader, setByBen, follower);
  run.note(
    `Ann asks ${old} for x. ${old} has not heard of the new term, and answers from its lease${but}.`,
  );
  run.request(old, { command: 'x?', client: 'Ann', sequence: 1, read: 'lease' });
}

export const leases: readonly Harm[] = [
  {
    property: votersHonorLeases,
    ...fromZoo('lease-without-vote-block'),
    mistake: 'A node votes for a candidate although it has just heard from a leader.',
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      connect(run, 'B', 'C');
      run.beatUntilTimeout('C', 'A');
      run.note('B has lost contact with A, and grants C a pre-vote.');
      run.prologue(() => {
        run.timeout('A');
        run.timeout('B', 'contact');
        run.timeout('C');
        run.roundTrip('PreVote', 'C', 'B');
      });
      run.heal();
      run.note("B's reply to A's next heartbeat renews A's lease, so B must not vote for a while.");
      beat(run, 'A', 'B');
      run.note("But C's request arrives, and B votes for C.");
      exchangeNewest(run, 'RequestVote', 'C', 'B');
      staleRead(run, 'A', 'C', 'B');
    },
    repair: {
      does: 'If leaders answer reads from a lease, grant no vote within the minimum election timeout of hearing from a leader, unless that leader has asked for the election. The lease counts on that. Check it for the real vote, too, not only for the pre-vote.',
      here: 'B refuses C, so C is not elected, and nobody commits x=2 while A trusts its lease.',
      paper:
        'Raft paper, §6; dissertation, §4.2.3 and §6.4.1. Waiting after a restart is our own addition',
      rules: ['grant-vote'],
      alsoCheck:
        'that every message from the leader restarts your timers, so that the node does not start an election of its own too soon. And check a node that has just restarted: it may have replied to a leader right before the crash, so it has to wait, too',
    },
  },
  {
    property: noLeaseAfterTransfer,
    mistake: 'A leader still trusts its lease after it has sent TimeoutNow.',
    ...leavingOut('11-membership', {
      rule: 'read-by-lease',
      condition: 'has not sent TimeoutNow in this term',
    }),
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      run.note(
        'An administrator asks A to hand leadership to B. So A sends TimeoutNow, which makes B start an election at once.',
      );
      run.transfer('A', 'B');
      run.deliver('TimeoutNow', 'A', 'B');
      run.timeout('A', 'heartbeat');
      run.note('C votes for B although it hears from A, because A has asked for this election.');
      exchangeNewest(run, 'RequestVote', 'B', 'C');
      staleRead(run, 'A', 'B', 'C', ', although it has itself asked for an election');
    },
    repair: {
      does: 'Give up your lease before you send TimeoutNow, and use none for the rest of your term, since that message can arrive at any time. Confirm each read with a quorum instead.',
      here: "A sends a round of heartbeats for Ann's read, and does not answer from its old state.",
      paper:
        "Ongaro's dissertation, §3.10 and §6.4.1, on giving up the lease. Using none for the rest of the term is our own addition",
      rules: ['send-timeout-now', 'read-by-lease'],
      alsoCheck: 'that neither new replies nor an aborted transfer bring the lease back',
    },
  },
  {
    property: staleTimeoutNowIsIgnored,
    mistake: 'A node obeys TimeoutNow without looking at its term.',
    ...leavingOut('11-membership', {
      rule: 'obey-timeout-now',
      condition: 'the leader of the current term asks',
    }),
    nodes: three,
    script(run) {
      lead(run, 'A', 'B', 'C');
      run.note('A tells C to take over, but its TimeoutNow is delayed, and the transfer fails.');
      run.transfer('A', 'C');
      run.prologue(() => {
        run.beatUntilTimeout('A', 'A', 'B');
        run.timeout('A');
      });
      run.transfer('A', 'B');
      run.note('A hands leadership to B instead.');
      run.prologue(() => {
        run.deliver('TimeoutNow', 'A', 'B');
        run.timeout('A', 'heartbeat');
        exchangeNewest(run, 'RequestVote', 'B', 'A');
      });
      run.note('B commits its no-op, and now holds a lease of its own.');
      run.prologue(() => {
        for (const node of ['A', 'C']) run.deliver('AppendEntries', 'B', node);
        run.deliver('AppendEntriesReply', 'A', 'B');
      });
      run.note(
        "A's TimeoutNow from term 1 arrives. A no longer leads, and B has not asked for an election, but C starts one.",
      );
      run.deliver('TimeoutNow', 'A', 'C');
      run.timeout('B', 'heartbeat');
      run.note(
        'A votes for C although it hears from B, because C claims that the leader has asked for this election.',
      );
      exchangeNewest(run, 'RequestVote', 'C', 'A');
      staleRead(run, 'B', 'C', 'A');
    },
    repair: {
      does: 'Treat TimeoutNow like any other request: do not act on one whose term is older than currentTerm. Only its sender has given up a lease, and a later leader has not.',
      here: 'C ignores the message from term 1, because it is in term 2. B stays the leader, and C commits nothing.',
      paper: 'Raft paper, §5.1; dissertation, §3.10 and §4.2.3',
      rules: ['obey-timeout-now'],
      alsoCheck:
        "that a candidate claims the leader's permission only in the one election that TimeoutNow has started",
    },
  },
];
