// The judge of `stress` gives advice about a Raft that is correct but slow. A piece of advice has
// an observation (`says`), and maybe a `remedy`. It must appear for a run with that flaw, but not
// for a healthy run, or for delays that the network caused.

import test from 'tape';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../../apps/stress/report/summary.ts';
import { scriptWithLeader, TimedScript, repeatRounds } from './timed-script.ts';

// The runs are written by hand. A log position is [index, term].
//
//   ask(candidate, voter, term, lastEntry)                          sends a RequestVote
//   elect(candidate, term, voter, lastEntry)                        also delivers the vote
//   append(leader, follower, term, previousEntry, termsOfEntries)   sends an AppendEntries
//   store(…)                                                        also delivers its acceptance
//   answer(request, fields)                                         delivers a request and a reply

// Advice about a leader that is slow to find where a follower's log matches its own

/**
 * The leader, whose entries all have term 1, tries these values of prevLogIndex, and is refused.
 * Then the follower accepts index 10. Returns the advice, if any.
 */
function adviseOnCatchUp(refusedIndexes: number[], { retryAfterMs = 1 } = {}) {
  const run = scriptWithLeader();
  for (const index of refusedIndexes) {
    run.wait(retryAfterMs);
    run.refuse(run.probe(index));
  }
  run.store('n1', 'n2', 2, [10, 1], []);
  return run.advice('catch-up');
}

const countDownFrom100 = (length: number, step = 1) =>
  Array.from({ length }, (_, position) => 100 - position * step);

test('a leader that backs up one entry at a time is told how many round trips that took', (t) => {
  const { says, remedy } = adviseOnCatchUp(countDownFrom100(20), { retryAfterMs: 100 });

  // There are 19 steps between 20 refusals, and the accepted request is round trip 21.
  // "The leader n1 needed 21 round trips to find … The leader backed up by just one entry 19 times
  // within a term. After a refusal, the leader typically waited 100 ms before retrying."
  t.match(says, /n1 needed 21 round trips.*just one entry 19 times.*waited 100 ms/);
  // "… have it report where the conflicting term begins, … Retry immediately, without waiting …"
  t.match(remedy, /conflicting term.*Retry immediately/);
  t.end();
});

test('a leader that already retries at once is not told to', (t) => {
  const { remedy } = adviseOnCatchUp(countDownFrom100(20), { retryAfterMs: 1 });

  t.doesNotMatch(remedy, /Retry immediately/);
  t.end();
});

test('a catch-up in a few steps gets no advice, even if each request is repeated', (t) => {
  const bigSteps = [100, 80, 79, 40];
  const eachTenTimes = [100, 99, 98].flatMap((index) => Array(10).fill(index));

  t.equal(adviseOnCatchUp(bigSteps), undefined);
  t.equal(adviseOnCatchUp(eachTenTimes), undefined, 'repeats are not steps');
  t.end();
});

test('backing up one entry at a time gets no advice if each entry has a term of its own', (t) => {
  // Entry n has term n, so each step skips a whole term, which is all that §5.3 asks for.
  const run = new TimedScript().elect('n1', 101, 'n3', [100, 100]);

  for (const index of countDownFrom100(40)) {
    run.refuse(run.append('n1', 'n2', 101, [index, index], []));
  }

  t.equal(run.advice('catch-up'), undefined);
  t.end();
});

test('the remedy asks why nextIndex goes back up only if it does', (t) => {
  const inStepsOfTwo = countDownFrom100(30, 2);

  const onlyFalling = adviseOnCatchUp(inStepsOfTwo);
  const risingAgain = adviseOnCatchUp([...inStepsOfTwo, 100]);

  t.doesNotMatch(onlyFalling.remedy, /goes back up/);
  t.match(risingAgain.remedy, /why nextIndex goes back up/);
  t.end();
});

// Advice about elections without a winner. Each of the next five functions plays one such election.

const voteRefused = { vote_granted: false };

/** All three nodes campaign at once, and refuse each other. */
function splitVote(run: TimedScript, term: number) {
  const nodes = ['n1', 'n2', 'n3'];
  const requests = nodes.flatMap((candidate) =>
    nodes.filter((voter) => voter !== candidate).map((voter) => run.ask(candidate, voter, term)),
  );
  for (const request of requests) run.answer(request, voteRefused);
}

/** n1 campaigns with an empty log, and both others refuse it. */
function refuseCandidate(run: TimedScript, term: number) {
  for (const voter of ['n2', 'n3']) run.answer(run.ask('n1', voter, term), voteRefused);
}

/** None of n1's requests arrives. */
function cutOffCandidate(run: TimedScript, term: number) {
  for (const voter of ['n2', 'n3']) run.drop(run.ask('n1', voter, term));
}

/** Both others vote for n1, but their replies are lost. */
function loseVotes(run: TimedScript, term: number) {
  for (const voter of ['n2', 'n3']) {
    const request = run.deliver(run.ask('n1', voter, term));
    run.drop(run.reply(request, { vote_granted: true }));
  }
}

/** n1 and n2 refuse each other, after the network has held up their requests. */
function delayRequests(run: TimedScript, term: number) {
  const requests = [run.ask('n1', 'n2', term), run.ask('n2', 'n1', term)];
  for (const request of requests) run.wait(200).answer(request, voteRefused);
}

/**
 * Plays a failed election every 300 ms, from term 2 on. Then n2 wins term 200. Returns the advice,
 * if any. It takes six failures that the network did not cause to get advice.
 */
function adviseOnElections(count: number, playElection, run = new TimedScript()) {
  repeatRounds(count, (round) => playElection(run.wait(300), round + 2));
  run.elect('n2', 200, 'n3', [1, 1]).store('n2', 'n3', 200, [1, 1], []);
  return run.advice('elections');
}

/** The messages have shown that n2 and n3 have an entry that n1 lacks. */
const scriptWithN1Behind = () =>
  new TimedScript().elect('n2', 1, 'n3').store('n2', 'n3', 1, [0, 0], [1]);

test('many split votes are counted, and random timeouts are advised', (t) => {
  const { says, remedy } = adviseOnElections(100, splitVote);

  // The wildcard stands for ". The earlier elections had no winner: ".
  t.match(
    says,
    /It took 101 elections for n2 to become the leader of term 200.*100 with a split vote\./,
  );
  t.match(remedy, /each election gets a new random timeout/);
  t.end();
});

test("refusals are put down to the candidate's log only if messages show that it is behind", (t) => {
  const behind = adviseOnElections(7, refuseCandidate, scriptWithN1Behind());
  const unexplained = adviseOnElections(7, refuseCandidate);

  t.match(behind.says, /7 with a candidate whose log was behind/);
  t.match(unexplained.says, /7 with no cause visible in the messages/);
  t.equal(unexplained.remedy, undefined);
  t.end();
});

test("the voters' timers are blamed for an outdated candidate, unless a voter campaigns on time", (t) => {
  // Only 20 ms after it has refused n1, n3 campaigns, although nobody hears it. So the refusal has
  // not reset its timer. This uses up two terms each time.
  const refuseThenCampaign = (run, round) => {
    refuseCandidate(run, 2 * round);
    run.wait(20);
    run.drop(run.ask('n3', 'n2', 2 * round + 1, [1, 1]));
  };

  const withIdleVoters = adviseOnElections(7, refuseCandidate, scriptWithN1Behind());
  const withPromptVoter = adviseOnElections(7, refuseThenCampaign, scriptWithN1Behind());

  t.match(withIdleVoters.remedy, /does not reset the election timer/);
  t.equal(withPromptVoter.remedy, undefined);
  t.end();
});

test("after split votes, random timeouts are advised only if the timeouts don't vary yet", (t) => {
  // An extra wait of 0, 50, or 100 ms comes on top of the usual 300 ms.
  const splitAfterVaryingWait = (run, term) => splitVote(run.wait(50 * (term % 3)), term);

  const fixed = adviseOnElections(10, splitVote);
  const varying = adviseOnElections(10, splitAfterVaryingWait);

  t.match(fixed.remedy, /Check that each election gets a new random/);
  t.match(varying.remedy, /n1's election timeouts already vary, typically from 300 ms to 400 ms/);
  t.doesNotMatch(varying.remedy, /new random/);
  t.end();
});

test('a single split vote among ten failed elections gets no remedy', (t) => {
  const splitOnlyFirst = (run, term) =>
    term === 2 ? splitVote(run, term) : refuseCandidate(run, term);

  const { remedy } = adviseOnElections(10, splitOnlyFirst);

  t.equal(remedy, undefined);
  t.end();
});

test('three split votes in a row are normal, and get no advice', (t) => {
  t.equal(adviseOnElections(3, splitVote), undefined);
  t.end();
});

test('even 20 failed elections get no advice if the network caused them', (t) => {
  for (const playElection of [cutOffCandidate, loseVotes, delayRequests]) {
    t.equal(adviseOnElections(20, playElection), undefined, playElection.name);
  }
  t.end();
});

test('if a cluster does not serve again, the summary says why its last elections failed', (t) => {
  const run = new TimedScript();
  run.see({ type: 'calm' }); // The faults are over, so the cluster should serve again.
  cutOffCandidate(run, 1);
  cutOffCandidate(run, 2);
  loseVotes(run, 3);
  delayRequests(run, 4);
  cutOffCandidate(run, 5); // The last election is not counted, because it may still be going on.
  run.see({ type: 'end', reason: 'no-service' });

  const [, secondSection] = summarizeStressRun(run.judge, () => 'lesson');
  const isDown = true;
  const remedies = run.judge.slowness.advice(isDown).map(({ remedy }) => remedy);

  t.equal(secondSection.heading, 'Where the time went');
  // The wildcard stands for " had no winner, and no new leader followed: ".
  t.match(
    secondSection.lines.join(' '),
    /4 elections in a row.*2 with no reachable majority, 1 with lost messages, 1 with delayed messages\./,
  );
  t.deepEqual(remedies, [undefined], 'there is one piece of advice, and it has no remedy');
  t.end();
});

// Advice about a node that resets its election timer when it refuses a vote

/**
 * First, n2 campaigns 30 times, which shows the judge that its timeout is 300 ms. Then, three
 * times, it refuses n1 a vote 200 ms into that timeout, and campaigns again after
 * `playUntilCampaign`. Returns the advice, if any.
 */
function adviseOnTimer(playUntilCampaign: (run: TimedScript) => unknown) {
  const run = new TimedScript();
  const campaignUnheard = (term: number) => run.drop(run.ask('n2', 'n3', term, [1, 1]));

  for (let term = 1; term <= 30; term++) {
    run.wait(300);
    campaignUnheard(term);
  }

  for (const term of [31, 33, 35]) {
    run.wait(200);
    run.answer(run.ask('n1', 'n2', term), voteRefused);
    playUntilCampaign(run);
    campaignUnheard(term + 1);
  }
  return run.advice('timer');
}

test('a node that waits a whole new timeout after it refuses a vote is told about its timer', (t) => {
  const { says, remedy } = adviseOnTimer((run) => run.wait(300));

  // "For 500 ms, n2 heard from no leader and granted no vote, … There were 3 such waits. By
  // comparison, nodes that had not refused … started 90% of their elections within 300 ms."
  t.match(says, /For 500 ms, n2 heard from no leader.*3 such waits.*within 300 ms/);
  t.match(remedy, /usual cause is resetting the election timer/);
  t.end();
});

test('a node gets no advice about its timer if it campaigns on time, or has a reason to wait', (t) => {
  const cases = {
    'it waits only for the rest of its timeout': (run) => run.wait(100),
    'it was paused': (run) => run.wait(300).see({ type: 'resume', node: 'n2' }),
    'it hears from a leader': (run) => {
      run.deliver(run.append('n3', 'n2', 40, [0, 0], []));
      run.wait(300);
    },
  };

  for (const [label, playUntilCampaign] of Object.entries(cases)) {
    t.notOk(adviseOnTimer(playUntilCampaign), label);
  }
  t.end();
});

// Advice about a leader that holds back its clients' writes

/**
 * Plays a run with ten writes. The leader holds each for `holdMs` before it sends the entry, and
 * the follower takes `answerMs` to accept it. With `heartbeatMs`, each write comes right after a
 * heartbeat, which follows that much silence.
 */
function playWrites({ holdMs, answerMs = 1, heartbeatMs = 0, hasLostRequests = false }) {
  const run = new TimedScript().elect('n1', 1, 'n2').store('n1', 'n2', 1, [0, 0], [1]);

  repeatRounds(10, (round) => {
    const lastEntry = [round + 1, 1] as const;
    if (heartbeatMs > 0) run.wait(heartbeatMs).store('n1', 'n2', 1, lastEntry, []);
    if (hasLostRequests) run.drop(run.append('n1', 'n2', 1, lastEntry, []));

    const write = run.deliver(run.call('c1', 'n1', { type: 'write', key: 1, value: round }));
    const append = run.wait(holdMs).append('n1', 'n2', 1, lastEntry, [1]);
    run.wait(answerMs).answer(append, { success: true });
    run.deliver(run.reply(write, { type: 'write_ok' }));
  });

  run.see({ type: 'end', reason: 'done' });
  return run;
}

test('a leader that holds each write for 80 ms is told so, and still passes', (t) => {
  const run = playWrites({ holdMs: 80 });

  // "A write typically waited 80 ms at the leader before … That wait is the median of 10 writes."
  t.match(run.advice('commands').says, /typically waited 80 ms.*median of 10 writes/);
  t.equal(computeStressVerdict(run.judge), 'holds');
  t.end();
});

test('held writes get no advice if a slow machine or a lost request explains them', (t) => {
  // A wait counts only if it is more than three times what a follower takes to answer.
  const slowMachine = playWrites({ holdMs: 80, answerMs: 40 });
  const awaitingReply = playWrites({ holdMs: 80, hasLostRequests: true });

  t.notOk(slowMachine.advice('commands'), 'the machine is slow');
  t.notOk(awaitingReply.advice('commands'), 'the leader may be waiting for a reply');
  t.end();
});

test('the summary of a healthy run has no section with advice', (t) => {
  const run = playWrites({ holdMs: 1 });

  const headings = summarizeStressRun(run.judge, () => 'lesson').map(({ heading }) => heading);

  t.notOk(headings.includes('Where the time went'));
  t.end();
});

test('the heartbeat is blamed for held writes only if they go out at its pace', (t) => {
  const atSamePace = playWrites({ holdMs: 40, heartbeatMs: 40 }).advice('commands');
  const muchSooner = playWrites({ holdMs: 40, heartbeatMs: 100 }).advice('commands');

  // "The usual cause is that entries go out only with the next heartbeat."
  t.match(atSamePace.remedy, /^The usual cause .* next heartbeat/);
  t.match(muchSooner.remedy, /^The entries are not waiting for the next heartbeat/);
  t.end();
});
