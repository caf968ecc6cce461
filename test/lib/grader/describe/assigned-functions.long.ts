// A verdict names the function that an exercise asks for beside the rule that uses it, and doesn't claim to know which is wrong.

import test from 'tape';
import { runCliIn } from '../../../apps/cli/short-gradings.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';

const voting = solutionText(chapterNamed('03-voting'));
const withMajority = (body: string) =>
  voting.replace(/(const majority =).*/, `$1 (me: NodeState): number => ${body};`);
const halfIsEnough = withMajority('Math.floor(me.peers.length / 2) + 1');

const lineWith = (part: string, text: string) => text.split(part)[0].split('\n').length;
const condition = "'has votes from a majority'";

const outputOf = (text: string, command: string) =>
  runCliIn(createFolderWith({ 'ada.ts': text }), command.split(' ')).stdout;
const unwrapped = (text: string, command: string) =>
  outputOf(text, command).replace(/[\s│]+/g, ' ');

const namesBoth = (text: string) =>
  RegExp(
    `become-leader .{0,50}line ${lineWith(condition, text)}\\b.{0,40} uses majority .line ${lineWith('const majority', text)}.(; the mistake might be in either one|, which might be wrong)`,
  );

test('grade and watch name the lines of majority and of its rule, and what it returns', (t) => {
  for (const command of ['grade ada.ts --chapter 3 --skip-types', 'watch 3 ada.ts --once']) {
    const said = unwrapped(halfIsEnough, command);
    t.match(said, namesBoth(halfIsEnough));
    t.match(said, /majority\(me\) returns 2\b/);
  }
  t.end();
});

test('the last lines of a suite name majority, for a failing test and for a lost attack', (t) => {
  const tap = outputOf(halfIsEnough, 'test 3 ada.ts');
  const [rule, majority] = [condition, 'const majority'].map((each) =>
    lineWith(each, halfIsEnough),
  );
  const place = `^# Problem in become-leader .ada.ts:${rule}. or majority .ada.ts:${majority}.: `;
  t.match(
    tap,
    RegExp(`${place}The node violates .* See the rule's condition ${condition}\\.$`, 'm'),
  );
  t.match(tap, RegExp(`${place}The node loses the attack`, 'm'));
  t.end();
});

test('a rule that the student has broken is shown beside a correct majority', (t) => {
  const text = voting.replace('>= majority(me)', '> majority(me)');
  const said = unwrapped(text, 'watch 3 ada.ts --once');
  t.match(said, namesBoth(text));
  t.match(said, /in become-leader .*votesGranted.length > majority\(me\)/);
  t.end();
});

test('a majority that is deleted, or that the rule does not call, is no suspect', (t) => {
  const inlined = voting.replace('>= majority(me)', '>= (me.peers.length + 1) / 2');
  for (const text of [inlined, inlined.replace(/export const majority.*/, '')]) {
    const said = unwrapped(text, 'watch 3 ada.ts --once');
    t.match(said, /in become-leader .*>= \(me.peers.length/);
    t.doesNotMatch(said, /uses majority|in majority/);
  }
  t.end();
});
