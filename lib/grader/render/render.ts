// An explanation describes one failure, as a headline and a list of notes. It can be rendered in
// three forms: as the full text of a result, as the findings in a trace, or (in this file) as a
// `Problem` for a live screen. Renderers pick notes and lay them out; ../describe/ writes them.

import type { Problem } from '../../exercise/problem.ts';
import type { Explanation, NoteKind } from '../describe/explanation.ts';
import { selectNotes } from '../describe/explanation.ts';

export { renderFullText } from './full-text.ts';
export { renderFindings } from './trace-findings.ts';

/**
 * Builds the short form that `watch` and the workshop show. Summaries that give the fix away go
 * into `answer`, which the student sees only by asking for a hint.
 */
export function renderProblem(explanation: Explanation): Problem {
  const { headline, liveHeadline, code, rules, hints, requirement, isStopped } = explanation;

  // If a rule is blamed, the facts already say what it does, and its code needs the space. So a
  // suspect step keeps just its first row.
  const blamesRule = selectNotes(explanation, 'rule').length > 0;
  const steps = explanation.steps?.map((step) =>
    blamesRule && step.isSuspect ? { ...step, rows: step.rows.slice(0, 1) } : step,
  );

  const textsOf = (kind: NoteKind, { spoils = false } = {}) =>
    selectNotes(explanation, kind)
      .filter((note) => note.spoils === spoils)
      .map((note) => note.text);
  const answer = isStopped ? [] : textsOf('summary', { spoils: true });
  // `stake` notes say why the failure matters, and `story` notes how a scripted test was lost.
  const background = textsOf('stake');
  const story = textsOf('story');

  return {
    says: liveHeadline ?? headline,
    facts: textsOf('summary'),
    code,
    ...(requirement && { requirement }),
    ...(rules && { rules }),
    ...(steps && { steps }),
    ...(hints && { hints }),
    ...(isStopped && { isStopped }),
    ...(story.length > 0 && { story }),
    ...(answer.length > 0 && { answer }),
    ...(background.length > 0 && { background }),
  };
}
