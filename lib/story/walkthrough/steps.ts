// Tells the steps of a run in folds: each message, which rules fired, and what each of them changed.
// An author's notes are left out, because the scenes tell the same story.

import { isNo } from '../moment/happened.ts';
import { momentsOf } from '../moment/moment.ts';
import { tell } from '../narrator/narrator.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { RuleInfo } from '../../rules/rule.ts';
import type { Change, StepDescription, Work } from '../../trace/describe.ts';
import { describeStep, sayReason } from '../../trace/describe.ts';
import type { Trace, TraceStep } from '../../trace/trace.ts';
import { crashesIn, crashesWithin, hasDisks, statesOf } from '../../trace/trace.ts';
import { blocks, contentOf, sayFields, sayId, sayNumbers, sayTime } from '../../trace/words.ts';
import { code, details, markdown } from './markdown.ts';

/** The name of a rule in Markdown. */
type Link = (rule: RuleInfo) => string;

export const stepAnchor = (step: number) => `step-${step}`;

const stepsAfter = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, place) => from + 1 + place);

/** A page with every step of a longer run would be too large to show. */
export const isLong = ({ steps }: Trace): boolean => steps.length > 200;

const stepsInLongFold = 25;

/** In a long run, a fold tells only the steps after this one, which lead up to its end. */
const toldAfter = (trace: Trace, from: number, to: number): number =>
  isLong(trace) ? Math.max(from, to - stepsInLongFold) : from;

/** Where links to the steps after `from`, and up to `to`, lead. */
export const anchorsOf = (trace: Trace, from: number, to: number): string =>
  stepsAfter(toldAfter(trace, from, to), to)
    .map((step) => `<a id="${stepAnchor(step)}"></a>`)
    .join('');

/** Gives the fold of the steps after `from`, and up to `to`. The first one that names a rule also says where the paper has it. */
export function stepFolds(trace: Trace, node: RuleNode, linkTo: Link = ({ name }) => code(name)) {
  const states = statesOf(trace);
  const moments = momentsOf(trace);
  const writes = hasDisks(trace);
  const named = new Set<RuleInfo>();
  const link: Link = (rule) => {
    const paper = named.has(rule) ? '' : ` (${markdown(rule.paper)})`;
    named.add(rule);
    return linkTo(rule) + paper;
  };
  const inFull = (step: TraceStep): string[] => {
    const { node: id = '' } = step;
    const moment = moments[step.step];
    if (!moment) return [];
    const disk = writes && crashesIn(step) && !step.disk ? moment.world.disks?.[id] : undefined;
    const { what, outcome, isRoutine } = tell(moment);
    const facts = [sayTime(trace.header, step.time), ...messageWords(step)].join(' · ');
    return blocks(
      [`**${step.step}. ${markdown(what)}** *${facts}*`],
      isRoutine ? [] : [markdown(outcome)],
      workLines(step, describeStep(step, states[step.step - 1]?.[id], node), link),
      disk ? [`On ${markdown(id)}'s disk: ${markdown(sayFields(disk, true))}.`] : [],
    );
  };
  return (from: number, to: number): readonly string[] => {
    if (from === to) return [];
    const after = toldAfter(trace, from, to);
    return details(
      `${to - from > 1 ? 'Steps' : 'Step'} ${sayNumbers(stepsAfter(from, to))} in detail`,
      blocks(
        after > from ? [`*These are the last ${to - after} of them. The stepper shows all.*`] : [],
        ...trace.steps.slice(after, to).map(inFull),
      ),
    );
  };
}

/** Which message a step is about, and what the message says. */
function messageWords({ message, copy, event }: TraceStep): string[] {
  if (message === undefined) return [];
  if (copy !== undefined) return [`${sayId(message)}, the copy is ${sayId(copy)}`];
  if (!event || !('from' in event)) return [sayId(message)];
  // Only a rejection has a conflict to describe.
  const fields = Object.entries(contentOf(event)).filter(
    ([field]) => isNo(event) || !field.startsWith('conflict'),
  );
  const says = sayFields(Object.fromEntries(fields));
  return [says === '' ? sayId(message) : `${sayId(message)}: ${markdown(says)}`];
}

/**
 * A line for each rule that did something, or for the one that came closest. Nothing is said of the others,
 * because most rules do not apply to most events.
 */
function workLines(
  step: TraceStep,
  { rules, other, prevented }: StepDescription,
  link: Link,
): string[] {
  if (step.event && step.fired && rules.length === 0) return ['No rule handles this event.'];
  const lines = rules.flatMap((each) => {
    const { outcome, name, rule } = each;
    const work = sayWork(each);
    // A rule that ends the event may do nothing else.
    const ignores = work === '' && rule?.last && !crashesWithin(step);
    if (outcome !== 'refused' && (outcome !== 'fired' || (work === '' && !ignores))) return [];
    const says = rule ? link(rule) : code(name);
    if (outcome === 'fired') return [`- ${says}: ${ignores ? 'ignores it' : work}.`];
    const reason = `- ${says} does not fire: ${markdown(sayReason(each) ?? '')}.`;
    return [work === '' ? reason : `${reason} Instead, it ${work}.`];
  });
  const rest = sayWork(other);
  return [
    ...lines,
    ...(rest === '' ? [] : [`- ${markdown(step.node ?? '')}: ${rest}.`]),
    ...(prevented.length === 0 ? [] : ['- The crash prevents this:']),
    ...prevented.map((effect) => `  - ${markdown(effect)}`),
  ];
}

const sayWork = ({ changes, effects }: Work): string =>
  [
    ...(changes.length > 0 ? [changes.map(sayChange).join(', ')] : []),
    ...effects.map(markdown),
  ].join('; ');

/** `votedFor` none → **A** */
function sayChange({ field, before, after }: Change): string {
  const old = markdown(before ?? '');
  const now = markdown(after ?? '');
  if (after === undefined) return `${code(field)} ~~${old}~~`;
  // An earlier step shows a long value.
  const isShown = before !== undefined && old.length <= 60;
  return `${code(field)} ${isShown ? `${old} →` : '='} **${now}**`;
}
