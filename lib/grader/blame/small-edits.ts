// The small mistakes that one can make in one of our rules: leave out the rule, a condition, an assignment, or an effect.

import type { RuleNode } from '../../rules/node.ts';
import type { Protocol, Rule } from '../../rules/rule.ts';
import type { RuleExplanation } from '../../rules/step.ts';
import { StepActions } from '../../rules/step.ts';
import { kindOf } from './harm.ts';

/** Our node with one mistake. */
export interface Edit {
  readonly rule: string;
  readonly condition?: string;
  /** What our rule lacks then: `its condition 'is the leader'`. */
  readonly lacks: string;
  /** The field that completes `lacks`: `its change to` votedFor. Another node may lack it. */
  readonly field?: string;
  readonly node: RuleNode;
}

/** The edits of a rule that change what it does in this step, the smallest first. */
export function editsOf(reference: RuleNode, explanation: RuleExplanation): Edit[] {
  const {
    rule: { name, last },
    refused,
    conditions,
    changed,
    effects,
  } = explanation;
  const edit = (
    lacks: string,
    change: <P extends Protocol>(rule: Rule<P>) => Partial<Rule<P>>,
  ): Edit => ({
    rule: name,
    lacks,
    node: reference.edited(name, (rule) => ({ ...rule, ...change(rule) })),
  });
  const keeping = (field: string) =>
    edit('its change to', ({ then }) => ({
      then(me, event, act) {
        // Only the first assignment is lost, because a loop may wait for the others.
        let assignments = 0;
        const set = (target: object, key: string | symbol, value: unknown) =>
          (key === field && ++assignments === 1) || Reflect.set(target, key, value);
        then(new Proxy<typeof me>(me, { set }), event, act);
      },
    }));
  const dropping = (kind: string) =>
    edit(`its effect '${kind}'`, ({ then }) => ({
      then(me, event, act) {
        const own = new StepActions(me, event);
        then(me, event, own);
        if (act instanceof StepActions)
          act.effects.push(...own.effects.filter((each) => kindOf(each) !== kind));
      },
    }));
  const whole = { rule: name, lacks: 'everything', node: reference.without(name) };
  if (refused !== undefined) {
    const failed = conditions.filter(({ held }) => held !== true).map((each) => each.name);
    const unchecked = edit(`its condition '${refused}'`, (rule) => ({
      conditions: rule.conditions.filter((each) => !failed.includes(each.name)),
    }));
    const isIdle = effects.length + Object.keys(changed).length === 0;
    return [{ ...unchecked, condition: refused }, ...(isIdle ? [] : [whole])];
  }
  return [
    ...Object.keys(changed).map((field) => ({ ...keeping(field), field })),
    ...[...new Set(effects.map(kindOf))].map(dropping),
    ...(last ? [edit('its end to the step', () => ({ last: false }))] : []),
    // Then it refuses, if it has an action for that.
    edit('its action', () => ({ conditions: [{ name: 'never', holds: () => false }] })),
    whole,
  ];
}

/** Our node, but a rule leaves a given value in a field. That can explain only the step that the value comes from. */
export const withValue = (
  reference: RuleNode,
  { rule, fired }: RuleExplanation,
  field: string,
  value: unknown,
): Edit => ({
  rule: rule.name,
  lacks: `its value of ${field}`,
  node: reference.edited(rule.name, (old) => ({
    ...old,
    conditions: [],
    last: fired && old.last,
    then(me, event, act) {
      if (fired) old.then(me, event, act);
      Reflect.set(me, field, value);
    },
  })),
});
