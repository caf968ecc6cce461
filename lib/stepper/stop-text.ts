// All there is to read at a moment of a run, as groups of lines, for the page with every field and for a printed step.

import { narrateStep } from '../presentation/narrator/narrator.ts';
import { sameContent } from '../node/canonical.ts';
import {
  joinLineBlocks,
  messageContentOf,
  list,
  describeAct,
  formatFields,
  formatMessageId,
  formatMessage,
  formatValue,
} from '../trace/format-values.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { RuleDescription, StepDescription } from '../trace/describe.ts';
import { describeStep, formatFieldChange, describeWhyNotFired } from '../trace/describe.ts';
import type { InFlightRecord, TraceHeader, TurningPoint } from '../trace/trace.ts';
import { listActiveCutSteps, computeStatesByStep } from '../trace/trace.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';
import {
  wrapBesideLabel,
  nonBreakingSpace,
  padToWidth,
  applyStyle,
  wrapToColumns,
} from '../terminal/text.ts';

/** The chapter as a heading: `Chapter 3: Voting`. What is no chapter of the book has the number 0. */
export function chapterHeading({ name, title }: Chapter): string {
  const number = Number.parseInt(name, 10);
  return number === 0 ? title : `Chapter ${number}: ${title}`;
}

/** True for the run of a submission without rules, such as a capstone. Its trace names a chapter only to borrow its stepper. */
export const isWithoutRules = ({ exercise, recorded }: LoadedRun): boolean =>
  exercise !== undefined && !exercise.own && recorded.steps.every(({ fired }) => !fired);

export const runHeading = (scene: LoadedRun): string =>
  isWithoutRules(scene) ? 'Your node' : chapterHeading(scene.chapter);

export const labelWidth = 11;

/** Lines with a label before the first of them; without lines there is no label either. */
export const labelLines = (label: string, lines: readonly string[]): string[] =>
  lines.map(
    (each, index) => applyStyle('quiet', padToWidth(index === 0 ? label : '', labelWidth)) + each,
  );

/** A text with a label; nothing when there is no text. */
export const labelParagraph = (label: string, text: string | undefined, width: number): string[] =>
  text ? labelLines(label, wrapToColumns(text, width - labelWidth)) : [];

export const turningPointLines = ({ title, says }: TurningPoint, width: number): string[] => [
  ...wrapBesideLabel('★ ', applyStyle('accent', title), width),
  ...wrapBesideLabel('  ', says, width),
];

/** What happens at a moment, and what comes of it. */
export function formatStopHeadline({ trace, known }: LoadedRun, moment: StepperStop): string {
  const now = known[moment.step];
  if (moment.kind === 'start' || !now) return trace.header.about;
  if (moment.kind === 'question') {
    return applyStyle('accent', `What do you think? → shows the answer, step ${moment.step + 1}.`);
  }
  const { what, outcome } = narrateStep(now);
  return `${applyStyle('strong', what)} ${outcome}`.trim();
}

/** The author's words: questions, answers, notes, and at the last step the outcome. */
function story({ trace }: LoadedRun, moment: StepperStop, width: number): string[] {
  switch (moment.kind) {
    case 'start':
      return labelParagraph('Before', moment.step > 0 ? sayBefore(moment.step) : undefined, width);
    case 'question':
      return labelParagraph('Question', applyStyle('accent', moment.question.asks), width);
    case 'step': {
      const { question, note, step } = moment.record;
      return [
        ...labelParagraph('Question', question?.asks, width),
        ...labelParagraph('Answer', question?.answer, width),
        ...labelParagraph('Note', note, width),
        ...(step === trace.steps.length ? outcomeLines(trace.header.outcome, width) : []),
      ];
    }
  }
}

export function outcomeLines(
  { says, violates }: Omit<TraceHeader['outcome'], 'nodes'>,
  width: number,
): string[] {
  const broken = violates && applyStyle('bad', `${violates} does not hold in this run.`);
  return [...labelParagraph('Outcome', says, width), ...labelParagraph('Violates', broken, width)];
}

/** Which rules ran, if not the chapter's own. */
export function ruleVariantLines({ chapter, trace }: LoadedRun, width: number): string[] {
  const { variant, without } = trace.header;
  return [
    ...labelParagraph('Rules', variant && sayVariant(chapter, variant), width),
    ...labelParagraph('Rules', without && sayWithout(without), width),
  ];
}

/** The sentences of the rules that a variant has rewritten, or else the rules that it lacks. */
function sayVariant({ node, variants }: Chapter, variant: string): string {
  const { rules } = variants?.[variant] ?? node;
  const rewritten = rules.filter(({ says }) => !node.rules.some((own) => own.says === says));
  if (rewritten.length > 0) {
    return `Our variant for this run: ${rewritten.map(({ says }) => says).join(' ')}`;
  }
  const missing = node.rules.filter(({ name }) => !rules.some((kept) => kept.name === name));
  return missing.length > 0
    ? sayWithout({ rule: formatRuleNames(missing) })
    : `Our variant for this run: ${variant}.`;
}

const sayBefore = (steps: number) =>
  `${steps === 1 ? 'One step has' : `${steps} steps have`} led up to this. ← goes back through them.`;

/** Which rules ran when the run shows what happens without one of them. */
function sayWithout({ rule, condition, asBefore }: NonNullable<TraceHeader['without']>): string {
  if (asBefore) return `All, but with ${rule} as the chapter before had it.`;
  return `All, without ${rule}${condition === undefined ? '' : `'s condition "${condition}"`}.`;
}

export function describeStepAtStop(
  { node, states }: LoadedRun,
  moment: StepperStop,
): StepDescription | undefined {
  if (moment.kind !== 'step') return undefined;
  const { record } = moment;
  const before = states[record.step - 1]?.[record.node ?? ''];
  return describeStep(record, before, node);
}

/** What the node did at a step, each part with the rule that made it do so. */
function actions(scene: LoadedRun, moment: StepperStop, width: number): string[] {
  const step = describeStepAtStop(scene, moment);
  const printed = labelParagraph('Printed', listPrintedLines(scene, moment).join('\n'), width);
  if (!step || moment.kind !== 'step') return printed;
  const { event, message: id } = moment.record;
  const content = event && id !== undefined && formatFields(messageContentOf(event));
  return [
    ...labelParagraph('Message', content ? `${formatMessageId(id)}: ${content}` : undefined, width),
    ...labelLines('Rules', ruleLines(step.rules, width - labelWidth)),
    ...labelParagraph('Changes', step.other.changes.map(formatFieldChange).join(', '), width),
    ...labelParagraph('Effects', step.other.effects.join('; '), width),
    ...labelParagraph('Prevented', step.prevented.join('; '), width),
    ...printed,
  ];
}

/** Every key draws the step again, and a step that loops takes long to be stopped. */
const prints = new WeakMap<StepperStop, readonly string[]>();

/** What a student's node prints in a step. A trace doesn't have that, so the node takes the step again. */
export function listPrintedLines(scene: LoadedRun, moment: StepperStop): readonly string[] {
  const { exercise, recorded } = scene;
  const { printsIn } = (exercise ? exercise.own : scene.node) ?? {};
  const { printsInInit } = scene.node;
  if (printsInInit && !exercise && moment.step === 0) {
    return recorded.header.nodes.flatMap((id, at, all) => printsInInit(id, all.toSpliced(at, 1)));
  }
  if (!printsIn || moment.kind !== 'step') return [];
  const { node = '', event } = recorded.steps[moment.step - 1] ?? {};
  const before = computeStatesByStep(recorded)[moment.step - 1]?.[node];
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
        const instead = formatRuleChanges(each) && `. Instead, it ${formatRuleChanges(each)}`;
        return wrapBesideLabel(
          '– ',
          `${name} did not fire: ${describeWhyNotFired(each)}${instead}`,
          width,
        );
      }
      if (outcome !== 'fired') return [];
      const says = [rule?.says ?? '', formatRuleChanges(each)];
      const [first = '', ...more] = says.filter((text) => text !== '');
      return [
        ...wrapBesideLabel(
          applyStyle('good', '✓ '),
          `${applyStyle('good', name)}${first && `: ${first}`}`,
          width,
        ),
        ...more.flatMap((text) => wrapBesideLabel('  → ', text, width)),
      ];
    }),
    ...(idle.length > 0
      ? wrapBesideLabel('  ', applyStyle('quiet', `${formatRuleNames(idle)} did not apply`), width)
      : []),
  ];
}

export const formatRuleChanges = ({ changes, effects }: RuleDescription): string =>
  [...(changes.length > 0 ? [changes.map(formatFieldChange).join(', ')] : []), ...effects].join(
    '; ',
  );

export const formatRuleNames = (rules: readonly { readonly name: string }[]) =>
  rules.map(({ name }) => name).join(', ');

export const allFieldsLines = (scene: LoadedRun, moment: StepperStop, width: number): string[] =>
  joinLineBlocks(
    stateLines(scene, moment, width),
    [...ruleVariantLines(scene, width), ...story(scene, moment, width)],
    actions(scene, moment, width),
    surroundings(scene, moment, width),
  );

/** Every field of every node. A star marks what the step has changed. */
function stateLines({ states, known }: LoadedRun, moment: StepperStop, width: number): string[] {
  const { node, changed = {} } = moment.kind === 'step' ? moment.record : {};
  return Object.entries(states[moment.step] ?? {}).flatMap(([id, state]) => {
    const fields = Object.entries(state)
      .filter(([field]) => field !== 'id' && field !== 'peers')
      .map(([field, value]) => {
        const says = `${field}${nonBreakingSpace}${formatValue(value)}`;
        return id === node && Object.hasOwn(changed, field)
          ? applyStyle('changed', `*${says}`)
          : says;
      });
    const isDown = known[moment.step]?.world.down.has(id);
    return labelParagraph(isDown ? `${id} (down) ` : `${id} `, fields.join(', '), width);
  });
}

/** What else there is: disks, messages in flight, and cut links. */
function surroundings(scene: LoadedRun, moment: StepperStop, width: number): string[] {
  const { step } = moment;
  const down = scene.known[step]?.world.down;
  const states = scene.states[step];
  const faults = scene.known[step]?.diskFaults ?? {};
  const troubles = Object.entries(faults).flatMap(([node, fault]) => {
    if (fault.type === 'destroyed') return `${node}: nothing, because its disk is destroyed`;
    if (fault.type !== 'stalls') return [];
    const held =
      fault.held.length > 0 ? `, which holds up ${list(fault.held.map(formatMessageId))}` : '';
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
    return `${node}${isDown ? '' : ', unlike its memory'}: ${formatFields(Object.fromEntries(fields))}`;
  });
  const cuts = listActiveCutSteps(scene.trace, step).map(
    (cut) => `${describeAct(cut)} (step ${cut.step})`,
  );
  return [
    ...labelLines(
      'On disk',
      [...troubles, ...disks].flatMap((each) => wrapToColumns(each, width - labelWidth)),
    ),
    ...labelLines('In flight', messageLines(scene, moment, width - labelWidth)),
    ...labelLines(
      'Network',
      cuts.flatMap((each) => wrapToColumns(each, width - labelWidth)),
    ),
  ];
}

/** The messages in flight, those of the same content together; a star marks those sent at this step. */
function messageLines(scene: LoadedRun, moment: StepperStop, width: number): string[] {
  const groups = new Map<string, string[]>();
  const say = ({ id, message: { from, to }, sentAt }: InFlightRecord) => {
    const text = `${formatMessageId(id)}${nonBreakingSpace}${from}→${to}`;
    return moment.kind === 'step' && sentAt === moment.step
      ? applyStyle('changed', `*${text}`)
      : text;
  };
  for (const each of scene.inFlight[moment.step] ?? []) {
    const content = formatMessage(each.message);
    groups.set(content, [...(groups.get(content) ?? []), say(each)]);
  }
  if (groups.size === 0) return [applyStyle('quiet', 'nothing')];
  return [...groups].flatMap(([content, ids]) =>
    wrapBesideLabel('', [content, ...ids].join('  '), width),
  );
}
