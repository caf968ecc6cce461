// Turns the explanation of a failure into fields for the header of the failing run's trace, so that
// a walkthrough of the run can explain it. `story` says what is at stake, and each "finding" is a
// remark by the grader about one step.

import type { Violation } from '../../checks/property.ts';
import type { TraceHeader } from '../../trace/trace.ts';
import type { Explanation, NoteKind } from '../describe/explanation.ts';
import { selectNotes } from '../describe/explanation.ts';
import { clauseToSentence, formatFacts } from '../describe/sentences.ts';

export function renderFindings(
  explanation: Explanation,
  lastStep: number,
): Pick<TraceHeader, 'story' | 'shows' | 'violation' | 'findings'> {
  if (!explanation.ending) return {};
  const { harm, lesson, title, violation, isAboutDisks } = explanation.ending;
  const harmSentence = harm.replace(/\.?$/, '.');
  const stake = `${harmSentence} The grader found this run. Every node in it runs the graded code.`;

  // A run ends either in a check's `violation`, which the header holds as it is, or with a `title`,
  // such as "A node throws". The latter needs a finding, which says what went wrong or got stuck.
  const symptoms = selectNotes(explanation, 'symptom', 'stall');
  const says = symptoms.map(({ text }) => text).join(' ');
  const step = symptoms[0]?.step ?? lastStep;
  const symptomFindings = title === undefined ? [] : [{ step, title, says }];

  return {
    story: { stake, teaches: lesson },
    ...(isAboutDisks && { shows: { disks: true } }),
    ...(violation && { violation }),
    findings: [...symptomFindings, ...renderCause(explanation)],
  };
}

/**
 * A verdict names the `requirement` that the mistake violates, but a trace ends with the check that
 * has caught it. If their names differ, these sentences connect them.
 */
export function linkRequirementToCheck(
  requirement: string | undefined,
  violation: Violation | undefined,
): string[] {
  if (requirement === undefined || !violation) return [];
  const { property, later } = violation;
  if (requirement.includes(`"${property}"`)) return [];
  return [requirement, `The check "${property}" catches this same mistake in step ${later.step}.`];
}

/** A longer note would bury the others in a paragraph. */
const maxCharactersOfDetail = 200;

const maxDetails = 4;

/** Returns the finding for the step that is to blame, or no finding if that step is unknown. */
function renderCause(explanation: Explanation) {
  const [event] = selectNotes(explanation, 'event');
  if (event?.step === undefined) return [];

  const textsOf = (...kinds: NoteKind[]) =>
    selectNotes(explanation, ...kinds).map(({ step, text }) =>
      step === undefined ? text : formatFacts([{ step, says: text }]),
    );

  const details = [`here, ${event.text}`, ...textsOf('value')]
    .filter(({ length }) => length <= maxCharactersOfDetail)
    .slice(0, maxDetails)
    .map(clauseToSentence);

  // The finding says what the step violates (`mistake`) or which step may be at fault instead
  // (`doubt`), then names the rule, gives the details, and names a second suspect rule.
  const parts = [
    textsOf('mistake'),
    linkRequirementToCheck(explanation.requirement, explanation.ending?.violation),
    textsOf('doubt'),
    textsOf('rule'),
    details,
    textsOf('alternative'),
  ];
  return [{ step: event.step, title: 'This step shows the cause', says: parts.flat().join(' ') }];
}
