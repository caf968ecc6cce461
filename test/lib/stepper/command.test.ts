// What a chapter prints where there is no terminal. Mistakes on its command line are in test/apps/cli/commands.test.ts.

import test from 'tape';
import { findNearestName, parseAndRunCommand } from '../../../lib/terminal/flags.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
import { traceFile } from '../../../lib/chapter/files.ts';
import { chapterNamed } from '../../support.ts';
import { longTest } from '../../tiers.ts';

const chapter = chapterNamed('03-voting');

async function printed(...args: string[]): Promise<string> {
  const texts: string[] = [];
  await parseAndRunCommand(
    buildStepperCommand(chapter, (text) => void texts.push(text)),
    ['--print', ...args],
  );
  return texts.join('');
}

longTest('a chapter prints its runs, a list of them, one step, or a recorded trace', async (t) => {
  const [whole, list] = [await printed(), await printed('--list')];
  for (const { title } of chapter.scenarios) {
    t.ok(whole.includes(title) && list.includes(title), title);
  }
  t.notOk(whole.includes('\u001b'), 'no escape sequences');
  const step = await printed('--scenario', 'one-vote-a-term', '--step', '1');
  t.deepEqual(step.match(/^Step \d+/gm), ['Step 1']);
  const file = traceFile({ chapter: chapter.name, scenario: 'one-vote-a-term' });
  t.equal(await printed('--trace', file), await printed('--scenario', 'one-vote-a-term'));
});

test('a printed chapter names itself and its problem once, and lists its runs before the first', async (t) => {
  const whole = await printed();
  const [opening, ...runs] = whole.split(/^Run \d+: /m).map((each) => each.replace(/\s+/g, ' '));
  t.deepEqual(whole.match(/^(Chapter 3|The problem):/gm), ['Chapter 3:', 'The problem:']);
  for (const [place, { title, name }] of chapter.scenarios.entries()) {
    t.ok(opening.includes(`${place + 1}. ${title}`), title);
    t.ok(runs[place].startsWith(`${title} (${name})`), name);
  }
});

test('the nearest name begins with what was typed, or is most like it', (t) => {
  t.equal(findNearestName('one-vote', ['late-vote', 'one-vote-a-term']), 'one-vote-a-term');
  t.equal(findNearestName('lete-vote', ['late-vote', 'one-vote-a-term']), 'late-vote');
  t.end();
});
