// A leader that never backs up is accused, and the correct leaders that look most like it are not.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../../lib/root.ts';
import { stressChecks } from '../../../../../apps/stress/judge/checks.ts';
import { runStress, scratchFolder, readGzipped } from '../../command.ts';
import type { TimedScript } from './timed-script.ts';
import { scriptWithLeader, repeatRounds } from './timed-script.ts';
import { longTest } from '../../../../tiers.ts';

const isStuck = (run: TimedScript) => run.broken === stressChecks.backsUp.name;

/** Heartbeats, 100 ms apart, that are all refused. */
function refused(run: TimedScript, rounds = 40) {
  repeatRounds(rounds, () => run.refuse(run.wait(100).probe(100)));
  return run;
}

const brief = join(packageRoot, 'test/apps/stress/cases/stuck-backoff.jsonl.gz');

longTest(
  '200 ms of refusals prove nothing, because the leader may still be handling the first',
  async (t) => {
    const { code, says } = await runStress(t, [brief, '--out', scratchFolder(t)]);
    t.equal(code, 2, says);
    t.match(says, /Could not judge/);
  },
);

longTest('a stuck leader gets exit code 1, even without client operations', async (t) => {
  const file = join(scratchFolder(t), 'slower.jsonl');
  const text = readGzipped(brief);
  writeFileSync(
    file,
    text.replace(/"ms": ?([\d.]+)/g, (_, ms) => `"ms":${20 * ms}`),
  );
  const { code, says } = await runStress(t, [file, '--out', scratchFolder(t)]);
  t.equal(code, 1);
  t.match(says, /kept repeating a request that was refused.*prevLogIndex 2 .*5#the-idea/);
});

test('a leader is stuck only after many refusals and much time', (t) => {
  t.ok(isStuck(refused(scriptWithLeader())));
  t.notOk(isStuck(refused(scriptWithLeader(), 25)), 'too few');
  const quick = scriptWithLeader();
  repeatRounds(200, () => quick.refuse(quick.wait(0.5).probe(100)));
  t.notOk(isStuck(quick), 'too quick');
  const busy = scriptWithLeader();
  repeatRounds(200, () =>
    [busy.wait(5).probe(100), busy.probe(100)].map((each) => busy.refuse(each)),
  );
  t.notOk(isStuck(busy), 'a leader that sends more than it hears gets more time');
  t.end();
});

longTest('a leader whose goroutines are stalled gets more time than a stall takes', (t) => {
  const retried = (run: TimedScript, rounds: number) => {
    repeatRounds(rounds, () => run.refuse(run.wait(1).probe(100)));
    return run;
  };
  t.notOk(isStuck(retried(scriptWithLeader(), 300)));
  t.ok(isStuck(retried(scriptWithLeader(), 2100)));
  t.end();
});

test('only refusals count that reached the leader, in its term, before it asked again', (t) => {
  const [lost, pipelined, newer] = [scriptWithLeader(), scriptWithLeader(), scriptWithLeader()];
  repeatRounds(200, () =>
    lost.drop(lost.reply(lost.deliver(lost.wait(100).probe(100)), { success: false })),
  );
  t.notOk(isStuck(lost), 'lost replies');
  const requests = Array.from({ length: 200 }, () => pipelined.wait(100).probe(100));
  for (const request of requests) pipelined.wait(100).refuse(request);
  t.notOk(isStuck(pipelined), 'requests that were already on their way');
  repeatRounds(40, () => newer.answer(newer.wait(100).probe(100), { success: false, term: 3 }));
  t.notOk(isStuck(newer), 'refusals of the term');
  t.end();
});

test('a leader that backs up slowly, or was paused, is not stuck', (t) => {
  const slow = scriptWithLeader();
  repeatRounds(90, (round) => slow.refuse(slow.wait(100).probe(100 - round)));
  t.notOk(isStuck(slow));
  const paused = refused(scriptWithLeader(), 15);
  paused.see({ type: 'pause', node: 'n1' });
  paused.wait(5000).see({ type: 'resume', node: 'n1' });
  t.notOk(isStuck(refused(paused, 16)));
  t.end();
});

test('a leader may wait for a lost request while its heartbeats are refused, but not forever', (t) => {
  const run = scriptWithLeader();
  run.drop(run.probe(99));
  t.notOk(isStuck(refused(run, 90)));
  t.ok(isStuck(refused(run, 20)));
  t.end();
});

test('a follower may refuse while it installs a snapshot', (t) => {
  const run = scriptWithLeader();
  const snapshot = { type: 'install_snapshot', term: 2, last_included_index: 90 };
  run.answer(run.call('n1', 'n2', snapshot), {});
  t.notOk(isStuck(refused(run, 90)));
  t.end();
});

test('a leader is not blamed if the follower refuses what it has acknowledged, or the empty log', (t) => {
  t.notOk(isStuck(refused(scriptWithLeader().store('n1', 'n2', 2, [100, 1], []))));
  const run = scriptWithLeader();
  repeatRounds(40, () => run.refuse(run.wait(100).append('n1', 'n2', 2, [0, 0], [])));
  t.notOk(isStuck(run));
  t.end();
});

test('heartbeats are suspected only if the refused requests are heartbeats', (t) => {
  const saysWith = (entries: number[]) => {
    const run = scriptWithLeader();
    repeatRounds(40, () => run.refuse(run.wait(100).append('n1', 'n2', 2, [100, 1], entries)));
    return run.judge.finding.says;
  };
  t.match(
    saysWith([]),
    /lowers nextIndex whenever an AppendEntries is refused, even if it was only a heartbeat\. Also/,
  );
  t.match(saysWith([2]), /lowers nextIndex whenever an AppendEntries is refused\. Also/);
  t.end();
});
