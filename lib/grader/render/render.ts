// Renders a diagnostic: as full text, as the problem of a live screen, or as a trace's findings. Renderers only pick notes and lay them out.

import type { Problem } from '../../exercise/problem.ts';
import type { Diagnostic, NoteKind } from '../describe/diagnostic.ts';
import { selectNotes } from '../describe/diagnostic.ts';

export { renderFullText } from './full-text.ts';
export { renderFindings } from './trace-findings.ts';

/** The short form for `watch` and the workshop. Its spoilers go into the answer, which only a hint shows. */
export function renderProblem(diagnostic: Diagnostic): Problem {
  const { headline, liveHeadline, code, rules, hints, requirement } = diagnostic;
  // The facts tell what a blamed rule does with its event, and its code needs the room.
  const blamesRule = selectNotes(diagnostic, 'rule').length > 0;
  const steps = diagnostic.steps?.map((step) =>
    blamesRule && step.isSuspect ? { ...step, rows: step.rows.slice(0, 1) } : step,
  );
  const pick = (kind: NoteKind, { spoils = false } = {}) =>
    selectNotes(diagnostic, kind).flatMap((note) => (note.spoils === spoils ? note.text : []));
  const answer = pick('summary', { spoils: true });
  const background = pick('stake');
  const story = pick('story');
  return {
    says: liveHeadline ?? headline,
    facts: pick('summary'),
    code,
    ...(requirement && { requirement }),
    ...(rules && { rules }),
    ...(steps && { steps }),
    ...(hints && { hints }),
    ...(story.length > 0 && { story }),
    ...(answer.length > 0 && { answer }),
    ...(background.length > 0 && { background }),
  };
}
