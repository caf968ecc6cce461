// A lost attack is explained by the student's code for the attacked rule, and by its values.

import test from 'tape';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { describeLostAttack } from '../../../../lib/grader/describe/attack.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import { renderProblem } from '../../../../lib/grader/render/render.ts';
import { nodeFromRules } from '../../../../lib/rules/node.ts';
import { chapterNamed } from '../../../support.ts';

const chapter = chapterNamed('01-roles');

/** Explains the first attack that chapter 1's node loses with this change to send-heartbeats. */
function explainLoss(change: object, editText = (text: string) => text) {
  const rules = chapter.node.rules.map((rule) =>
    rule.name === 'send-heartbeats' ? { ...rule, ...change } : rule,
  );
  const node = nodeFromRules({ init: chapter.node.init, rules });
  const text = editText(readPackageFile('chapters/01-roles/roles.ts'));

  const lost = judgeAttacks(chapter, node).find(({ loss }) => loss);
  const explanation = describeLostAttack(chapter, lost, node, { file: 'exercise.ts', text });
  const { facts, code } = renderProblem(explanation);
  return { facts: facts.join('\n'), code: code.flatMap(({ lines }) => lines).join('\n') };
}

test('a rule with a wrong `on` is shown with that line, and not with values for another event', (t) => {
  const { facts, code } = explainLoss({ on: 'ElectionTimeout' }, (text) =>
    text.replace("on: 'HeartbeatTimeout'", "on: 'ElectionTimeout'"),
  );

  t.equal(facts, "Check the rule's `on`: it is ElectionTimeout, but ours is HeartbeatTimeout.");
  t.match(code, /on: 'ElectionTimeout'/);
  t.end();
});

test('a rule with the right `on` is shown with its values', (t) => {
  const { facts } = explainLoss({ conditions: [{ name: 'never', holds: () => false }] });

  t.match(facts, /A handles HeartbeatTimeout/);
  t.doesNotMatch(facts, /Check the rule's `on`/);
  t.end();
});
