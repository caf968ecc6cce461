// The stepper in a real pseudo-terminal: keys move, resizing redraws, and the shell gets its terminal back.

import test from 'tape';
import { chapterNamed } from '../../support.ts';
import { restoreScreen, runInPseudoTerminal, skip, takeOverScreen } from '../../pseudo-terminal.ts';

const stepper = `"${process.execPath}" --import tsx chapters/01-roles/run.ts`;
const afterQuitting = /^Now write the rules [^]*watch.* 1\r\ncode 0\r\nicanon\r\n$/;

test('keys move, resizing redraws, and Ctrl-C restores the terminal', { skip }, async (t) => {
  const { terminal, sent, shows } = runInPseudoTerminal(t, stepper);
  await shows(/Start of 7 steps/);
  t.ok(sent().startsWith(takeOverScreen));
  terminal.write('\u001b[C');
  await shows(/Step 1 of 7/);
  terminal.write('g7\rw');
  await shows(/└ false: role is leader/);
  terminal.resize(60, 20);
  await shows(/[^─]─{60}[^─]/);
  terminal.write('\u0003');
  await shows(/icanon\r\n$/);
  t.match(sent().split(restoreScreen)[1], afterQuitting);
});

test('a killed stepper restores the terminal, and NO_COLOR is respected', { skip }, async (t) => {
  // With `exec`, the process that is killed is the stepper itself.
  const { sent, shows } = runInPseudoTerminal(
    t,
    `sh -c 'echo "pid $$"; NO_COLOR=1 exec ${stepper}'`,
  );
  await shows(/Start of 7 steps/);
  t.notOk(/\p{Cc}\[[0-9;]*m/u.test(sent()));
  process.kill(Number(/pid (\d+)/.exec(sent())?.[1]), 'SIGTERM');
  await shows(/icanon\r\n$/);
  t.equal(sent().split(restoreScreen)[1], 'code 143\r\nicanon\r\n');
});

test('a challenge is won with arrows and by typing, even a q', { skip }, async (t) => {
  const { terminal, sent, shows } = runInPseudoTerminal(t, `${stepper} --challenge first-leader`);
  await shows(/0 moves · par \d/);
  terminal.write('m\u001b[B\r');
  await shows(/B's election timer runs out/);
  terminal.write('mq');
  await shows(/Move: q_/);
  terminal.write('\u007fdel b a\rmdel b c\r');
  await shows(/You won! 3 moves/);
  terminal.write('q');
  await shows(/icanon\r\n$/);
  t.match(sent().split(restoreScreen)[1], afterQuitting);
});

test('Ctrl-Z gives the shell its terminal until fg, also under npm', { skip }, async (t) => {
  // Like npm, the inner shell waits for the stepper.
  const job = `set -m; sh -c '${stepper}; true'; echo stopped; read wait; fg`;
  const { terminal, sent, shows, forget } = runInPseudoTerminal(t, job);
  await shows(/Start of 7 steps/);
  terminal.write('\u001b[C');
  await shows(/Step 1 of 7/);
  terminal.write('\u001a');
  await shows(/stopped\r\n/);
  t.match(sent().split(restoreScreen)[1], /stopped/);
  forget();
  terminal.resize(60, 20);
  terminal.write('\r');
  await shows(/Step 1 of 7[^]*[^─]─{60}[^─]/);
  t.ok(sent().includes(takeOverScreen));
  terminal.write('q');
  await shows(/icanon\r\n$/);
  t.match(sent().split(restoreScreen)[1], afterQuitting);
});

test(
  's leads through the challenges to the next chapter, whose exercise stays on the screen',
  { skip },
  async (t) => {
    const { scenarios, challenges } = chapterNamed('01-roles');
    const { terminal, sent, shows, forget } = runInPseudoTerminal(
      t,
      `${stepper} --scenario ${scenarios.at(-1).name}`,
    );
    const press = (keys: string, expected: RegExp) => {
      forget();
      terminal.write(keys);
      return shows(expected);
    };
    await shows(/q quit/);
    await press('\u001b[Fn', /Next, with →: challenges/);
    await press('n', /challenge 1 of/);
    await press('S', /run (\d) of \1/);
    await press('s', /challenge 1 of/);
    await press('s'.repeat(challenges.length), /Chapter 2/);
    await press('q', /icanon\r\n$/);
    t.match(sent().split(restoreScreen)[1], /02-terms\/exercise\.ts[^]*watch.* 2\r\ncode 0/);
  },
);

test('pasted text presses no keys, but can name a move', { skip }, async (t) => {
  const { terminal, sent, shows } = runInPseudoTerminal(t, stepper);
  const paste = (text: string) => terminal.write(`\u001b[200~${text}\u001b[201~`);
  await shows(/q quit/);
  t.ok(sent().includes('\u001b[?2004h'), 'the terminal is asked to mark it');
  paste('quit\r');
  await shows(/Pasted text does nothing/);
  terminal.write('m');
  paste('crash b\r');
  await shows(/Move: crash b_/);
});
