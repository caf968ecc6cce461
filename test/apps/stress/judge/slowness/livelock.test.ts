// In a livelock, or "circle", a leader and a follower repeat the same requests and replies, and the
// follower's log never advances. Each repetition is a "turn". The judge of `stress` reports it
// after 30 turns and 2 seconds, or 10 seconds if a lost message or a snapshot might explain it.
// Its finding has "exhibits" (the events of one turn), and names a lesson for the student to read.

import test from 'tape';
import { stressChecks } from '../../../../../apps/stress/judge/checks.ts';
import { summarizeStressRun } from '../../../../../apps/stress/report/summary.ts';
import type { TimedScript } from './timed-script.ts';
import { scriptWithLeader, repeatRounds } from './timed-script.ts';

// In `scriptWithLeader()`, n1 leads term 2, and has 100 entries of term 1. `probe(index)` sends n2
// a heartbeat with that prevLogIndex, and `refuse(request)` delivers it, and n2's refusal of it.

const livelockRule = stressChecks.catchesUp.name;

/** Plays a turn this many times, with a wait of 100 ms before each. */
function playTurns(
  run: TimedScript,
  count: number,
  playTurn: (run: TimedScript, turn: number) => unknown,
) {
  repeatRounds(count, (turn) => playTurn(run.wait(100), turn));
  return run;
}

/** n1 sends a snapshot up to entry 75, and n2 answers. */
function exchangeSnapshot(run: TimedScript, extraFields = {}) {
  const snapshot = { type: 'install_snapshot', term: 2, last_included_index: 75, ...extraFields };
  run.answer(run.call('n1', 'n2', snapshot), {});
}

/** A turn: n2 refuses prevLogIndex 100, and then 90. */
function refuseTwice(run: TimedScript) {
  run.refuse(run.probe(100));
  run.refuse(run.probe(90));
}

/** A turn: n2 refuses prevLogIndex 75, and then gets the snapshot that ends there. */
function refuseThenSnapshot(run: TimedScript) {
  run.refuse(run.probe(75));
  exchangeSnapshot(run);
}

/**
 * Like `scriptWithLeader`, but n2 reports what it applies, as Go code for MIT 6.5840 does. It has
 * started from a snapshot up to this index (0 for none), and has applied the next entry.
 */
function scriptWithReportingFollower(snapshotIndex: number) {
  const run = scriptWithLeader();
  run.see({ type: 'boot', node: 'n2', takenAt: snapshotIndex, isStrict: true });
  run.see({ type: 'apply', node: 'n2', index: snapshotIndex + 1, command: 'x' });
  return run;
}

test('two refusals that alternate are reported, with the count of turns and one whole turn', (t) => {
  const run = playTurns(scriptWithLeader(), 40, refuseTwice);

  const { finding } = run.judge;
  t.equal(finding.rule, stressChecks.catchesUp);
  // "… at least 30 times in 3.0 s, and made no progress with n2. In the last cycle, n2 refused
  // prevLogIndex 100, and then refused prevLogIndex 90."
  t.match(finding.says, /30 times in 3\.0 s.*refused prevLogIndex 100, and then refused \w+ 90\./);
  t.deepEqual(
    finding.exhibits.map(([{ parsed }]) => parsed.prev?.index ?? parsed.success),
    [100, false, 90, false, 100],
    "each request's prevLogIndex and each reply's success, up to the start of the next turn",
  );
  t.equal(finding.lesson, 'circle');
  t.end();
});

test('25 turns are too few to report', (t) => {
  const run = playTurns(scriptWithLeader(), 25, refuseTwice);

  t.equal(run.broken, 'nothing');
  t.end();
});

test('an accepted request ends a circle only if it brings a new entry', (t) => {
  const refuseThenAccept = (run, entryCount) => {
    run.refuse(run.probe(100));
    run.store('n1', 'n2', 2, [10, 1], Array(entryCount).fill(1));
  };

  const sameEntry = playTurns(scriptWithLeader(), 40, (run) => refuseThenAccept(run, 1));
  const moreEntries = playTurns(scriptWithLeader(), 80, (run, turn) =>
    refuseThenAccept(run, turn + 1),
  );

  t.equal(sameEntry.broken, livelockRule);
  t.equal(moreEntries.broken, 'nothing');
  t.end();
});

test('of a turn with 20 requests, only the first two and the last are shown', (t) => {
  const refuseFrom100To81 = (run) => repeatRounds(20, (step) => run.refuse(run.probe(100 - step)));

  const { finding } = playTurns(scriptWithLeader(), 40, refuseFrom100To81).judge;

  // "… prevLogIndex 99, and then answered 17 more requests, and then refused prevLogIndex 81."
  t.match(finding.says, /99, and then answered 17 more requests, and then refused \w+ 81\./);
  t.equal(
    finding.exhibits.length,
    7,
    'three requests, their replies, and the start of the next turn',
  );
  t.end();
});

test("the follower's own snapshot is an exhibit only if it covers the refused entry", (t) => {
  // n2 refuses entry 75 in each turn.
  const findWithSnapshotAt = (index) =>
    playTurns(scriptWithReportingFollower(index), 40, refuseThenSnapshot).judge.finding;

  const inside = findWithSnapshotAt(78);
  const atEnd = findWithSnapshotAt(75);
  const beyond = findWithSnapshotAt(20);

  // "entry 75, at which n2 refuses below, is inside this snapshot"
  const [, firstCaption] = inside.exhibits[0];
  t.match(firstCaption, /entry 75.* is inside this snapshot/);
  t.equal(inside.lesson, 'discarded');
  // A turn has five exhibits: two requests, their replies, and the start of the next turn.
  t.deepEqual([atEnd.lesson, atEnd.exhibits.length], ['install', 6], "the turn and n2's snapshot");
  t.deepEqual([beyond.lesson, beyond.exhibits.length], ['install', 5], 'only the turn');
  t.end();
});

test('the remedy for a circle leaves out what the turn shows to be working', (t) => {
  // A phrase from each of the sentences that a remedy may have.
  const skipSnapshot = 'past the entries'; // The leader must move past a snapshot that it has sent.
  const acceptEnd = 'follower accepts'; // The follower must accept the end of its snapshot.
  const backUp = 'lowers'; // The leader must lower nextIndex after a refusal.
  const stayBack = 'only past entries'; // It may raise nextIndex only past accepted entries.
  const cases = [
    {
      label: 'the end of the snapshot is refused',
      playTurn: refuseThenSnapshot,
      expected: [acceptEnd],
    },
    {
      label: 'only the snapshot is repeated',
      playTurn: (run) => exchangeSnapshot(run),
      expected: [skipSnapshot],
    },
    {
      label: 'an index inside the snapshot is sent, and refused',
      playTurn(run) {
        run.refuse(run.probe(60));
        exchangeSnapshot(run);
      },
      expected: [skipSnapshot, acceptEnd],
    },
    {
      label: 'one index is refused again and again',
      playTurn: (run) => run.refuse(run.probe(100)),
      expected: [backUp],
    },
    { label: 'two refusals alternate', playTurn: refuseTwice, expected: [backUp, stayBack] },
    {
      label: 'the leader backs up to a match, but then jumps ahead again',
      playTurn(run) {
        run.refuse(run.probe(100));
        run.store('n1', 'n2', 2, [10, 1], []);
      },
      expected: [stayBack],
    },
  ];

  for (const { label, playTurn, expected } of cases) {
    // 15 turns break no rule, but they get advice if the run ends badly.
    const run = playTurns(scriptWithLeader(), 15, playTurn);
    run.see({ type: 'end', reason: 'trouble' });

    const { remedy } = run.advice('circle');

    const phrases = [skipSnapshot, acceptEnd, backUp, stayBack].filter((each) =>
      remedy.includes(each),
    );
    t.deepEqual(phrases, expected, label);
  }
  t.end();
});

test("a follower that doesn't report what it applies gets 10 seconds to install a snapshot", (t) => {
  const shorter = playTurns(scriptWithLeader(), 95, refuseThenSnapshot);
  const longer = playTurns(scriptWithLeader(), 110, refuseThenSnapshot);

  t.equal(shorter.broken, 'nothing', 'after 9.5 s');
  t.equal(longer.broken, livelockRule, 'after 11 s');
  t.end();
});

test('a follower may put off a snapshot for as long as it keeps applying earlier entries', (t) => {
  const run = scriptWithReportingFollower(0);

  // For 30 seconds, n2 applies its next entry every 15 turns.
  playTurns(run, 300, (_, turn) => {
    refuseThenSnapshot(run);
    if (turn % 15 === 0) run.see({ type: 'apply', node: 'n2', index: 2 + turn / 15, command: 'x' });
  });

  t.equal(run.broken, 'nothing');
  t.end();
});

test('refused heartbeats are no circle if the leader may be making progress between them', (t) => {
  const kindsOfProgress = {
    'it backs up by one entry': (run, turn) => run.refuse(run.probe(99 - turn)),
    'it sends the next chunk of a snapshot': (run, turn) =>
      exchangeSnapshot(run, { offset: 1000 * turn }),
    "it sends a message that the judge can't read": (run) => {
      run.refuse(run.probe(90));
      run.call('n1', 'n2', { type: 'repair', term: 2 });
    },
  };

  for (const [label, makeProgress] of Object.entries(kindsOfProgress)) {
    const run = scriptWithLeader();

    // With the extra wait, 99 turns take almost 20 seconds, which is longer than any excuse lasts.
    playTurns(run, 99, (_, turn) => {
      run.wait(100);
      run.refuse(run.probe(100));
      makeProgress(run, turn);
    });

    t.equal(run.broken, 'nothing', label);
  }
  t.end();
});

test('a leader whose attempt at a lower index was lost may wait 10 seconds for the reply', (t) => {
  const run = playTurns(scriptWithLeader(), 2, refuseTwice);
  run.drop(run.probe(50));

  playTurns(run, 90, refuseTwice);
  t.equal(run.broken, 'nothing', 'after 9 s');

  playTurns(run, 20, refuseTwice);
  t.equal(run.broken, livelockRule, 'after 11 s');
  t.end();
});

test('a long silence does not make a quick circle last 2 seconds', (t) => {
  const run = scriptWithLeader();

  // These are enough turns, but they take only 0.1 s.
  repeatRounds(100, () => refuseTwice(run.wait(1)));
  run.wait(5000);
  playTurns(run, 3, refuseTwice);

  t.equal(run.broken, 'nothing');
  t.end();
});

test('a pause of the follower restarts the count of turns', (t) => {
  const run = scriptWithLeader();

  // Together, these 40 turns would be enough.
  playTurns(run, 20, refuseTwice);
  run.see({ type: 'pause', node: 'n2' });
  run.see({ type: 'resume', node: 'n2' });
  playTurns(run, 20, refuseTwice);

  t.equal(run.broken, 'nothing');
  t.end();
});

test('a snapshot that is sent again and again is reported only if the cluster stops serving', (t) => {
  const run = scriptWithReportingFollower(0);
  run.see({ type: 'calm' }); // The faults are over, so the cluster should serve again.

  playTurns(run, 100, () => exchangeSnapshot(run));
  t.equal(run.broken, 'nothing');

  run.see({ type: 'end', reason: 'no-service' });
  t.equal(run.broken, livelockRule);
  t.match(run.judge.finding.says, /answered a snapshot up to entry 75\. No write has succeeded/);
  t.end();
});

test('the summary mentions a short circle only if it is still turning when a run ends badly', (t) => {
  const isCircleMentioned = (endFields, { silenceMs = 0 } = {}) => {
    const run = playTurns(scriptWithLeader(), 15, refuseThenSnapshot);
    run.wait(silenceMs).see({ type: 'end', ...endFields });
    const summary = JSON.stringify(summarizeStressRun(run.judge, String));
    return summary.includes('cycled back to the same request');
  };
  const failedTest = { reason: 'done', failure: { words: 'no agreement', lines: '' } };

  t.ok(isCircleMentioned(failedTest), "one of the course's tests fails");
  t.ok(isCircleMentioned({ reason: 'trouble' }), 'the run has to be stopped');
  t.ok(isCircleMentioned({ reason: 'spin' }), 'the program keeps the processor busy');

  t.notOk(isCircleMentioned({ reason: 'done' }), 'the run ends well');
  t.notOk(isCircleMentioned({ reason: 'panic' }), 'the program crashes');
  t.notOk(isCircleMentioned(failedTest, { silenceMs: 3000 }), 'the circle stopped 3 s earlier');
  t.end();
});
