// Why each rule fired at a step, or did not.

import { beside, styled, wrap } from '../terminal/text.ts';
import type { RuleDescription, RuleOutcome, StepDescription } from '../trace/describe.ts';
import { describeStep, sayChange, sayReason } from '../trace/describe.ts';
import { blocks } from '../trace/words.ts';
import type { Moment, Scene } from './scene.ts';

function describe({ node, states }: Scene, moment: Moment): StepDescription | undefined {
  if (moment.kind !== 'step') return undefined;
  const { record } = moment;
  const before = states[record.step - 1]?.[record.node ?? ''];
  return describeStep(record, before, node);
}

const workOf = ({ changes, effects }: RuleDescription): string =>
  [...(changes.length > 0 ? [changes.map(sayChange).join(', ')] : []), ...effects].join('; ');

const namesOf = (rules: readonly RuleDescription[]) => rules.map(({ name }) => name).join(', ');

/** Why each rule fired or did not: its conditions with the values they read, and what it did. */
export function whyLines(scene: Scene, moment: Moment, width: number): string[] {
  const step = describe(scene, moment);
  if (moment.kind !== 'step' || !step) {
    return ['No rule was checked yet. Press → to see the first step.'];
  }
  const { rules, prevented } = step;
  if (rules.length === 0) {
    const says = moment.record.event
      ? 'No rule listens to this event, or the run was not recorded from rules.'
      : 'No node handled an event at this step, so no rule was checked.';
    return wrap(says, width);
  }
  const those = (outcome: RuleOutcome) => rules.filter((each) => each.outcome === outcome);
  const notChecked = namesOf(those('not checked'));
  return blocks(
    ...rules
      .filter(({ outcome }) => outcome === 'fired' || outcome === 'refused')
      .map((each) => reasonLines(each, width)),
    those('did not apply').flatMap((each) =>
      beside('  ', styled('quiet', `${each.name} did not apply: ${sayReason(each)}`), width),
    ),
    notChecked ? wrap(`An earlier rule ended the event before these: ${notChecked}.`, width) : [],
    prevented.length > 0
      ? wrap(`The node crashed before this: ${prevented.join('; ')}.`, width)
      : [],
  );
}

function reasonLines(described: RuleDescription, width: number): string[] {
  const { name, rule, outcome, conditions } = described;
  const verdict =
    outcome === 'fired' ? styled('good', `✓ ${name} fired`) : `– ${name} did not fire`;
  const work = workOf(described);
  return [
    ...wrap(rule ? `${verdict} ${styled('quiet', `(${rule.paper})`)}` : verdict, width),
    ...(rule ? beside('  ', rule.says, width) : []),
    ...conditions.flatMap(({ name: condition, held, values }) => {
      const mark = held ? styled('good', '✓') : styled('quiet', '✗');
      const says = values.length > 0 ? `${condition}: ${values.join(', ')}` : condition;
      return beside(`  ${mark} `, says, width);
    }),
    ...(work === '' ? [] : beside('  → ', work, width)),
  ];
}
