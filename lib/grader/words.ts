// Puts a failure into words: what happened, the cause, and where to read on. Together with its harm, it fits on one screen.

import type { Cause } from './blame/evidence.ts';
import { pick } from './blame/fields.ts';
import { messagesIn } from '../checks/effects.ts';
import { factsOf } from '../checks/property.ts';
import { harmRunOf } from '../checks/stakes.ts';
import { declarationOf } from '../exercise/gaps.ts';
import type { Effect } from '../node/contract.ts';
import { isMessage } from '../node/contract.ts';
import { changedFields } from '../rules/step.ts';
import type { Place } from './sandbox/errors.ts';
import type { Assignment } from '../chapter/assignment.ts';
import { sayEffect, sayFields, sayMessage, sayValues } from '../trace/words.ts';
import type { Explanation } from './explain.ts';
import { contrastOf, contrastOfParts, sayLogDifference } from './contrast.ts';
import { hasHarmRun } from './harm-runs.ts';
import type { Failure } from './judge-by-rubric.ts';

/** The file that was handed in. */
export interface Source {
  readonly file: string;
  readonly text: string;
}

/** What is left of 80×24 beside the name of the test, the harm, the command that shows the run, and the score. */
const screen = { columns: 72, rows: 14 };

/** Only a long log makes a fact longer than this. Its whole text is in the trace. */
const maxCharactersOfFact = 5 * screen.columns;

const shortened = (line: string) =>
  line.length > maxCharactersOfFact
    ? `${line.slice(0, maxCharactersOfFact).replace(/ \S*$/, '')} …`
    : line;

const rowsOf = (lines: readonly string[]) =>
  lines.reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / screen.columns)), 0);

/** The run of an `unsafe` check ends at the mistake, before any harm is done, so its verdict must not claim more. */
export const sayHarm = ({ harm, check }: Failure): string =>
  check?.stake === 'unsafe'
    ? `A safeguard fails. Without it, ${harm.charAt(0).toLowerCase()}${harm.slice(1)}`
    : harm;

export function sayFacts({ violation, check, problem = '' }: Failure): string[] {
  if (!violation) return [shortened(`${problem.charAt(0).toUpperCase()}${problem.slice(1)}.`)];
  if (!check) return [`In step ${violation.earlier.step}, ${violation.earlier.says}.`];
  return [
    `It breaks "${violation.property}" (${violation.paper}):`,
    ...factsOf(violation).map(({ step, says }) => shortened(`  step ${step}: ${says}`)),
  ];
}

/** Something that costs no points. */
export function sayNote({ harm, violation, check, problem }: Failure): string {
  if (!violation || !check) return problem === undefined ? harm : `${harm} (${problem})`;
  const differs = check.stake === 'difference' ? 'It differs from our lesson in' : 'It breaks';
  return `${harm} ${differs} "${violation.property}" (${violation.paper}).`;
}

export function placeOf({ rule, isInSubmission, condition }: Cause, source: Source | undefined) {
  const line = source && isInSubmission ? declarationOf(rule, source.text, condition) : undefined;
  return source && line !== undefined ? { file: source.file, line } : undefined;
}

/** Where a node throws, and from where that is called. */
export function sayThrown([place, ...outer]: readonly Place[]): string[] {
  if (!place) return [];
  const caller = outer.find(({ file, line }) => file !== place.file || line !== place.line);
  const file = caller?.file === place.file ? 'line ' : `${caller?.file}:`;
  const from = caller ? `, called from ${file}${caller.line}` : '';
  return [`It throws at ${place.file}:${place.line}${from}.`];
}

export function sayExplained(
  assignment: Assignment,
  { shortest, cause, error }: Explanation,
  source: Source | undefined,
  thrownAt: readonly Place[],
  linksToHarm = false,
): string {
  const { check } = shortest;
  const end = [
    ...(error === undefined ? [] : ['', shortened(`The search for the cause failed: ${error}`)]),
    ...(check && !linksToHarm && hasHarmRun(assignment, check)
      ? [
          'See the harm in another faulty node:',
          `  npx raft-notebook run ${harmRunOf(check.property)}`,
        ]
      : []),
  ];
  const lines = [
    ...sayFacts(shortest),
    ...sayThrown(thrownAt),
    ...(cause ? ['', sayRule(cause, source)] : []),
  ];
  // The most telling lines come first. One that does not fit is left out, because half a value misleads.
  for (const line of (cause ? sayStep(cause) : []).map((each) => `  ${each}`)) {
    if (rowsOf([...lines, line, ...end]) <= screen.rows) lines.push(line);
  }
  return [...lines, ...end].join('\n');
}

export function sayRule(cause: Cause, source: Source | undefined): string {
  const { rule, paper, isInSubmission, says } = cause;
  const place = placeOf(cause, source);
  const where = isInSubmission
    ? `is in ${rule}`
    : `${says === undefined ? 'is probably' : 'is'} in what we call ${rule}`;
  const line = place ? `, line ${place.line}` : '';
  return `The cause ${where} (${paper})${line}.${says === undefined ? '' : ` ${says}`}`;
}

/** What the node handles in the step of the cause, what its conditions say, and what it does differently. */
export function sayStep({
  step,
  node,
  event,
  conditions = [],
  fields,
  missing,
  extra,
}: Cause): string[] {
  const said = event && sayMessage(event);
  // The lines after this one need room, too.
  const brief = said && said.length > 2 * screen.columns ? event.type : said;
  const what = !event
    ? 'starts'
    : isMessage(event)
      ? `receives ${brief} from ${event.from}`
      : `handles ${brief}`;
  const sayFirst = (who: string, [first, ...rest]: readonly Effect[]) =>
    first
      ? [
          `${who} ${sayEffect(first, node)}${rest.length > 0 ? `, and has ${rest.length} more ${rest.length === 1 ? 'effect' : 'effects'}` : ''}`,
        ]
      : [];
  const changes = fields.flatMap(({ name, theirs, ours, before }) => {
    const ofLogs = name === 'log' ? sayLogDifference(theirs, ours, before) : undefined;
    const part = contrastOf(name, theirs, ours);
    return (
      ofLogs ?? (part ? `afterward, ${part.name} is ${part.theirs}; with ours, ${part.ours}` : [])
    );
  });
  return [
    `step ${step}: ${node} ${what}`,
    ...conditions.map((each) => {
      const held = each.held === undefined ? 'throws' : `is ${each.held}`;
      const values = sayValues(each);
      return `your '${each.name}' ${held}${values === '' ? '' : `: ${values}`}`;
    }),
    ...changes.slice(0, 1),
    ...(sayOtherValues(extra, missing) ??
      sayHiddenValues(extra, missing, node) ?? [
        ...sayFirst('only yours', extra),
        ...sayFirst('only ours', missing),
      ]),
    ...changes.slice(1, 3),
  ];
}

/** If both nodes send the same type of message, but say something else in it: only that. */
function sayOtherValues(extra: readonly Effect[], missing: readonly Effect[]) {
  const [theirs] = messagesIn(extra);
  const [ours] = messagesIn(missing);
  if (!theirs || theirs.type !== ours?.type || theirs.to !== ours.to) return undefined;
  const names = Object.keys(changedFields(theirs, ours)).filter(
    (name) => name in theirs && name in ours,
  );
  if (names.length === 0) return undefined;
  const [own, other] = [theirs, ours].map((message) => sayFields(pick(message, names)));
  if (own === other) return undefined;
  return [`yours sends ${theirs.type} to ${theirs.to} with ${own}; ours, with ${other}`];
}

/** If two effects read the same: the part in which they differ. */
function sayHiddenValues([theirs]: readonly Effect[], [ours]: readonly Effect[], node: string) {
  if (!theirs || !ours || sayEffect(theirs, node) !== sayEffect(ours, node)) return undefined;
  const part = contrastOfParts(theirs.type, theirs, ours);
  return part ? [`in yours, ${part.name} is ${part.theirs}; in ours, ${part.ours}`] : [];
}
