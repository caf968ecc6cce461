// The workshop asks a worker about a program only once, and never reuses a worker that it has cancelled.

import test from 'tape';
import { GradingWorkerPool } from '../../../../../apps/website/browser/workshop/grading-worker-pool.ts';

function workshop() {
  const asked = [];
  let started = 0;
  const graders = new GradingWorkerPool(() => {
    const [worker, number] = [new EventTarget(), ++started];
    const postMessage = ({ id, asks: { program } }) => {
      asked.push(`${program} in ${number}`);
      const data = { id, answer: { program, wasTooSlow: program === 'slow' } };
      setImmediate(() => worker.dispatchEvent(new MessageEvent('message', { data })));
    };
    return Object.assign(worker, { postMessage, terminate() {} });
  });
  const judge = (program, { signal } = new AbortController()) => graders.judge({ program }, signal);
  return { asked, judge };
}

test('an unchanged program gets its earlier answer, unless the clock decided that', async (t) => {
  const { asked, judge } = workshop();
  for (const program of ['a', 'b', 'a', 'slow', 'slow'])
    t.equal((await judge(program)).program, program);
  t.deepEqual(asked, ['a in 1', 'b in 1', 'slow in 1', 'slow in 1']);
});

test('a second worker helps while the first is busy, and a cancelled one is replaced', async (t) => {
  const { asked, judge } = workshop();
  const edit = new AbortController();
  const both = Promise.allSettled([judge('a', edit), judge('b', edit)]);
  edit.abort();
  t.deepEqual(
    (await both).map(({ status }) => status),
    ['rejected', 'rejected'],
  );
  await judge('a');
  t.deepEqual(asked, ['a in 1', 'b in 2', 'a in 3']);
});
