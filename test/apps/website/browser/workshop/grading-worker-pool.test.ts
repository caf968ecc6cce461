// The workshop (the editor in the browser) grades programs in a pool of web workers. The pool asks
// about a program only once, and never reuses a worker whose work it has canceled.

import test from 'tape';
import { GradingWorkerPool } from '../../../../../apps/website/browser/workshop/grading-worker-pool.ts';

/**
 * A pool of fake workers, which are numbered from 1 as they start. Each answers with the program's
 * name, and claims a timeout for the program 'slow'. `requests` logs "a in 1" when worker 1 is
 * asked about program a.
 */
function createFakePool() {
  const requests = [];
  let workerCount = 0;

  function startFakeWorker() {
    workerCount += 1;
    const workerNumber = workerCount;
    const worker = new EventTarget();
    const postMessage = ({ id, asks: { program } }) => {
      requests.push(`${program} in ${workerNumber}`);
      const data = { id, answer: { program, wasTooSlow: program === 'slow' } };
      setImmediate(() => worker.dispatchEvent(new MessageEvent('message', { data })));
    };
    return Object.assign(worker, { postMessage, terminate() {} });
  }

  const pool = new GradingWorkerPool(startFakeWorker);
  const judge = (program, signal = new AbortController().signal) => pool.judge({ program }, signal);
  return { requests, judge };
}

test('an unchanged program gets its earlier answer, unless that was a timeout', async (t) => {
  const { requests, judge } = createFakePool();

  for (const program of ['a', 'b', 'a', 'slow', 'slow']) {
    const answer = await judge(program);
    t.equal(answer.program, program);
  }

  t.deepEqual(requests, ['a in 1', 'b in 1', 'slow in 1', 'slow in 1']);
});

test('a second worker helps while the first is busy, and a canceled one is replaced', async (t) => {
  const { requests, judge } = createFakePool();
  const controller = new AbortController();

  const both = Promise.allSettled([judge('a', controller.signal), judge('b', controller.signal)]);
  controller.abort();
  const statuses = (await both).map(({ status }) => status);
  await judge('a');

  t.deepEqual(statuses, ['rejected', 'rejected']);
  t.deepEqual(requests, ['a in 1', 'b in 2', 'a in 3']);
});
