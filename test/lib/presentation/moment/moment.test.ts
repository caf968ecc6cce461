// What the moments of recorded runs know about clients, counts, disks, and contradictions.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { holdsLease as byItsRules } from '../../../../chapters/09-clients/clients.ts';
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

const momentsIn = (chapter, name) => listTraceMoments(runNamed(chapter, name).trace);

const counts = (moment) =>
  computeTallies(moment, moment.before).map(
    ({ state, of, groups, counted }) =>
      `${state.id} ${of}: ${groups.map((group) => group.filter((id) => counted.has(id)).join('')).join(' and ')}`,
  );

test('a client waits until it is answered, and only the side with a majority answers', (t) => {
  const { exchanges } = momentsIn('06-partitions', 'two-sides').at(-1);
  t.deepEqual(
    exchanges.map(({ command, node, status }) => `${command} ${node} ${status}`),
    ['x=old A waiting', 'x=new E done'],
  );
  t.end();
});

test('a client whose node crashes has no answer, and its next attempt is the same exchange', (t) => {
  const seen = momentsIn('09-clients', 'executed-once').flatMap(({ exchanges }) =>
    exchanges.map(
      ({ askedAt, status, isRetry }) => `${askedAt} ${status}${isRetry ? ' again' : ''}`,
    ),
  );
  const [first] = seen[0].split(' ');
  t.ok(seen.includes(`${first} abandoned`), 'after the crash');
  t.ok(seen.includes(`${first} done again`), 'after the second attempt');
  t.end();
});

test('each candidate has its own count, and a joint configuration has two', (t) => {
  t.deepEqual(counts(momentsIn('03-voting', 'split-vote')[20]), [
    'A votes: AD',
    'B votes: B',
    'C votes: CE',
  ]);
  t.deepEqual(counts(momentsIn('11-membership', 'whole-new-cluster')[5]), ['A copies: A and DE']);
  t.end();
});

longTest(
  'a count is a majority in the step in which its leader commits, in every run of the real rules',
  (t) => {
    const short = chapters.flatMap((chapter) =>
      runsOf(chapter)
        .filter(({ scenario }) => scenario.variant === undefined)
        .flatMap(({ scenario, trace }) =>
          listTraceMoments(trace).flatMap((moment) =>
            computeTallies(moment, moment.before)
              .filter(({ state, index }) => index <= state.commitIndex)
              .filter(({ groups, counted }) =>
                groups.some(
                  (group) => 2 * group.filter((id) => counted.has(id)).length <= group.length,
                ),
              )
              .map(() => `${chapter.name}/${scenario.name}@${moment.step}`),
          ),
        ),
    );
    const showsCommit = (moment) =>
      computeTallies(moment, moment.before).some(({ state, index }) => index <= state.commitIndex);
    t.ok(chapters.flatMap(runsOf).some(({ trace }) => listTraceMoments(trace).some(showsCommit)));
    t.deepEqual(short, []);
    t.end();
  },
);

longTest('only the runs that break a guarantee show a contradiction', (t) => {
  const alarms = chapters.flatMap((chapter) =>
    runsOf(chapter).flatMap(({ scenario: { name, outcome }, trace }) =>
      outcome.violates === undefined && listTraceMoments(trace).some((each) => each.contradiction)
        ? name
        : [],
    ),
  );
  // Without terms, there is no property to break.
  t.deepEqual(alarms, ['lost-heartbeat', 'two-leaders']);
  const titles = (chapter, name) => [
    ...new Set(momentsIn(chapter, name).flatMap((each) => each.contradiction?.title ?? [])),
  ];
  t.deepEqual(titles('05-conflict-backoff', 'figure-8'), [
    'The leader lacks a committed entry',
    'Different entries were applied',
  ]);
  t.deepEqual(titles('09-clients', 'slow-clock'), ['A read missed a finished write']);
  t.deepEqual(titles('12-paxos', 'no-promises'), ['Two values were chosen']);
  t.end();
});

test('the moves that win a challenge raise no alarm against the real rules', (t) => {
  for (const { chapter, challenge } of games.filter((each) => findChallengeFlaw(each.challenge))) {
    const { contradiction } = listAttemptMoments(
      playAttempt(chapter, challenge, challenge.solution, true),
    ).at(-1);
    t.equal(contradiction?.says, undefined, challenge.name);
  }
  t.end();
});

test('a node is seen to hold a lease when its rules say so', (t) => {
  const { node } = chapterNamed('09-clients');
  const leaders = momentsIn('09-clients', 'read-by-lease').flatMap(({ world }) =>
    Object.values(world.states).filter(
      ({ role, commitIndex }) => role === 'leader' && commitIndex > 0,
    ),
  );
  const seen = leaders.map((state) => holdsLease(node, state));
  t.deepEqual(seen, leaders.map(byItsRules));
  t.ok(seen.includes(true) && seen.includes(false));
  t.end();
});

test('the world that a trace gives is the one in which its run has ended', (t) => {
  for (const [name, scenario] of [
    ['14-operations', 'broken-link'],
    ['09-clients', 'slow-clock'],
    ['08-persistence', 'reply-too-early'],
  ]) {
    const chapter = chapterNamed(name);
    const { trace, run } = recordScenario(chapter, getScenarioByName(chapter, scenario));
    const seen = ({ down, cut, disks, inFlight, nodes, due }) =>
      JSON.stringify([
        [...down],
        [...cut].sort(),
        disks,
        inFlight.map(({ id }) => id),
        // timers.test.ts checks their lengths, which are derived.
        nodes.map((id) => down.has(id) || due[id].election !== undefined),
      ]);
    t.equal(seen(listTraceMoments(trace).at(-1).world), seen(worldOf(run.cluster)), scenario);
  }
  t.end();
});
