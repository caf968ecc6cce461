// Students work on an instructor's own chapter in its handout, which lacks the solution. Whatever
// is solved there must earn the instructor's full points, and no text may offer what isn't there.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { buildHandout } from '../../../../apps/cli/init/handout-files.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { runRulesFile } from '../../../../apps/own-chapter/modules.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import { checkLiveness } from '../../../../lib/grader/judge/liveness.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { nameOfRun, playPlan } from '../../../../lib/grader/judge/play.ts';
import { isNightly } from '../../../tiers.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';
import { withShortGradings } from '../short-gradings.ts';
import { passAll, playRuns, unwrap, watchOnceIn } from './once.ts';
import { otherRulesAreOurs, regex } from '../../../phrases.ts';

function createHandout(name: string) {
  const topic = name.slice('21-'.length);
  const authorFolder = join(packageRoot, 'test/cases/own-chapter', name);
  const withSolution = loadOwnChapter(authorFolder);
  const project = createFolderWith(buildHandout(withSolution).files);
  const exercise = join(project, 'chapters', name, 'exercise.ts');
  const solution = readFileSync(join(authorFolder, `${topic}.ts`), 'utf8');
  return {
    authorFolder,
    project,
    exercise,
    blank: readFileSync(exercise, 'utf8'),
    withSolution,
    withoutSolution: loadOwnChapter(join(project, 'chapters', name)),

    /** Saves the solution as the exercise, with each pattern replaced. */
    answer(...edits) {
      let text = `import { todo } from 'raft-notebook/lib/exercise/todo.ts';\n${solution}`;
      for (const [pattern, replacement] of edits) {
        if (text.replace(pattern, replacement) === text) throw new Error(`${pattern} is missing`);
        text = text.replace(pattern, replacement);
      }
      writeFileSync(exercise, text);
      return { node: runRulesFile(exercise)[topic], source: { file: 'exercise.ts', text } };
    },
    run(...args: string[]) {
      const result = runCliIn(project, args);
      return { status: result.status, text: unwrap(result.stdout + result.stderr) };
    },
    async watch(args: string[], answer = playRuns) {
      const { status, output, jobs } = await watchOnceIn(project, args, answer);
      return { status, text: unwrap(output), jobs };
    },
  };
}

const witness = createHandout('21-witness');
const greeting = createHandout('22-greeting');

// Each pattern matches a rule's condition, such as `me.id !== 'W'`, or the action of the rule.
const mayStand = (code) => [/(?<=const startPreVote[^]*?)me\.id !== 'W'/, code];
const mayApply = (code) => [/(?<=const applyCommitted[^]*?)me\.id !== 'W'/, code];
const mustForget = (code) => [/(?<=const forgetCommands[^]*?)me\.id === 'W'/, code];
const unwrittenRest = [mustForget("todo('forget-commands')"), mayApply("todo('apply-committed')")];

const answers = [
  { name: 'the solution', isSolved: true, edits: [] },
  {
    name: 'a correct answer that is written differently',
    isSolved: true,
    edits: [
      mayStand("!['W'].includes(me.id)"),
      mustForget("me.id === 'W' && me.log.lastIndex > 0"),
    ],
  },
  {
    name: 'an answer that does nothing',
    edits: [mayStand('true'), mustForget('false'), mayApply('true')],
  },
  { name: 'a partial answer', edits: unwrittenRest },
  { name: 'a witness that stands for election', edits: [mayStand('true')] },
  { name: 'a cluster in which nobody stands', edits: [mayStand('false')] },
  { name: 'a witness that keeps commands', edits: [mustForget('false')] },
  { name: 'a cluster in which everybody forgets', edits: [mustForget('true')] },
  { name: 'a cluster in which nobody applies', edits: [mayApply('false')] },
  { name: 'a rule that throws', edits: [mustForget('me.missing.field')] },
];

/** Judges a node in the handout, and then as the instructor. Only nightly are all runs played. */
function assessOnBothSides({ withoutSolution, withSolution }, { node, source }) {
  const assess = async () =>
    [withoutSolution, withSolution].map((chapter) => assessNode(chapter, node, 1, { source }));
  return isNightly ? assess() : withShortGradings(assess);
}

test('the handout and the instructor play the same runs', (t) => {
  const [inHandout, atInstructor] = [witness.withoutSolution, witness.withSolution].map((chapter) =>
    planRuns(chapter, 1).map((plan) => `${plan.kind} ${nameOfRun(plan)}`),
  );

  t.deepEqual(inHandout, atInstructor);
  t.end();
});

for (const { name, isSolved = false, edits } of answers) {
  test(`the handout and the instructor agree on ${name}`, async (t) => {
    const assessments = await assessOnBothSides(witness, witness.answer(...edits));

    const [inHandout, atInstructor] = assessments.map((each) => each.unexplained());
    const passesAll = (results) => results.every(({ status }) => status === 'passed');
    t.deepEqual([passesAll(inHandout), passesAll(atInstructor)], [isSolved, isSolved]);

    // Only the tests of attacks may differ for an unsolved exercise.
    const listOtherTests = (results) =>
      results.filter(({ section }) => section !== 'attacks').map(({ id, status }) => [id, status]);
    t.deepEqual(listOtherTests(inHandout), listOtherTests(atInstructor));
  });
}

test("the handout replays a scenario with the same acts as the instructor's grader", (t) => {
  const [inHandout, atInstructor] = [witness.withoutSolution, witness.withSolution].map(
    (chapter) => {
      const plan = planRuns(chapter, 1).find(
        ({ script }) => script.name === 'commits-with-witness',
      );
      const options = { checks: [], maxThrows: 1 };
      return playPlan(plan, witness.withSolution.node, chapter.rubric, options).acts;
    },
  );

  t.ok(atInstructor.length > 0);
  t.deepEqual(inHandout, atInstructor);
  t.end();
});

test("the base chapter decides what progress to require, and not the instructor's solution", (t) => {
  const { node: idle } = witness.answer(mayStand('false'));
  const maxThrows = 1;

  const failure = checkLiveness(idle, { ...witness.withSolution, node: idle }, 1, maxThrows);

  t.equal(failure?.isTotal, true);
  t.end();
});

test('in a handout, a rule survives or loses its attack while the others are unwritten', (t) => {
  const attackFirstRule = (...edits) => {
    const { node, source } = witness.answer(...unwrittenRest, ...edits);
    return judgeAttacks(witness.withoutSolution, node, source.text)[0].status;
  };

  t.equal(attackFirstRule(), 'survived');
  t.equal(attackFirstRule(mayStand('true')), 'lost');
  t.equal(attackFirstRule(mayStand("todo('start-pre-vote')")), 'unwritten');
  t.end();
});

test("a handout's attack plays the node's own `step`, and not just the rules that it lists", (t) => {
  const { node: correct } = witness.answer();
  const { node: faulty } = witness.answer(mayStand('true'));

  const [outcome] = judgeAttacks(witness.withoutSolution, { ...correct, step: faulty.step });

  t.equal(outcome.status, 'lost');
  t.end();
});

test("hiding the rules and adding a field does not excuse a loss in the instructor's grading", (t) => {
  const { node } = witness.answer(mayStand('true'));
  const init = (...args) => ({ ...node.init(...args), extra: 0 });

  const outcomes = judgeAttacks(witness.withSolution, { init, step: node.step });

  t.equal(outcomes[0]?.status, 'lost');
  t.equal(outcomes.length, witness.withSolution.attacks.length);
  t.end();
});

test('`watch` in a fresh handout asks for the first rule, and calls its points an estimate', (t) => {
  writeFileSync(witness.exercise, witness.blank);

  const { status, text } = witness.run('watch', '21', '--once');

  t.equal(status, 1);
  t.match(text, /points \(estimate\) → Write start-pre-vote\./);
  t.match(text, /hint 21 start-pre-vote/);
  t.end();
});

test('`watch` names the rules that stood in during a lost attack, and none of ours', async (t) => {
  witness.answer(mayStand('true'), ...unwrittenRest);

  const inHandout = (await witness.watch(['21'])).text;
  const atInstructor = (await witness.watch([witness.authorFolder, witness.exercise])).text;

  t.match(
    inHandout,
    /todos in forget-commands and apply-committed, your node acts as in chapter 7/,
  );
  t.doesNotMatch(inHandout, regex`${otherRulesAreOurs}|The rule start-pre-vote loses`);
  t.match(atInstructor, otherRulesAreOurs);
  t.match(atInstructor, /The rule start-pre-vote loses/);
});

test('`watch` offers no planted bug or next chapter once the handout is solved', async (t) => {
  greeting.answer();

  const { status, text } = await greeting.watch(['22']);

  t.equal(status, 0);
  t.match(text, /Chapter 22 is solved\. In our runs, .* with tests that are not here\. $/);
  t.doesNotMatch(text, /estimate|--bug/);
});

test('only the instructor learns which rule is at fault, even with a new field and message', async (t) => {
  const answer = greeting.answer(['!me.greeters.includes(hello.from)', 'true']);

  const assessments = await assessOnBothSides(greeting, answer);

  const [inHandout, atInstructor] = assessments.map((each) => each.explained());
  for (const { diagnosis, results } of [inHandout, atInstructor]) {
    t.equal(diagnosis.shortest.violation.property, 'A greeter is listed once');
    t.equal(results.at(-1).status, 'failed');
  }
  t.equal(inHandout.diagnosis.cause, undefined);
  t.equal(atInstructor.diagnosis.cause.rule, 'note-greeter');
  t.equal(atInstructor.results.at(-2).status, 'passed', 'the attack on the correct rule');
});

test('`hint` and `run --exercise` work in a fresh handout', (t) => {
  writeFileSync(witness.exercise, witness.blank);

  t.match(witness.run('hint', '21', 'start-pre-vote').text, /hint 21 start-pre-vote 2/);

  const { status, text } = witness.run('run', '21', '--exercise', '--print');
  t.equal(status, 0);
  t.match(text, /with your node.* your node acts as in chapter 7/);
  t.doesNotMatch(text, /throws/);
  t.end();
});

test('`hint` lists no gaps once every rule of the handout is written', (t) => {
  witness.answer();

  t.match(witness.run('hint', '21').text, /no gaps are left/);
  t.end();
});

test("plain `watch` checks the handout's chapter, and `progress` gives the command for it", async (t) => {
  const { text, jobs } = await witness.watch([], passAll);

  t.match(text, /Chose `watch 21`: chapters.21-witness.exercise\.ts/);
  t.equal(jobs[0].chapter, '21-witness');
  t.match(witness.run('progress').text, /To check it: npx raft-notebook watch 21/);
});

test("`watch` refuses `--bug` and the author's folder, and says why", async (t) => {
  for (const [args, expected] of [
    [['21', '--bug'], /21-witness has no planted bug/],
    [[witness.authorFolder], /but no exercise\..*grade --solution --chapter/],
  ]) {
    const { status, text } = await witness.watch(args);
    t.equal(status, 2);
    t.match(text, expected);
  }
});
