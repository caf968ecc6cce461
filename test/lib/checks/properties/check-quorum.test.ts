// Tests the check that a leader steps down if it stops hearing from a quorum (CheckQuorum).
// A check has no clock, and a leader may tell the time by any of its timers. So a voter counts as
// silent only once each running timer has reached its limit: 4 election timeouts, 24 heartbeat
// timeouts, and 8 contact timeouts. The tests play rounds, each as long as one election timeout.

import test from 'tape';
import { leadersHearQuorum } from '../../../../lib/checks/properties/check-quorum.ts';
import { createChecker } from '../../../../lib/checks/checker.ts';

const sixHeartbeatTimeouts = Array.from({ length: 6 }, () => ({ type: 'HeartbeatTimeout' }));
const electionTimeout = { type: 'ElectionTimeout' };
const sendAppend = { type: 'send', message: { type: 'AppendEntries', from: 'A', to: 'B' } };

/** The events of a round in which these nodes reply. Four rounds reach both timers' limits. */
function roundWithRepliesFrom(...nodes: string[]) {
  const replies = nodes.map((from) => ({ type: 'AppendEntriesReply', from, to: 'A' }));
  return [...replies, ...sixHeartbeatTimeouts, electionTimeout];
}

/**
 * Lets A lead for ten rounds, and returns the round, counted from 1, in which the check objects.
 * `eventsIn` and `votersIn` get the round. The voters `ABC ADE` are a joint configuration.
 * A sends a message on each event, unless the event is marked `isSilent`.
 */
function findAccusedRound({
  eventsIn,
  votersIn = (_round) => 'ABCDE',
  runningTimers = ['election', 'heartbeat'],
}) {
  const check = createChecker([leadersHearQuorum]);
  const isRunning = (timer) => runningTimers.includes(timer);
  check({ step: 0, node: 'A', state: { id: 'A', role: 'candidate' } });

  for (let round = 1; round <= 10; round++) {
    const groups = votersIn(round).split(' ');
    const configuration = groups.map((group) => group.split(''));
    const state = { id: 'A', role: 'leader', currentTerm: 1, configuration };

    // The check ignores the event of a step that brings a new role or new voters, so each round
    // begins with an event that doesn't matter.
    for (const event of [{ type: 'ClientRequest' }, ...eventsIn(round)]) {
      const effects = event.isSilent ? [] : [sendAppend];
      const violation = check({ step: round, node: 'A', state, event, effects, isRunning });
      if (violation) return round;
    }
  }
  return undefined;
}

test('a leader that hears from too few voters is accused after four election timeouts', (t) => {
  const onlyB = () => roundWithRepliesFrom('B');
  const bothBAndC = () => roundWithRepliesFrom('B', 'C');
  const takingTurns = (round) => roundWithRepliesFrom(round % 2 ? 'B' : 'C');

  t.equal(findAccusedRound({ eventsIn: onlyB }), 4, 'with A, two of five');
  t.equal(findAccusedRound({ eventsIn: bothBAndC }), undefined, 'with A, three of five');
  t.equal(findAccusedRound({ eventsIn: takingTurns }), undefined, 'voters may take turns');
  t.end();
});

test('a leader needs a majority of each group, and counts itself only where it is a voter', (t) => {
  const accusedRound = ({ voters, hears }) =>
    findAccusedRound({ eventsIn: () => roundWithRepliesFrom(...hears), votersIn: () => voters });

  t.equal(accusedRound({ voters: 'ABC ADE', hears: ['B', 'C'] }), 4, 'D and E are silent');
  t.equal(accusedRound({ voters: 'ABC ADE', hears: ['B', 'D'] }), undefined);
  t.equal(accusedRound({ voters: 'BC', hears: ['B'] }), 4, 'A does not count');
  t.end();
});

test('a leader may fall silent instead of stepping down', (t) => {
  // A hears from nobody, and sends nothing after round 2.
  const eventsIn = (round) =>
    roundWithRepliesFrom().map((event) => ({ ...event, isSilent: round > 2 }));

  t.equal(findAccusedRound({ eventsIn }), undefined);
  t.end();
});

test('the count of timeouts starts again when the voters change', (t) => {
  // B's replies are enough for five rounds. Then A needs D or E, too, and gets four more rounds.
  const accusedRound = findAccusedRound({
    eventsIn: () => roundWithRepliesFrom('B'),
    votersIn: (round) => (round <= 5 ? 'ABC' : 'ABC ADE'),
  });

  t.equal(accusedRound, 5 + 4);
  t.end();
});

test('a leader that hears from nobody is not accused while one of its running timers never fires', (t) => {
  const onlyHeartbeat = () => sixHeartbeatTimeouts;
  const onlyElection = () => [electionTimeout];
  const both = () => roundWithRepliesFrom();

  t.equal(findAccusedRound({ eventsIn: onlyHeartbeat }), undefined, 'no election timeout');
  t.equal(findAccusedRound({ eventsIn: onlyElection }), undefined, 'no heartbeat timeout');
  t.equal(
    findAccusedRound({ eventsIn: both, runningTimers: ['election', 'heartbeat', 'contact'] }),
    undefined,
    'no contact timeout',
  );
  t.equal(
    findAccusedRound({ eventsIn: onlyHeartbeat, runningTimers: ['heartbeat'] }),
    4,
    'a stopped election timer is no excuse',
  );
  t.end();
});
