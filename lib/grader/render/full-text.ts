// Lays out the explanation of a failure as the text that `grade`, the result formats, and TAP show.
// An explanation has a headline, notes with priorities, and steps from the failing run. This file
// picks the notes that fit on a screen, and puts the steps among them.

import type { Explanation, ExplanationNote, NoteKind } from '../describe/explanation.ts';
import { notePriorities } from '../describe/explanation.ts';
import { formatFact } from '../describe/sentences.ts';
import { countMarkedRows, layOutSteps, wrapWords } from './steps.ts';

/** What an 80×24 terminal has left after the test's name, suggested commands, and the score. */
const screen = { columns: 76, rows: 15 };

/**
 * The steps don't count against `screen.rows`, since a reader may need nothing but the notes. They
 * get fewer rows if the notes already name the rule that is to blame.
 */
const maxStepRows = { withoutRule: 15, withRule: 8 };

/** The steps are placed before the first note of one of these kinds. */
const kindsAfterSteps: readonly NoteKind[] = [
  'evidence',
  'doubt',
  'event',
  'value',
  'harm',
  'harm run',
];

/** The result formats cut off a first line that is much longer. */
const maxCharactersOfHeadline = 290;

const indentedKinds: readonly NoteKind[] = ['evidence', 'event', 'value'];

export function renderFullText(explanation: Explanation, omittedKind?: NoteKind) {
  const { headline } = explanation;
  const notes = chooseNotes(explanation, omittedKind);
  const blamesRule = notes.some(({ kind }) => kind === 'rule');
  const stepLines = renderSteps(explanation, blamesRule);

  const firstAfterSteps = notes.findIndex(({ kind }) => kindsAfterSteps.includes(kind));
  const positionOfSteps = firstAfterSteps === -1 ? notes.length : firstAfterSteps;
  const noteLines = notes.map((note, position) => {
    const isFirstLine = position === 0 && stepLines.length === 0;
    return formatNote(note, isFirstLine);
  });
  const details = noteLines.toSpliced(positionOfSteps, 0, ...stepLines).join('\n');
  if (headline.length <= maxCharactersOfHeadline) return { verdict: headline, details };

  // Break a long headline between words, and continue it in the details.
  const start = headline.slice(0, maxCharactersOfHeadline).replace(/ \S*$/, '');
  return { verdict: `${start} …`, details: `…${headline.slice(start.length)}\n${details}` };
}

/**
 * Fills the screen with notes by priority, and returns them in reading order. A note that does not
 * fit is left out entirely, because half of a value would mislead.
 */
function chooseNotes(
  { headline, notes, steps = [] }: Explanation,
  omittedKind?: NoteKind,
): ExplanationNote[] {
  const chosen = new Set<ExplanationNote>();
  let usedRows = countRows(headline);
  for (const priority of notePriorities) {
    for (const note of notes) {
      if (note.priority !== priority || note.kind === omittedKind) continue;
      const repeatsStep = note.kind === 'event' && steps.some(({ step }) => step === note.step);
      if (repeatsStep) continue;

      const neededRows = countRows(formatNote(note));
      if (priority !== 'required' && usedRows + neededRows > screen.rows) continue;
      chosen.add(note);
      usedRows += neededRows;
    }
  }

  // A 'no cause' note warns that the faulty step is unknown. `renderSteps` puts it above the steps.
  return notes.filter((note) => chosen.has(note) && note.kind !== 'no cause');
}

function renderSteps({ notes, steps = [] }: Explanation, blamesRule: boolean): string[] {
  const lines = notes.filter(({ kind }) => kind === 'no cause').map(({ text }) => text);
  if (steps.length > 0) lines.push('');

  const budget = blamesRule ? maxStepRows.withRule : maxStepRows.withoutRule;
  // The steps that are marked as suspects are shown even if they exceed the budget.
  const rows = Math.max(budget, countMarkedRows(steps, screen.columns));
  return [...lines, ...layOutSteps(steps, screen.columns, rows)];
}

/** The note about the harm begins a new paragraph, unless nothing comes before it. */
function formatNote({ kind, text, step }: ExplanationNote, isFirstLine = false): string {
  if (kind === 'harm' && !isFirstLine) return `\n${text}`;
  if (!indentedKinds.includes(kind)) return text;
  const fact = step === undefined ? text : formatFact({ step, says: text });
  return `  ${fact}`;
}

/** Counts rows after word wrapping. An indented line continues with a deeper indent, of 4. */
const countRows = (text: string): number =>
  text
    .split('\n')
    .flatMap((line) => wrapWords(line, screen.columns - (line.startsWith(' ') ? 4 : 0))).length;
