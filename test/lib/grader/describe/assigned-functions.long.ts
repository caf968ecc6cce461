// Chapter 3 asks the student to write the function `majority`, which the rule become-leader calls.
// The grader can only trace a failure to a whole rule, so its verdict must name both the rule and
// the function, and must not claim to know which of them is wrong.

import test from 'tape';
import { runCliIn } from '../../../apps/cli/short-gradings.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';

const solution = solutionText(chapterNamed('03-voting'));

/** The condition of become-leader that tests `me.votesGranted.length >= majority(me)`. */
const condition = "'has votes from a majority'";

/** Here `majority` forgets to count the node itself, so it returns 2 in a cluster of 4. */
const halfIsEnough = solution.replace(
  /(const majority =).*/,
  '$1 (me: NodeState): number => Math.floor(me.peers.length / 2) + 1;',
);

/** Returns the line numbers of the condition and of `majority` in this exercise. */
function findLines(exercise: string) {
  const lineOf = (part: string) => exercise.split(part)[0].split('\n').length;
  return { ruleLine: lineOf(condition), majorityLine: lineOf('const majority') };
}

/** Saves the exercise as ada.ts, runs the command, and returns what it prints. */
const runOn = (exercise: string, command: string) =>
  runCliIn(createFolderWith({ 'ada.ts': exercise }), command.split(' ')).stdout;

/** Joins wrapped lines, and removes the bars in their margin. */
const unwrap = (output: string) => output.replace(/[\s│]+/g, ' ');

/**
 * A pattern for both of these, with the exercise's own line numbers:
 * - grade: "become-leader (§5.2, …), line 121. It fires when it must not. It uses majority
 *   (line 34), which might be wrong"
 * - watch: "become-leader (line 121) uses majority (line 34); the mistake might be in either one"
 */
function namesRuleAndMajority(exercise: string) {
  const { ruleLine, majorityLine } = findLines(exercise);
  const rule = `become-leader .{0,50}line ${ruleLine}\\b`;
  const majority = `uses majority .line ${majorityLine}.`;
  const doubt = '(; the mistake might be in either one|, which might be wrong)';
  return RegExp(`${rule}.{0,40} ${majority}${doubt}`);
}

test('grade and watch name the lines of a wrong majority and its rule, and what it returns', (t) => {
  for (const command of ['grade ada.ts --chapter 3 --skip-types', 'watch 3 ada.ts --once']) {
    const output = unwrap(runOn(halfIsEnough, command));

    t.match(output, namesRuleAndMajority(halfIsEnough));
    t.match(output, /majority\(me\) returns 2\b/);
  }
  t.end();
});

test('the summary of the test command names majority for a violation and a lost attack', (t) => {
  const { ruleLine, majorityLine } = findLines(halfIsEnough);

  const tap = runOn(halfIsEnough, 'test 3 ada.ts');

  // Both lines begin with "# Problem in become-leader (ada.ts:121) or majority (ada.ts:34): ".
  const prefix = `^# Problem in become-leader .ada.ts:${ruleLine}. or majority .ada.ts:${majorityLine}.: `;
  t.match(
    tap,
    RegExp(`${prefix}The node violates .* See the rule's condition ${condition}\\.$`, 'm'),
  );
  t.match(tap, RegExp(`${prefix}The node loses the attack`, 'm'));
  t.end();
});

test('if majority is right and its rule is wrong, watch names both and shows the rule', (t) => {
  const needsExtraVote = solution.replace('>= majority(me)', '> majority(me)');

  const output = unwrap(runOn(needsExtraVote, 'watch 3 ada.ts --once'));

  t.match(output, namesRuleAndMajority(needsExtraVote));
  // "ada.ts:121 in become-leader (all other rules are ours) 121 'has votes from a majority': (me)
  // => me.votesGranted.length > majority(me),"
  t.match(output, /in become-leader .*votesGranted.length > majority\(me\)/);
  t.end();
});

test('watch does not blame majority if the rule does not call it, or if it is deleted', (t) => {
  // The rule has a wrong formula of its own, by which half of the votes are enough.
  const majorityUnused = solution.replace('>= majority(me)', '>= (me.peers.length + 1) / 2');
  const majorityDeleted = majorityUnused.replace(/export const majority.*/, '');

  for (const exercise of [majorityUnused, majorityDeleted]) {
    const output = unwrap(runOn(exercise, 'watch 3 ada.ts --once'));

    // "ada.ts:121 in become-leader … me.votesGranted.length >= (me.peers.length + 1) / 2,"
    t.match(output, /in become-leader .*>= \(me.peers.length/);
    t.doesNotMatch(output, /uses majority|in majority/);
  }
  t.end();
});
