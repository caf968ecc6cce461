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
