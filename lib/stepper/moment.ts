// All there is to read at a moment of a run, as groups of lines, for the page with every field and for a printed step.

import { tell } from '../story/narrator/narrator.ts';
import { sameContent } from '../node/canonical.ts';
import {
  blocks,
  contentOf,
  list,
  sayAct,
  sayFields,
  sayId,
  sayMessage,
  sayValue,
} from '../trace/words.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { RuleDescription, StepDescription } from '../trace/describe.ts';
import { describeStep, sayChange, sayReason } from '../trace/describe.ts';
import type { InFlight, TraceHeader, TurningPoint } from '../trace/trace.ts';
import { cutsAfter, statesOf } from '../trace/trace.ts';
import type { Moment, Scene } from './scene.ts';
import { beside, hardSpace, padded, styled, wrap } from '../terminal/text.ts';

/** The chapter as a heading: `Chapter 3: Voting`. What is no chapter of the book has the number 0. */
export function chapterHeading({ name, title }: Chapter): string {
  const number = Number.parseInt(name, 10);
  return number === 0 ? title : `Chapter ${number}: ${title}`;
}

/** True for the run of a submission without rules, such as a capstone. Its trace names a chapter only to borrow its stepper. */
export const isWithoutRules = ({ exercise, recorded }: Scene): boolean =>
  exercise !== undefined && !exercise.own && recorded.steps.every(({ fired }) => !fired);

export const sceneHeading = (scene: Scene): string =>
  isWithoutRules(scene) ? 'Your node' : chapterHeading(scene.chapter);

export const labelWidth = 11;

/** Lines with a label before the first of them; without lines there is no label either. */
export const labeled = (label: string, lines: readonly string[]): string[] =>
  lines.map((each, index) => styled('quiet', padded(index === 0 ? label : '', labelWidth)) + each);

/** A text with a label; nothing when there is no text. */
export const block = (label: string, text: string | undefined, width: number): string[] =>
  text ? labeled(label, wrap(text, width - labelWidth)) : [];

export const pointLines = ({ title, says }: TurningPoint, width: number): string[] => [
  ...beside('★ ', styled('accent', title), width),
  ...beside('  ', says, width),
];

/** What happens at a moment, and what comes of it. */
export function headline({ trace, known }: Scene, moment: Moment): string {
  const now = known[moment.step];
  if (moment.kind === 'start' || !now) return trace.header.about;
  if (moment.kind === 'question')
    return styled('accent', `What do you think? → shows the answer, step ${moment.step + 1}.`);
  const { what, outcome } = tell(now);
  return `${styled('strong', what)} ${outcome}`.trim();
}

/** The author's words: questions, answers, notes, and at the last step the outcome. */
function story({ trace }: Scene, moment: Moment, width: number): string[] {
  switch (moment.kind) {
    case 'start':
      return block('Before', moment.step > 0 ? sayBefore(moment.step) : undefined, width);
    case 'question':
      return block('Question', styled('accent', moment.question.asks), width);
    case 'step': {
      const { question, note, step } = moment.record;
      return [
        ...block('Question', question?.asks, width),
        ...block('Answer', question?.answer, width),
        ...block('Note', note, width),
        ...(step === trace.steps.length ? outcomeLines(trace.header.outcome, width) : []),
      ];
    }
  }
}

export function outcomeLines(
  { says, violates }: Omit<TraceHeader['outcome'], 'nodes'>,
  width: number,
): string[] {
  const broken = violates && styled('bad', `${violates} does not hold in this run.`);
  return [...block('Outcome', says, width), ...block('Violates', broken, width)];
}

/** Which rules ran, if not the chapter's own. */
export function otherRules({ chapter, trace }: Scene, width: number): string[] {
  const { variant, without } = trace.header;
  return [
    ...block('Rules', variant && sayVariant(chapter, variant), width),
    ...block('Rules', without && sayWithout(without), width),
  ];
}

/** The sentences of the rules that a variant has rewritten, or else the rules that it lacks. */
function sayVariant({ node, variants }: Chapter, variant: string): string {
  const { rules } = variants?.[variant] ?? node;
  const rewritten = rules.filter(({ says }) => !node.rules.some((own) => own.says === says));
  if (rewritten.length > 0)
    return `Our variant for this run: ${rewritten.map(({ says }) => says).join(' ')}`;
  const missing = node.rules.filter(({ name }) => !rules.some((kept) => kept.name === name));
  return missing.length > 0
    ? sayWithout({ rule: namesOf(missing) })
    : `Our variant for this run: ${variant}.`;
}

const sayBefore = (steps: number) =>
  `${steps === 1 ? 'One step has' : `${steps} steps have`} led up to this. ← goes back through them.`;

/** Which rules ran when the run shows what happens without one of them. */
function sayWithout({ rule, condition, asBefore }: NonNullable<TraceHeader['without']>): string {
  if (asBefore) return `All, but with ${rule} as the chapter before had it.`;
  return `All, without ${rule}${condition === undefined ? '' : `'s condition "${condition}"`}.`;
}

export function describe({ node, states }: Scene, moment: Moment): StepDescription | undefined {
  if (moment.kind !== 'step') return undefined;
  const { record } = moment;
  const before = states[record.step - 1]?.[record.node ?? ''];
  return describeStep(record, before, node);
}

/** What the node did at a step, each part with the rule that made it do so. */
function actions(scene: Scene, moment: Moment, width: number): string[] {
  const step = describe(scene, moment);
  const printed = block('Printed', printsAt(scene, moment).join('\n'), width);
  if (!step || moment.kind !== 'step') return printed;
  const { event, message: id } = moment.record;
  const content = event && id !== undefined && sayFields(contentOf(event));
  return [
    ...block('Message', content ? `${sayId(id)}: ${content}` : undefined, width),
    ...labeled('Rules', ruleLines(step.rules, width - labelWidth)),
    ...block('Changes', step.other.changes.map(sayChange).join(', '), width),
    ...block('Effects', step.other.effects.join('; '), width),
    ...block('Prevented', step.prevented.join('; '), width),
    ...printed,
  ];
}

/** Every key draws the step again, and a step that loops takes long to be stopped. */
const prints = new WeakMap<Moment, readonly string[]>();

/** What a student's node prints in a step. A trace doesn't have that, so the node takes the step again. */
export function printsAt(scene: Scene, moment: Moment): readonly string[] {
  const { exercise, recorded } = scene;
  const { printsIn } = (exercise ? exercise.own : scene.node) ?? {};
  const { printsInInit } = scene.node;
  if (printsInInit && !exercise && moment.step === 0)
    return recorded.header.nodes.flatMap((id, at, all) => printsInInit(id, all.toSpliced(at, 1)));
  if (!printsIn || moment.kind !== 'step') return [];
  const { node = '', event } = recorded.steps[moment.step - 1] ?? {};
  const before = statesOf(recorded)[moment.step - 1]?.[node];
  const lines = prints.get(moment) ?? (before && event ? printsIn(before, event) : []);
  prints.set(moment, lines);
  return lines;
}

/** The rules that fired or could have, with their sentences, and the other rules about this event. */
function ruleLines(rules: readonly RuleDescription[], width: number): string[] {
  const idle = rules.filter(
    ({ outcome, rule }) => outcome === 'did not apply' && !rule?.on.startsWith('any '),
  );
  return [
    ...rules.flatMap((each) => {
      const { name, rule, outcome } = each;
      if (outcome === 'refused') {
        const instead = workOf(each) && `. Instead, it ${workOf(each)}`;
        return beside('– ', `${name} did not fire: ${sayReason(each)}${instead}`, width);
      }
      if (outcome !== 'fired') return [];
      const says = [rule?.says ?? '', workOf(each)];
      const [first = '', ...more] = says.filter((text) => text !== '');
      return [
        ...beside(styled('good', '✓ '), `${styled('good', name)}${first && `: ${first}`}`, width),
        ...more.flatMap((text) => beside('  → ', text, width)),
      ];
    }),
    ...(idle.length > 0
      ? beside('  ', styled('quiet', `${namesOf(idle)} did not apply`), width)
      : []),
  ];
}

export const workOf = ({ changes, effects }: RuleDescription): string =>
  [...(changes.length > 0 ? [changes.map(sayChange).join(', ')] : []), ...effects].join('; ');

export const namesOf = (rules: readonly { readonly name: string }[]) =>
  rules.map(({ name }) => name).join(', ');

export const everything = (scene: Scene, moment: Moment, width: number): string[] =>
  blocks(
    stateLines(scene, moment, width),
    [...otherRules(scene, width), ...story(scene, moment, width)],
    actions(scene, moment, width),
    surroundings(scene, moment, width),
  );

/** Every field of every node. A star marks what the step has changed. */
function stateLines({ states, known }: Scene, moment: Moment, width: number): string[] {
  const { node, changed = {} } = moment.kind === 'step' ? moment.record : {};
  return Object.entries(states[moment.step] ?? {}).flatMap(([id, state]) => {
    const fields = Object.entries(state)
      .filter(([field]) => field !== 'id' && field !== 'peers')
      .map(([field, value]) => {
        const says = `${field}${hardSpace}${sayValue(value)}`;
        return id === node && Object.hasOwn(changed, field) ? styled('changed', `*${says}`) : says;
      });
    const isDown = known[moment.step]?.world.down.has(id);
    return block(isDown ? `${id} (down) ` : `${id} `, fields.join(', '), width);
  });
}

/** What else there is: disks, messages in flight, and cut links. */
function surroundings(scene: Scene, moment: Moment, width: number): string[] {
  const { step } = moment;
  const down = scene.known[step]?.world.down;
  const states = scene.states[step];
  const faults = scene.known[step]?.diskFaults ?? {};
  const troubles = Object.entries(faults).flatMap(([node, fault]) => {
    if (fault.type === 'destroyed') return `${node}: nothing, because its disk is destroyed`;
    if (fault.type !== 'stalls') return [];
    const held = fault.held.length > 0 ? `, which holds up ${list(fault.held.map(sayId))}` : '';
    return `${node}: its disk has been stalled in a write since ${fault.sinceMs} ms${held}`;
  });
  const disks = Object.entries(scene.disks[step] ?? {}).flatMap(([node, { synced }]) => {
    if (faults[node]?.type === 'destroyed') return [];
    const isDown = down?.has(node);
    // What is also in the memory of a running node is among its fields.
    const fields = Object.entries(synced).filter(
      ([field, value]) => isDown || !sameContent(value, states?.[node]?.[field]),
    );
    if (fields.length === 0) return [];
    return `${node}${isDown ? '' : ', unlike its memory'}: ${sayFields(Object.fromEntries(fields))}`;
  });
  const cuts = cutsAfter(scene.trace, step).map((cut) => `${sayAct(cut)} (step ${cut.step})`);
  return [
    ...labeled(
      'On disk',
      [...troubles, ...disks].flatMap((each) => wrap(each, width - labelWidth)),
    ),
    ...labeled('In flight', messageLines(scene, moment, width - labelWidth)),
    ...labeled(
      'Network',
      cuts.flatMap((each) => wrap(each, width - labelWidth)),
    ),
  ];
}

/** The messages in flight, those of the same content together; a star marks those sent at this step. */
function messageLines(scene: Scene, moment: Moment, width: number): string[] {
  const groups = new Map<string, string[]>();
  const say = ({ id, message: { from, to }, sentAt }: InFlight) => {
    const text = `${sayId(id)}${hardSpace}${from}→${to}`;
    return moment.kind === 'step' && sentAt === moment.step ? styled('changed', `*${text}`) : text;
  };
  for (const each of scene.inFlight[moment.step] ?? []) {
    const content = sayMessage(each.message);
    groups.set(content, [...(groups.get(content) ?? []), say(each)]);
  }
  if (groups.size === 0) return [styled('quiet', 'nothing')];
  return [...groups].flatMap(([content, ids]) => beside('', [content, ...ids].join('  '), width));
}
