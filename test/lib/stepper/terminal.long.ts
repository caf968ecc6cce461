// The stepper is the full-screen program that shows a chapter's runs and challenges step by step.
// These tests use it in a real pseudo-terminal. `await shows(pattern)` is an assertion, too: it
// waits for that output, and throws if it never comes.

import test from 'tape';
import { chapterNamed } from '../../support.ts';
import { restoreScreen, runInPseudoTerminal, skip, takeOverScreen } from '../../pseudo-terminal.ts';

const stepper = `"${process.execPath}" chapters/01-roles/run.ts`;
const stepperUnderTsx = `"${process.execPath}" --import tsx chapters/01-roles/run.ts`;

const rightArrow = '\u001b[C';
const downArrow = '\u001b[B';
const endKey = '\u001b[F';
const enter = '\r';
const backspace = '\u007f';
const ctrlC = '\u0003';
const ctrlZ = '\u001a';

/**
 * After the command, the shell prints its exit code, and then `icanon` if the terminal reads whole
 * lines again, or `-icanon` if it was left in raw mode.
 */
const commandHasEnded = /icanon\r\n$/;

/**
 * "Now write the rules yourself, in chapters/01-roles/exercise.ts. This command checks your code
 * each time you save: npm run watch -- 1", and then the shell's lines "code 0" and "icanon".
 */
const afterQuitting = /^Now write the rules [^]*watch.* 1\r\ncode 0\r\nicanon\r\n$/;

/** What was printed on the normal screen after the stepper first left its own. */
const textAfterRestore = (output) => output.split(restoreScreen)[1];

test('keys move, resizing redraws, and Ctrl-C restores the terminal', { skip }, async (t) => {
  const { terminal, sent, shows } = runInPseudoTerminal(t, stepperUnderTsx);
  await shows(/Start of 7 steps/);
  t.ok(sent().startsWith(takeOverScreen), 'the stepper switches to a screen of its own');

  terminal.write(rightArrow);
  await shows(/Step 1 of 7/);

  // `g7` goes to step 7, and `w` shows why a rule did not fire there.
  terminal.write(`g7${enter}w`);
  await shows(/└ false: role is leader/);

  // After the resize, a horizontal line is exactly 60 columns wide.
  terminal.resize(60, 20);
  await shows(/[^─]─{60}[^─]/);

  terminal.write(ctrlC);
  await shows(commandHasEnded);
  t.match(textAfterRestore(sent()), afterQuitting);
});

test('a killed stepper restores the terminal, and NO_COLOR is respected', { skip }, async (t) => {
  // With `exec`, the stepper takes over the process whose ID the shell has printed.
  const command = `sh -c 'echo "pid $$"; NO_COLOR=1 exec ${stepper}'`;
  const { sent, shows } = runInPseudoTerminal(t, command);
  await shows(/Start of 7 steps/);

  // A color or style is an escape sequence such as ESC [1m.
  const styleSequence = /\p{Cc}\[[0-9;]*m/u;
  t.notOk(styleSequence.test(sent()), 'the output has no colors');

  const pid = Number(/pid (\d+)/.exec(sent())?.[1]);
  process.kill(pid, 'SIGTERM');
  await shows(commandHasEnded);

  // The exit code is 128 plus the number of the signal, which is 15.
  t.equal(textAfterRestore(sent()), 'code 143\r\nicanon\r\n');
});

test('moves in a challenge can be picked or typed, where q is a letter', { skip }, async (t) => {
  const { terminal, sent, shows } = runInPseudoTerminal(t, `${stepper} --challenge first-leader`);
  // The par is the number of moves to aim for.
  await shows(/0 moves · par \d/);

  // `m` opens the menu of moves.
  terminal.write(`m${downArrow}${enter}`);
  await shows(/B's election timer runs out/);

  // In that menu, `q` doesn't quit. The underscore is the cursor.
  terminal.write('mq');
  await shows(/Move: q_/);

  // Erase the q, and deliver B's heartbeats to A and to C.
  terminal.write(`${backspace}del b a${enter}mdel b c${enter}`);
  await shows(/You won! 3 moves/);

  terminal.write('q');
  await shows(commandHasEnded);
  t.match(textAfterRestore(sent()), afterQuitting);
});

test('Ctrl-Z gives the shell its terminal until fg, also under npm', { skip }, async (t) => {
  // Like npm, the inner shell waits for the stepper. Once that job is suspended, the outer shell
  // prints "stopped", waits for Enter, and resumes the job.
  const job = `set -m; sh -c '${stepper}; true'; echo stopped; read wait; fg`;
  const { terminal, sent, shows, forget } = runInPseudoTerminal(t, job);
  await shows(/Start of 7 steps/);
  terminal.write(rightArrow);
  await shows(/Step 1 of 7/);

  terminal.write(ctrlZ);
  await shows(/stopped\r\n/);
  t.match(textAfterRestore(sent()), /stopped/, 'the shell prints on the normal screen');

  // The stepper resumes at the same step, with a horizontal line that has the new width.
  forget();
  terminal.resize(60, 20);
  terminal.write(enter);
  await shows(/Step 1 of 7[^]*[^─]─{60}[^─]/);
  t.ok(sent().includes(takeOverScreen), 'the stepper switches to its own screen again');

  terminal.write('q');
  await shows(commandHasEnded);
  t.match(textAfterRestore(sent()), afterQuitting);
});

test(
  "s leads through the challenges to chapter 2, and quitting then names that chapter's exercise",
  { skip },
  async (t) => {
    const { scenarios, challenges } = chapterNamed('01-roles');
    const lastScenario = scenarios.at(-1).name;
    const { terminal, sent, shows, forget } = runInPseudoTerminal(
      t,
      `${stepper} --scenario ${lastScenario}`,
    );
    function pressAndWaitFor(keys, expected) {
      forget();
      terminal.write(keys);
      return shows(expected);
    }
    await shows(/q quit/);

    // `n` goes forward, like →. After the end of the last run come the challenges.
    await pressAndWaitFor(`${endKey}n`, /Next, with →: challenges/);
    await pressAndWaitFor('n', /challenge 1 of/);

    // `S` goes back to the last run ("run 2 of 2", if there are two), and `s` goes on again.
    await pressAndWaitFor('S', /run (\d) of \1/);
    await pressAndWaitFor('s', /challenge 1 of/);

    await pressAndWaitFor('s'.repeat(challenges.length), /Chapter 2/);
    await pressAndWaitFor('q', commandHasEnded);

    // "… in chapters/02-terms/exercise.ts. This command checks …: npm run watch -- 2", "code 0"
    t.match(textAfterRestore(sent()), /02-terms\/exercise\.ts[^]*watch.* 2\r\ncode 0/);
  },
);

test('pasted text presses no keys, but can name a move', { skip }, async (t) => {
  // In the mode "bracketed paste", a terminal puts pasted text between two escape sequences.
  const enableBracketedPaste = '\u001b[?2004h';
  const { terminal, sent, shows } = runInPseudoTerminal(t, stepper);
  const paste = (text) => terminal.write(`\u001b[200~${text}\u001b[201~`);
  await shows(/q quit/);
  t.ok(sent().includes(enableBracketedPaste), 'the terminal is asked to mark pasted text');

  // If this were typed, its q would quit.
  paste(`quit${enter}`);
  await shows(/Pasted text does nothing/);

  // The menu of moves takes the text, but the pasted Enter doesn't make the move.
  terminal.write('m');
  paste(`crash b${enter}`);
  await shows(/Move: crash b_/);
});
