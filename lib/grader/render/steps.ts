// Lays out steps of a failing run as aligned text. Each step has a number, a node, and rows that
// consist of a label and a list of parts (fields with their values, or effects):
//
//   ▶ 12  B  RequestVote from A  term 2, lastLogIndex 0, …
//
// `▶` marks a suspect step. Parts that are "evidence" are kept when others have to be left out.

import type { StepPart, StepRow, ToldStep } from '../../exercise/problem.ts';
import { withCrashesBetween } from '../../exercise/problem.ts';

/** As wide as `AppendEntriesReply from A`. A longer event pushes only its own row to the right. */
const maxColumnsOfLabel = 25;

/** If fewer columns than this remain beside a label, the text goes below it. */
const minColumnsOfText = 24;

/**
 * Takes steps with the most important first, and shows those that fit, in the order of the run.
 * A step that does not fit is left out entirely, because half of a value would mislead. So is
 * a step that does not fit together with the crashes that separate it from its node's other steps.
 * Those crashes stay if they fit, because the verdict may still cite the values of that step.
 */
export function layOutSteps(
  steps: readonly ToldStep[],
  columns: number,
  rows = Infinity,
): string[] {
  // Space is tight if even the marked steps alone don't fit with all of their parts.
  const isTight = alignSteps(selectMarked(steps), columns, { isTight: false }).length > rows;
  const fits = (shown: readonly ToldStep[]) =>
    alignSteps(shown, columns, { isTight }).length <= rows;

  let kept: ToldStep[] = [];
  for (const step of steps) {
    const extended = withCrashesBetween([...kept, step], steps);
    const onlyItsCrashes = extended.filter((other) => other !== step);
    kept = [extended, onlyItsCrashes].find(fits) ?? kept;
  }
  return alignSteps(kept, columns, { isTight });
}

/** The fewest rows in which the marked steps can be shown. */
export const countMarkedRows = (steps: readonly ToldStep[], columns: number): number =>
  alignSteps(selectMarked(steps), columns, { isTight: true }).length;

const selectMarked = (steps: readonly ToldStep[]) =>
  withCrashesBetween(
    steps.filter(({ isSuspect }) => isSuspect),
    steps,
  );

export const sortInRunOrder = (steps: readonly ToldStep[]): ToldStep[] =>
  steps.toSorted((one, other) => one.step - other.step);

/**
 * A full step has a row for each verb, such as `gets` or `sends`, and a brief step has a single
 * row. A full step shows all of its parts, unless `isTight` limits it to the evidence, like a brief
 * one.
 */
function alignSteps(
  steps: readonly ToldStep[],
  columns: number,
  { isTight }: { readonly isTight: boolean },
): string[] {
  const numberColumns = maxLength(steps.map(({ step }) => String(step)));
  const nodeColumns = maxLength(steps.map(({ node }) => node));

  return sortInRunOrder(steps).flatMap(({ step, node, rows, isInFull, isSuspect }) => {
    const mark = isSuspect ? '▶' : ' ';
    const prefix = `${mark} ${String(step).padStart(numberColumns)}  ${node.padEnd(nodeColumns)}  `;
    // Full steps have verbs as labels, and brief steps have events, so each kind aligns separately.
    const labelColumns = measureLabels(steps.filter((other) => other.isInFull === isInFull));
    const showsAllParts = isInFull && !isTight;

    const lines = rows.flatMap(({ label, parts }) => {
      const padded = { label: label.padEnd(labelColumns), parts };
      return layOutRow(padded, columns - prefix.length, showsAllParts);
    });
    return hangAfter(prefix, lines);
  });
}

function measureLabels(steps: readonly ToldStep[]): number {
  const alignedRows = steps
    .flatMap(({ rows }) => rows)
    .filter(({ label, parts }) => parts.length > 0 && label.length <= maxColumnsOfLabel);
  return maxLength(alignedRows.map(({ label }) => label));
}

const maxLength = (texts: readonly string[]) => Math.max(0, ...texts.map(({ length }) => length));

function layOutRow({ label, parts }: StepRow, columns: number, showsAllParts: boolean): string[] {
  const wrapParts = (width: number) => {
    const shown = showsAllParts ? parts : selectStepParts(parts, width);
    return wrapItems(punctuateStepParts(shown), width);
  };

  const columnsBesideLabel = columns - label.length - 2;
  if (parts.length > 0 && columnsBesideLabel >= minColumnsOfText) {
    return hangAfter(`${label}  `, wrapParts(columnsBesideLabel));
  }
  return [...wrapWords(label.trimEnd(), columns), ...hangAfter('  ', wrapParts(columns - 2))];
}

/**
 * Keeps the evidence (or else the first part), and any other parts that fit without another line.
 * A final `…` stands for the parts that are left out.
 */
export function selectStepParts(parts: readonly StepPart[], columns: number): StepPart[] {
  const withEllipsis = (kept: readonly StepPart[]) => {
    const inOrder = parts.filter((part) => kept.includes(part));
    return kept.length < parts.length ? [...inOrder, { text: '…', isEvidence: true }] : inOrder;
  };
  const countLines = (kept: readonly StepPart[]) =>
    wrapItems(punctuateStepParts(withEllipsis(kept)), columns).length;

  const evidence = parts.filter(({ isEvidence }) => isEvidence);
  const kept = evidence.length > 0 ? evidence : parts.slice(0, 1);
  const maxLines = countLines(kept);
  if (countLines(parts) <= maxLines) return [...parts];

  for (const part of parts) {
    if (!kept.includes(part) && countLines([...kept, part]) <= maxLines) kept.push(part);
  }
  return withEllipsis(kept);
}

/** Separates the parts with commas. A part that ends with a colon introduces the others instead. */
export const punctuateStepParts = (parts: readonly StepPart[]): string[] =>
  parts.map(({ text }, position) =>
    position === parts.length - 1 || text.endsWith(':') ? text : `${text},`,
  );

/** Breaks lines between items if possible, so that a field stays beside its value. */
function wrapItems(items: readonly string[], columns: number): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = `${lines.at(-1)} ${item}`;
    if (lines.length > 0 && joined.length <= columns) lines[lines.length - 1] = joined;
    else lines.push(...wrapWords(item, columns));
  }
  return lines;
}

/** Wraps at spaces. The workshop runs this file in a browser, so it can't use lib/terminal. */
export function wrapWords(text: string, columns: number): string[] {
  const width = Math.max(1, Math.min(columns, text.length));
  // Match the longest text that fits and ends a word, or else a full line of an overlong word.
  return text.match(new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S{${width}}`, 'gu')) ?? [text];
}

/** Puts `prefix` before the first line, and indents the other lines to match. */
const hangAfter = (prefix: string, lines: readonly string[]) =>
  lines.map((line, position) => (position === 0 ? prefix : ' '.repeat(prefix.length)) + line);
