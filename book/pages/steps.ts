// Tells the steps of a run on a page: what happened, which rules fired, and what each of them changed.

import type { RuleInfo } from '../../lib/rules/rule.ts';
import type { Chapter } from '../../lib/scenario/scenario.ts';
import { nodeOf } from '../../lib/scenario/scenario.ts';
import type { Change, StepDescription, Work } from '../../lib/trace/describe.ts';
import { changesBetween, describeStep, sayReason } from '../../lib/trace/describe.ts';
import { crashesIn, crashesWithin, disksOf, hasDisks, statesOf } from '../../lib/trace/trace.ts';
import type { Trace, TraceStep } from '../../lib/trace/trace.ts';
import {
  blocks,
  contentOf,
  sayActBriefly,
  sayFields,
  sayId,
  sayNumbers,
} from '../../lib/trace/words.ts';
import { isLong, rowsOf } from '../../lib/diagram/rows.ts';
import { pageFile, ruleLink, stepAnchor } from './links.ts';
import { code, details, markdown } from './text.ts';

interface Linker {
  /** The name of a rule with a link, and at the first time with its place in the paper. */
  link(rule: RuleInfo): string;
}

/** The fields that a reader of a long run must not miss. */
const mainFields = ['role', 'log', 'commitIndex', 'configuration'];

/** What a page tells of the steps: in full, in one line, or only when the reader asks. */
export function stepSections(chapter: Chapter, trace: Trace): string[] {
  const node = nodeOf(chapter, trace.header);
  const states = statesOf(trace);
  const disks = hasDisks(trace) ? disksOf(trace) : [];
  const linker = linkerOf(pageFile(trace.header), chapter);
  const rows = rowsOf(trace);
  const isBrief = (steps: readonly TraceStep[]) => isLong(rows) && steps.every(isMinor);
  const groups: { readonly kind: Kind; readonly steps: TraceStep[] }[] = [];
  for (const { first, last, kind } of rows) {
    const steps = trace.steps.slice(first - 1, last);
    const told = kind !== 'step' ? 'folded' : isBrief(steps) ? 'brief' : 'full';
    const previous = groups.at(-1);
    if (told !== 'full' && previous?.kind === told) previous.steps.push(...steps);
    else groups.push({ kind: told, steps });
  }
  return blocks(
    ...groups.map(({ kind, steps }) => {
      if (kind === 'folded' && steps.length > 1) return folded(trace, steps);
      return blocks(...steps.map(isBrief(steps) ? inBrief : inFull));
    }),
  );

  function inFull(step: TraceStep): string[] {
    const { note, question, node: id = '' } = step;
    const disk = crashesIn(step) ? disks[step.step]?.[id]?.synced : undefined;
    const work = blocks(
      workLines(step, describeStep(step, states[step.step - 1]?.[id], node), linker),
      disk ? [`On ${id}'s disk: ${markdown(sayFields(disk, true))}.`] : [],
    );
    return blocks(
      // Only what the narrator comments on is worth a place among the headings of the page.
      [note === undefined ? `**${stepTitle(step)}**` : `### ${stepTitle(step)}`],
      [`*${[`${step.time} ms`, ...messageWords(step)].join(' · ')}*`],
      note === undefined ? [] : [`> ${markdown(note)}`],
      // What the node does is the answer.
      question
        ? details(`Question: ${question.asks}`, blocks([markdown(question.answer)], work))
        : work,
    );
  }

  function inBrief(step: TraceStep): string[] {
    const { step: number, node: id = '', changed, message, effects = [] } = step;
    const refuses = effects.some(
      (effect) => effect.type === 'send' && Object.values(effect.message).includes(false),
    );
    const says = [
      ...changesBetween(states[number - 1]?.[id], changed).map(sayChange),
      ...(refuses ? ['says no'] : []),
    ];
    const which = message === undefined ? '' : ` (${sayId(message)})`;
    return [`**${stepTitle(step)}**${which}${says.length === 0 ? '' : `: ${says.join(', ')}`}`];
  }
}

type Kind = 'full' | 'brief' | 'folded';

const isMinor = (step: TraceStep): boolean =>
  step.note === undefined &&
  !step.question &&
  !crashesIn(step) &&
  mainFields.every((field) => !Object.hasOwn(step.changed ?? {}, field));

/** Steps that open on a click, below the comments on them, or else who was elected, or what happened last. */
export function folded(trace: Trace, steps: readonly TraceStep[]): string[] {
  const numbers = steps.map(({ step }) => step);
  const states = statesOf(trace);
  const [before = {}, after = {}] = [
    states[Math.min(...numbers) - 1],
    states[Math.max(...numbers)],
  ];
  const notes = steps.flatMap(({ note }) => note ?? []);
  const elected = Object.entries(after).flatMap(([node, { role, currentTerm }]) => {
    const isNew = before[node]?.role !== role || before[node]?.currentTerm !== currentTerm;
    return role === 'leader' && isNew ? [`${node} becomes leader.`] : [];
  });
  const ends = steps.slice(-1).map((step) => `${sayActBriefly(step)}.`);
  const says = [notes, elected, ends].find(({ length }) => length > 0) ?? [];
  return [
    ...details(
      `Steps ${sayNumbers(numbers)}: ${says.join(' ')}`,
      steps.map((step) => `- ${stepTitle(step)}`),
    ),
  ];
}

/** `3. C receives RequestVote from A`, with the anchor to which links to the step lead. */
const stepTitle = (step: TraceStep): string =>
  `<a id="${stepAnchor(step.step)}"></a>${step.step}. ${markdown(sayActBriefly(step))}`;

function linkerOf(page: string, chapter: Chapter): Linker {
  const linked = new Set<RuleInfo>();
  return {
    link(rule) {
      const link = ruleLink(page, chapter, rule);
      if (linked.has(rule)) return link;
      linked.add(rule);
      return `${link} (${markdown(rule.paper)})`;
    },
  };
}

/** Which message a step is about, and what the message says. */
function messageWords({ message, copy, event }: TraceStep): string[] {
  if (message === undefined) return [];
  if (copy !== undefined) return [`${sayId(message)}, the copy is ${sayId(copy)}`];
  if (!event || !('from' in event)) return [sayId(message)];
  const says = sayFields(contentOf(event));
  return [says === '' ? sayId(message) : `${sayId(message)}: ${markdown(says)}`];
}

/**
 * A line for each rule that did something, or for the one that came closest. Nothing is said of the others,
 * because most rules do not apply to most events.
 */
function workLines(
  step: TraceStep,
  { rules, other, prevented }: StepDescription,
  { link }: Linker,
): string[] {
  if (step.event && rules.length === 0) return ['No rule handles this event.'];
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
    ...(rest === '' ? [] : [`- ${step.node}: ${rest}.`]),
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
  const [old, now] = [markdown(before ?? ''), markdown(after ?? '')];
  if (after === undefined) return `${code(field)} ~~${old}~~`;
  // An earlier step shows a long value.
  const isShown = before !== undefined && old.length <= 60;
  return `${code(field)} ${isShown ? `${old} →` : '='} **${now}**`;
}
