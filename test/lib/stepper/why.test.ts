// `w` shows the code that ran, and what its conditions found.

import test from 'tape';
import { withoutNoOp } from '../../../chapters/06-partitions/teaching/without-no-op.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { findRuleInModule } from '../../../lib/exercise/rule-source.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { hideExerciseSpoilers, buildUnsolvedView } from '../../../lib/stepper/exercise.ts';
import { findPackageRuleSource } from '../../../lib/stepper/sources.ts';
import { sceneNamed, screenAt } from './scenes.ts';
import { whyAt, whyThroughout } from './why.ts';
import { longTest } from '../../tiers.ts';

longTest('every rule of every chapter and variant is found, with each part on its line', (t) => {
  const nodes = chapters.flatMap(({ node, variants = {} }) => [node, ...Object.values(variants)]);
  const wrong = [...new Set(nodes.flatMap(({ rules }) => rules))].filter((rule) => {
    const source = findPackageRuleSource(rule);
    if (source?.name !== rule.name) return true;
    if (source.actions.length === 0 && !withoutNoOp.rules.includes(rule)) return true;
    const parts = [
      ...rule.conditions.map(({ name }) => source.conditions.get(name)),
      ...source.actions,
    ];
    return parts.some(
      (part) =>
        !part || !readPackageFile(part.file).split('\n')[part.line - 1].includes(part.lines[0]),
    );
  });
  t.same(
    wrong.map(({ name, says }) => `${name}: ${says}`),
    [],
  );
  t.end();
});

test('a refined rule shows the inherited code before its own, and the values beside a condition', (t) => {
  const text = whyAt(sceneNamed('03-voting', 'one-vote-a-term'), 3);
  t.match(
    text,
    /02-terms\/terms.ts:\d+ .* me.currentTerm = .*03-voting\/voting.ts:\d+ \d+ also\(me\)/,
  );
  t.match(text, /✓ \d+ 'has not voted .* request.from └ true: votedFor is none/);
  t.doesNotMatch(text, /otherwise\(/);
  t.end();
});

test('a rule that did not fire shows the condition that failed', (t) => {
  const loaded = sceneNamed('01-roles', 'first-to-time-out');
  t.match(
    whyAt(loaded, loaded.trace.steps.length),
    /– start-election did not fire .* ✗ \d+ 'is not the leader'.* └ false: role is leader/,
  );
  t.end();
});

test('where no rule was checked, w says so', (t) => {
  const loaded = sceneNamed('01-roles', 'two-leaders');
  t.match(whyAt(loaded, 0), /No rule has been checked yet\. Press →/);
  t.match(whyAt(loaded, 4), /No node handled an event at this step/);
  t.end();
});

longTest("a student's trace shows neither the solution nor the name of a guard", (t) => {
  const loaded = sceneNamed('07-prevote', 'outvoted');
  const hidden = whyThroughout(hideExerciseSpoilers(loaded, buildUnsolvedView(loaded.chapter)));
  const whole = whyThroughout(loaded);
  for (const secret of ['does not hear from a leader', 'request.nextTerm >'])
    t.same([whole.includes(secret), hidden.includes(secret)], [true, false], secret);
  t.end();
});

test("a student's trace has the purpose of a rule with a task, and not its sentence", (t) => {
  const loaded = sceneNamed('07-prevote', 'outvoted');
  const rule = loaded.node.rules.find(({ name }) => name === 'grant-pre-vote');
  const shown = whyThroughout(
    hideExerciseSpoilers(loaded, buildUnsolvedView(loaded.chapter)),
  ).replace(/\s+/g, ' ');
  const sentences = [loaded.chapter.tasks[rule.name].purpose, rule.says];
  t.same(
    sentences.map((each) => shown.includes(each)),
    [true, false],
  );
  t.end();
});

test('a rule is found in any layout, and a half-typed one is no error', (t) => {
  const find = (text: string) =>
    findRuleInModule('a', { file: 'a.ts', text, findImportedModule: () => undefined });
  const { conditions, actions } = find(
    `// rule({\r\nconst x = rule({ name: "a", when: { 'it\\'s }': () => "//)" },\r\n\tthen: () => {\r\n\t\tgo();\r\n\t} })`,
  );
  t.same([...conditions.keys()], ["it's }"]);
  t.same(actions, [{ file: 'a.ts', line: 3, lines: ['then: () => {', '\tgo();', '}'] }]);
  t.equal(find('const a = refine(a, {}); const b = rule({ name'), undefined);
  t.end();
});

test('at a star, w begins with the earlier step that its title is about', (t) => {
  const loaded = sceneNamed('02-terms', 'newer-term-wins');
  const last = loaded.trace.steps.length;
  const order = `^★ A steps down.* Step ${last - 3}: .*✓ adopt-newer-term fired.* Step ${last}: `;
  t.match(whyAt(loaded, last), new RegExp(order));
  t.end();
});

test('at a star, w names the steps that have changed a node since the star before', (t) => {
  const loaded = sceneNamed('03-voting', 'one-vote-a-term');
  t.match(whyAt(loaded, 12), /^★ B gives up .* follow-leader in step 9\b.* Step 12: /);
  t.doesNotMatch(whyAt(loaded, 11), /in step 9/);
  t.end();
});

test('where a run opens after some steps, w explains the last of them', (t) => {
  const text = screenAt(sceneNamed('02-terms', 'newer-term-wins'), 0, {
    stopPosition: undefined,
    panel: 'why',
  });
  t.match(text, /Start after step 9 .* Step 9: .* fired/);
  t.end();
});
