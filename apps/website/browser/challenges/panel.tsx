// What stands beside the stage of a challenge: the flawed rule, the goals, and what a win teaches.

import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import { findChallengeFlaw, selectChallengeNode } from '../../../../lib/chapter/challenge.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { resolveChapterNode } from '../../../../lib/chapter/scenario.ts';

interface FlawProps {
  readonly chapter: Chapter;
  readonly challenge: Challenge;
  /** Whether to show the rule as it should be. */
  readonly isRepaired: boolean;
}

function Flaw({ chapter, challenge, isRepaired }: FlawProps) {
  const flaw = findChallengeFlaw(challenge);
  const rule = chapter.node.rules.find(({ name }) => name === flaw?.rule);
  if (!flaw || !rule) {
    return (
      <p class="flaw quiet">
        Nothing is switched off. These nodes know as much of Raft as this chapter does.
      </p>
    );
  }
  const name = <code>{rule.name}</code>;
  if (flaw.condition !== undefined) {
    return (
      <div class="flaw">
        {isRepaired ? (
          <>This condition of {name} stops it:</>
        ) : (
          <>The rule {name} skips a condition:</>
        )}
        <ul>
          {rule.conditions.map(({ name: condition }) =>
            condition !== flaw.condition ? (
              <li class="kept quiet">✓ {condition}</li>
            ) : isRepaired ? (
              <li class="right">✓ {condition}</li>
            ) : (
              <li class="wrong">
                ✕ <s>{condition}</s>
              </li>
            ),
          )}
        </ul>
      </div>
    );
  }
  if (isRepaired) {
    return (
      <p class="flaw">
        The rule {name} stops it: <span class="right">{rule.says}</span>
      </p>
    );
  }
  const flawed = resolveChapterNode(chapter, selectChallengeNode(challenge));
  const instead = flawed.rules.find((each) => each.name === rule.name)?.says;
  return instead !== undefined && instead !== rule.says ? (
    <p class="flaw">
      The rule {name} only says: <span class="wrong">{instead}</span>
    </p>
  ) : (
    <p class="flaw">
      {instead === undefined ? (
        <>The rule {name} is missing:</>
      ) : (
        <>The rule {name} does not do all of this:</>
      )}{' '}
      <s class="wrong">{rule.says}</s>
    </p>
  );
}

type Props = Omit<FlawProps, 'isRepaired'>;

export const ChallengeTask = ({
  hasFlaw = true,
  ...props
}: Props & { readonly hasFlaw?: boolean }) => (
  <>
    <p class="about">{props.challenge.about}</p>
    {hasFlaw && <Flaw {...props} isRepaired={false} />}
  </>
);

export const ChallengeLesson = (props: Props) => (
  <>
    <p>{props.challenge.lesson}</p>
    {findChallengeFlaw(props.challenge) && <Flaw {...props} isRepaired />}
  </>
);

const looks = {
  done: { sign: '☑', label: 'done', style: 'right' },
  open: { sign: '☐', label: 'open', style: '' },
  inVain: { sign: '⊟', label: 'done, but in vain', style: 'later' },
  outOfReach: { sign: '☒', label: 'not done', style: 'wrong' },
};

export const ChallengeGoals = ({
  challenge,
  reached,
  isLost,
}: {
  readonly challenge: Challenge;
  readonly reached: number;
  /** Then no goal counts, not even one that was reached. */
  readonly isLost: boolean;
}) => (
  <ul class="goals" aria-label="Your goal">
    {challenge.goals.map(({ says }, place) => {
      const [done, open] = isLost ? [looks.inVain, looks.outOfReach] : [looks.done, looks.open];
      const { sign, label, style } = place < reached ? done : open;
      const isLater = place > reached && !isLost;
      return (
        <li key={says} class={isLater ? 'later' : style}>
          <span role="img" aria-label={label}>
            {sign}
          </span>{' '}
          {isLater && 'Later: '}
          {says}
        </li>
      );
    })}
  </ul>
);
