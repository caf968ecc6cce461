// A challenge is a puzzle in which the reader plays the network, by moves such as `timeout C`.
// Without a terminal, it is played with `--challenge NAME --moves '…'`. The test chapter has the
// challenges `twice` and `again`. In both, A has timed out, nodes may vote twice, and the goals are
// that A leads and that another node leads, too. The solution takes three moves.

import test from 'tape';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
import { parseAndRunCommand, UsageError } from '../../../lib/terminal/flags.ts';
import { chapter, twice } from './players.ts';
import { goalNotReached, regex } from '../../phrases.ts';

/** Runs the stepper with `--print`. Returns its output, or the message of a usage error. */
async function print(args: readonly string[], shownChapter: Chapter = chapter): Promise<string> {
  let printed = '';
  const command = buildStepperCommand(shownChapter, (text) => void (printed += text));
  try {
    await parseAndRunCommand(command, ['--print', ...args]);
    return printed;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

const playMoves = (moves: string) => print(['--challenge', 'twice', '--moves', moves]);

test('--list names the challenges', async (t) => {
  const output = await print(['--list']);

  // Challenges, to play with `--challenge NAME`:
  // twice              Elect two leaders
  // again              Do it again
  t.match(output, /--challenge NAME`:\ntwice +Elect two leaders\nagain /);
});

test('--challenge prints the open goals, and then the possible moves', async (t) => {
  const output = await print(['--challenge']);

  // "Goal       [ ] A leads", and later a line for each move, such as "timeout C      Time out".
  t.match(output, /\[ \] A leads.*\ndeliver RequestVote A B .*\ntimeout C /s);
});

test('--moves ticks off the goals that are reached, and shows how to add a move', async (t) => {
  // The case, the order of the nodes, and a trailing comma don't matter.
  const output = await playMoves('talk b a,');

  // "Goal       [✓] A leads", and at the end, a command with "--moves 'talk A B, MOVE'".
  t.match(output, /\[✓\] A leads.*--moves 'talk A B, MOVE'/s);
});

test('winning moves print the win, the next challenge, and what the real rules do', async (t) => {
  const output = await playMoves(twice.solution.join(', '));

  // "You won! 3 moves · par 3 … --challenge again … With the real rules, your moves do not reach
  // the goal. Raft saves you at step 6:"
  t.match(output, regex`You won![^]*--challenge again[^]*${goalNotReached}[^]*saves\syou`);
});

test('a mistyped challenge or move gets a suggestion', async (t) => {
  const mistypedName = await print(['--challenge', 'twise']);
  const mistypedMove = await playMoves('timeout C, timout B');

  t.equal(mistypedName, "There is no challenge 'twise'. Did you mean twice?");
  t.equal(
    mistypedMove,
    "Move 2, 'timout B', is not possible at that point. Did you mean 'timeout B'?",
  );
});

test('a move that is misworded, forbidden, or too late is refused with its number', async (t) => {
  const misworded = await playMoves('timeout C, deliver RequestVote to C from A');
  const forbidden = await playMoves('crash A');
  const tooLate = await playMoves(`${twice.solution.join()}, timeout A`);

  // "Move 2, 'deliver RequestVote to C from A', is not possible at that point."
  t.match(misworded, /^Move 2, .* is not possible/);
  t.match(forbidden, /^Move 1, 'crash A', is not possible/);
  // "Move 4, 'timeout A', comes after the challenge is already won."
  t.match(tooLate, /^Move 4, .* after the challenge is already won/);
});

test('--challenge says so if the chapter has none', async (t) => {
  const output = await print(['--challenge'], { ...chapter, challenges: [] });

  t.equal(output, 'There are no challenges in Chapter 3: Voting.');
});
