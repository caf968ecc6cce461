// Three short runs (scripts that set up a safety violation) deliver a vote request or a reply late.
// They must catch a planted mistake, and never accuse a correct node. Each is played with every
// host: a correct design of a Raft node, in which a test can change choices and plant a mistake.

import test from 'tape';
import {
  lateRival,
  repliesAfterRestart,
  rivalAfterRestart,
} from '../../../../lib/trials/safety/stale-votes-and-replies.ts';
import type { ShortRun } from '../../../../lib/trials/trial.ts';
import type { Design } from '../../../plain/family/design.ts';
import { hostNames, hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor, catchOf } from '../../../plain/family/marks.ts';

/** Lists the hosts that fail a safety check in this run, once they have made these choices. */
function listCaughtHosts(shortRun: ShortRun, choices: Partial<Design>): string[] {
  const plans = [{ kind: 'fixed', script: shortRun, seed: 0 }];
  return hostNames.filter((name) => {
    const design = { ...hosts[name], ...choices };
    return catchOf(design, assignmentFor(design), plans);
  });
}

// In lateRival, the voters elect A and hear from it. Then B's request of the same term arrives.
test('a late vote request catches a voter that clears its vote on hearing from the leader', (t) => {
  const faulty = { mistake: 'frees-its-vote-for-a-leader' } as const;

  t.deepEqual(listCaughtHosts(lateRival, faulty), hostNames, 'every faulty host is caught');
  t.deepEqual(listCaughtHosts(lateRival, {}), [], 'no correct host is accused');
  t.end();
});

test('replies from before a restart catch a leader that ignores the term of a reply', (t) => {
  // A leader that numbers its requests may reuse the numbers after a restart. Then only the term
  // shows that a reply is stale.
  const correct = { replyNames: 'serial' } as const;
  const faulty = { ...correct, mistake: 'counts-old-acknowledgments' } as const;

  t.deepEqual(listCaughtHosts(repliesAfterRestart, faulty), hostNames, 'every faulty host');
  t.deepEqual(listCaughtHosts(repliesAfterRestart, correct), [], 'no correct host');
  t.end();
});

test('if a voter refuses rivals of its leader, only a restart exposes its cleared vote', (t) => {
  // This voter gives no vote until its election timer runs out, and then it is in a new term. That
  // hides the mistake, unless a restart makes it forget that it has heard from a leader.
  const correct = {
    features: ['check-quorum'],
    guardsLeader: true,
    hearsUntil: 'electionTimeout',
  } as const;
  const faulty = { ...correct, mistake: 'frees-its-vote-for-a-leader' } as const;

  t.deepEqual(listCaughtHosts(lateRival, faulty), [], 'hidden without a restart');
  t.deepEqual(listCaughtHosts(rivalAfterRestart, faulty), hostNames, 'caught after a restart');
  t.deepEqual(listCaughtHosts(rivalAfterRestart, correct), [], 'no correct host is accused');
  t.end();
});
