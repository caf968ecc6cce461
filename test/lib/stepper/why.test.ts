// In the stepper (the terminal program that shows a run), the key `w` explains a step: it shows the
// source of each rule that was checked, and what its conditions found. A star (★) marks a turning
// point, which is a step with a title. `sceneNamed(chapter, scenario)` loads a recorded run.

import test from 'tape';
import { withoutNoOp } from '../../../chapters/06-partitions/teaching/without-no-op.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { findRuleInModule } from '../../../lib/exercise/rule-source.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { hideExerciseSpoilers, buildUnsolvedView } from '../../../lib/stepper/exercise.ts';
import { findPackageRuleSource } from '../../../lib/stepper/sources.ts';
import { sceneNamed, screenAt } from './scenes.ts';
import { whyAt, whyThroughout } from './why.ts';
import { longTest } from '../../tiers.ts';

/** Whether a piece of source, `{ file, line, lines }`, really begins on that line of that file. */
function isOnItsLine(piece) {
  if (!piece) return false;
  const line = readPackageFile(piece.file).split('\n')[piece.line - 1];
  return line.includes(piece.lines[0]);
}

/** Whether the source of a rule is found, with all its conditions and actions. */
function hasCorrectSource(rule) {
  const source = findPackageRuleSource(rule);
  if (source?.name !== rule.name) return false;

  // The variant `withoutNoOp` wraps the action of each rule, so it needn't have one to show.
  if (source.actions.length === 0 && !withoutNoOp.rules.includes(rule)) return false;

  const conditions = rule.conditions.map(({ name }) => source.conditions.get(name));
  return [...conditions, ...source.actions].every(isOnItsLine);
}

/** The run as a student sees it who has not solved its chapter's exercise yet. */
const hideSolution = (run) => hideExerciseSpoilers(run, buildUnsolvedView(run.chapter));

longTest('the source of every rule of every chapter is found, with correct line numbers', (t) => {
  const nodes = chapters.flatMap(({ node, variants = {} }) => [node, ...Object.values(variants)]);
  const allRules = [...new Set(nodes.flatMap(({ rules }) => rules))];

  const wrong = allRules
    .filter((rule) => !hasCorrectSource(rule))
    .map(({ name, says }) => `${name}: ${says}`);

  t.same(wrong, []);
  t.end();
});

test('a refined rule shows the code that it inherits before its own', (t) => {
  const run = sceneNamed('03-voting', 'one-vote-a-term');

  const text = whyAt(run, 3);

  // Chapter 3 refines chapter 2's rule adopt-newer-term: "chapters/02-terms/terms.ts:38 ✓ 38 'the
  // message has a newer term': … chapters/03-voting/voting.ts:43 43 also(me) {"
  t.match(
    text,
    /02-terms\/terms.ts:\d+ .* me.currentTerm = .*03-voting\/voting.ts:\d+ \d+ also\(me\)/,
  );
  t.end();
});

test('a rule that fired shows the values that a condition read, and no code for a refusal', (t) => {
  const run = sceneNamed('03-voting', 'one-vote-a-term');

  const text = whyAt(run, 3);

  // "✓ 91 'has not voted for another candidate this term': … === request.from └ true: votedFor is
  // none"
  t.match(text, /✓ \d+ 'has not voted .* request.from └ true: votedFor is none/);
  // The rule's `otherwise` refuses the vote, and did not run.
  t.doesNotMatch(text, /otherwise\(/);
  t.end();
});

test('a rule that did not fire shows the condition that failed', (t) => {
  const run = sceneNamed('01-roles', 'first-to-time-out');

  // In the last step, the leader's election timer runs out.
  const text = whyAt(run, run.trace.steps.length);

  // "– start-election did not fire (§5.2, …) … ✗ <line> 'is not the leader': (me) => me.role !==
  // 'leader' └ false: role is leader"
  t.match(
    text,
    /– start-election did not fire .* ✗ \d+ 'is not the leader'.* └ false: role is leader/,
  );
  t.end();
});

test('at the start of a run and at a partition, w says that no rule was checked', (t) => {
  const run = sceneNamed('01-roles', 'two-leaders');
  const partitionStep = 4;

  t.match(whyAt(run, 0), /No rule has been checked yet\. Press →/);
  t.match(whyAt(run, partitionStep), /No node handled an event at this step/);
  t.end();
});

longTest("an unsolved exercise hides the names and the code of its rules' conditions", (t) => {
  const run = sceneNamed('07-prevote', 'outvoted');
  // Both are from grant-pre-vote: the name of one condition, and the code of another.
  const spoilers = ['does not hear from a leader', 'request.nextTerm >'];

  const unsolvedText = whyThroughout(hideSolution(run));
  const fullText = whyThroughout(run);

  for (const spoiler of spoilers) {
    t.same(
      [fullText.includes(spoiler), unsolvedText.includes(spoiler)],
      [true, false],
      `only the full text has: ${spoiler}`,
    );
  }
  t.end();
});

test("an unsolved exercise shows a rule's purpose, but not the sentence that spells it out", (t) => {
  const run = sceneNamed('07-prevote', 'outvoted');
  const rule = run.node.rules.find(({ name }) => name === 'grant-pre-vote');
  const { purpose } = run.chapter.tasks[rule.name];

  const text = whyThroughout(hideSolution(run)).replace(/\s+/g, ' ');

  t.same(
    [text.includes(purpose), text.includes(rule.says)],
    [true, false],
    "the text has the task's purpose, but not the rule's description",
  );
  t.end();
});

/** Looks for the rule named `a` in the text of a file a.ts. */
const findRuleA = (text) =>
  findRuleInModule('a', { file: 'a.ts', text, findImportedModule: () => undefined });

test('a rule is found despite CRLF, tabs, and brackets in comments and strings', (t) => {
  const source = [
    '// rule({',
    `const x = rule({ name: "a", when: { 'it\\'s }': () => "//)" },`,
    '\tthen: () => {',
    '\t\tgo();',
    '\t} })',
  ].join('\r\n');

  const { conditions, actions } = findRuleA(source);

  t.same([...conditions.keys()], ["it's }"]);
  t.same(actions, [{ file: 'a.ts', line: 3, lines: ['then: () => {', '\tgo();', '}'] }]);
  t.end();
});

test('a rule that refines itself, next to a half-typed one, is not found and is no error', (t) => {
  const source = 'const a = refine(a, {}); const b = rule({ name';

  t.equal(findRuleA(source), undefined);
  t.end();
});

test('at a star, w begins with the earlier step that its title is about', (t) => {
  const run = sceneNamed('03-voting', 'late-vote');

  const text = whyAt(run, 9);

  // "★ B gives its vote in term 2 to C … Step 8: B receives RequestVote … Step 9: B receives …"
  t.match(text, /^★ B gives its vote.* Step 8: .*✓ grant-vote fired.* Step 9: /);
  t.end();
});

test('only at a star, w names the steps that have changed a node since the star before', (t) => {
  const run = sceneNamed('03-voting', 'old-leader');

  const atStar = whyAt(run, 14);
  const beforeStar = whyAt(run, 13);

  // "★ B is elected … On the way here (← goes back): start-election in step 12, … Step 14: …"
  t.match(atStar, /^★ B is elected .* start-election in step 12\b.* Step 14: /);
  t.doesNotMatch(beforeStar, /in step 12/);
  t.end();
});

test('where a run opens after some steps, w explains the last of them', (t) => {
  const run = sceneNamed('02-terms', 'newer-term-wins');

  // Without a position, the screen shows the place where the run opens.
  const screen = screenAt(run, 0, { stopPosition: undefined, panel: 'why' });

  // "Start after step 9 of 18 steps … Step 9: … ✓ adopt-newer-term fired"
  t.match(screen, /Start after step 9 .* Step 9: .* fired/);
  t.end();
});
