// Lays out the steps that tell a failure as aligned rows: as many of the most telling ones as fit, in the order of the run.

import type { StepPart, StepRow, ToldStep } from '../../exercise/problem.ts';

/** As wide as `AppendEntriesReply from A`. A longer event pushes only its own row to the right. */
const maxColumnsOfLabel = 25;

/** With less room beside a label, the text goes below it. */
const minColumnsOfText = 24;

/** A step that does not fit is left out whole, because half a value misleads. */
export function layOutSteps(
  steps: readonly ToldStep[],
  columns: number,
  rows = Infinity,
): string[] {
  const isTight = align(selectMarked(steps), columns, false).length > rows;
  let kept: ToldStep[] = [];
  for (const step of steps) {
    const more = [...kept, step];
    if (align(more, columns, isTight).length <= rows) kept = more;
  }
  return align(kept, columns, isTight);
}

/** The fewest rows in which the marked steps can be shown. */
export const countMarkedRows = (steps: readonly ToldStep[], columns: number): number =>
  align(selectMarked(steps), columns, true).length;

const selectMarked = (steps: readonly ToldStep[]) => steps.filter(({ isSuspect }) => isSuspect);

export const sortInRunOrder = (steps: readonly ToldStep[]): ToldStep[] =>
  steps.toSorted((one, other) => one.step - other.step);

/** If `isTight`, even a step that is told in full keeps only its evidence. */
function align(steps: readonly ToldStep[], columns: number, isTight: boolean): string[] {
  const widest = (texts: readonly string[]) => Math.max(0, ...texts.map(({ length }) => length));
  const digits = widest(steps.map(({ step }) => String(step)));
  const nodeColumns = widest(steps.map(({ node }) => node));
  return sortInRunOrder(steps).flatMap(({ step, node, rows, isInFull, isSuspect }) => {
    const labels = steps
      .flatMap((other) => (other.isInFull === isInFull ? other.rows : []))
      .flatMap(({ label, parts }) =>
        parts.length > 0 && label.length <= maxColumnsOfLabel ? label : [],
      );
    const lead = `${isSuspect ? '▶' : ' '} ${String(step).padStart(digits)}  ${node.padEnd(nodeColumns)}  `;
    const lines = rows.flatMap(({ label, parts }) =>
      layOutRow(
        { label: label.padEnd(widest(labels)), parts },
        columns - lead.length,
        isInFull && !isTight,
      ),
    );
    return hang(lead, lines);
  });
}

function layOutRow({ label, parts }: StepRow, columns: number, isWhole: boolean): string[] {
  const linesIn = (room: number) =>
    pack(punctuateStepParts(isWhole ? parts : selectStepParts(parts, room)), room);
  const beside = columns - label.length - 2;
  return parts.length > 0 && beside >= minColumnsOfText
    ? hang(`${label}  `, linesIn(beside))
    : [...wrapWords(label.trimEnd(), columns), ...hang('  ', linesIn(columns - 2))];
}

/** The evidence, and of the other parts those that take no further line. `…` stands for the rest. */
export function selectStepParts(parts: readonly StepPart[], columns: number): StepPart[] {
  const shown = (kept: readonly StepPart[]) => [
    ...parts.filter((part) => kept.includes(part)),
    ...(kept.length < parts.length ? [{ text: '…', isEvidence: true }] : []),
  ];
  const countLines = (kept: readonly StepPart[]) =>
    pack(punctuateStepParts(shown(kept)), columns).length;
  const evidence = parts.filter(({ isEvidence }) => isEvidence);
  const kept = evidence.length > 0 ? evidence : parts.slice(0, 1);
  const lines = countLines(kept);
  if (countLines(parts) <= lines) return [...parts];
  for (const part of parts) {
    if (!kept.includes(part) && countLines([...kept, part]) <= lines) kept.push(part);
  }
  return shown(kept);
}

/** The parts as the items of a list. One that ends with a colon introduces the others. */
export const punctuateStepParts = (parts: readonly StepPart[]): string[] =>
  parts.map(({ text }, at) => (at === parts.length - 1 || text.endsWith(':') ? text : `${text},`));

/** A line breaks between items if it can, so that a field stays beside its value. */
function pack(items: readonly string[], columns: number): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = `${lines.at(-1)} ${item}`;
    if (lines.length > 0 && joined.length <= columns) lines[lines.length - 1] = joined;
    else lines.push(...wrapWords(item, columns));
  }
  return lines;
}

/** The workshop needs this file, too, so it can't use the terminal's `wrap`. */
export function wrapWords(text: string, columns: number): string[] {
  const width = Math.max(1, Math.min(columns, text.length));
  return text.match(new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S{${width}}`, 'gu')) ?? [text];
}

const hang = (lead: string, lines: readonly string[]) =>
  lines.map((line, at) => (at === 0 ? lead : ' '.repeat(lead.length)) + line);
