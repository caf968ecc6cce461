// In a challenge, a reader plays the network, move by move, usually against nodes with a flaw, such
// as a missing rule. After a win, the game points out the evidence. It then replays the moves with
// the real rules, and shows the step that prevents the win. These tests check both explanations.

import test from 'tape';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { findChallengeFlaw } from '../../lib/chapter/challenge.ts';
import { findPrevention, describeOutcomeWithRealRules } from '../../lib/chapter/game/prevention.ts';
import { findWinEvidence } from '../../lib/chapter/game/win.ts';
import { gameNamed, games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

/** Plays these moves, or else the solution, against the challenge's nodes and the real rules. */
function playBothWays(name: string, moves?: readonly string[]) {
  const { chapter, challenge } = gameNamed(name);
  const useRealRules = true;
  const attempt = playAttempt(chapter, challenge, moves ?? challenge.solution);
  const realAttempt = playAttempt(chapter, challenge, moves ?? challenge.solution, useRealRules);
  return { attempt, realAttempt, prevention: findPrevention(chapter, challenge, realAttempt) };
}

/**
 * By challenge: the number of the step at which the real rules prevent its solution from winning,
 * what the real node does in that step, and the rule's unmet condition, if one decides.
 */
const preventions = {
  'old-beats-new': {
    step: 6,
    says: 'B rejects the message from A. It does not become a follower in term 2.',
  },
  'counted-twice': {
    step: 13,
    says: 'A does not count this vote from B or become leader in term 1.',
    condition: 'the voter has not been counted yet',
  },
  'expired-vote': {
    step: 14,
    says: 'A does not count this vote from C or become leader in term 2.',
    condition: 'the reply is from the current term',
  },
  'ignorant-leader': {
    step: 14,
    says: 'B refuses to give C its vote.',
    condition: "the candidate's log is at least as up to date",
  },
  'different-commands': { step: 29, says: 'A rejects the message from C.' },
  'late-eraser': {
    step: 14,
    says: 'B does not delete x=1.',
    condition: 'an entry conflicts with the log',
  },
  'figure-8': {
    step: 17,
    says: 'A does not commit entries 1 to 4.',
    condition: 'a majority has stored an uncommitted entry from the current term',
  },
  comeback: {
    step: 7,
    says: 'A refuses to give C its pre-vote.',
    condition: 'does not hear from a leader',
  },
  'vote-twice': { step: 11, says: 'B writes its vote for A to disk.' },
  'forgotten-write': { step: 2, says: 'B writes the new entries to disk.' },
  'forgotten-term': { step: 4, says: 'B writes term 2 to disk.' },
  'stale-read': {
    step: 11,
    says: 'A queues the read for a round of heartbeats. It does not answer Ann “x is 1”.',
  },
  'execute-twice': { step: 12, says: "B records that it has executed the client's command." },
  'stale-new-leader': {
    step: 9,
    says: 'B appends x?. It does not queue the read for a round of heartbeats.',
    condition: 'an entry of its own term is committed',
  },
  'back-in-time': { step: 8, says: 'C does not go back to the state after entry 4.' },
  'wiped-log': {
    step: 9,
    says: 'C does not delete x=4.',
    condition: 'the log does not have the last entry of the snapshot',
  },
  'two-majorities': {
    step: 9,
    says: 'A appends the joint configuration. It does not append the new configuration.',
    condition: 'one node is added or removed',
  },
  'bug-of-2015': {
    step: 1,
    says: 'B refuses the request. It does not append the new configuration.',
    condition: 'an entry of its own term is committed',
  },
};

longTest(
  'in each challenge with a flaw, the real rules say where and how they prevent the win',
  (t) => {
    for (const { challenge } of games) {
      const flaw = findChallengeFlaw(challenge);
      if (!flaw) continue;

      const { step, says, because } = playBothWays(challenge.name).prevention;

      // `because` names the rule, and may go on: has the condition “does not hear from a leader”
      const condition = /has the condition “(.*)”/.exec(because)?.[1];
      const expected = { condition: undefined, ...preventions[challenge.name] };
      t.deepEqual({ step, says, condition }, expected, challenge.name);
      t.ok(because.startsWith(`The rule ${flaw.rule} `), because);
    }
    t.end();
  },
);

test('a step at which the real rules differ to no effect is not named as the prevention', (t) => {
  // This is the solution with a detour, in which the real B refuses its pre-vote before A does.
  // But B's reply never arrives.
  const opening = ['heal', 'heartbeat A', 'talk A C', 'timeout C'];
  const detour = ['deliver PreVote C B', 'drop PreVoteReply B C'];

  const { attempt, prevention } = playBothWays('comeback', [...opening, ...detour, 'talk A C']);

  const isEveryMovePossible = attempt.moves.every(({ isPossible }) => isPossible);
  t.ok(attempt.wonAt && isEveryMovePossible, 'the moves win against the flawed nodes');
  t.equal(prevention.says, 'A refuses to give C its pre-vote.');
  t.end();
});

test('an overwritten entry is called fine only if it was never committed', (t) => {
  const { attempt, realAttempt } = playBothWays('figure-8');
  // The flawed nodes overwrite a committed entry. Pretend that this did not win the challenge.
  const withCommittedEntryLost = { ...attempt, wonAt: undefined };

  const ifNeverCommitted = describeOutcomeWithRealRules(realAttempt);
  const ifCommitted = describeOutcomeWithRealRules(withCommittedEntryLost);

  // "x=1 and x=2 are overwritten, and that is fine: they were never committed"
  t.match(ifNeverCommitted, /x=1 and x=2 are overwritten.*fine.*never committed/);
  t.doesNotMatch(ifCommitted, /fine/);
  t.end();
});

/**
 * By challenge: what the picture marks after its solution, a colon, and the caption. "A" marks the
 * node A, and "A1" its entry at index 1. A challenge that is not listed must have no evidence.
 */
const expectedEvidence = {
  'rival-leader': 'A B: A and B both act as the leader.',
  'three-leaders':
    'A B C: A, B, and C all became leader in term 3. In Raft, a term has at most one leader.',
  'counted-twice':
    'A C: A and C both became leader in term 1. In Raft, a term has at most one leader.',
  'expired-vote':
    'A B: A and B both became leader in term 2. In Raft, a term has at most one leader.',
  'ignorant-leader': 'A1 C1: A committed x=1 at index 1, but C leads term 2 without that entry.',
  'different-commands': 'B1 A1: At index 1, B applied x=2, but A applied x=1.',
  'vanishing-write': 'A1: A had x=1 at index 1, and has deleted it.',
  'shorter-log-wins': 'A1: A had x=1 at index 1, and has deleted it.',
  'late-eraser': 'A1 C1: A committed x=1 at index 1, but C leads term 2 without that entry.',
  'split-brain': 'A2: A had x=1 at index 2, and has deleted it.',
  'majority-is-not-enough': 'B3: B had x=1 at index 3, and has deleted it.',
  'figure-8':
    'A3 E3: At index 3, A applied x=1, but E applied x=3. A has lost that entry since, but cannot take back applying it.',
  'vote-twice':
    'A C: A and C both became leader in term 1. In Raft, a term has at most one leader.',
  'forgotten-write': 'A2 C2: A committed x=1 at index 2, but C leads term 2 without that entry.',
  'forgotten-term': 'C2 A2: At index 2, C applied the no-op of term 2, but A applied x=1.',
  'stale-read': 'B A: B told Ben that x=2 is done. After that, A told Ann that x is 1.',
  'execute-twice': 'B3 B5: Ann wanted x+=0 once, but B applied it at index 3 and again at index 5.',
  'stopped-clock': 'B A: B told Ben that x=2 is done. After that, A told Ann that x is 1.',
  'stale-new-leader': 'A B: A told Ben that x=2 is done. After that, B told Ann that x is 1.',
  'back-in-time': 'C5: C had applied entry 5, and is now back at the state after entry 4.',
  'wiped-log': 'A5 C5: A committed x=4 at index 5, but C leads term 2 without that entry.',
  'two-majorities':
    'A2 B2: A committed voters A B C D E at index 2, but B leads term 2 without that entry.',
  'bug-of-2015':
    'B3 A3: B committed voters B C D at index 3, but A leads term 3 without that entry.',
  'lost-disk-write': 'A2 C2: A committed x=1 at index 2, but C leads term 2 without that entry.',
};

longTest('a win marks the entries or nodes that contradict each other, and says how', (t) => {
  for (const { challenge } of games) {
    const { attempt } = playBothWays(challenge.name);

    const evidence = findWinEvidence(attempt);

    const marks = evidence?.marks.map(({ node, index = '' }) => `${node}${index}`).join(' ');
    const summary = evidence && `${marks}: ${evidence.says}`;
    t.equal(summary, expectedEvidence[challenge.name], challenge.name);
  }
  t.end();
});

longTest('nothing is marked before a win', (t) => {
  const { attempt } = playBothWays('figure-8', ['timeout A']);

  t.notOk(findWinEvidence(attempt));
  t.end();
});
