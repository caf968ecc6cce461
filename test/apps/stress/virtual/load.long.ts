// In virtual time, computing is free, so a clerk (a client in the course's tests) that never pauses
// would make absurdly many calls. apps/stress/adapter/virtual/course/load.go therefore charges for
// the work as a slow machine would. The Go tests that run here are in load/kvraft/load_test.go.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { buildCourseTests } from '../../../../apps/stress/virtual/course-tests.ts';
import { runCourseTest } from '../../../../apps/stress/virtual/test-run.ts';
import { buildFolder } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { skipUnlessNewGo } from './new-go.ts';

// The five runs are in one test because they share a slow build.
test(
  "busy clerks are slowed as on one machine, and Porcupine's work takes virtual time",
  skipUnlessNewGo,
  async (t) => {
    const src = labWithServices(t);
    cpSync(join(packageRoot, 'test/apps/stress/virtual/load'), src, { recursive: true });
    const { program } = await buildCourseTests(findLab(join(src, 'kvraft')), buildFolder(t), '.');

    async function runGoTest(name: string) {
      const { judge } = await runCourseTest({
        program,
        title: 'lab',
        test: name,
        servers: 0,
        seed: 1,
      });
      return judge;
    }

    /** These Go tests count all calls for 2 s, and then fail with the count as their message. */
    async function measureCallsPerSecond(name: string) {
      const { ending } = await runGoTest(name);
      return Number(ending?.failure?.words) / 2;
    }

    const oneClerk = await measureCallsPerSecond('TestOneClerk');
    t.ok(
      oneClerk > 90,
      `one clerk makes ${oneClerk} calls per second, since a call takes about 10 ms`,
    );

    // Each call costs the shared machine at least 0.4 ms, so it manages about 2,500 per second.
    const sixtyClerks = await measureCallsPerSecond('TestManyClerks');
    t.ok(
      sixtyClerks > 10 * oneClerk && sixtyClerks < 30 * oneClerk,
      `sixty clerks make ${sixtyClerks}, which is more, but not sixty times as many`,
    );

    // A heavy clerk encodes 5 MiB before each call. That would cost 52 ms, but a lone clerk is
    // charged at most 15 ms for a call, which makes about 67 calls per second.
    const oneHeavyClerk = await measureCallsPerSecond('TestOneHeavyClerk');
    t.ok(oneHeavyClerk < 75, `a heavy clerk makes only ${oneHeavyClerk}`);
    t.ok(oneHeavyClerk > 30, "that is enough for the course's speed tests, which allow 33 ms each");

    // No call waits more than 50 ms for the machine, plus the time on the network.
    const tenHeavyClerks = await measureCallsPerSecond('TestHeavyClerks');
    t.ok(tenHeavyClerks / 10 > 15, `each of ten heavy clerks still makes ${tenHeavyClerks / 10}`);

    // This Go test compares states for 1 s, as the linearizability checker Porcupine does. Then it
    // sleeps for 4 s, and enters an endless loop (a "spin"). It records no event along the way.
    const { ending, ms } = await runGoTest('TestComparisonsThenLoop');
    t.equal(Math.round(ms / 1000), 5, 'the comparisons take virtual time, and so does the sleep');
    t.equal(ending?.reason, 'spin', 'the watchdog notices that the clock has stopped');
  },
);
