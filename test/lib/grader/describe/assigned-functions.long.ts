// Chapter 3 asks the student to write the function `majority`, which the rule become-leader calls.
// The grader can only trace a failure to a whole rule, so its verdict must name both the rule and
// the function, and must not claim to know which of them is wrong.

import test from 'tape';
import { chooseLossToShow } from '../../../../lib/exercise/attack-progress.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import { layOutProblem } from '../../../../lib/grader/render/screen.ts';
import { reportAttacks } from '../../../../lib/grader/report/attack-results.ts';
import { stripStyles } from '../../../../lib/terminal/text.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { loadExercise } from '../../../bugs/edited.ts';
import { chapterNamed } from '../../../support.ts';
import { tapOf } from '../tape/tap-of.ts';
import { explainExercise } from '../witness.ts';

const voting = chapterNamed('03-voting');
const solution = solutionText(voting);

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

/** Joins wrapped lines, and removes the bars in their margin. */
const unwrap = (output: string) => output.replace(/[\s│]+/g, ' ');

/** Returns the screen with the exercise's first lost attack, which is what `watch` shows. */
async function drawLostAttack(text: string) {
  const node = await loadExercise(voting, text);
  const outcomes = judgeAttacks(voting, node, text);
  const attacks = reportAttacks(voting, outcomes, node, { file: 'ada.ts', text });

  const { problem } = chooseLossToShow(attacks);
  return unwrap(layOutProblem('✗', problem, { columns: 80, rows: 24 }).map(stripStyles).join('\n'));
}

/**
 * A pattern for both of these, with the exercise's own line numbers:
 * - a run: "become-leader (§5.2, …), line 121. It fires when it must not. It uses majority
 *   (line 34), which might be wrong"
 * - an attack: "become-leader (line 121) uses majority (line 34); the mistake might be in either one"
 */
function namesRuleAndMajority(exercise: string) {
  const { ruleLine, majorityLine } = findLines(exercise);
  const rule = `become-leader .{0,50}line ${ruleLine}\\b`;
  const majority = `uses majority .line ${majorityLine}.`;
  const doubt = '(; the mistake might be in either one|, which might be wrong)';
  return RegExp(`${rule}.{0,40} ${majority}${doubt}`);
}

test('a run and an attack name the lines of a wrong majority and its rule, and what it returns', async (t) => {
  const { text: ofRun } = await explainExercise(voting, halfIsEnough, 'even-split 0');
  const ofAttack = await drawLostAttack(halfIsEnough);

  for (const output of [unwrap(ofRun), ofAttack]) {
    t.match(output, namesRuleAndMajority(halfIsEnough));
    t.match(output, /majority\(me\) returns 2\b/);
  }
});

test('the summary of a suite names majority for a violation and a lost attack', async (t) => {
  const { ruleLine, majorityLine } = findLines(halfIsEnough);
  const node = await loadExercise(voting, halfIsEnough);
  const tests = {
    'Half of the votes'(_, { start }) {
      const run = start('A', 'B', 'C', 'D');
      run.timeout('A');
      run.settle('A', 'B');
    },
    Attack: (inner, { survives }) => survives(inner, 'a cluster that splits in half'),
  };

  const tap = await tapOf(node, tests, { file: 'ada.ts', text: halfIsEnough });

  // Both lines begin with "# Problem in become-leader (ada.ts:121) or majority (ada.ts:34): ".
  const prefix = `^# Problem in become-leader .ada.ts:${ruleLine}. or majority .ada.ts:${majorityLine}.: `;
  t.match(
    tap,
    RegExp(`${prefix}The node violates .* See the rule's condition ${condition}\\.$`, 'm'),
  );
  t.match(tap, RegExp(`${prefix}The node loses the attack`, 'm'));
});

test('if majority is right and its rule is wrong, an attack names both and shows the rule', async (t) => {
  const needsExtraVote = solution.replace('>= majority(me)', '> majority(me)');

  const output = await drawLostAttack(needsExtraVote);

  t.match(output, namesRuleAndMajority(needsExtraVote));
  // "ada.ts:121 in become-leader (all other rules are ours) 121 'has votes from a majority': (me)
  // => me.votesGranted.length > majority(me),"
  t.match(output, /in become-leader .*votesGranted.length > majority\(me\)/);
});

test('an attack does not blame majority if the rule does not call it, or if it is deleted', async (t) => {
  // The rule has a wrong formula of its own, by which half of the votes are enough.
  const majorityUnused = solution.replace('>= majority(me)', '>= (me.peers.length + 1) / 2');
  const majorityDeleted = majorityUnused.replace(/export const majority.*/, '');

  for (const exercise of [majorityUnused, majorityDeleted]) {
    const output = await drawLostAttack(exercise);

    // "ada.ts:121 in become-leader … me.votesGranted.length >= (me.peers.length + 1) / 2,"
    t.match(output, /in become-leader .*>= \(me.peers.length/);
    t.doesNotMatch(output, /uses majority|in majority/);
  }
});
