// Challenges on the command line, where there is no terminal.

import test from 'tape';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
import { parseAndRunCommand, UsageError } from '../../../lib/terminal/flags.ts';
import { chapter, twice } from './players.ts';

/** What is printed, or the message about a mistake. */
async function answer(args: readonly string[], of: Chapter = chapter): Promise<string> {
  let printed = '';
  const command = buildStepperCommand(of, (text) => void (printed += text));
  return parseAndRunCommand(command, ['--print', ...args]).then(
    () => printed,
    (error: unknown) => (error instanceof UsageError ? error.message : Promise.reject(error)),
  );
}

const after = (moves: string) => answer(['--challenge', 'twice', '--moves', moves]);

test('the challenges are listed, and one prints its goals and the possible moves', async (t) => {
  t.match(await answer(['--list']), /--challenge NAME`:\ntwice +Elect two leaders\nagain /);
  t.match(
    await answer(['--challenge']),
    /\[ \] A leads.*\ndeliver RequestVote A B .*\ntimeout C /s,
  );
  t.match(await after('talk b a,'), /\[✓\] A leads.*--moves 'talk A B, MOVE'/s);
});

test('winning moves print the lesson, the next challenge, and what the real rules do', async (t) => {
  t.match(
    await after(twice.solution.join(', ')),
    /You won!.*--challenge again.*real rules, your moves do not reach the goal.*saves.you/s,
  );
});

test('a wrong name or an impossible move gets one line', async (t) => {
  t.equal(
    await answer(['--challenge', 'twise']),
    "There is no challenge 'twise'. Did you mean twice?",
  );
  t.equal(
    await after('timeout C, timout B'),
    "Move 2, 'timout B', is not possible at that point. Did you mean 'timeout B'?",
  );
  t.match(await after('timeout C, deliver RequestVote to C from A'), /^Move 2, .* is not possible/);
  t.match(await after('crash A'), /^Move 1, 'crash A', is not possible/);
  t.match(
    await after(`${twice.solution.join()}, timeout A`),
    /^Move 4, .* after the challenge is already won/,
  );
  t.equal(
    await answer(['--challenge'], { ...chapter, challenges: [] }),
    'There are no challenges in Chapter 3: Voting.',
  );
});
