// A leader and a follower that go around in circles get one turn of it, and the correct ones that look most like them are left alone.

import test from 'tape';
import { stressChecks } from '../../../../../apps/stress/judge/checks.ts';
import { summarizeStressRun } from '../../../../../apps/stress/report/summary.ts';
import type { TimedScript } from './timed-script.ts';
import { scriptWithLeader, repeatRounds } from './timed-script.ts';

const circles = stressChecks.catchesUp.name;

const snapshot = (run: TimedScript, more = {}) =>
  run.call('n1', 'n2', { type: 'install_snapshot', term: 2, last_included_index: 75, ...more });

/** Each turn takes 100 ms. */
function turning(run: TimedScript, turns: number, turn: (run: TimedScript, at: number) => unknown) {
  repeatRounds(turns, (at) => turn(run.wait(100), at));
  return run;
}

const alternate = (run: TimedScript) => [100, 90].map((index) => run.refuse(run.probe(index)));

function pingPong(run: TimedScript) {
  run.refuse(run.probe(75));
  run.answer(snapshot(run), {});
}

/** Like a lab, n2 reports what it applies. */
function reporting(takenAt: number) {
  const run = scriptWithLeader();
  run.see({ type: 'boot', node: 'n2', takenAt, isStrict: true });
  run.see({ type: 'apply', node: 'n2', index: takenAt + 1, command: 'x' });
  return run;
}

const failure = { words: 'no agreement', lines: '' };

test('two refusals that alternate get one turn, its count, and the lesson on backing up', (t) => {
  const { finding } = turning(scriptWithLeader(), 40, alternate).judge;
  t.equal(finding.rule, stressChecks.catchesUp);
  t.match(finding.says, /30 times in 3\.0 s.*refused prevLogIndex 100, and then refused \w+ 90\./);
  t.deepEqual(
    finding.exhibits.map(([{ parsed: says }]) => says.prev?.index ?? says.success),
    [100, false, 90, false, 100],
  );
  t.equal(finding.lesson, 'circle');
  t.equal(turning(scriptWithLeader(), 25, alternate).broken, 'nothing', 'too few');
  t.end();
});

test('a success that brings nothing new does not end a circle, and a new entry does', (t) => {
  const withEntries = (count: (at: number) => number) => (run, at) => {
    run.refuse(run.probe(100));
    run.store('n1', 'n2', 2, [10, 1], Array(count(at)).fill(1));
  };
  const [same, growing] = [withEntries(() => 1), withEntries((at) => at + 1)];
  t.equal(turning(scriptWithLeader(), 40, same).broken, circles);
  t.equal(turning(scriptWithLeader(), 80, growing).broken, 'nothing');
  t.end();
});

test('of a long turn, the middle is left out', (t) => {
  const { finding } = turning(scriptWithLeader(), 40, (run) =>
    repeatRounds(20, (back) => run.refuse(run.probe(100 - back))),
  ).judge;
  t.match(finding.says, /99, and then answered 17 more requests, and then refused \w+ 81\./);
  t.equal(finding.exhibits.length, 7);
  t.end();
});

test("a circle with a snapshot names the follower's own only if that covers the refused entry", (t) => {
  const inside = turning(reporting(78), 40, pingPong).judge.finding;
  t.match(inside.exhibits[0][1], /entry 75.* is inside this snapshot/);
  t.equal(inside.lesson, 'discarded');
  const edge = turning(reporting(75), 40, pingPong).judge.finding;
  t.deepEqual([edge.lesson, edge.exhibits.length], ['install', 6]);
  const before = turning(reporting(20), 40, pingPong).judge.finding;
  t.deepEqual([before.lesson, before.exhibits.length], ['install', 5]);
  t.end();
});

test('the remedy for a circle leaves out what the turn shows to be right', (t) => {
  const adviceFor = (turn) => {
    const run = turning(scriptWithLeader(), 15, turn);
    run.see({ type: 'end', reason: 'trouble' });
    const { remedy } = run.advice('circle');
    return ['past the entries', 'follower accepts', 'lowers', 'only past entries'].filter((each) =>
      remedy.includes(each),
    );
  };
  const answered = (run) => run.answer(snapshot(run), {});
  const refused = (index) => (run) => run.refuse(run.probe(index));
  t.deepEqual(adviceFor(pingPong), ['follower accepts']);
  t.deepEqual(adviceFor(answered), ['past the entries']);
  t.deepEqual(
    adviceFor((run) => [refused(60)(run), answered(run)]),
    ['past the entries', 'follower accepts'],
  );
  t.deepEqual(adviceFor(refused(100)), ['lowers']);
  t.deepEqual(adviceFor(alternate), ['lowers', 'only past entries']);
  t.deepEqual(
    adviceFor((run) => [refused(100)(run), run.store('n1', 'n2', 2, [10, 1], [])]),
    ['only past entries'],
  );
  t.end();
});

test('a follower has time to install a snapshot', (t) => {
  t.equal(
    turning(scriptWithLeader(), 95, pingPong).broken,
    'nothing',
    'if we do not see what it applies',
  );
  t.equal(turning(scriptWithLeader(), 110, pingPong).broken, circles, 'but not forever');
  const busy = turning(reporting(0), 300, (run, at) => {
    pingPong(run);
    if (at % 15 === 0) run.see({ type: 'apply', node: 'n2', index: 2 + at / 15, command: 'x' });
  });
  t.equal(busy.broken, 'nothing', 'as long as it applies earlier entries');
  t.end();
});

test('a leader that makes headway beside its refused heartbeats is in no circle', (t) => {
  const beside = (step) =>
    turning(scriptWithLeader(), 99, (run, at) => {
      run.wait(100).refuse(run.probe(100));
      step(run, at);
    }).broken;
  const byOne = (run, at) => run.refuse(run.probe(99 - at));
  const inChunks = (run, at) => run.answer(snapshot(run, { offset: 1000 * at }), {});
  const unread = (run) => {
    run.refuse(run.probe(90));
    run.call('n1', 'n2', { type: 'repair', term: 2 });
  };
  for (const step of [byOne, inChunks, unread]) t.equal(beside(step), 'nothing', step.name);
  t.end();
});

test('a leader may wait for a lost attempt, and silence or a pause is no part of a circle', (t) => {
  const waiting = turning(scriptWithLeader(), 2, alternate);
  waiting.drop(waiting.probe(50));
  t.equal(turning(waiting, 90, alternate).broken, 'nothing');
  t.equal(turning(waiting, 20, alternate).broken, circles);
  const quick = scriptWithLeader();
  repeatRounds(100, () => alternate(quick.wait(1)));
  t.equal(turning(quick.wait(5000), 3, alternate).broken, 'nothing');
  const paused = turning(scriptWithLeader(), 20, alternate);
  for (const type of ['pause', 'resume'] as const) paused.see({ type, node: 'n2' });
  t.equal(turning(paused, 20, alternate).broken, 'nothing');
  t.end();
});

test('one snapshot again and again is shown only if the cluster is down', (t) => {
  const run = reporting(0);
  run.see({ type: 'calm' });
  turning(run, 100, () => run.answer(snapshot(run), {}));
  t.equal(run.broken, 'nothing');
  run.see({ type: 'end', reason: 'no-service' });
  t.equal(run.broken, circles);
  t.match(run.judge.finding.says, /answered a snapshot up to entry 75\. No write has succeeded/);
  t.end();
});

test('a shorter circle is advice, if it still turns when a run ends badly', (t) => {
  const shown = (ending, waitMs = 0) => {
    const run = turning(scriptWithLeader(), 15, pingPong).wait(waitMs);
    run.see({ type: 'end', ...ending });
    return JSON.stringify(summarizeStressRun(run.judge, String)).includes(
      'cycled back to the same request',
    );
  };
  t.ok(shown({ reason: 'done', failure }), 'a test fails');
  t.ok(shown({ reason: 'trouble' }), 'it is stopped');
  t.ok(shown({ reason: 'spin' }), 'it keeps the processor busy');
  t.notOk(shown({ reason: 'done' }), 'it ends well');
  t.notOk(shown({ reason: 'panic' }), 'it crashes');
  t.notOk(shown({ reason: 'done', failure }, 3000), 'the circle has stopped');
  t.end();
});
