// The stepper in a real pseudo-terminal: keys move, resizing redraws, and the shell gets its terminal back.

import test from 'tape';
import { givenBack, inShell, skip, taken } from '../../pseudo-terminal.ts';

const stepper = `"${process.execPath}" --import tsx chapters/01-roles/run.ts`;

test('keys move, resizing redraws, and Ctrl-C restores the terminal', { skip }, async (t) => {
  const { terminal, sent, shows } = inShell(t, stepper);
  await shows(/Start of 7 steps/);
  t.ok(sent().startsWith(taken));
  terminal.write('\u001b[C');
  await shows(/Step 1 of 7/);
  terminal.write('g7\rw');
  await shows(/└ false: role is leader/);
  terminal.resize(60, 20);
  await shows(/[^─]─{60}[^─]/);
  terminal.write('\u0003');
  await shows(/icanon\r\n$/);
  t.equal(sent().split(givenBack)[1], 'code 0\r\nicanon\r\n');
});

test('a killed stepper restores the terminal, and NO_COLOR is respected', { skip }, async (t) => {
  // With `exec`, the process that is killed is the stepper itself.
  const { sent, shows } = inShell(t, `sh -c 'echo "pid $$"; NO_COLOR=1 exec ${stepper}'`);
  await shows(/Start of 7 steps/);
  t.notOk(/\p{Cc}\[[0-9;]*m/u.test(sent()));
  process.kill(Number(/pid (\d+)/.exec(sent())?.[1]), 'SIGTERM');
  await shows(/icanon\r\n$/);
  t.equal(sent().split(givenBack)[1], 'code 143\r\nicanon\r\n');
});

test('a challenge is won with arrows and by typing, even a q', { skip }, async (t) => {
  const { terminal, sent, shows } = inShell(t, `${stepper} --challenge first-leader`);
  await shows(/0 moves · par \d/);
  terminal.write('m\u001b[B\r');
  await shows(/B's election timer runs out/);
  terminal.write('mq');
  await shows(/Move: q_/);
  terminal.write('\u007fdel b a\rmdel b c\r');
  await shows(/You won! 3 moves/);
  terminal.write('q');
  await shows(/icanon\r\n$/);
  t.equal(sent().split(givenBack)[1], 'code 0\r\nicanon\r\n');
});

test('Ctrl-Z gives the shell its terminal until fg, also under npm', { skip }, async (t) => {
  // Like npm, the inner shell waits for the stepper.
  const job = `set -m; sh -c '${stepper}; true'; echo stopped; read wait; fg`;
  const { terminal, sent, shows, forget } = inShell(t, job);
  await shows(/Start of 7 steps/);
  terminal.write('\u001b[C');
  await shows(/Step 1 of 7/);
  terminal.write('\u001a');
  await shows(/stopped\r\n/);
  t.match(sent().split(givenBack)[1], /stopped/);
  forget();
  terminal.resize(60, 20);
  terminal.write('\r');
  await shows(/Step 1 of 7[^]*[^─]─{60}[^─]/);
  t.ok(sent().includes(taken));
  terminal.write('q');
  await shows(/icanon\r\n$/);
  t.equal(sent().split(givenBack)[1], 'code 0\r\nicanon\r\n');
});
