// Poses random multiple-choice problems about Raft logs, such as "who can win an election?". The
// reader answers first, and then sees the solution marked on the grid of logs. A problem's number
// is the seed from which it is generated, so a link can name it.

import { useState } from 'preact/hooks';
import type { PracticeProblem } from '../../../../lib/log-puzzles/practice.ts';
import { listWrongChoices } from '../../../../lib/log-puzzles/practice.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { restartAssumption } from '../../../../lib/log-puzzles/answers.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import { parseCountField } from '../run/address.ts';
import { AnswerExplanation, AnswerSummary } from './answers.tsx';
import { CopyLinkButton } from './copy-link-button.tsx';
import { formatLogsAddress, damagedLogsLinkWarning } from './link.ts';
import { useLogsSolution } from './solution.ts';
import { LogTable } from './table.tsx';
import type { LogsSolution } from './worker.ts';

interface ProblemFormProps extends LogsSolution {
  readonly problem: PracticeProblem;
  readonly state: ReaderState;
}

function ProblemForm({ problem, state, ...solution }: ProblemFormProps) {
  const { question, choices, isMultiple } = problem;
  const { grid, analysis } = solution;
  // An answer is saved as 'checked' or 'open', followed by the chosen positions.
  const savedName = `answer:${problem.seed}`;
  /** The positions in `choices` that the reader has selected. */
  const [chosen, setChosen] = useState(() => state.read(savedName).slice(1).map(Number));
  const [hasPressedCheck, setHasPressedCheck] = useState(
    () => state.read(savedName)[0] === 'checked',
  );
  useSavedState(state, savedName, [hasPressedCheck ? 'checked' : 'open', ...chosen.map(String)]);

  const rightChoices = choices.filter(({ isRight }) => isRight);
  /** A check explains the first mistake, or the right answer if there is no mistake. */
  const findSubjectToExplain = () =>
    (listWrongChoices(problem, chosen)[0] ?? rightChoices[0])?.subject ?? {};
  /** The node or entry whose answer is explained. `{}` stands for the logs as a whole. */
  const [picked, pick] = useState<AnswerSubject>(findSubjectToExplain);

  const isGraded = hasPressedCheck && chosen.length > 0;
  const mistakes = isGraded ? listWrongChoices(problem, chosen) : [];
  const [firstMistake] = mistakes;

  const choose = (position: number) => {
    // A checkbox keeps the other selections, and a radio button replaces them.
    const kept = isMultiple ? chosen.filter((each) => each !== position) : [];
    setChosen(chosen.includes(position) ? kept : [...kept, position]);
    setHasPressedCheck(false);
  };
  const check = () => {
    setHasPressedCheck(true);
    pick(findSubjectToExplain());
  };
  const classOfChoice = (isRight: boolean, position: number) => {
    if (!isGraded) return undefined;
    if (isRight) return 'right';
    return chosen.includes(position) ? 'wrong' : '';
  };

  const rightLabels = list(rightChoices.map(({ label }) => label));
  // A trap describes the shortcut that may have led the reader to the mistake.
  const trap = firstMistake?.trap ?? '';
  const gradeClass = firstMistake ? 'wrong' : 'right';
  return (
    <>
      <p class="log-note">Each box is an entry, and shows its term. {restartAssumption}</p>
      <div class="log-board">
        <LogTable grid={grid} {...(isGraded && { analysis, picked, pick })} />
        {isGraded && <AnswerSummary {...solution} pick={pick} />}
      </div>
      <fieldset>
        <legend>{question}</legend>
        <div class="log-tools">
          {choices.map((choice, position) => (
            <label class={classOfChoice(choice.isRight, position)}>
              <input
                type={isMultiple ? 'checkbox' : 'radio'}
                name="choice"
                checked={chosen.includes(position)}
                onChange={() => choose(position)}
              />
              {choice.label}
            </label>
          ))}
        </div>
      </fieldset>
      <div class="log-tools">
        <button type="button" class="main" onClick={check}>
          Check my answer
        </button>
        <span role="status" class={isGraded ? gradeClass : undefined}>
          {hasPressedCheck && !isGraded && 'Choose an answer first.'}
          {isGraded && !firstMistake && '✓ That’s right.'}
          {firstMistake && `✗ Not quite. The answer: ${rightLabels}. ${trap}`}
        </span>
      </div>
      {isGraded && (
        <>
          <AnswerExplanation {...solution} picked={picked} />
          <p class="log-note">
            Pick a node or an entry to see why, or{' '}
            <a href={`#${formatLogsAddress(grid)}`}>edit these logs in the grid</a>.
          </p>
        </>
      )}
    </>
  );
}

/** Returns the reader's problem, that of their link, or a random one. */
function openProblemSeed(state: ReaderState): number | undefined {
  const [text = new URLSearchParams(state.link).get('problem')] = state.read('problem');
  if (text !== null) return parseCountField(text);

  const seed = 1 + Math.floor(Math.random() * 99_999);
  state.save('problem', [String(seed)]);
  return seed;
}

interface Props {
  readonly state: ReaderState;
  readonly container: Element;
}

export function PracticePanel({ state, container }: Props) {
  // The seed is undefined after a damaged link. A hook can't be skipped, so problem 1 is then
  // generated, but not shown.
  const [seed, setSeed] = useState(() => openProblemSeed(state));
  useSavedState(state, 'problem', [String(seed)]);
  const { solution, isWorking } = useLogsSolution({ seed: seed ?? 1 });
  const isLinkDamaged = seed === undefined;
  // While the worker is busy, `solution` is still that of the previous problem.
  const problem = isWorking || isLinkDamaged ? undefined : solution?.problem;

  const showNextProblem = () => {
    setSeed(isLinkDamaged ? 1 : seed + 1);
    const title = container.querySelector('strong');
    title?.focus({ preventScroll: true });
    title?.scrollIntoView({ block: 'nearest' });
  };

  const waitingMessage = isWorking
    ? 'Making a problem…'
    : 'This browser could not generate this problem.';
  return (
    <section class="log-panel" aria-label="Practice">
      <p>
        <strong tabIndex={-1}>Problem {seed}</strong>
      </p>
      {solution && problem ? (
        <ProblemForm key={seed} {...solution} {...{ problem, state }} />
      ) : (
        <p class="log-waiting">{isLinkDamaged ? damagedLogsLinkWarning : waitingMessage}</p>
      )}
      <div class="log-tools">
        <button type="button" onClick={showNextProblem}>
          Next problem
        </button>
        {problem && <CopyLinkButton address={`problem=${problem.seed}`} />}
      </div>
    </section>
  );
}
