// In a later lab, clients that never pause get only as much done as a slow machine would allow.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { buildCourseTests } from '../../../../apps/stress/virtual/course-tests.ts';
import { runCourseTest } from '../../../../apps/stress/virtual/test-run.ts';
import { buildFolder } from '../command.ts';
import { labWithServices } from '../services/lab.ts';
import { skipUnlessNewGo } from './new-go.ts';

test(
  'busy clerks share one machine, and the watchdog sees the clock',
  skipUnlessNewGo,
  async (t) => {
    const src = labWithServices(t);
    cpSync(join(packageRoot, 'test/apps/stress/virtual/load'), src, { recursive: true });
    const { program } = await buildCourseTests(findLab(join(src, 'kvraft')), buildFolder(t), '.');
    const judged = async (name: string) =>
      (await runCourseTest({ program, title: 'lab', test: name, servers: 0, seed: 1 })).judge;
    const perVirtualSecond = async (name: string) =>
      Number((await judged(name)).ending?.failure?.words) / 2;

    const one = await perVirtualSecond('TestOneClerk');
    const many = await perVirtualSecond('TestManyClerks');
    const heavy = await perVirtualSecond('TestOneHeavyClerk');
    t.ok(one > 90, `one clerk makes ${one} calls per second, as our network's 10 ms allow`);
    t.ok(many > 10 * one && many < 30 * one, `sixty make ${many}, and not sixty times as many`);
    t.ok(heavy < 75, `one that encodes much makes ${heavy}`);
    t.ok(heavy > 30, 'but never fewer than the 3 per heartbeat that the course asks for');
    const each = (await perVirtualSecond('TestHeavyClerks')) / 10;
    t.ok(each > 15, `each of ten such clerks makes ${each}, since no call waits more than 50 ms`);

    const { ending, ms } = await judged('TestComparisonsThenLoop');
    t.equal(Math.round(ms / 1000), 5, "Porcupine's comparisons take virtual time");
    t.equal(ending?.reason, 'spin', 'the clock is seen to move without events, and then to stop');
  },
);
