// The text beside the picture of a challenge: the task, the goals, and the lesson that a win
// teaches. Most challenges give their nodes a flaw, which is a rule of Raft that is missing or
// changed, or that skips one of its conditions. A `says` field holds a sentence for the reader.

import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import { findChallengeFlaw, selectChallengeNode } from '../../../../lib/chapter/challenge.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { resolveChapterNode } from '../../../../lib/chapter/scenario.ts';

interface Props {
  readonly chapter: Chapter;
  readonly challenge: Challenge;
}

export function ChallengeTask({
  chapter,
  challenge,
  showsFlaw = true,
}: Props & { readonly showsFlaw?: boolean }) {
  return (
    <>
      <p class="about">{challenge.about}</p>
      {showsFlaw && <Flaw chapter={chapter} challenge={challenge} isRepaired={false} />}
    </>
  );
}

export function ChallengeLesson({ chapter, challenge }: Props) {
  return (
    <>
      <p>{challenge.lesson}</p>
      {findChallengeFlaw(challenge) && <Flaw chapter={chapter} challenge={challenge} isRepaired />}
    </>
  );
}

interface FlawProps extends Props {
  /** Whether to show the rule as it should be, rather than as the challenge's nodes have it. */
  readonly isRepaired: boolean;
}

function Flaw({ chapter, challenge, isRepaired }: FlawProps) {
  const flaw = findChallengeFlaw(challenge);
  const rule = chapter.node.rules.find(({ name }) => name === flaw?.rule);
  if (!flaw || !rule) {
    return (
      <p class="flaw quiet">
        Nothing is switched off. These nodes follow all the rules of this chapter.
      </p>
    );
  }

  if (flaw.condition !== undefined) {
    return <SkippedCondition rule={rule} skipped={flaw.condition} isRepaired={isRepaired} />;
  }

  const name = <code>{rule.name}</code>;
  if (isRepaired) {
    return (
      <p class="flaw">
        The rule {name} stops you: <span class="right">{rule.says}</span>
      </p>
    );
  }

  const flawedNode = resolveChapterNode(chapter, selectChallengeNode(challenge));
  const flawedRule = flawedNode.rules.find((each) => each.name === rule.name);
  const isReworded = flawedRule !== undefined && flawedRule.says !== rule.says;
  if (isReworded) {
    return (
      <p class="flaw">
        The rule {name} only says: <span class="wrong">{flawedRule.says}</span>
      </p>
    );
  }

  // The flawed node either lacks the rule, or has a version that does less than its sentence says.
  return (
    <p class="flaw">
      {flawedRule ? (
        <>The rule {name} does not do all of this:</>
      ) : (
        <>The rule {name} is missing:</>
      )}{' '}
      <s class="wrong">{rule.says}</s>
    </p>
  );
}

interface SkippedConditionProps {
  readonly rule: RuleInfo;
  readonly skipped: string;
  readonly isRepaired: boolean;
}

function SkippedCondition({ rule, skipped, isRepaired }: SkippedConditionProps) {
  const name = <code>{rule.name}</code>;
  const renderCondition = (condition: string) => {
    if (condition !== skipped) return <li class="kept quiet">✓ {condition}</li>;
    if (isRepaired) return <li class="right">✓ {condition}</li>;
    return (
      <li class="wrong">
        ✕ <s>{condition}</s>
      </li>
    );
  };

  return (
    <div class="flaw">
      {isRepaired ? (
        <>This condition of {name} stops you:</>
      ) : (
        <>The rule {name} skips a condition:</>
      )}
      <ul>{rule.conditions.map((condition) => renderCondition(condition.name))}</ul>
    </div>
  );
}

const goalStyles = {
  done: { sign: '☑', label: 'done', className: 'right' },
  open: { sign: '☐', label: 'open', className: '' },
  inVain: { sign: '⊟', label: 'done, but you can no longer win', className: 'later' },
  outOfReach: { sign: '☒', label: 'not done', className: 'wrong' },
};

interface GoalsProps {
  readonly challenge: Challenge;
  /** Goals are reached in their order, so a count says which ones are done. */
  readonly reachedCount: number;
  /** In a lost game, no goal counts, even if it was reached. */
  readonly isLost: boolean;
}

export function ChallengeGoals({ challenge, reachedCount, isLost }: GoalsProps) {
  const reachedStyle = isLost ? goalStyles.inVain : goalStyles.done;
  const unreachedStyle = isLost ? goalStyles.outOfReach : goalStyles.open;

  return (
    <ul class="goals" aria-label="Your goal">
      {challenge.goals.map(({ says }, position) => {
        const { sign, label, className } = position < reachedCount ? reachedStyle : unreachedStyle;
        const nextGoalPosition = reachedCount;
        const isLater = position > nextGoalPosition && !isLost;
        return (
          <li key={says} class={isLater ? 'later' : className}>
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
}
