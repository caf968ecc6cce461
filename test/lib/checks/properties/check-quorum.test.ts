// A leader must hear from a quorum, but it may tell the time by any of its timers.

import test from 'tape';
import { leadersHearQuorum } from '../../../../lib/checks/properties/check-quorum.ts';
import { createChecker } from '../../../../lib/checks/checker.ts';

const heartbeats = Array.from({ length: 6 }, () => ({ type: 'HeartbeatTimeout' }));
const timeout = { type: 'ElectionTimeout' };
const send = { type: 'send', message: { type: 'AppendEntries', from: 'A', to: 'B' } };
const replies = (nodes: string) =>
  nodes.split('').map((from) => ({ type: 'AppendEntriesReply', from, to: 'A' }));

/** A leads for ten rounds, with voters such as `ABC ADE`. Returns the round in which it is accused, from 1. */
function accusedIn(eventsIn, votersIn = (_round) => 'ABCDE', timers = ['election', 'heartbeat']) {
  const check = createChecker([leadersHearQuorum]);
  const isRunning = (timer) => timers.includes(timer);
  check({ step: 0, node: 'A', state: { id: 'A', role: 'candidate' } });
  for (let round = 1; round <= 10; round++) {
    const configuration = votersIn(round)
      .split(' ')
      .map((group) => group.split(''));
    const state = { id: 'A', role: 'leader', currentTerm: 1, configuration };
    for (const event of [{ type: 'ClientRequest' }, ...eventsIn(round)])
      if (
        check({
          step: round,
          node: 'A',
          state,
          event,
          effects: event.isSilent ? [] : [send],
          isRunning,
        })
      )
        return round;
  }
  return undefined;
}

const hearing = (nodes: string) => () => [...replies(nodes), ...heartbeats, timeout];

test('a leader that hears from too few voters is accused after four election timeouts', (t) => {
  t.equal(accusedIn(hearing('B')), 4);
  t.equal(accusedIn(hearing('BC')), undefined);
  t.equal(
    accusedIn((round) => hearing(round % 2 ? 'B' : 'C')()),
    undefined,
    'voters may take turns',
  );
  t.end();
});

test('a leader needs a majority of each group, and counts itself only where it is a voter', (t) => {
  t.equal(
    accusedIn(hearing('BC'), () => 'ABC ADE'),
    4,
  );
  t.equal(
    accusedIn(hearing('BD'), () => 'ABC ADE'),
    undefined,
  );
  t.equal(
    accusedIn(hearing('B'), () => 'BC'),
    4,
  );
  t.end();
});

test('a leader may fall silent instead of stepping down', (t) => {
  const eventsIn = (round) => hearing('')().map((event) => ({ ...event, isSilent: round > 2 }));
  t.equal(accusedIn(eventsIn), undefined);
  t.end();
});

test('the count starts again when the voters change', (t) => {
  t.equal(
    accusedIn(hearing('B'), (round) => (round <= 5 ? 'ABC' : 'ABC ADE')),
    9,
  );
  t.end();
});

test('a leader is not accused while one of its running timers is held back', (t) => {
  t.equal(
    accusedIn(() => heartbeats),
    undefined,
  );
  t.equal(
    accusedIn(() => [timeout]),
    undefined,
  );
  t.equal(accusedIn(hearing(''), undefined, ['election', 'heartbeat', 'contact']), undefined);
  t.equal(
    accusedIn(() => heartbeats, undefined, ['heartbeat']),
    4,
    'a stopped timer is no excuse',
  );
  t.end();
});
