// The caption below the picture of a figure (an interactive run in a lesson). It shows the open
// question, or narrates the current step. At a turning point, which is a step that matters, it also
// says why the step matters.

import { findReasonAgainstChoice } from '../../../../lib/cluster/questions.ts';
import {
  describeCaptionSteps,
  findCaptionSteps,
} from '../../../../lib/presentation/narrator/caption-steps.ts';
import { clusterStatusTitle } from '../../../../lib/presentation/narrator/cluster-status.ts';
import { runEndTitle } from '../../../../lib/presentation/narrator/turning-points.ts';
import type { TurningPoint } from '../../../../lib/trace/trace.ts';
import { QuestionPanel, feedbackLabels } from '../panels/question.tsx';
import { StepNarration } from '../panels/narration.tsx';
import type { FigurePlayer } from './player.ts';

interface Props {
  readonly player: FigurePlayer;
  /** A notice that the rules or the run have changed since the reader's link was made. */
  readonly correction: string | undefined;
  readonly answer: (choice: string) => void;
}

/** Says so if the caption at a step, which shows `point` if there is one, covers other steps. */
function describeScope(
  { played }: FigurePlayer,
  step: number,
  point: TurningPoint | undefined,
): string | undefined {
  // A point that the figure adds by itself describes a single step, or the outcome.
  const comesFromRun = played.points.some(
    (each) => each.step === step && each.title === point?.title,
  );
  if (point && !comesFromRun) return undefined;

  const steps = findCaptionSteps(played.trace, point ? played.points : [], step);
  return steps && describeCaptionSteps(steps, step);
}

/** The stylesheet reserves the space for this text, so that the controls below it don't jump. */
function findLongestCaption(player: FigurePlayer): string | undefined {
  const captions = player.points.map((point) => {
    const { step, title, says } = point;
    const rightChoice = player.played.choices.get(step)?.[0];
    const feedback = rightChoice ? `${feedbackLabels.wrong} ${rightChoice}. ` : '';
    return `${feedback}${title}. ${says} ${describeScope(player, step, point) ?? ''}`;
  });
  return captions.sort((one, other) => other.length - one.length)[0];
}

/**
 * A turning point that no author wrote was derived from the steps alone. It knows neither what the
 * grader has found nor how the run ends, so it is hidden where it could mislead.
 */
function hidesTurningPoint(
  { live, played, step, point, isAtEnd }: FigurePlayer,
  { showsOnlyOutcome }: { readonly showsOnlyOutcome: boolean },
): boolean {
  const isWrittenByAuthor = played.trace.header.turningPoints?.some((each) => each.step === step);
  // The figure adds some points itself, such as "How it ends", and those are always shown.
  const comesFromRun = played.points.some((each) => each === point);
  const isDerived = step > 0 && comesFromRun && !isWrittenByAuthor;
  if (!isDerived) return false;
  if (live.verdict || showsOnlyOutcome) return true;

  // A run that the reader has taken over doesn't end.
  return live.moves.length > 0 && !isAtEnd && point?.title === runEndTitle;
}

export function FigureCaption({ player, correction, answer }: Props) {
  const { live, played, step, point, asking, choices, clusterStatus, go } = player;
  const { steps, header } = played.trace;
  const { question, note } = steps[step] ?? {};
  const moment = played.moments[step];
  if (!moment) return null;

  const outcome = player.isAtEnd && player.isRecorded ? live.scenario.outcome.says : undefined;
  const violations = [...played.violations.values()].filter(({ later }) => later.step === step);
  const showsOnlyOutcome = Boolean(outcome) && violations.length === 0;
  // `isTold` means that the page already describes the grader's violation, so we leave it out.
  const violationBesideFigure = live.verdict?.isTold ? live.verdict.violation : undefined;
  const shownPoint = hidesTurningPoint(player, { showsOnlyOutcome }) ? undefined : point;

  return (
    <div class="caption" data-longest={findLongestCaption(player)}>
      <div class="story" aria-live="polite">
        {correction && <p class="note">{correction}</p>}
        {player.position.hasLeftMoves && (
          <p class="note">
            The switch took you back to the story, without your moves. Press Undo to get them back.
          </p>
        )}
        {asking === 'asked' ? (
          question && (
            <QuestionPanel
              asks={question.asks}
              nodes={header.nodes}
              {...{ note, choices, answer }}
            />
          )
        ) : (
          <StepNarration
            {...{ moment, outcome, go }}
            violations={violations.filter((each) => each !== violationBesideFigure)}
            point={shownPoint}
            scope={describeScope(player, step, shownPoint)}
            record={steps[step - 1]}
            answered={asking}
            reason={findReasonAgainstChoice(
              player.position.chosen,
              steps.slice(0, step),
              live.scenario.whyNot,
            )}
            rightChoice={played.choices.get(step)?.[0]}
          />
        )}
        {clusterStatus && (
          <p class="note standing">
            <b>{clusterStatusTitle}:</b> {clusterStatus}
          </p>
        )}
      </div>
    </div>
  );
}
