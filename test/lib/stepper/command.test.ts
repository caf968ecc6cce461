// The stepper shows a chapter's scenarios (its scripted runs) in a terminal. These tests check what
// it writes with `--print`. Mistakes on its command line are in test/apps/cli/commands.test.ts.

import test from 'tape';
import { findNearestName, parseAndRunCommand } from '../../../lib/terminal/flags.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
import { traceFile } from '../../../lib/chapter/files.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

const chapter = chapterNamed('03-voting');

/** Runs the stepper for chapter 3 with `--print` and these arguments, and returns its output. */
async function print(...args: string[]): Promise<string> {
  const texts: string[] = [];
  const command = buildStepperCommand(chapter, (text) => void texts.push(text));
  await parseAndRunCommand(command, ['--print', ...args]);
  return texts.join('');
}

longTest('--step prints only that step', async (t) => {
  const output = await print('--scenario', 'one-vote-a-term', '--step', '1');

  t.deepEqual(output.match(/^Step \d+/gm), ['Step 1']);
});

longTest("--trace with a scenario's stored recording prints the same as --scenario", async (t) => {
  const file = traceFile({ chapter: chapter.name, scenario: 'one-vote-a-term' });

  const fromTrace = await print('--trace', file);
  const fromScenario = await print('--scenario', 'one-vote-a-term');

  t.equal(fromTrace, fromScenario);
});

test('a printed chapter is plain text, with its name, its problem, and a list of its runs', async (t) => {
  const output = await print();
  const list = await print('--list');

  t.notOk(output.includes('\u001b'), 'no escape sequences');
  const headings = output.match(/^(Chapter 3|The problem):/gm);
  t.deepEqual(headings, ['Chapter 3:', 'The problem:'], 'the runs repeat neither heading');

  // Each run begins with a line such as "Run 1: A clean election (clean-election)".
  const [opening, ...runs] = output.split(/^Run \d+: /m).map((part) => part.replace(/\s+/g, ' '));
  for (const [index, { title, name }] of chapter.scenarios.entries()) {
    t.ok(opening.includes(`${index + 1}. ${title}`), title);
    t.ok(list.includes(title), '--list has it, too');
    t.ok(runs[index].startsWith(`${title} (${name})`), name);
  }
});

test('the name suggested for a typo begins with what was typed, or is most like it', (t) => {
  const names = ['late-vote', 'one-vote-a-term'];

  t.equal(findNearestName('one-vote', names), 'one-vote-a-term');
  t.equal(findNearestName('lete-vote', names), 'late-vote');
  t.end();
});
