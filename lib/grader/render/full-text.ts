// Lays out a verdict on one screen: what the node did, the line of the paper that this breaks, the rule, and then the harm.

import type { Assignment } from '../../chapter/assignment.ts';
import type { Fact } from '../../checks/property.ts';
import { sameContent } from '../../node/canonical.ts';
import type { ViolatedRequirement, Cause } from '../diagnose/evidence.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import { hasHarmRun, sayHarmRun } from '../describe/harm-runs.ts';
import type { Failure } from '../judge/verdict.ts';
import type { TestResult } from '../report/report.ts';
import type { Place } from '../sandbox/errors.ts';
import type { Source } from '../describe/sentences.ts';
import {
  asSentence,
  brokenLineOf,
  eitherStep,
  sayAlternative,
  formatFacts,
  sayDifferences,
  sayFact,
  sayFacts,
  sayHandled,
  sayOutcome,
  sayRule,
  sayStep,
  sayThrown,
  truncateFact,
} from '../describe/sentences.ts';

type Said = Pick<TestResult, 'verdict' | 'details'>;

/** What is left of 80×24 beside the name of the test, the commands that show the run, and the score. */
const screen = { columns: 76, rows: 15 };

/** The result formats cut off a first line that is much longer. */
const maxCharactersOfOpening = 290;

/** What is shown only if there is room, the most telling first. */
const extras = ['values', 'line', 'harm run', 'background'] as const;

/** A plain string is always shown. */
type Part = string | { readonly text: string; readonly extra: (typeof extras)[number] };

const ifRoom = (extra: (typeof extras)[number], ...texts: string[]): Part[] =>
  texts.map((text) => ({ text, extra }));

const indented = (line: string) => `  ${line}`;
const listed = (fact: Fact) => indented(sayFact(fact));

/** A failure whose run nobody gets to see, because a worse one is explained. */
export function sayUnexplained(failure: Failure, thrownAt: readonly Place[]): Said {
  const line = brokenLineOf(failure);
  return fitted(
    line
      ? [...sayLine(line), '', sayOutcome(failure)]
      : [failure.harm, ...sayFacts(failure), ...sayThrown(failure, thrownAt)],
  );
}

export function sayExplained(
  assignment: Assignment,
  { shortest, cause, error }: Diagnosis,
  source: Source | undefined,
  thrownAt: readonly Place[],
): Said {
  const { check, violation, harm, acts } = shortest;
  const blame = cause ? sayBlame(cause, source) : [];
  const end = [
    ...(error === undefined ? [] : [truncateFact(`The search for the cause failed: ${error}`)]),
    ...(check && hasHarmRun(assignment, check) ? ifRoom('harm run', sayHarmRun(check)) : []),
  ];
  // If a node throws or can't start, that is both what it did and the harm.
  if (!check && (violation || acts.length === 0)) {
    const before = cause?.line ? [formatFacts(cause.line.facts), sayBroken(cause.line)] : [];
    return fitted([
      harm,
      ...sayFacts(shortest),
      ...sayThrown(shortest, thrownAt),
      ...before,
      ...blame,
      ...end,
    ]);
  }
  const failed = brokenLineOf(shortest);
  const line = cause?.line ?? failed;
  const outcome = ['', sayOutcome(shortest, line)];
  if (line) {
    const later = failed ? sayLaterLine(failed, line) : sayWait(shortest);
    return fitted([...sayLine(line), ...blame, ...outcome, ...later, ...end]);
  }
  if (cause) return fitted([...sayCause(cause, source), ...outcome, ...sayWait(shortest), ...end]);
  const standstill = shortest.kind === 'miss' && shortest.standstill;
  if (!standstill) return fitted([...sayFacts(shortest), ...outcome, ...sayCut(shortest), ...end]);
  return fitted([
    standstill.says,
    ...ifRoom(
      'values',
      ...standstill.facts.map(listed),
      ...standstill.stuck.slice(1).map(indented),
    ),
    ...outcome,
    ...sayFacts(shortest),
    ...sayCut(shortest),
    ...end,
  ]);
}

function sayBlame(cause: Cause, source: Source | undefined): Part[] {
  if (cause.line && !cause.isInSubmission && cause.says === undefined) {
    const { otherStep } = cause.line;
    const own = listed({ step: cause.step, says: sayHandled(cause) });
    const steps = otherStep ? [eitherStep, listed(otherStep), own] : ifRoom('values', own);
    return [...steps, sayRule(cause, source)];
  }
  // The other differences mostly follow from the first.
  const minor = sayDifferences(cause).slice(1);
  return [
    sayRule(cause, source),
    ...sayStep(cause).flatMap((line) =>
      ifRoom(minor.includes(line) ? 'background' : 'values', indented(line)),
    ),
    ...sayAlternative(cause, source),
  ];
}

const sayBroken = ({ name, paper }: ViolatedRequirement) => `That breaks "${name}" (${paper}).`;

const sayLine = (line: ViolatedRequirement): Part[] => [
  formatFacts(line.facts),
  sayBroken(line),
  ...ifRoom('line', line.says),
];

/** How the run fails in the end, unless the verdict has begun with that. */
function sayLaterLine(failed: ViolatedRequirement, first: ViolatedRequirement): Part[] {
  if (sameContent(failed.facts, first.facts)) return [];
  return [
    `This run also breaks "${failed.name}" (${failed.paper}).`,
    ...ifRoom('line', failed.facts.map(listed).join('\n')),
  ];
}

/** A step that breaks no line, but in which a rule differs from ours. */
function sayCause(cause: Cause, source: Source | undefined): Part[] {
  const [difference] = sayDifferences(cause);
  const deed = formatFacts([{ step: cause.step, says: sayHandled(cause) }]);
  const rest = sayStep(cause)
    .slice(1)
    .filter((each) => each !== difference);
  return [
    difference === undefined ? deed : `${deed} ${asSentence(difference)}`,
    sayRule(cause, source),
    ...ifRoom('values', ...rest.map(indented)),
    ...sayAlternative(cause, source),
  ];
}

const sayWait = (failure: Failure): Part[] => [
  ...sayFacts(failure),
  ...sayCut(failure),
  ...(failure.kind === 'miss' && failure.standstill
    ? ifRoom('background', failure.standstill.says)
    : []),
];

/** Otherwise, the time in the verdict would contradict the clock of the run. */
const sayCut = (failure: Failure): Part[] =>
  failure.kind === 'miss' && failure.isCut
    ? [`The run is shown up to step ${failure.acts.length}, because the rest only repeats.`]
    : [];

const textOf = (part: Part) => (typeof part === 'string' ? part : part.text);

/** A terminal breaks lines between words, and an indented one goes on with a deeper indent. */
const rowsOf = (part: Part): number =>
  textOf(part)
    .split('\n')
    .flatMap((line) => {
      const width = screen.columns - (line.startsWith(' ') ? 4 : 0);
      return line.match(new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S{${width}}`, 'g')) ?? [line];
    }).length;

/** The first part is the opening. An extra that does not fit is left out whole, because half a value misleads. */
function fitted(parts: readonly Part[]): Said {
  const shown = new Set<Part>(parts.filter((part) => typeof part === 'string'));
  let rows = parts.reduce((sum, part) => sum + (shown.has(part) ? rowsOf(part) : 0), 0);
  for (const extra of extras) {
    for (const part of parts) {
      if (typeof part === 'string' || part.extra !== extra || rows + rowsOf(part) > screen.rows)
        continue;
      shown.add(part);
      rows += rowsOf(part);
    }
  }
  const [opening = '', ...rest] = parts.filter((part) => shown.has(part)).map(textOf);
  const details = rest.join('\n').replace(/^\n/, '');
  if (opening.length <= maxCharactersOfOpening) return { verdict: opening, details };
  const start = opening.slice(0, maxCharactersOfOpening).replace(/ \S*$/, '');
  return { verdict: `${start} …`, details: `…${opening.slice(start.length)}\n${details}` };
}
