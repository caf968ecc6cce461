// Lays out a diagnostic as the full text of a result. `grade`, the result formats, and TAP show it.

import type { Diagnostic, DiagnosticNote, NoteKind } from '../describe/diagnostic.ts';
import { notePriorities } from '../describe/diagnostic.ts';
import { formatFact } from '../describe/sentences.ts';
import { countMarkedRows, layOutSteps, wrapWords } from './steps.ts';

/** What is left of 80×24 beside the name of the test, the commands that show the run, and the score. */
const screen = { columns: 76, rows: 15 };

/** The told steps have rows of their own, because nobody has to read them who understands the notes. */
const rowsOfSteps = { withoutRule: 15, withRule: 8 };

/** The notes that the steps lead up to. */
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

/** A note that does not fit is left out whole, because half a value misleads. */
export function renderFullText(
  { headline, notes, steps = [] }: Diagnostic,
  omittedKind?: NoteKind,
) {
  const shown = new Set<DiagnosticNote>();
  let rows = countRows(headline);
  for (const priority of notePriorities) {
    for (const note of notes) {
      if (note.priority !== priority || note.kind === omittedKind) continue;
      if (note.kind === 'event' && steps.some(({ step }) => step === note.step)) continue;
      const needed = countRows(formatNote(note));
      if (priority !== 'required' && rows + needed > screen.rows) continue;
      shown.add(note);
      rows += needed;
    }
  }
  const kept = notes.filter((note) => shown.has(note) && note.kind !== 'no cause');
  const room = rowsOfSteps[kept.some(({ kind }) => kind === 'rule') ? 'withRule' : 'withoutRule'];
  const told = [
    ...notes.flatMap(({ kind, text }) => (kind === 'no cause' ? text : [])),
    ...(steps.length > 0 ? [''] : []),
    ...layOutSteps(steps, screen.columns, Math.max(room, countMarkedRows(steps, screen.columns))),
  ];
  const place = kept.findIndex(({ kind }) => kindsAfterSteps.includes(kind));
  const details = kept
    .map((note, position) => formatNote(note, position + told.length))
    .toSpliced(place < 0 ? kept.length : place, 0, ...told)
    .join('\n');
  if (headline.length <= maxCharactersOfHeadline) return { verdict: headline, details };
  const start = headline.slice(0, maxCharactersOfHeadline).replace(/ \S*$/, '');
  return { verdict: `${start} …`, details: `…${headline.slice(start.length)}\n${details}` };
}

/** The harm begins a new paragraph, unless it is the first note. */
function formatNote({ kind, text, step }: DiagnosticNote, position?: number): string {
  if (kind === 'harm' && position !== 0) return `\n${text}`;
  if (!indentedKinds.includes(kind)) return text;
  return `  ${step === undefined ? text : formatFact({ step, says: text })}`;
}

/** A terminal breaks lines between words, and an indented one goes on with a deeper indent. */
const countRows = (text: string): number =>
  text
    .split('\n')
    .flatMap((line) => wrapWords(line, screen.columns - (line.startsWith(' ') ? 4 : 0))).length;
