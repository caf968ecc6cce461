// Writes the step-by-step part of a walkthrough, a Markdown page that explains a recorded run. The
// steps between two turning points go into a "fold" (a `<details>` block), which shows messages,
// the rules that fired, and what each rule changed. passages.ts decides how much detail a step
// gets. The author's notes are left out, because the turning points tell the same story.

import { isNo } from '../../node-readers/messages.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { narrateStep } from '../narrator/narrator.ts';
import { describeSetupSteps } from '../narrator/setup.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { RuleInfo } from '../../rules/rule.ts';
import type { FieldChange, StepDescription, StepChanges } from '../../trace/describe.ts';
import {
  describeStep,
  isLongMessage,
  summarizeEffects,
  describeWhyNotFired,
} from '../../trace/describe.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { endsInCrash, crashesMidStep, hasDisks, computeStatesByStep } from '../../trace/trace.ts';
import {
  joinLineBlocks,
  messageContentOf,
  isEntry,
  formatFields,
  formatMessageId,
  formatMessage,
  formatNumberList,
  formatStepTime,
} from '../../trace/format-values.ts';
import { markdownCode, markdownDetails, escapeMarkdown } from './markdown.ts';
import type { StepPassage } from './passages.ts';

/** Formats the name of a rule as Markdown. */
type RuleFormatter = (rule: RuleInfo) => string;

interface FoldContext {
  readonly trace: Trace;
  /** The rules that explain the steps. */
  readonly node: RuleNode;
  readonly formatRule: RuleFormatter;
  readonly showsDisks: boolean;
}

export const stepAnchor = (step: number) => `step-${step}`;

/** Lists the steps after `from`, up to and including `to`. All ranges here work that way. */
const listStepNumbers = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, position) => from + 1 + position);

/** A page with every step of a longer run would be too large to show. */
export const isLongRun = ({ steps }: Trace): boolean => steps.length > 200;

const stepsInLongFold = 25;

/** Returns where the shown part of a range begins. In a long run, a fold shows its last steps. */
const findShownStart = (trace: Trace, from: number, to: number): number =>
  isLongRun(trace) ? Math.max(from, to - stepsInLongFold) : from;

/** Writes a link target for each step that the fold of this range shows. */
export const formatStepAnchors = (trace: Trace, from: number, to: number): string =>
  listStepNumbers(findShownStart(trace, from, to), to)
    .map((step) => `<a id="${stepAnchor(step)}"></a>`)
    .join('');

/**
 * Returns a function that renders the fold for a range of steps. Call it in the order of the page,
 * because the first mention of a rule also cites the rule's place in the paper.
 */
export function createStepFoldRenderer(
  trace: Trace,
  splitIntoPassages: (from: number, to: number) => readonly StepPassage[],
  node: RuleNode,
  linkTo: RuleFormatter = ({ name }) => markdownCode(name),
) {
  const mentionedRules = new Set<RuleInfo>();
  const formatRule: RuleFormatter = (rule) => {
    const citation = mentionedRules.has(rule) ? '' : ` (${escapeMarkdown(rule.paper)})`;
    mentionedRules.add(rule);
    return linkTo(rule) + citation;
  };
  const context = { trace, node, formatRule, showsDisks: hasDisks(trace) };

  return (from: number, to: number): readonly string[] => {
    if (from === to) return [];
    const shownFrom = findShownStart(trace, from, to);
    const noun = to - from > 1 ? 'Steps' : 'Step';
    return markdownDetails(
      `${noun} ${formatNumberList(listStepNumbers(from, to))}`,
      joinLineBlocks(
        from === 0 ? [explainNotation(trace)] : [],
        shownFrom > from
          ? [`*These are the last ${to - shownFrom} of them. The stepper shows all.*`]
          : [],
        ...splitIntoPassages(shownFrom, to).map((passage) => renderPassage(context, passage)),
        renderUndelivered(trace, shownFrom, to),
      ),
    );
  };
}

/**
 * A passage is one step, or several that set the scene (`setup`) or repeat the earlier steps in
 * `like`. A `point` is a step that the story refers to, and gets the most detail.
 */
function renderPassage(context: FoldContext, { kind, steps, like }: StepPassage): string[] {
  const moments = listTraceMoments(context.trace);
  const [step] = steps;
  const moment = step && moments[step.step];
  if (!step || !moment) return [];
  const numbers = formatNumberList(steps.map((each) => each.step));

  if (steps.length > 1) {
    const summary =
      kind === 'setup'
        ? `**${numbers}.** ${escapeMarkdown(describeSetupSteps(steps, moments))}`
        : `**${numbers}. More steps like ${formatNumberList(like)}.**`;
    return [summary, '', ...steps.map((each) => `- ${renderBriefStep(context, each)}`)];
  }
  if (kind === 'setup' || like.length > 0) return [renderBriefStep(context, step, like)];

  const { what, outcome, isRoutine } = narrateStep(moment);
  const nodeId = step.node ?? '';
  // After a crash, we show what has survived, unless the step has a fault of the disk itself.
  const hasDiskFault = Boolean(step.disk);
  const showsDisk = context.showsDisks && endsInCrash(step) && !hasDiskFault;
  const disk = showsDisk ? moment.world.disks?.[nodeId] : undefined;
  return joinLineBlocks(
    [`**${numbers}. ${escapeMarkdown(what)}** ${formatTimeAndMessage(context.trace, step)}`],
    isRoutine || outcome === '' ? [] : [escapeMarkdown(outcome)],
    renderRules(context, step, kind === 'point'),
    disk
      ? [`On ${escapeMarkdown(nodeId)}'s disk: ${escapeMarkdown(formatFields(disk, true))}.`]
      : [],
  );
}

/** Renders a step on one line. For its rules, the reader is referred to the `similarSteps`. */
function renderBriefStep(
  context: FoldContext,
  step: TraceStep,
  similarSteps: readonly number[] = [],
): string {
  const moment = listTraceMoments(context.trace)[step.step];
  if (!moment) return '';
  const { what, outcome, isRoutine } = narrateStep(moment);

  const sentences = [
    isRoutine ? describeRoutineChanges(context, step, outcome) : escapeMarkdown(outcome),
  ];
  const sends = summarizeEffects(step.effects?.filter(({ type }) => type === 'send') ?? []);
  if (sends.length > 0) sentences.push(escapeMarkdown(`${step.node} ${sends.join('; ')}.`));
  // `fired` also lists the rules that refused to fire.
  const hasFiredRule = step.fired?.some(({ refused }) => !refused);
  if (similarSteps.length > 0 && hasFiredRule) {
    sentences.push(`The same rules fire as in step ${formatNumberList(similarSteps)}.`);
  }

  const opening = `**${step.step}.** ${escapeMarkdown(what)} ${formatTimeAndMessage(context.trace, step)}`;
  const details = sentences.filter(Boolean).join(' ');
  return details ? `${opening}. ${details}` : opening;
}

/** Uses the narrated `outcome` for a reply, such as a vote, and otherwise lists changed fields. */
function describeRoutineChanges(context: FoldContext, step: TraceStep, outcome: string): string {
  const { event, changed = {} } = step;
  if (!event || Object.keys(changed).length === 0) return '';
  if (outcome !== '' && isMessage(event) && isReply(event)) return escapeMarkdown(outcome);

  const { rules, other } = attributeToRules(context, step);
  const changes = [...rules, other].flatMap((part) => part.changes);
  return changes.length > 0 ? `${changes.map(formatFieldChange).join(', ')}.` : '';
}

/** Splits a step's changes and effects by the rule that made them. The rest are in `other`. */
function attributeToRules({ trace, node }: FoldContext, step: TraceStep): StepDescription {
  const before = computeStatesByStep(trace)[step.step - 1]?.[step.node ?? ''];
  return describeStep(step, before, node);
}

/** A long message's fields are shown when it arrives, so this lists those that never arrive. */
function renderUndelivered({ steps }: Trace, from: number, to: number): string[] {
  const deliveredIds = new Set(steps.filter(({ event }) => event).map(({ message }) => message));
  const idsByContent = new Map<string, string[]>();
  for (const effect of steps.slice(from, to).flatMap(({ effects = [] }) => effects)) {
    if (effect.type !== 'send') continue;
    if (deliveredIds.has(effect.id) || !isLongMessage(effect.message)) continue;
    const content = formatMessage(effect.message);
    idsByContent.getOrInsert(content, []).push(formatMessageId(effect.id));
  }

  const lines = [...idsByContent].map(
    ([content, ids]) => `- ${ids.join(', ')}: ${escapeMarkdown(content)}`,
  );
  return lines.length > 0 ? ['Sent here, but not delivered in this run:', '', ...lines] : [];
}

function explainNotation(trace: Trace): string {
  const states = computeStatesByStep(trace).flatMap((byNode) => Object.values(byNode));
  const hasEntries = states.some(
    (state) => state && ('log' in state || Object.values(state).some(isEntry)),
  );
  const aboutEntries = hasEntries ? ' Before a command, t2 means that it is from term 2.' : '';
  return `*Messages are numbered as they are sent, so ${formatMessageId(1)} is the first.${aboutEntries}*`;
}

function formatTimeAndMessage({ header }: Trace, step: TraceStep): string {
  const time = formatStepTime(header, step.time);
  const message = formatStepMessage(step);
  return message === undefined ? `*${time}*` : `*${time} · ${message}*`;
}

/** Names the message that a step handles, with its fields if the step delivers it. */
function formatStepMessage({ message, copy, event }: TraceStep): string | undefined {
  if (message === undefined) return undefined;
  const id = formatMessageId(message);
  if (copy !== undefined) return `${id}, the copy is ${formatMessageId(copy)}`;
  if (!event || !('from' in event)) return id;

  // Only a rejection has a conflict to describe.
  const fields = Object.entries(messageContentOf(event)).filter(
    ([field]) => isNo(event) || !field.startsWith('conflict'),
  );
  const content = formatFields(Object.fromEntries(fields));
  return content === '' ? id : `${id}: ${escapeMarkdown(content)}`;
}

/** Lists what each rule did in a step, any other changes, and the effects that a crash stopped. */
function renderRules(context: FoldContext, step: TraceStep, explainsRefusals: boolean): string[] {
  const { rules, other, prevented } = attributeToRules(context, step);
  // `fired` is absent if the node is not made of rules.
  if (step.event && step.fired && rules.length === 0) return ['No rule handles this event.'];

  const lines = rules
    .map((report) => renderRule(context, step, report, explainsRefusals))
    .filter((line) => line !== undefined);
  const otherChanges = formatChanges(other);
  if (otherChanges !== '') lines.push(formatNodeItem(step, otherChanges));
  if (lines.length === 0 && step.event && !endsInCrash(step)) return ['Nothing changes.'];

  if (prevented.length > 0) lines.push('- The crash prevents this:');
  return [...lines, ...prevented.map((effect) => `  - ${escapeMarkdown(effect)}`)];
}

/**
 * Most rules do not apply to most events. So the rule that came closest to firing, whose outcome is
 * `refused`, is named only if the step is important enough that the caller `explainsRefusals`.
 */
function renderRule(
  { formatRule }: FoldContext,
  step: TraceStep,
  report: StepDescription['rules'][number],
  explainsRefusals: boolean,
): string | undefined {
  const { outcome, name, rule } = report;
  const changes = formatChanges(report);
  // This is lazy, because formatting a rule counts as its first mention.
  const formatName = () => (rule ? formatRule(rule) : markdownCode(name));

  if (outcome === 'fired') {
    if (changes !== '') return `- ${formatName()}: ${changes}.`;
    // A `last` rule ends the handling of the event, so if it does nothing, the event is ignored.
    return rule?.last && !crashesMidStep(step) ? `- ${formatName()}: ignores it.` : undefined;
  }

  if (outcome !== 'refused') return undefined;
  // A refused rule may do something else instead. Unless it is named, the node gets the credit.
  if (!explainsRefusals) return changes === '' ? undefined : formatNodeItem(step, changes);
  const reason = `- ${formatName()} does not fire: ${escapeMarkdown(describeWhyNotFired(report) ?? '')}.`;
  return changes === '' ? reason : `${reason} Instead, it ${changes}.`;
}

const formatNodeItem = ({ node }: TraceStep, changes: string) =>
  `- ${escapeMarkdown(node ?? '')}: ${changes}.`;

function formatChanges({ changes, effects }: StepChanges): string {
  const fields = changes.length > 0 ? [changes.map(formatFieldChange).join(', ')] : [];
  return [...fields, ...effects.map(escapeMarkdown)].join('; ');
}

/** Formats a change like "`votedFor` none → **A**". A removed value is struck through. */
function formatFieldChange({ field, before, after }: FieldChange): string {
  const name = markdownCode(field);
  const oldValue = escapeMarkdown(before ?? '');
  if (after === undefined) return `${name} ~~${oldValue}~~`;

  const newValue = escapeMarkdown(after ?? '');
  // A long old value is not repeated, because an earlier step shows it.
  const showsOldValue = before !== undefined && oldValue.length <= 60;
  return showsOldValue ? `${name} ${oldValue} → **${newValue}**` : `${name} = **${newValue}**`;
}
