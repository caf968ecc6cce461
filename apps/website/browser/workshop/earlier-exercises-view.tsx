// A solved exercise is graded again on top of the student's earlier exercises. This view says how
// much of the resulting Raft the student has written, and whether it still passes.

import { describeAuthorship } from '../../../../lib/exercise/authorship.ts';
import type { EarlierExercisesResult } from './workshop-verdict.ts';
import { renderInlineCode } from '../panels/inline-code.tsx';
import { ProblemView } from './problem.tsx';

interface Props {
  readonly result: EarlierExercisesResult;
  readonly goToLine: (line: number) => void;
}

export function EarlierExercisesView({ result, goToLine }: Props) {
  if (result.kind === 'checking') return null;
  if (result.kind === 'error') {
    return (
      <p class="quiet">
        Your code could not be checked together with your rules from earlier chapters.{' '}
        {renderInlineCode(result.message)}
      </p>
    );
  }

  const { authorship, usesEarlierExercises, problem } = result;
  return (
    <div role="group" aria-label="Your Raft">
      <p>
        {usesEarlierExercises && !problem && (
          <b>Your code also passes with your earlier chapters. </b>
        )}
        {describeAuthorship(authorship).join(' ')}
      </p>
      {problem && (
        <>
          <p>
            <b>
              This chapter still counts as solved, but a run fails when your rules from earlier
              chapters are used too.
            </b>{' '}
            {renderInlineCode(problem.says)}
          </p>
          <ProblemView problem={problem} linkSteps={renderInlineCode} goToLine={goToLine} />
        </>
      )}
    </div>
  );
}
