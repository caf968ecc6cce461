// The caption under the picture of a challenge, which says what happened at one step. An attempt is
// a player's moves, played out in the simulator. A move takes one or more steps; a `talk` move
// takes many, because it delivers messages among some nodes until none is left. A world is the
// state of the whole cluster after a step, and a moment is a world with what a picture shows of it.

import type { Attempt } from '../../../../lib/chapter/game/attempt.ts';
import { listAttemptMoments } from '../../../../lib/chapter/game/attempt.ts';
import {
  describeAttemptMoves,
  summarizeTalk,
} from '../../../../lib/chapter/game/describe-moves.ts';
import {
  describeRefusalCondition,
  describeRefusalsInTalk,
} from '../../../../lib/chapter/game/refusals.ts';
import { StepSentence } from '../panels/narration.tsx';

interface Props {
  readonly attempt: Attempt;
  readonly step: number;
}

export function AttemptCaption({ attempt, step }: Props) {
  const moment = listAttemptMoments(attempt)[step];
  const isBeforeFirstMove = step <= attempt.setupStepCount;
  if (!moment || isBeforeFirstMove) return null;

  const talk = findTalkEndingAt(attempt, step);
  if (!talk) {
    return (
      <>
        <StepSentence moment={moment} /> {describeRefusalCondition(moment)}
      </>
    );
  }

  // The overall result of a talk says more than its last message does.
  const changes = summarizeTalk(attempt, talk.worldBefore, moment.world);
  const refusals = describeRefusalsInTalk(attempt, step);
  const result = [changes, refusals].filter(Boolean).join(' ');
  const isBeforeWin = step < (attempt.wonAt ?? Infinity);
  const textWithoutResult = isBeforeWin && 'Nothing changes.';
  return (
    <>
      <b>{describeAttemptMoves(attempt)[talk.movePosition]}</b> {result || textWithoutResult}
    </>
  );
}

function findTalkEndingAt(attempt: Attempt, step: number) {
  const { worlds, setupStepCount, moves, wonAt = Infinity } = attempt;

  // `ends` is a move's last step. But a win can come in the middle of a talk, which then ends at
  // the winning step (`wonAt`), because later steps are not shown.
  const movePosition = moves.findIndex((move) => Math.min(move.ends, wonAt) === step);
  if (!moves[movePosition]?.name.startsWith('talk')) return undefined;

  const previousMove = moves[movePosition - 1];
  const stepBefore = previousMove ? previousMove.ends : setupStepCount;
  const worldBefore = worlds[stepBefore];
  return worldBefore && { movePosition, worldBefore };
}
