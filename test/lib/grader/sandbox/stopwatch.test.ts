// The stopwatch counts only the time in which its own thread computes.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import test from 'tape';
import { parseStatCpuMs, startStopwatch } from '../../../../lib/grader/sandbox/stopwatch.ts';

test('the smaller of wall time and CPU time counts', (t) => {
  const now = { wallMs: 1e9, cpuMs: 500 };
  t.capture(performance, 'now', () => now.wallMs);
  t.capture(process, 'threadCpuUsage', () => ({ user: 750 * now.cpuMs, system: 250 * now.cpuMs }));
  const measured = (wallMs, cpuMs) => {
    const elapsedMs = startStopwatch();
    now.wallMs += wallMs;
    now.cpuMs += cpuMs;
    return elapsedMs();
  };
  t.deepEqual([measured(9000, 1400), measured(1400, 2800)], [1400, 1400]);
  t.end();
});

test("another thread's work does not count", { skip: process.platform !== 'linux' }, async (t) => {
  const busy =
    'const start = process.cpuUsage(); while (process.cpuUsage(start).user < 100_000) for (let i = 0; i < 1e5; i++);';
  const thread = new Worker(busy, { eval: true, execArgv: [] });
  const [elapsedMs, start] = [startStopwatch(), process.cpuUsage()];
  await once(thread, 'exit');
  const [ownMs, { user, system }] = [elapsedMs(), process.cpuUsage(start)];
  t.ok(ownMs < (user + system) / 1000 / 2, 'most of the work of the process was not ours');
});

test("Linux's line on a thread is read whatever the thread is called", (t) => {
  t.equal(
    parseStatCpuMs('8413 (a) b) R 8402 8402 5927 0 -1 4194304 102 0 0 0 130 10 7 7 20 0'),
    1400,
  );
  t.end();
});
