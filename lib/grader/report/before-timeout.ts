// Adds to the results of a program that the clock has stopped what the runs had found until then. It changes no points.

import type { Assignment } from '../../chapter/assignment.ts';
import { buildDiagnostic } from '../describe/describe.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';
import { renderFullText } from '../render/render.ts';
import type { ProgramCrash } from '../sandbox/errors.ts';
import type { GradedTest } from '../score/score.ts';
import { paperTest, safetyTest } from '../score/score.ts';
import type { UnscoredResult } from './manifest.ts';

/** A failure goes only to its own test. The program answers no more, so no run is shrunk or diagnosed. */
export function addFindingsBeforeTimeout(
  assignment: Assignment,
  results: readonly UnscoredResult[],
  { unsafe, missed, departures }: Verdict,
  crash: ProgramCrash | undefined,
): UnscoredResult[] {
  const worstFirst: [GradedTest, Failure | undefined][] = [
    [safetyTest, unsafe],
    ...missed,
    [paperTest, departures.find(isOwnMistake)],
  ];
  const findings = worstFirst.flatMap(([{ name }, failure]) => {
    if (!failure || !isOwnMistake(failure)) return [];
    const { verdict, details } = renderFullText(
      buildDiagnostic(assignment, { undiagnosed: failure }),
    );
    const says = `Before the time was up, this test had already failed: ${verdict}`;
    return { id: `${assignment.name}/${name}`, says, details };
  });
  const [place] = crash?.locations ?? [];
  const where = place ? ` at ${place.file}:${place.line}` : '';
  const crashed = crash ? [`Before the time was up, it crashed${where}: ${crash.says}`] : [];
  return results.map((result) => {
    const own = findings.find(({ id }) => id === result.id);
    const facts = own ? [...crashed, own.says] : crashed;
    if (facts.length === 0) return result;
    return {
      ...result,
      ...place,
      details: [...facts, own?.details].filter(Boolean).join('\n'),
      problem: { says: result.verdict, facts, code: [] },
      ...(own && own === findings[0] && { isMain: true }),
    };
  });
}

/** Any other failure may be the timeout itself, which a run records as a step or a start that throws. */
const isOwnMistake = (failure: Failure): boolean =>
  failure.kind === 'check' || (failure.kind === 'miss' && failure.symptom !== undefined);
