// Which limit a program's time counts toward.

import test from 'tape';
import { timedProgram } from './timed-program.ts';

const limits = { secondsInAll: 10, secondsForStarts: 30 };
const idle = { init: (id) => ({ id }), step: (state) => ({ state, effects: [] }) };
const crash = () => {
  throw new Error('boom');
};

/** How many requests of 3 s each a program gets before the clock stops it. */
function requestsUntilStopped(t, node, ask) {
  let requests = 0;
  const program = timedProgram(t, node, () => (requests++, 3), limits);
  for (let count = 0; count < 100 && !program.wasTooSlow; count++) {
    try {
      ask(program, `N${count}`);
    } catch {
      program.forgetFailedStart();
    }
  }
  return requests;
}

const start = (program, id) => program.init(id, []);
const step = (program, id) => program.step({ id }, { type: 'ElectionTimeout' });

test('slow starts use up their own allowance before the time for answers', (t) => {
  t.equal(requestsUntilStopped(t, idle, start), 14);
  t.equal(requestsUntilStopped(t, idle, step), 4, 'steps get none of it');
  t.end();
});

test('a program that sleeps and crashes pays for all of that time', (t) => {
  t.equal(requestsUntilStopped(t, { ...idle, step: crash }, step), 4);
  t.equal(requestsUntilStopped(t, { ...idle, init: crash }, start), 4);
  t.end();
});

test('the message blames the starts only if they went over their own allowance', (t) => {
  const messageAfter = (starts) => {
    const program = timedProgram(t, idle, () => 3, limits);
    try {
      for (let count = 0; count < 100; count++)
        (count < starts ? start : step)(program, `N${count}`);
    } catch ({ message }) {
      return message;
    }
  };
  t.equal(messageAfter(2), "the program's answers took more than 10 s in total");
  t.match(
    messageAfter(8),
    /^the program is too slow: starting it and answering `init` 12 times took 3[67] s, and its other answers took [67] s; the limit for both together is 40 s$/,
  );
  t.end();
});

test('the pace of starts says whether more of them fit, once there is a sample', (t) => {
  const program = timedProgram(t, idle, () => 1, limits);
  start(program, 'A');
  t.notOk(program.lacksTimeFor(1000), 'too early to tell');
  start(program, 'B');
  start(program, 'C');
  t.deepEqual([program.lacksTimeFor(39), program.lacksTimeFor(41)], [false, true]);
  t.end();
});

test('the pace of starts allows for the extra time of a node with $private', (t) => {
  const program = timedProgram(
    t,
    { ...idle, init: (id) => ({ id, $private: 1 }) },
    () => 3,
    limits,
  );
  start(program, 'A');
  t.deepEqual([program.lacksTimeFor(26), program.lacksTimeFor(27)], [false, true]);
  t.end();
});
