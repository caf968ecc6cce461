// The texts that describe a stop of the terminal's stepper: the start of a run, a step, or a quiz
// question. Screens and plain-text output share them. `allFieldsLines` puts together the fullest
// description: every field of every node, the author's words, what the node did, and the disks
// and the network. Most paragraphs have a label, such as "Rules", in a column on the left.
// A run's lists, such as `states` and `disks`, are indexed by the number of steps so far.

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
import type { InFlightRecord, TraceHeader, TraceStep, TurningPoint } from '../trace/trace.ts';
import { listActiveCutSteps } from '../trace/trace.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';
import type { Replay } from './replay.ts';
import { replayActs } from './replay.ts';
import {
  wrapBesideLabel,
  nonBreakingSpace,
  padToWidth,
  applyStyle,
  wrapToColumns,
} from '../terminal/text.ts';

export const labelWidth = 11;

/** Puts a label before the first line, and indents the others. Without lines, there is no label. */
export const labelLines = (label: string, lines: readonly string[]): string[] =>
  lines.map(
    (line, index) => applyStyle('quiet', padToWidth(index === 0 ? label : '', labelWidth)) + line,
  );

/** Wraps a text beside a label. Without a text, there is no label. */
export const labelParagraph = (label: string, text: string | undefined, width: number): string[] =>
  text ? labelLines(label, wrapToColumns(text, width - labelWidth)) : [];

/** Returns a heading such as `Chapter 3: Voting`. The number 0 means no chapter of the book. */
export function chapterHeading({ name, title }: Chapter): string {
  const number = Number.parseInt(name, 10);
  return number === 0 ? title : `Chapter ${number}: ${title}`;
}

/**
 * Whether the run is from a submission that has no named rules, such as a capstone project. Its
 * trace names a chapter only to borrow that chapter's stepper. We recognize it as a student's run
 * (`exercise`) for which we have no list of rules, and in which no step names a rule.
 */
export const isWithoutRules = ({ exercise, recorded }: LoadedRun): boolean =>
  exercise !== undefined &&
  !exercise.student?.byRule &&
  recorded.steps.every(({ fired }) => !fired);

export function runHeading(run: LoadedRun): string {
  const student = run.exercise?.student;
  if (student) {
    // A node that isn't built on our rules might never reach the state from which the run starts.
    const isPrepared = run.trace.header.given && !student.byRule;
    const heading = student.heading ?? chapterHeading(run.chapter);
    return isPrepared ? `${heading} · prepared state` : heading;
  }

  // A handout's recorded runs name no rules either, but they are the instructor's.
  return isWithoutRules(run) && !run.chapter.recorded ? 'Your node' : chapterHeading(run.chapter);
}

export function stepPrefaceLines({ preface }: LoadedRun, stop: StepperStop, width: number) {
  const isShown = stop.kind === 'step' && stop.step === preface?.step;
  return isShown ? wrapToColumns(applyStyle('strong', preface.says), width) : [];
}

export const turningPointLines = ({ title, says }: TurningPoint, width: number): string[] => [
  ...wrapBesideLabel('★ ', applyStyle('accent', title), width),
  ...wrapBesideLabel('  ', says, width),
];

/** Says what happens at a stop, and what comes of it. */
export function formatStopHeadline({ trace, momentsByStep }: LoadedRun, stop: StepperStop): string {
  const moment = momentsByStep[stop.step];
  if (stop.kind === 'start' || !moment) return trace.header.about;
  if (stop.kind === 'question') {
    return applyStyle(
      'accent',
      `What do you think? Press → to see the answer in step ${stop.step + 1}.`,
    );
  }

  const { what, outcome } = narrateStep(moment);
  return `${applyStyle('strong', what)} ${outcome}`.trim();
}

export const allFieldsLines = (run: LoadedRun, stop: StepperStop, width: number): string[] =>
  joinLineBlocks(
    stateLines(run, stop, width),
    [...ruleVariantLines(run, width), ...storyLines(run, stop, width)],
    actionLines(run, stop, width),
    environmentLines(run, stop, width),
  );

/** Lists every field of every node. An asterisk marks what the step has changed. */
function stateLines(
  { states, momentsByStep }: LoadedRun,
  stop: StepperStop,
  width: number,
): string[] {
  const { node: actingNode, changed = {} } = stop.kind === 'step' ? stop.record : {};

  return Object.entries(states[stop.step] ?? {}).flatMap(([id, state]) => {
    const fields = Object.entries(state)
      .filter(([field]) => field !== 'id' && field !== 'peers')
      .map(([field, value]) => {
        const text = `${field}${nonBreakingSpace}${formatValue(value)}`;
        const hasChanged = id === actingNode && Object.hasOwn(changed, field);
        return hasChanged ? applyStyle('changed', `*${text}`) : text;
      });

    const isDown = momentsByStep[stop.step]?.world.down.has(id);
    return labelParagraph(isDown ? `${id} (down) ` : `${id} `, fields.join(', '), width);
  });
}

/** Says how the run's rules differ from the chapter's, if they do. */
export function ruleVariantLines({ chapter, trace }: LoadedRun, width: number): string[] {
  const { variant, without } = trace.header;
  return [
    ...labelParagraph('Rules', variant && describeVariant(chapter, variant), width),
    ...labelParagraph('Rules', without && describeOmission(without), width),
  ];
}

/** Quotes the rules that a variant has rewritten, or else names the rules that it lacks. */
function describeVariant({ node, variants }: Chapter, variant: string): string {
  const { rules } = variants?.[variant] ?? node;
  const rewritten = rules.filter(({ says }) => !node.rules.some((rule) => rule.says === says));
  if (rewritten.length > 0) {
    return `Our variant for this run: ${rewritten.map(({ says }) => says).join(' ')}`;
  }

  const missing = node.rules.filter(({ name }) => !rules.some((kept) => kept.name === name));
  return missing.length > 0
    ? describeOmission({ rule: formatRuleNames(missing) })
    : `Our variant for this run: ${variant}.`;
}

function describeOmission({
  rule,
  condition,
  asBefore,
}: NonNullable<TraceHeader['without']>): string {
  if (asBefore) return `All, but ${rule} is as in the previous chapter.`;
  if (condition === undefined) return `All except ${rule}.`;
  return `All, but ${rule} lacks the condition "${condition}".`;
}

/** Returns the author's words: questions, answers, notes, and at the last step the outcome. */
function storyLines({ trace }: LoadedRun, stop: StepperStop, width: number): string[] {
  switch (stop.kind) {
    case 'start':
      return stop.step > 0 ? labelParagraph('Before', describeSetupLength(stop.step), width) : [];
    case 'question':
      return labelParagraph('Question', applyStyle('accent', stop.question.asks), width);
    case 'step': {
      const { question, note, step } = stop.record;
      return [
        ...labelParagraph('Question', question?.asks, width),
        ...labelParagraph('Answer', question?.answer, width),
        ...labelParagraph('Note', note, width),
        ...(step === trace.steps.length ? outcomeLines(trace.header.outcome, width) : []),
      ];
    }
  }
}

function describeSetupLength(stepCount: number): string {
  const subject = stepCount === 1 ? 'One step' : `${stepCount} steps`;
  return `${subject} led up to this. Press ← to go back.`;
}

export function outcomeLines(
  { says, violates }: Omit<TraceHeader['outcome'], 'nodes'>,
  width: number,
): string[] {
  const violation = violates && applyStyle('bad', `${violates} does not hold in this run.`);
  return [
    ...labelParagraph('Outcome', says, width),
    ...labelParagraph('Violates', violation, width),
  ];
}

export function describeStepAtStop(
  { node, states }: LoadedRun,
  stop: StepperStop,
): StepDescription | undefined {
  if (stop.kind !== 'step') return undefined;

  const { record } = stop;
  const before = states[record.step - 1]?.[record.node ?? ''];
  return describeStep(record, before, node);
}

/** Says what the node did in a step, and which rule made it do each thing. */
function actionLines(run: LoadedRun, stop: StepperStop, width: number): string[] {
  const description = describeStepAtStop(run, stop);
  const printed = labelParagraph('Printed', listPrintedLines(run, stop).join('\n'), width);
  if (!description || stop.kind !== 'step') return printed;

  // `other` is what no rule accounts for, and `prevented` is what a crash kept from happening.
  const { rules, other, prevented } = description;
  return [
    ...labelParagraph('Message', formatDeliveredMessage(stop.record), width),
    ...labelLines('Rules', ruleLines(rules, width - labelWidth)),
    ...labelParagraph('Changes', other.changes.map(formatFieldChange).join(', '), width),
    ...labelParagraph('Effects', other.effects.join('; '), width),
    ...labelParagraph('Prevented', prevented.join('; '), width),
    ...printed,
  ];
}

function formatDeliveredMessage({ event, message: messageId }: TraceStep): string | undefined {
  if (!event || messageId === undefined) return undefined;

  const fields = formatFields(messageContentOf(event));
  return fields ? `${formatMessageId(messageId)}: ${fields}` : undefined;
}

/** Every key press redraws the step, and must not replay the run. */
const printsBySteps = new WeakMap<readonly TraceStep[], Replay['prints']>();

/** Lists what a user's code prints in a step. A trace lacks that, so the node replays the run. */
export function listPrintedLines(run: LoadedRun, stop: StepperStop): readonly string[] {
  const { exercise, recorded } = run;
  if (stop.kind !== 'step' && stop.step > 0) return [];

  // The chapter's node can report its output only if the reader has edited its rules.
  const capture = exercise ? exercise.student : run.node;
  if (!capture?.printsIn) return [];

  const node = exercise?.student?.node ?? run.node;
  const prints = printsBySteps.getOrInsertComputed(
    recorded.steps,
    () => replayActs(recorded, node, { capture }).prints,
  );
  return prints[stop.step] ?? [];
}

/**
 * Describes the rules that fired or "refused" (they came closest to handling the event, or did
 * something else instead). Then it names those that had nothing to do.
 */
function ruleLines(rules: readonly RuleDescription[], width: number): string[] {
  const lines: string[] = [];
  for (const rule of rules) {
    if (rule.outcome === 'refused') lines.push(...refusedRuleLines(rule, width));
    if (rule.outcome === 'fired') lines.push(...firedRuleLines(rule, width));
  }

  // A rule that listens to something like "any message" is not about this event in particular.
  const idle = rules.filter(
    ({ outcome, rule }) => outcome === 'did not apply' && !rule?.on.startsWith('any '),
  );
  if (idle.length > 0) {
    const text = applyStyle('quiet', `${formatRuleNames(idle)} did not apply`);
    lines.push(...wrapBesideLabel('  ', text, width));
  }
  return lines;
}

function refusedRuleLines(description: RuleDescription, width: number): string[] {
  const reason = describeWhyNotFired(description);
  const changes = formatRuleChanges(description);
  const instead = changes ? `. Instead, it ${changes}` : '';
  return wrapBesideLabel('– ', `${description.name} did not fire: ${reason}${instead}`, width);
}

/** The rule's sentence follows its name. If it has no sentence, its changes take that place. */
function firedRuleLines(description: RuleDescription, width: number): string[] {
  const texts = [description.rule?.says ?? '', formatRuleChanges(description)];
  const [first, ...rest] = texts.filter((text) => text !== '');

  const name = applyStyle('good', description.name);
  return [
    ...wrapBesideLabel(applyStyle('good', '✓ '), first ? `${name}: ${first}` : name, width),
    ...rest.flatMap((text) => wrapBesideLabel('  → ', text, width)),
  ];
}

/** Lists the fields that a rule changed, and then its effects. */
export function formatRuleChanges({ changes, effects }: RuleDescription): string {
  const fieldChanges = changes.length > 0 ? [changes.map(formatFieldChange).join(', ')] : [];
  return [...fieldChanges, ...effects].join('; ');
}

export const formatRuleNames = (rules: readonly { readonly name: string }[]) =>
  rules.map(({ name }) => name).join(', ');

/** Describes all that is outside the nodes: their disks, the messages in flight, and cut links. */
function environmentLines(run: LoadedRun, stop: StepperStop, width: number): string[] {
  const textWidth = width - labelWidth;
  const wrapEach = (texts: string[]) => texts.flatMap((text) => wrapToColumns(text, textWidth));

  const disks = [...describeDiskFaults(run, stop.step), ...describeDiskContents(run, stop.step)];
  const cuts = listActiveCutSteps(run.trace, stop.step).map(
    (cut) => `${describeAct(cut)} (step ${cut.step})`,
  );
  return [
    ...labelLines('On disk', wrapEach(disks)),
    ...labelLines('In flight', inFlightLines(run, stop, textWidth)),
    ...labelLines('Network', wrapEach(cuts)),
  ];
}

function describeDiskFaults({ momentsByStep }: LoadedRun, step: number): string[] {
  const texts: string[] = [];
  for (const [node, fault] of Object.entries(momentsByStep[step]?.diskFaults ?? {})) {
    if (fault.type === 'destroyed') {
      texts.push(`${node}: nothing, because its disk is destroyed`);
    } else if (fault.type === 'stalls') {
      const heldIds = fault.held.map(formatMessageId);
      const held = heldIds.length > 0 ? `, which holds up ${list(heldIds)}` : '';
      texts.push(`${node}: its disk has been stalled in a write since ${fault.sinceMs} ms${held}`);
    }
  }
  return texts;
}

function describeDiskContents({ momentsByStep, states, disks }: LoadedRun, step: number): string[] {
  const texts: string[] = [];
  for (const [node, { synced }] of Object.entries(disks[step] ?? {})) {
    if (momentsByStep[step]?.diskFaults[node]?.type === 'destroyed') continue;

    // A running node's memory is shown above, so only the fields that differ from it are listed.
    const isDown = momentsByStep[step]?.world.down.has(node);
    const fields = Object.entries(synced).filter(
      ([field, value]) => isDown || !sameContent(value, states[step]?.[node]?.[field]),
    );
    if (fields.length === 0) continue;

    const subject = isDown ? node : `${node}, unlike its memory`;
    texts.push(`${subject}: ${formatFields(Object.fromEntries(fields))}`);
  }
  return texts;
}

/** Groups the messages in flight by their content. An asterisk marks those that this step sent. */
function inFlightLines(run: LoadedRun, stop: StepperStop, width: number): string[] {
  const formatRoute = ({ id, message: { from, to }, sentAt }: InFlightRecord) => {
    const text = `${formatMessageId(id)}${nonBreakingSpace}${from}→${to}`;
    const isNew = stop.kind === 'step' && sentAt === stop.step;
    return isNew ? applyStyle('changed', `*${text}`) : text;
  };

  const inFlight = run.inFlight[stop.step] ?? [];
  if (inFlight.length === 0) return [applyStyle('quiet', 'nothing')];

  const recordsByContent = Map.groupBy(inFlight, ({ message }) => formatMessage(message));
  return [...recordsByContent].flatMap(([content, records]) =>
    wrapBesideLabel('', [content, ...records.map(formatRoute)].join('  '), width),
  );
}
