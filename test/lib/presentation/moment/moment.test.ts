// A moment is the cluster after one step of a trace (a recorded run). These tests check what it
// knows: its world (the state of nodes, disks, and network), its exchanges (a client's request and
// the answer), its tallies (counts toward a majority), and its contradiction (a visibly broken
// guarantee).

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import * as clientRules from '../../../../chapters/09-clients/clients.ts';
import { worldOf } from '../../../../lib/cluster/world.ts';
import { holdsLease } from '../../../../lib/presentation/moment/leases.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { computeTallies } from '../../../../lib/presentation/moment/tallies.ts';
import { playAttempt, listAttemptMoments } from '../../../../lib/chapter/game/attempt.ts';
import { recordScenario, getScenarioByName } from '../../../../lib/chapter/scenario.ts';
import { findChallengeFlaw } from '../../../../lib/chapter/challenge.ts';
import { chapterNamed, runNamed, runsOf } from '../../../support.ts';
import { games } from '../../../chapters/challenges-search.ts';
import { longTest } from '../../../tiers.ts';

/** The moments of a chapter's scenario, indexed by step. */
const momentsIn = (chapter, scenario) => listTraceMoments(runNamed(chapter, scenario).trace);

const talliesAt = (moment) => computeTallies(moment, moment.before);

/** Describes each tally as "<node> <what it counts>: <the nodes counted in each group>". */
function describeTallies(moment) {
  return talliesAt(moment).map(({ state, of, groups, counted }) => {
    const countedByGroup = groups.map((group) => group.filter((id) => counted.has(id)).join(''));
    return `${state.id} ${of}: ${countedByGroup.join(' and ')}`;
  });
}

test('in a partition, the client of the minority waits, and that of the majority is done', (t) => {
  const { exchanges } = momentsIn('06-partitions', 'two-sides').at(-1);

  t.deepEqual(
    exchanges.map(({ command, node, status }) => `${command} ${node} ${status}`),
    ['x=old A waiting', 'x=new E done'],
  );
  t.end();
});

test('an exchange is abandoned when its node crashes, and a retry completes the same one', (t) => {
  const exchanges = momentsIn('09-clients', 'executed-once').flatMap((moment) => moment.exchanges);

  // `askedAt` serves as the ID of an exchange.
  const history = exchanges.filter(({ askedAt }) => askedAt === exchanges[0].askedAt);
  const statuses = history.map(({ status, isRetry }) => (isRetry ? `${status} again` : status));

  t.ok(statuses.includes('abandoned'), 'after the crash');
  t.ok(statuses.includes('done again'), 'after the second attempt');
  t.end();
});

test('in a split vote, each candidate has its own tally', (t) => {
  const tie = momentsIn('03-voting', 'split-vote')[20];

  t.deepEqual(describeTallies(tie), ['A votes: AD', 'B votes: B', 'C votes: CE']);
  t.end();
});

test('in a joint configuration, a tally counts the old and the new voters separately', (t) => {
  const duringChange = momentsIn('11-membership', 'whole-new-cluster')[5];

  t.deepEqual(describeTallies(duringChange), ['A copies: A and DE']);
  t.end();
});

const isCommitted = ({ state, index }) => index <= state.commitIndex;

const lacksMajority = ({ groups, counted }) =>
  groups.some((group) => 2 * group.filter((id) => counted.has(id)).length <= group.length);

longTest("with a chapter's own rules, the tally of a committed entry is a majority", (t) => {
  const runs = chapters.flatMap(runsOf);
  // A variant replaces some of the chapter's rules.
  const runsWithOwnRules = runs.filter(({ scenario }) => scenario.variant === undefined);

  const commitsWithoutMajority = runsWithOwnRules.flatMap(({ chapter, scenario, trace }) =>
    listTraceMoments(trace)
      .filter((moment) => talliesAt(moment).filter(isCommitted).some(lacksMajority))
      .map(({ step }) => `${chapter.name}/${scenario.name}@${step}`),
  );

  const showsCommit = (moment) => talliesAt(moment).some(isCommitted);
  t.ok(
    runs.some(({ trace }) => listTraceMoments(trace).some(showsCommit)),
    'there are tallies of committed entries',
  );
  t.deepEqual(commitsWithoutMajority, []);
  t.end();
});

longTest('only the runs that break a guarantee show a contradiction', (t) => {
  const titlesIn = (chapter, scenario) => {
    const titles = momentsIn(chapter, scenario).flatMap((each) => each.contradiction?.title ?? []);
    return [...new Set(titles)];
  };

  const alarmsWithoutViolation = chapters
    .flatMap(runsOf)
    .filter(({ scenario }) => scenario.outcome.violates === undefined)
    .filter(({ trace }) => listTraceMoments(trace).some((moment) => moment.contradiction))
    .map(({ scenario }) => scenario.name);

  // These two exceptions are from chapter 1. Without terms, there is no property to break.
  t.deepEqual(alarmsWithoutViolation, ['lost-heartbeat', 'two-leaders']);

  // Three runs that do break a guarantee:
  t.deepEqual(titlesIn('05-conflict-backoff', 'figure-8'), [
    'The leader lacks a committed entry',
    'Different entries were applied',
  ]);
  t.deepEqual(titlesIn('09-clients', 'slow-clock'), ['A read missed a finished write']);
  t.deepEqual(titlesIn('12-paxos', 'no-promises'), ['Two values were chosen']);
  t.end();
});

test('the moves that beat flawed nodes in a challenge cause no contradiction in real Raft', (t) => {
  // In a challenge, the reader plays the network. Its solution is a list of winning moves.
  const gamesWithFlaw = games.filter(({ challenge }) => findChallengeFlaw(challenge));
  const usesRealRules = true;

  for (const { chapter, challenge } of gamesWithFlaw) {
    const attempt = playAttempt(chapter, challenge, challenge.solution, usesRealRules);

    const { contradiction } = listAttemptMoments(attempt).at(-1);
    t.equal(contradiction?.says, undefined, challenge.name);
  }
  t.end();
});

test("holdsLease(), which doesn't know the rules, agrees with chapter 9's own test", (t) => {
  const { node } = chapterNamed('09-clients');
  const leaderStates = momentsIn('09-clients', 'read-by-lease')
    .flatMap(({ world }) => Object.values(world.states))
    .filter(({ role, commitIndex }) => role === 'leader' && commitIndex > 0);

  const answers = leaderStates.map((state) => holdsLease(node, state));

  t.deepEqual(answers, leaderStates.map(clientRules.holdsLease));
  t.ok(answers.includes(true) && answers.includes(false), 'the run has both cases');
  t.end();
});

/** The parts of a world that a trace must reproduce exactly, as JSON. */
function summarizeWorld({ down, cut, disks, inFlight, nodes, due }) {
  return JSON.stringify([
    [...down],
    [...cut].sort(),
    disks,
    inFlight.map(({ id }) => id),
    // Only whether an election timer runs. Its length is derived, which timers.test.ts checks.
    nodes.map((id) => down.has(id) || due[id].election !== undefined),
  ]);
}

test('the last world of a trace matches the cluster from which it was recorded', (t) => {
  for (const [chapterName, scenario] of [
    ['14-operations', 'broken-link'],
    ['09-clients', 'slow-clock'],
    ['08-persistence', 'reply-too-early'],
  ]) {
    const chapter = chapterNamed(chapterName);
    const { trace, run } = recordScenario(chapter, getScenarioByName(chapter, scenario));

    const fromTrace = listTraceMoments(trace).at(-1).world;

    t.equal(summarizeWorld(fromTrace), summarizeWorld(worldOf(run.cluster)), scenario);
  }
  t.end();
});
