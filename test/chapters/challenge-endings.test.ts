// What each challenge says about a win, and about the step at which the real rules prevent it.

import test from 'tape';
import { playAttempt } from '../../lib/chapter/game/attempt.ts';
import { findChallengeFlaw } from '../../lib/chapter/challenge.ts';
import { findPrevention, describeOutcomeWithRealRules } from '../../lib/chapter/game/prevention.ts';
import { findWinEvidence } from '../../lib/chapter/game/win.ts';
import { gameNamed, games } from './challenges-search.ts';
import { longTest } from '../tiers.ts';

function endingOf(name: string, moves?: readonly string[]) {
  const { chapter, challenge } = gameNamed(name);
  const won = playAttempt(chapter, challenge, moves ?? challenge.solution);
  const real = playAttempt(chapter, challenge, moves ?? challenge.solution, true);
  return { won, real, prevention: findPrevention(chapter, challenge, real) };
}

/** The step, what the node does, and the condition that is not met, if one decides. */
const preventions = {
  'old-beats-new': [6, 'B rejects the message from A. It does not become a follower in term 2.'],
  'counted-twice': [
    13,
    'A does not count this vote from B or become leader in term 1.',
    'the voter has not been counted yet',
  ],
  'expired-vote': [
    14,
    'A does not count this vote from C or become leader in term 2.',
    'the reply is from the current term',
  ],
  'ignorant-leader': [
    14,
    'B refuses to give C its vote.',
    "the candidate's log is at least as up to date",
  ],
  'different-commands': [29, 'A rejects the message from C.'],
  'late-eraser': [14, 'B does not delete x=1.', 'an entry conflicts with the log'],
  'figure-8': [
    17,
    'A does not commit entries 1 to 4.',
    'a majority has stored an uncommitted entry from the current term',
  ],
  comeback: [7, 'A refuses to give C its pre-vote.', 'does not hear from a leader'],
  'vote-twice': [11, 'B writes its vote for A to disk.'],
  'forgotten-write': [2, 'B writes the new entries to disk.'],
  'forgotten-term': [4, 'B writes term 2 to disk.'],
  'stale-read': [
    11,
    'A queues the read for a round of heartbeats. It does not answer Ann “x is 1”.',
  ],
  'execute-twice': [12, "B records that it has executed the client's command."],
  'stale-new-leader': [
    9,
    'B appends x?. It does not queue the read for a round of heartbeats.',
    'an entry of its own term is committed',
  ],
  'back-in-time': [8, 'C does not go back to the state after entry 4.'],
  'wiped-log': [
    9,
    'C does not delete x=4.',
    'the log does not have the last entry of the snapshot',
  ],
  'two-majorities': [
    9,
    'A appends the joint configuration. It does not append the new configuration.',
    'one node is added or removed',
  ],
  'bug-of-2015': [
    1,
    'B refuses the request. It does not append the new configuration.',
    'an entry of its own term is committed',
  ],
};

longTest(
  'in each challenge with a flaw, the real rules say where and how they prevent the win',
  (t) => {
    for (const { challenge } of games.filter((each) => findChallengeFlaw(each.challenge))) {
      const { step, says, because } = endingOf(challenge.name).prevention;
      const condition = /has the condition “(.*)”/.exec(because)?.slice(1) ?? [];
      t.same([step, says, ...condition], preventions[challenge.name], challenge.name);
      t.ok(because.startsWith(`The rule ${findChallengeFlaw(challenge).rule} `));
    }
    t.end();
  },
);

test('a difference that has no part in the win is not where Raft saves you', (t) => {
  // The real B refuses its pre-vote first, but that reply never arrives.
  const start = ['heal', 'heartbeat A', 'talk A C', 'timeout C'];
  const detour = ['deliver PreVote C B', 'drop PreVoteReply B C'];
  const { won, prevention } = endingOf('comeback', [...start, ...detour, 'talk A C']);
  t.ok(won.wonAt && won.moves.every(({ isPossible }) => isPossible));
  t.equal(prevention.says, 'A refuses to give C its pre-vote.');
  t.end();
});

test('an overwritten entry is called fine only if it was never committed', (t) => {
  t.match(
    describeOutcomeWithRealRules(endingOf('figure-8').real),
    /x=1 and x=2 are overwritten.*fine.*never committed/,
  );
  const { won } = endingOf('figure-8');
  t.doesNotMatch(describeOutcomeWithRealRules({ ...won, wonAt: undefined }), /fine/);
  t.end();
});

/** The marks, as a node and an index, and the sentence. */
const findings = {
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
    const found = findWinEvidence(endingOf(challenge.name).won);
    const marks = found?.marks.map(({ node, index = '' }) => `${node}${index}`).join(' ');
    t.equal(found && `${marks}: ${found.says}`, findings[challenge.name], challenge.name);
  }
  t.notOk(
    findWinEvidence(endingOf('figure-8', ['timeout A']).won),
    'nothing is marked before a win',
  );
  t.end();
});
