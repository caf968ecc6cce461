// Late messages show a mistake in each design in which it does harm, and accuse no correct node.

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

function caughtIn(trial: ShortRun, choices: Partial<Design>): string[] {
  const plans = [{ kind: 'fixed', script: trial, seed: 0 }];
  return hostNames.filter((name) => {
    const design = { ...hosts[name], ...choices };
    return catchOf(design, assignmentFor(design), plans);
  });
}

test('a voter that frees its vote when it hears from the leader votes twice, even with a no-op and pre-votes', (t) => {
  t.deepEqual(caughtIn(lateRival, { mistake: 'frees-its-vote-for-a-leader' }), hostNames);
  t.deepEqual(caughtIn(lateRival, {}), []);
  t.end();
});

test('a leader that trusts the number of a reply, whatever its term, commits too early after a restart', (t) => {
  const numbered = { replyNames: 'serial' } as const;
  t.deepEqual(
    caughtIn(repliesAfterRestart, { ...numbered, mistake: 'counts-old-acknowledgments' }),
    hostNames,
  );
  t.deepEqual(caughtIn(repliesAfterRestart, numbered), []);
  t.end();
});

test('a voter that stands by its leader until its own election shows that mistake only after a restart', (t) => {
  const loyal = {
    features: ['check-quorum'],
    guardsLeader: true,
    hearsUntil: 'electionTimeout',
  } as const;
  const wrong = { ...loyal, mistake: 'frees-its-vote-for-a-leader' } as const;
  t.deepEqual(caughtIn(lateRival, wrong), []);
  t.deepEqual(caughtIn(rivalAfterRestart, wrong), hostNames);
  t.deepEqual(caughtIn(rivalAfterRestart, loyal), []);
  t.end();
});
