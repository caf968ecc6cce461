// Tells the steps of a run in folds: the messages, which rules fired, and what each of them changed.
// An author's notes are left out, because the scenes tell the same story.

import { isNo } from '../../meaning/messages.ts';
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

/** The name of a rule in Markdown. */
type Link = (rule: RuleInfo) => string;

export const stepAnchor = (step: number) => `step-${step}`;

const stepsAfter = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, place) => from + 1 + place);

/** A page with every step of a longer run would be too large to show. */
export const isLongRun = ({ steps }: Trace): boolean => steps.length > 200;

const stepsInLongFold = 25;

/** In a long run, a fold tells only the steps after this one, which lead up to its end. */
const toldAfter = (trace: Trace, from: number, to: number): number =>
  isLongRun(trace) ? Math.max(from, to - stepsInLongFold) : from;

/** Where links to the steps after `from`, and up to `to`, lead. */
export const formatStepAnchors = (trace: Trace, from: number, to: number): string =>
  stepsAfter(toldAfter(trace, from, to), to)
    .map((step) => `<a id="${stepAnchor(step)}"></a>`)
    .join('');

/** Gives the fold of the steps after `from`, and up to `to`. The first one that names a rule also says where the paper has it. */
export function createStepFoldRenderer(
  trace: Trace,
  passagesIn: (from: number, to: number) => readonly StepPassage[],
  node: RuleNode,
  linkTo: Link = ({ name }) => markdownCode(name),
) {
  const states = computeStatesByStep(trace);
  const moments = listTraceMoments(trace);
  const writes = hasDisks(trace);
  const named = new Set<RuleInfo>();
  const link: Link = (rule) => {
    const paper = named.has(rule) ? '' : ` (${escapeMarkdown(rule.paper)})`;
    named.add(rule);
    return linkTo(rule) + paper;
  };
  const timeAndMessage = (step: TraceStep) =>
    `*${[formatStepTime(trace.header, step.time), ...messageWords(step)].join(' · ')}*`;
  const describe = (step: TraceStep) =>
    describeStep(step, states[step.step - 1]?.[step.node ?? ''], node);
  /** What a routine step has changed. The narrator has words for a reply that counts, such as a vote; other changes go by their fields. */
  const sayRoutine = (step: TraceStep, outcome: string): string => {
    const { event, changed = {} } = step;
    if (!event || Object.keys(changed).length === 0) return '';
    if (outcome !== '' && isMessage(event) && isReply(event)) return escapeMarkdown(outcome);
    const { rules, other } = describe(step);
    const changes = [...rules, other].flatMap((work) => work.changes);
    return changes.length > 0 ? `${changes.map(sayChange).join(', ')}.` : '';
  };
  /** A step on one line, without its rules. The steps in `like` show those. */
  const lineOf = (step: TraceStep, like: readonly number[] = []): string => {
    const moment = moments[step.step];
    if (!moment) return '';
    const { what, outcome, isRoutine } = narrateStep(moment);
    const sends = summarizeEffects(step.effects?.filter(({ type }) => type === 'send') ?? []);
    const hasSameRules = like.length > 0 && step.fired?.some(({ refused }) => !refused);
    const says = [
      isRoutine ? sayRoutine(step, outcome) : escapeMarkdown(outcome),
      sends.length > 0 && escapeMarkdown(`${step.node} ${sends.join('; ')}.`),
      hasSameRules && `The same rules fire as in step ${formatNumberList(like)}.`,
    ];
    const rest = says.filter(Boolean).join(' ');
    return `**${step.step}.** ${escapeMarkdown(what)} ${timeAndMessage(step)}${rest && `. ${rest}`}`;
  };
  const linesOf = ({ kind, steps, like }: StepPassage): string[] => {
    const [step] = steps;
    const moment = step && moments[step.step];
    if (!step || !moment) return [];
    const numbers = formatNumberList(steps.map((each) => each.step));
    if (steps.length > 1) {
      const summary =
        kind === 'setup'
          ? `**${numbers}.** ${escapeMarkdown(describeSetupSteps(steps, moments))}`
          : `**${numbers}. More steps like ${formatNumberList(like)}.**`;
      return [summary, '', ...steps.map((each) => `- ${lineOf(each)}`)];
    }
    if (kind === 'setup' || like.length > 0) return [lineOf(step, like)];
    const { what, outcome, isRoutine } = narrateStep(moment);
    const { node: id = '' } = step;
    const disk = writes && endsInCrash(step) && !step.disk ? moment.world.disks?.[id] : undefined;
    return joinLineBlocks(
      [`**${numbers}. ${escapeMarkdown(what)}** ${timeAndMessage(step)}`],
      isRoutine || outcome === '' ? [] : [escapeMarkdown(outcome)],
      workLines(step, describe(step), link, kind === 'point'),
      disk ? [`On ${escapeMarkdown(id)}'s disk: ${escapeMarkdown(formatFields(disk, true))}.`] : [],
    );
  };
  return (from: number, to: number): readonly string[] => {
    if (from === to) return [];
    const after = toldAfter(trace, from, to);
    return markdownDetails(
      `${to - from > 1 ? 'Steps' : 'Step'} ${formatNumberList(stepsAfter(from, to))}`,
      joinLineBlocks(
        from === 0 ? notationLines(states) : [],
        after > from ? [`*These are the last ${to - after} of them. The stepper shows all.*`] : [],
        ...passagesIn(after, to).map(linesOf),
        undeliveredLines(trace, after, to),
      ),
    );
  };
}

/** A long message shows its fields when it arrives. This shows those that some steps send, and that never do. */
function undeliveredLines({ steps }: Trace, after: number, to: number): string[] {
  const delivered = new Set(steps.map(({ event, message }) => event && message));
  const idsByContent = new Map<string, string[]>();
  for (const each of steps.slice(after, to).flatMap(({ effects = [] }) => effects)) {
    if (each.type !== 'send' || delivered.has(each.id) || !isLongMessage(each.message)) continue;
    const content = formatMessage(each.message);
    idsByContent.set(content, [...(idsByContent.get(content) ?? []), formatMessageId(each.id)]);
  }
  const lines = [...idsByContent].map(
    ([says, ids]) => `- ${ids.join(', ')}: ${escapeMarkdown(says)}`,
  );
  return lines.length > 0 ? ['Sent here, but not delivered in this run:', '', ...lines] : [];
}

/** The key to the abbreviations in the steps. */
function notationLines(states: ReturnType<typeof computeStatesByStep>): string[] {
  const records = states.flatMap((nodes) => Object.values(nodes));
  const hasEntries = records.some(
    (each) => each && ('log' in each || Object.values(each).some(isEntry)),
  );
  const entries = hasEntries ? ' Before a command, t2 means that it is from term 2.' : '';
  return [
    `*Messages are numbered as they are sent, so ${formatMessageId(1)} is the first.${entries}*`,
  ];
}

/** Which message a step is about, and what the message says. */
function messageWords({ message, copy, event }: TraceStep): string[] {
  if (message === undefined) return [];
  if (copy !== undefined) {
    return [`${formatMessageId(message)}, the copy is ${formatMessageId(copy)}`];
  }
  if (!event || !('from' in event)) return [formatMessageId(message)];
  // Only a rejection has a conflict to describe.
  const fields = Object.entries(messageContentOf(event)).filter(
    ([field]) => isNo(event) || !field.startsWith('conflict'),
  );
  const says = formatFields(Object.fromEntries(fields));
  return [
    says === '' ? formatMessageId(message) : `${formatMessageId(message)}: ${escapeMarkdown(says)}`,
  ];
}

/**
 * A line for each rule that did something. Most rules do not apply to most events, so the one that came closest
 * gets a line only if the step is a point of the run.
 */
function workLines(
  step: TraceStep,
  { rules, other, prevented }: StepDescription,
  link: Link,
  isPoint: boolean,
): string[] {
  if (step.event && step.fired && rules.length === 0) return ['No rule handles this event.'];
  const actor = escapeMarkdown(step.node ?? '');
  const lines = rules.flatMap((each) => {
    const { outcome, name, rule } = each;
    const work = sayWork(each);
    // A rule that ends the event may do nothing else.
    const ignores = work === '' && rule?.last && !crashesMidStep(step);
    if (outcome !== 'refused' && (outcome !== 'fired' || (work === '' && !ignores))) return [];
    if (outcome === 'refused' && !isPoint) return work === '' ? [] : [`- ${actor}: ${work}.`];
    const says = rule ? link(rule) : markdownCode(name);
    if (outcome === 'fired') return [`- ${says}: ${ignores ? 'ignores it' : work}.`];
    const reason = `- ${says} does not fire: ${escapeMarkdown(describeWhyNotFired(each) ?? '')}.`;
    return [work === '' ? reason : `${reason} Instead, it ${work}.`];
  });
  const rest = sayWork(other);
  if (step.event && !endsInCrash(step) && lines.length === 0 && rest === '') {
    return ['Nothing changes.'];
  }
  return [
    ...lines,
    ...(rest === '' ? [] : [`- ${actor}: ${rest}.`]),
    ...(prevented.length === 0 ? [] : ['- The crash prevents this:']),
    ...prevented.map((effect) => `  - ${escapeMarkdown(effect)}`),
  ];
}

const sayWork = ({ changes, effects }: StepChanges): string =>
  [
    ...(changes.length > 0 ? [changes.map(sayChange).join(', ')] : []),
    ...effects.map(escapeMarkdown),
  ].join('; ');

/** `votedFor` none → **A** */
function sayChange({ field, before, after }: FieldChange): string {
  const old = escapeMarkdown(before ?? '');
  const now = escapeMarkdown(after ?? '');
  if (after === undefined) return `${markdownCode(field)} ~~${old}~~`;
  // An earlier step shows a long value.
  const isShown = before !== undefined && old.length <= 60;
  return `${markdownCode(field)} ${isShown ? `${old} →` : '='} **${now}**`;
}
