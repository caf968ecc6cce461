// A leader is "stuck" if a follower keeps refusing the same prevLogIndex, and it never tries an
// earlier one. The judge of `stress` reports that after 30 refusals in a row that span 2 seconds.
// It waits up to 10 seconds if a lost message or a snapshot might explain them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../../lib/files/root.ts';
import { stressChecks } from '../../../../../apps/stress/judge/checks.ts';
import { runWarmStress, scratchFolder, readGzipped } from '../../command.ts';
import type { TimedScript } from './timed-script.ts';
import { scriptWithLeader, repeatRounds } from './timed-script.ts';
import { longTest } from '../../../../tiers.ts';

// In `scriptWithLeader()`, n1 leads term 2, and has 100 entries of term 1. `probe(index)` sends n2
// a heartbeat with that prevLogIndex, and `refuse(request)` delivers it, and n2's refusal of it.

const isStuck = (run: TimedScript) => run.broken === stressChecks.backsUp.name;

/** n1 sends heartbeats with prevLogIndex 100, and n2 refuses them all. */
function refuseHeartbeats(run: TimedScript, count: number, intervalMs = 100) {
  repeatRounds(count, () => {
    run.wait(intervalMs);
    run.refuse(run.probe(100));
  });
  return run;
}

/** A recording of 200 ms in which a leader repeats prevLogIndex 2. It has no client operations. */
const briefRecording = join(packageRoot, 'test/apps/stress/cases/stuck-backoff.jsonl.gz');

longTest(
  '200 ms of refusals prove nothing, because the leader may still be handling the first',
  async (t) => {
    const { code, says } = runWarmStress(t, [briefRecording, '--out', scratchFolder(t)]);

    // With neither a broken rule nor an answer to a client, the run has no verdict.
    t.equal(code, 2, says);
    t.match(says, /Could not judge/);
  },
);

longTest(
  'the same refusals over 4 seconds get exit code 1, even without client operations',
  async (t) => {
    // This multiplies each time, such as `"ms":201`, by 20.
    const slowedDown = readGzipped(briefRecording).replace(
      /"ms": ?([\d.]+)/g,
      (_, ms) => `"ms":${20 * ms}`,
    );
    const file = join(scratchFolder(t), 'slower.jsonl');
    writeFileSync(file, slowedDown);

    const { code, says } = runWarmStress(t, [file, '--out', scratchFolder(t)]);

    t.equal(code, 1);
    // "A leader kept repeating a request that was refused … In term 3, n1 sent prevLogIndex 2 to …
    // lesson npx raft-notebook notebook '5#the-idea'"
    t.match(says, /kept repeating a request that was refused.*prevLogIndex 2 .*5#the-idea/);
  },
);

test('a leader is stuck only after both enough refusals and enough time', (t) => {
  const manyAndLong = refuseHeartbeats(scriptWithLeader(), 40);
  const tooFew = refuseHeartbeats(scriptWithLeader(), 25);
  const tooQuick = refuseHeartbeats(scriptWithLeader(), 200, 0.5);

  t.ok(isStuck(manyAndLong), '40 refusals in 4 s');
  t.notOk(isStuck(tooFew), '25 refusals in 2.5 s');
  t.notOk(isStuck(tooQuick), '200 refusals in 0.1 s');
  t.end();
});

test('a leader that sends two requests at a time is not stuck after 1 second', (t) => {
  const run = scriptWithLeader();

  repeatRounds(200, () => {
    run.wait(5);
    const requests = [run.probe(100), run.probe(100)];
    for (const request of requests) run.refuse(request);
  });

  t.notOk(isStuck(run));
  t.end();
});

longTest(
  'a leader that retries every millisecond is stuck after 2.1 s, but not after 0.3 s',
  (t) => {
    // For a short time, the goroutine that handles the refusals may just be stalled.
    const brief = refuseHeartbeats(scriptWithLeader(), 300, 1);
    const lasting = refuseHeartbeats(scriptWithLeader(), 2100, 1);

    t.notOk(isStuck(brief));
    t.ok(isStuck(lasting));
    t.end();
  },
);

test("refusals that never reach the leader don't count", (t) => {
  const run = scriptWithLeader();

  repeatRounds(200, () => {
    run.wait(100);
    const request = run.deliver(run.probe(100));
    run.drop(run.reply(request, { success: false }));
  });

  t.notOk(isStuck(run));
  t.end();
});

test("requests that were sent before the first refusal arrived don't count", (t) => {
  const run = scriptWithLeader();

  const requests = Array.from({ length: 200 }, () => run.wait(100).probe(100));
  for (const request of requests) run.wait(100).refuse(request);

  t.notOk(isStuck(run));
  t.end();
});

test("refusals from a newer term don't count, because they are not about the log", (t) => {
  const run = scriptWithLeader();

  repeatRounds(40, () => {
    run.wait(100);
    run.answer(run.probe(100), { success: false, term: 3 });
  });

  t.notOk(isStuck(run));
  t.end();
});

test('a leader that backs up by one entry per heartbeat is not stuck', (t) => {
  const run = scriptWithLeader();

  repeatRounds(90, (round) => {
    run.wait(100);
    run.refuse(run.probe(100 - round));
  });

  t.notOk(isStuck(run));
  t.end();
});

test('a pause of the leader restarts the count of refusals', (t) => {
  const run = scriptWithLeader();

  // Together, these 31 refusals would be enough.
  refuseHeartbeats(run, 15);
  run.see({ type: 'pause', node: 'n1' });
  run.wait(5000).see({ type: 'resume', node: 'n1' });
  refuseHeartbeats(run, 16);

  t.notOk(isStuck(run));
  t.end();
});

test('a leader whose attempt to back up was lost may wait 10 seconds for the reply', (t) => {
  const run = scriptWithLeader();
  run.drop(run.probe(99));

  refuseHeartbeats(run, 90);
  t.notOk(isStuck(run), 'after 9 s');

  refuseHeartbeats(run, 20);
  t.ok(isStuck(run), 'after 11 s');
  t.end();
});

test('a follower may refuse heartbeats for 9 seconds while it installs a snapshot', (t) => {
  const run = scriptWithLeader();
  const snapshot = { type: 'install_snapshot', term: 2, last_included_index: 90 };
  run.answer(run.call('n1', 'n2', snapshot), {});

  refuseHeartbeats(run, 90);

  t.notOk(isStuck(run));
  t.end();
});

test('the leader is not blamed if the follower refuses a prevLogIndex that it once accepted', (t) => {
  const run = scriptWithLeader();
  run.store('n1', 'n2', 2, [100, 1], []);

  refuseHeartbeats(run, 40);

  t.notOk(isStuck(run));
  t.end();
});

/** n2 refuses 40 requests in 4 seconds, all with this previous [index, term] and these entries. */
function refuseAppends(previousEntry: [number, number], entryTerms: number[]) {
  const run = scriptWithLeader();
  repeatRounds(40, () => {
    run.wait(100);
    run.refuse(run.append('n1', 'n2', 2, previousEntry, entryTerms));
  });
  return run;
}

test("the leader is not blamed for repeating prevLogIndex 0, because it can't back up further", (t) => {
  const run = refuseAppends([0, 0], []);

  t.notOk(isStuck(run));
  t.end();
});

test('the advice mentions heartbeats only if the refused requests have no entries', (t) => {
  const withHeartbeats = refuseAppends([100, 1], []);
  const withEntries = refuseAppends([100, 1], [2]);

  t.match(
    withHeartbeats.judge.finding.says,
    /lowers nextIndex whenever an AppendEntries is refused, even if it was only a heartbeat\. Also/,
  );
  t.match(
    withEntries.judge.finding.says,
    /lowers nextIndex whenever an AppendEntries is refused\. Also/,
  );
  t.end();
});
