// Says what has happened at a step of an attempt.

import type { World } from '../../../../lib/cluster/world.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import { listAttemptMoments } from '../../../../lib/chapter/game/attempt.ts';
import { describeAttemptMoves } from '../../../../lib/chapter/game/describe-moves.ts';
import {
  describeRefusalCondition,
  describeRefusalsInTalk,
} from '../../../../lib/chapter/game/refusals.ts';
import { describeConsequence } from '../../../../lib/presentation/narrator/consequence.ts';
import { describeNodeChanges } from '../../../../lib/presentation/narrator/outcome.ts';
import { StepSentence } from '../panels/narration.tsx';

interface Props {
  readonly played: Attempt;
  readonly step: number;
}

export function AttemptCaption({ played, step }: Props) {
  const { worlds, setupStepCount: begins, moves, wonAt = Infinity } = played;
  const moment = listAttemptMoments(played)[step];
  if (!moment || step <= begins) return null;
  const move = moves.findIndex(({ ends }) => Math.min(ends, wonAt) === step);
  // After a talk, its last message says less than what has come of it all.
  const start = moves[move]?.name.startsWith('talk') && worlds[moves[move - 1]?.ends ?? begins];
  if (!start) {
    return (
      <>
        <StepSentence moment={moment} /> {describeRefusalCondition(moment)}
      </>
    );
  }

  const results = [summaryOf(start, moment.world), describeRefusalsInTalk(played, step)];
  return (
    <>
      <b>{describeAttemptMoves(played)[move]}</b>{' '}
      {results.filter(Boolean).join(' ') || (step < wonAt && 'Nothing changes.')}
    </>
  );
}

/** Why a talk matters, or else what it has changed, above all on leaders. */
function summaryOf(before: World, after: World): string {
  const leads = (node: NodeId) => Number(after.states[node]?.role === 'leader');
  const changes = after.nodes
    .toSorted((one, other) => leads(other) - leads(one))
    .map((node) => describeNodeChanges(before.states[node], after.states[node]))
    .filter(Boolean);
  return describeConsequence(before, after) || changes.slice(0, 2).join(' ');
}
