// What a figure says below its picture: the question that is open, or what has just happened.

import { findReasonAgainstChoice } from '../../../../lib/cluster/questions.ts';
import { clusterStatusTitle } from '../../../../lib/presentation/narrator/cluster-status.ts';
import { runEndTitle } from '../../../../lib/presentation/narrator/turning-points.ts';
import { QuestionPanel, feedbackLabels } from '../panels/question.tsx';
import { StepNarration } from '../panels/narration.tsx';
import type { FigurePlayer } from './player.ts';

interface Props {
  readonly player: FigurePlayer;
  /** What the reader should know about the link that has led here. */
  readonly correction: string | undefined;
  readonly answer: (choice: string) => void;
}

export function FigureCaption({ player, correction, answer }: Props) {
  const { live, played, step, point, asking, choices, standing, go } = player;
  const { steps, header } = played.trace;
  const { question, note } = steps[step] ?? {};
  const moment = played.moments[step];
  const [longest] = player.points
    .map(({ step: at, title, says }) => {
      const [right] = played.choices.get(at) ?? [];
      return `${right ? `${feedbackLabels.wrong} ${right}. ` : ''}${title}. ${says}`;
    })
    .sort((one, other) => other.length - one.length);
  const outcome = player.isAtEnd && player.isRecorded ? live.scenario.outcome.says : undefined;
  const violations = [...played.violations.values()].filter(({ later }) => later.step === step);
  // A turning point that nobody has written knows neither what the grader has found nor how the run ends.
  const isFound =
    step > 0 &&
    played.points.some((each) => each === point) &&
    !header.turningPoints?.some((each) => each.step === step);
  // A run that the reader has taken over doesn't end.
  const goesOn = live.moves.length > 0 && !player.isAtEnd && point?.title === runEndTitle;
  const givesWay = isFound && (live.verdict || goesOn || (outcome && violations.length === 0));
  const told = live.verdict?.isTold && live.verdict.violation;
  if (!moment) return null;
  return (
    <div class="caption" data-longest={longest}>
      <div class="story" aria-live="polite">
        {correction && <p class="note">{correction}</p>}
        {player.position.hasLeftMoves && (
          <p class="note">
            The switch goes back to the story, without your moves. Undo brings them back.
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
            violations={violations.filter((each) => each !== told)}
            point={givesWay ? undefined : point}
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
        {standing && (
          <p class="note standing">
            <b>{clusterStatusTitle}:</b> {standing}
          </p>
        )}
      </div>
    </div>
  );
}
