// The time limits of a node that runs as a process, on a fake clock. Answers to `init` (starts) use
// up `secondsForStarts` first, and all other time counts toward `secondsInAll`. The grader repeats
// the 1st, 3rd, 5th, … request in a second process, to compare the answers. That takes time, too.

import test from 'tape';
import { timedProgram } from './timed-program.ts';
import { combinedTimeLimit, regex, slowStarts } from '../../../phrases.ts';

const limits = { secondsInAll: 10, secondsForStarts: 30 };

const idle = { init: (id) => ({ id }), step: (state) => ({ state, effects: [] }) };
const crash = () => {
  throw new Error('boom');
};

// The grader caches answers, so each request below has a new ID.
const start = (program, id) => program.init(id, []);
const step = (program, id) => program.step({ id }, { type: 'ElectionTimeout' });

/** Counts the requests, including repeated ones, that a program gets if each takes it 3 s. */
function countRequestsUntilTimeout(t, node, sendRequest) {
  let requests = 0;
  const countAndTakeThreeSeconds = () => {
    requests++;
    return 3;
  };
  const program = timedProgram(t, node, countAndTakeThreeSeconds, limits);

  for (let count = 0; count < 100 && !program.wasTooSlow; count++) {
    try {
      sendRequest(program, `N${count}`);
    } catch {
      // After a crash in `init`, the program would otherwise get no more requests.
      program.forgetFailedStart();
    }
  }
  return requests;
}

test('slow starts may use both time limits, but slow steps only their own', (t) => {
  t.equal(countRequestsUntilTimeout(t, idle, start), 14, '14 × 3 s exceeds 30 s + 10 s');
  t.equal(countRequestsUntilTimeout(t, idle, step), 4, '4 × 3 s exceeds 10 s');
  t.end();
});

test('the time before a crash counts toward the limit for steps, even in a start', (t) => {
  // 4 × 3 s exceeds 10 s.
  t.equal(countRequestsUntilTimeout(t, { ...idle, step: crash }, step), 4);
  t.equal(countRequestsUntilTimeout(t, { ...idle, init: crash }, start), 4);
  t.end();
});

/** Sends this many starts and then steps, at 3 s each. Returns the message of the timeout. */
function runUntilTimeout(t, { starts }) {
  const program = timedProgram(t, idle, () => 3, limits);
  try {
    for (let count = 0; count < 100; count++) {
      if (count < starts) start(program, `N${count}`);
      else step(program, `N${count}`);
    }
  } catch ({ message }) {
    return message;
  }
}

test("a timeout's message does not mention starts that kept to their own limit", (t) => {
  const message = runUntilTimeout(t, { starts: 2 });

  t.equal(message, "the program's answers took more than 10 s in total");
  t.end();
});

test("a timeout's message blames the starts if they exceeded their own limit", (t) => {
  const message = runUntilTimeout(t, { starts: 8 });

  // 8 starts and 4 repetitions take 36 s, and 2 steps take 6 s. The fake clock adds microseconds
  // for reading the answers, and the message rounds up, so it says 37 s and 7 s.
  t.match(
    message,
    regex`^the program is too slow: ${slowStarts} 12 times took 3[67] s, and its other answers took [67] s; ${combinedTimeLimit} 40 s$`,
  );
  t.end();
});

test('once starts have taken a tenth of their limit, their pace predicts how many fit', (t) => {
  const program = timedProgram(t, idle, () => 1, limits);

  // With its repetition, this start takes 2 s, which is less than a tenth of 30 s.
  start(program, 'A');

  t.notOk(program.lacksTimeFor(1000), 'it is too early to tell');

  start(program, 'B');
  start(program, 'C');

  // At 1 s each, about 40 starts fit into 30 s + 10 s.
  t.deepEqual([program.lacksTimeFor(39), program.lacksTimeFor(41)], [false, true]);
  t.end();
});

test('the prediction of how many starts fit allows for the extra time of a node whose state has $private', (t) => {
  const withPrivateField = { ...idle, init: (id) => ({ id, $private: 1 }) };
  const program = timedProgram(t, withPrivateField, () => 3, limits);

  start(program, 'A');

  // Such a node gets five times `secondsInAll`. At 3 s each, 26 starts fit into 30 s + 50 s.
  t.deepEqual([program.lacksTimeFor(26), program.lacksTimeFor(27)], [false, true]);
  t.end();
});
