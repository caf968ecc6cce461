// Says below a solved exercise how much of this Raft is the student's, and whether their earlier rules hold up in it.

import { describeAuthorship } from '../../../../lib/exercise/authorship.ts';
import type { EarlierExercisesResult } from './checker.ts';
import { ProblemView } from './problem.tsx';

interface Props {
  readonly own: EarlierExercisesResult;
  readonly toLine: (line: number) => void;
}

export function EarlierExercisesView({ own, toLine }: Props) {
  if (own.kind === 'checking') return null;
  if (own.kind === 'error') {
    return <p class="quiet">Your earlier chapters could not be tried. {own.message}</p>;
  }
  const { share, isCarried, problem } = own;
  return (
    <div role="group" aria-label="Your Raft">
      <p>
        {isCarried && !problem && <b>It also passes with your earlier chapters. </b>}
        {describeAuthorship(share).join(' ')}
      </p>
      {problem && (
        <>
          <p>
            <b>This chapter stays solved, but with your earlier rules, a run fails.</b>{' '}
            {problem.says}
          </p>
          <ProblemView problem={problem} withSteps={(text) => text} toLine={toLine} />
        </>
      )}
    </div>
  );
}
