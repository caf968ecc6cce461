// The stopwatch times a step of a student's node. As far as the system reports it, it counts only
// its own thread's CPU time, so that a busy machine doesn't push a step over its time limit.

import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import test from 'tape';
import { parseStatCpuMs, startStopwatch } from '../../../../lib/grader/sandbox/stopwatch.ts';

test('the stopwatch reports the smaller of wall time and CPU time', (t) => {
  const clocks = { wallMs: 1e9, cpuMs: 500 };
  t.capture(performance, 'now', () => clocks.wallMs);
  // Node.js reports microseconds. Here, each millisecond is 750 of user and 250 of system time.
  t.capture(process, 'threadCpuUsage', () => ({
    user: 750 * clocks.cpuMs,
    system: 250 * clocks.cpuMs,
  }));
  function measureAdvance({ wallMs, cpuMs }) {
    const elapsedMs = startStopwatch();
    clocks.wallMs += wallMs;
    clocks.cpuMs += cpuMs;
    return elapsedMs();
  }

  const withLessCpuTime = measureAdvance({ wallMs: 9000, cpuMs: 1400 });
  const withLessWallTime = measureAdvance({ wallMs: 1400, cpuMs: 2800 });

  t.deepEqual([withLessCpuTime, withLessWallTime], [1400, 1400]);
  t.end();
});

test("another thread's work does not count", { skip: process.platform !== 'linux' }, async (t) => {
  const computeFor100Ms =
    'const start = process.cpuUsage(); while (process.cpuUsage(start).user < 100_000) for (let i = 0; i < 1e5; i++);';
  const thread = new Worker(computeFor100Ms, { eval: true, execArgv: [] });
  const elapsedMs = startStopwatch();
  const usageAtStart = process.cpuUsage();

  await once(thread, 'exit');

  const ownMs = elapsedMs();
  const { user, system } = process.cpuUsage(usageAtStart);
  const processMs = (user + system) / 1000;
  t.ok(ownMs < processMs / 2, 'most of the work of the process was not ours');
});

test("the CPU time is read from Linux's stat file, even if the thread's name has a `)`", (t) => {
  // The thread is named "a) b". Its user time is 130 ticks, and its system time is 10 ticks.
  const stat = '8413 (a) b) R 8402 8402 5927 0 -1 4194304 102 0 0 0 130 10 7 7 20 0';
  const tickMs = 10;

  t.equal(parseStatCpuMs(stat), (130 + 10) * tickMs);
  t.end();
});
