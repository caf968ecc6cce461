// In virtual time, computing is free, so a clerk (a client in the course's tests) that never pauses
// would make absurdly many calls. apps/stress/adapter/virtual/course/load.go therefore charges for
// the work as a slow machine would. The Go tests are in ../services/shardkv/load_test.go.

import { buildShardedTestsOnce } from '../labs.ts';
import { test } from './new-go.ts';
import { hastenWatchdog } from './quick-watchdog.ts';

async function runGoTest(t, name: string) {
  const goTests = await buildShardedTestsOnce();
  const { judge } = await goTests.run(t, name, { isRecorded: false });
  return judge;
}

/** These Go tests count all calls for 2 s, and then fail with the count as their message. */
async function measureCallsPerSecond(t, name: string) {
  const { ending } = await runGoTest(t, name);
  return Number(ending?.failure?.words) / 2;
}

test('sixty busy clerks make more calls than one, but not sixty times as many', async (t) => {
  const oneClerk = await measureCallsPerSecond(t, 'TestOneClerk');
  const sixtyClerks = await measureCallsPerSecond(t, 'TestManyClerks');

  t.ok(oneClerk > 90, `one clerk makes ${oneClerk} calls per second, at about 10 ms each`);
  // Each call costs the shared machine at least 0.4 ms, so it manages about 2,500 per second.
  t.ok(sixtyClerks > 10 * oneClerk && sixtyClerks < 30 * oneClerk, `sixty make ${sixtyClerks}`);
});

test('clerks that encode 5 MiB for each call are slowed, but only up to a limit', async (t) => {
  const oneClerk = await measureCallsPerSecond(t, 'TestOneHeavyClerk');
  const tenClerks = await measureCallsPerSecond(t, 'TestHeavyClerks');

  // The encoding would cost 52 ms, but a lone clerk is charged at most 15 ms for a call, which makes
  // about 67 calls per second.
  t.ok(oneClerk < 75, `a heavy clerk makes only ${oneClerk}`);
  t.ok(oneClerk > 30, "that is enough for the course's speed tests, which allow 33 ms each");
  // No call waits more than 50 ms for the machine, plus the time on the network.
  t.ok(tenClerks / 10 > 15, `each of ten heavy clerks still makes ${tenClerks / 10}`);
});

test("Porcupine's work takes virtual time, and an endless loop after it is noticed", async (t) => {
  hastenWatchdog(t);

  // This Go test compares states for 1 s, as the linearizability checker Porcupine does. Then it
  // sleeps for 4 s, and enters an endless loop (a "spin"). It records no event along the way.
  const { ending, ms } = await runGoTest(t, 'TestComparisonsThenLoop');

  t.equal(Math.round(ms / 1000), 5, 'the comparisons take virtual time, and so does the sleep');
  t.equal(ending?.reason, 'spin', 'the watchdog notices that the clock has stopped');
});
