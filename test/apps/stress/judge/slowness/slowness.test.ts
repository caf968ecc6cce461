// Each kind of advice is given for a run that has the fault, and not for a healthy one or for what the network did.

import test from 'tape';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../../apps/stress/report/summary.ts';
import { scriptWithLeader, TimedScript, repeatRounds } from './timed-script.ts';

function backedUp(indexes: number[], pauseMs = 1) {
  const run = scriptWithLeader();
  for (const index of indexes) run.refuse(run.wait(pauseMs).probe(index));
  return run.store('n1', 'n2', 2, [10, 1], []);
}

const countdown = (length: number) => Array.from({ length }, (_, step) => 100 - step);

test('a leader that goes back one entry at a time is told how many round trips that took', (t) => {
  const slow = backedUp(countdown(20), 100).advice('catch-up');
  t.match(slow!.says, /n1 needed 21 round trips.*just one entry 19 times.*waited 100 ms/);
  t.match(slow!.remedy!, /conflicting term.*Retry immediately/);
  t.doesNotMatch(backedUp(countdown(20)).advice('catch-up')!.remedy!, /Retry immediately/);
  t.equal(backedUp([100, 80, 79, 40]).advice('catch-up'), undefined, 'a term at a time');
  const repeats = countdown(3).flatMap((index) => Array.from({ length: 10 }, () => index));
  t.equal(backedUp(repeats).advice('catch-up'), undefined, 'repeats are not steps');
  t.end();
});

test('a catch-up is told to change only what it does', (t) => {
  const byTerms = new TimedScript().elect('n1', 101, 'n3', [100, 100]);
  for (const index of countdown(40))
    byTerms.refuse(byTerms.append('n1', 'n2', 101, [index, index], []));
  t.equal(byTerms.advice('catch-up'), undefined, 'each entry has a term of its own');
  const byTwo = countdown(30).map((index) => 2 * index - 100);
  t.doesNotMatch(backedUp(byTwo).advice('catch-up')!.remedy!, /goes back up/);
  t.match(backedUp([...byTwo, 100]).advice('catch-up')!.remedy!, /why nextIndex goes back up/);
  t.end();
});

const no = { vote_granted: false };

const failures = {
  split(run: TimedScript, term: number) {
    const asks = ['n1 n2', 'n1 n3', 'n2 n1', 'n2 n3', 'n3 n1', 'n3 n2'].map((pair) =>
      run.ask(pair.slice(0, 2), pair.slice(3), term),
    );
    for (const ask of asks) run.answer(ask, no);
  },
  cutOff(run: TimedScript, term: number) {
    for (const voter of ['n2', 'n3']) run.drop(run.ask('n1', voter, term));
  },
  votesLost(run: TimedScript, term: number) {
    for (const voter of ['n2', 'n3'])
      run.drop(run.reply(run.deliver(run.ask('n1', voter, term)), { vote_granted: true }));
  },
  late(run: TimedScript, term: number) {
    const asks = [run.ask('n1', 'n2', term), run.ask('n2', 'n1', term)];
    for (const ask of asks) run.wait(200).answer(ask, no);
  },
  refused(run: TimedScript, term: number) {
    for (const voter of ['n2', 'n3']) run.answer(run.ask('n1', voter, term), no);
  },
};

/** Terms from 2 on fail, and then n2 wins. */
function failed(count: number, fail: typeof failures.split, run = new TimedScript()) {
  repeatRounds(count, (round) => fail(run.wait(300), round + 2));
  return run.elect('n2', 200, 'n3', [1, 1]).store('n2', 'n3', 200, [1, 1], []);
}

test('many elections without a winner are counted, with the reason that the messages show', (t) => {
  const split = failed(100, failures.split).advice('elections');
  t.match(
    split!.says,
    /It took 101 elections for n2 to become the leader of term 200.*100 with a split vote\./,
  );
  t.match(split!.remedy!, /random timeout/);
  const ahead = new TimedScript().elect('n2', 1, 'n3').store('n2', 'n3', 1, [0, 0], [1]);
  t.match(failed(7, failures.refused, ahead).advice('elections')!.says, /7 with .*behind/);
  const unknown = failed(7, failures.refused).advice('elections');
  t.match(unknown!.says, /7 with no cause visible in the messages/);
  t.equal(unknown!.remedy, undefined);
  t.end();
});

test('the timer is blamed for outdated candidates only if it may be at fault', (t) => {
  const remedyAfter = (fail) => {
    const ahead = new TimedScript().elect('n2', 1, 'n3').store('n2', 'n3', 1, [0, 0], [1]);
    return failed(7, fail, ahead).advice('elections')!.remedy;
  };
  t.match(remedyAfter(failures.refused), /does not reset the election timer/);
  // n1 is refused after 300 ms. Then n3 runs on time, but nobody hears it.
  const onTime = (run, round) => {
    failures.refused(run, 2 * round);
    run.drop(run.wait(20).ask('n3', 'n2', 2 * round + 1, [1, 1]));
  };
  t.equal(remedyAfter(onTime), undefined);
  t.end();
});

test('random timeouts are advised only if the timeouts do not vary, and votes split often', (t) => {
  const remedyAfter = (fail) => failed(10, fail).advice('elections')!.remedy;
  t.match(remedyAfter(failures.split), /Check that each election gets a new random/);
  const varied = remedyAfter((run, term) => failures.split(run.wait(50 * (term % 3)), term));
  t.match(varied, /n1's election timeouts already vary, typically from 300 ms to 400 ms/);
  t.doesNotMatch(varied, /new random/);
  const once = (run, term) => (term === 2 ? failures.split : failures.refused)(run, term);
  t.equal(remedyAfter(once), undefined, 'a single split vote');
  t.end();
});

test('a few split votes, and elections that the network spoils, get no advice', (t) => {
  t.equal(failed(3, failures.split).advice('elections'), undefined);
  for (const fail of [failures.cutOff, failures.votesLost, failures.late])
    t.equal(failed(20, fail).advice('elections'), undefined, fail.name);
  t.end();
});

test('a cluster that does not serve again is told why its last elections failed', (t) => {
  const run = new TimedScript();
  run.see({ type: 'calm' });
  const { cutOff, votesLost, late } = failures;
  for (const [place, fail] of [cutOff, cutOff, votesLost, late, cutOff].entries())
    fail(run, place + 1);
  run.see({ type: 'end', reason: 'no-service' });
  const [, section] = summarizeStressRun(run.judge, () => 'lesson');
  t.equal(section!.heading, 'Where the time went');
  t.match(
    section!.lines.join(' '),
    /4 elections in a row.*2 with no reachable majority, 1 with lost messages, 1 with delayed messages\./,
  );
  t.deepEqual(
    run.judge.slowness.advice(true).map(({ remedy }) => remedy),
    [undefined],
  );
  t.end();
});

/** n2 times out every 300 ms. Then it refuses n1 after 200 ms, three times, and `act` decides when it campaigns. */
function refusing(act: (run: TimedScript) => unknown) {
  const run = new TimedScript();
  const campaign = (term: number) => run.drop(run.ask('n2', 'n3', term, [1, 1]));
  repeatRounds(30, (round) => [run.wait(300), campaign(round + 1)]);
  for (const term of [31, 33, 35]) {
    run.answer(run.wait(200).ask('n1', 'n2', term), no);
    act(run);
    campaign(term + 1);
  }
  return run.advice('timer');
}

test('a node that puts off its election after it refuses a vote is told about its timer', (t) => {
  const held = refusing((run) => run.wait(300));
  t.match(held!.says, /For 500 ms, n2 heard from no leader.*3 such waits.*within 300 ms/);
  t.match(held!.remedy!, /usual cause is resetting the election timer/);
  t.notOk(
    refusing((run) => run.wait(100)),
    'its timer keeps running',
  );
  t.notOk(
    refusing((run) => run.wait(300).see({ type: 'resume', node: 'n2' })),
    'it was paused',
  );
  const hears = (run: TimedScript) => run.deliver(run.append('n3', 'n2', 40, [0, 0], []));
  t.notOk(
    refusing((run) => [hears(run), run.wait(300)]),
    'it hears from a leader',
  );
  t.end();
});

function written(waitMs: number, { answerMs = 1, isFollowerReady = true, heartbeatMs = 0 } = {}) {
  const run = new TimedScript().elect('n1', 1, 'n2').store('n1', 'n2', 1, [0, 0], [1]);
  repeatRounds(10, (round) => {
    if (heartbeatMs > 0) run.wait(heartbeatMs).store('n1', 'n2', 1, [round + 1, 1], []);
    if (!isFollowerReady) run.drop(run.append('n1', 'n2', 1, [round + 1, 1], []));
    const write = run.deliver(run.call('c1', 'n1', { type: 'write', key: 1, value: round }));
    const append = run.wait(waitMs).append('n1', 'n2', 1, [round + 1, 1], [1]);
    run.wait(answerMs).answer(append, { success: true });
    run.deliver(run.reply(write, { type: 'write_ok' }));
  });
  run.see({ type: 'end', reason: 'done' });
  return run;
}

test('a leader that keeps commands until its next heartbeat is told so, and still passes', (t) => {
  const slow = written(80);
  t.match(slow.advice('commands')!.says, /typically waited 80 ms.*median of 10 writes/);
  t.equal(computeStressVerdict(slow.judge), 'holds');
  t.notOk(written(80, { answerMs: 40 }).advice('commands'), 'the machine is slow');
  t.notOk(written(80, { isFollowerReady: false }).advice('commands'), 'it waits for a lost reply');
  const headings = summarizeStressRun(written(1).judge, () => 'lesson').map(
    ({ heading }) => heading,
  );
  t.notOk(headings.includes('Where the time went'), 'a healthy run has no such section');
  t.end();
});

test('the heartbeat is blamed for waiting commands only if they go out at its pace', (t) => {
  const remedyWith = (heartbeatMs) => written(40, { heartbeatMs }).advice('commands')!.remedy;
  t.match(remedyWith(40), /^The usual cause .* next heartbeat/);
  t.match(remedyWith(100), /^The entries are not waiting for the next heartbeat/);
  t.end();
});
