// Lays out a diagnostic for the walkthrough of a trace: what is at stake, and what the grader has found at which step.

import type { TraceHeader } from '../../trace/trace.ts';
import type { Diagnostic, NoteKind } from '../describe/diagnostic.ts';
import { selectNotes } from '../describe/diagnostic.ts';
import { clauseToSentence, formatFacts } from '../describe/sentences.ts';

export function renderFindings(
  diagnostic: Diagnostic,
  lastStep: number,
): Pick<TraceHeader, 'story' | 'shows' | 'violation' | 'findings'> {
  if (!diagnostic.ending) return {};
  const { harm, lesson, title, violation, isAboutDisks } = diagnostic.ending;
  const stake = `${harm.replace(/\.?$/, '.')} The grader has found this run, in which every node runs the code that was graded.`;
  const symptoms = selectNotes(diagnostic, 'symptom', 'stall');
  const says = symptoms.map(({ text }) => text).join(' ');
  const atEnd = title === undefined ? [] : [{ step: symptoms[0]?.step ?? lastStep, title, says }];
  return {
    story: { stake, teaches: lesson },
    ...(isAboutDisks && { shows: { disks: true } }),
    ...(violation && { violation }),
    findings: [...atEnd, ...renderCause(diagnostic)],
  };
}

/** A longer note would bury the others in a paragraph. */
const maxCharactersOfDetail = 200;

function renderCause(diagnostic: Diagnostic) {
  const [event] = selectNotes(diagnostic, 'event');
  if (event?.step === undefined) return [];
  const pick = (...kinds: NoteKind[]) =>
    selectNotes(diagnostic, ...kinds).map(({ step, text }) =>
      step === undefined ? text : formatFacts([{ step, says: text }]),
    );
  const details = [`here, ${event.text}`, ...pick('value')]
    .filter(({ length }) => length <= maxCharactersOfDetail)
    .slice(0, 4)
    .map(clauseToSentence);
  const parts = [pick('mistake', 'doubt'), pick('rule'), details, pick('alternative')];
  return [{ step: event.step, title: 'This step shows the cause', says: parts.flat().join(' ') }];
}
