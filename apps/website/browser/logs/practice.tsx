// One practice problem after another. The reader answers first, and then sees the answers on the grid.

import { useState } from 'preact/hooks';
import type { PracticeProblem } from '../../../../lib/log-puzzles/practice.ts';
import { listWrongChoices } from '../../../../lib/log-puzzles/practice.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { restartAssumption } from '../../../../lib/log-puzzles/answers.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import { parseCountField } from '../run/address.ts';
import { AnswerExplanation, AnswerSummary } from './answers.tsx';
import {
  formatLogsAddress,
  CopyLinkButton,
  damagedLogsLinkWarning,
  useAddressField,
} from './link.tsx';
import { useLogsSolution } from './solution.ts';
import { LogTable } from './table.tsx';
import type { LogsSolution } from './worker.ts';

function Attempt({ problem, ...solution }: LogsSolution & { readonly problem: PracticeProblem }) {
  const { question, choices, isMultiple } = problem;
  const { grid, analysis } = solution;
  const [chosen, setChosen] = useState<number[]>([]);
  const [wantsCheck, setWantsCheck] = useState(false);
  const [picked, pick] = useState<AnswerSubject>({});
  const mistakes = wantsCheck && chosen.length > 0 ? listWrongChoices(problem, chosen) : undefined;
  const choose = (at: number) => {
    const others = isMultiple ? chosen.filter((each) => each !== at) : [];
    setChosen(chosen.includes(at) ? others : [...others, at]);
    setWantsCheck(false);
  };
  const check = () => {
    setWantsCheck(true);
    pick(
      (listWrongChoices(problem, chosen)[0] ?? choices.find(({ isRight }) => isRight))?.subject ??
        {},
    );
  };
  const rightOnes = list(choices.filter(({ isRight }) => isRight).map(({ label }) => label));
  return (
    <>
      <p class="log-note">Each box is an entry, and shows its term. {restartAssumption}</p>
      <div class="log-board">
        <LogTable grid={grid} {...(mistakes && { analysis, picked, pick })} />
        {mistakes && <AnswerSummary {...solution} pick={pick} />}
      </div>
      <fieldset>
        <legend>{question}</legend>
        <div class="log-tools">
          {choices.map((choice, at) => (
            <label
              class={mistakes && (choice.isRight ? 'right' : chosen.includes(at) ? 'wrong' : '')}
            >
              <input
                type={isMultiple ? 'checkbox' : 'radio'}
                name="choice"
                checked={chosen.includes(at)}
                onChange={() => choose(at)}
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
        <span role="status" class={mistakes && (mistakes.length === 0 ? 'right' : 'wrong')}>
          {wantsCheck && !mistakes && 'Choose an answer first.'}
          {mistakes?.length === 0 && '✓ That’s right.'}
          {mistakes?.[0] && `✗ Not quite. The answer: ${rightOnes}. ${mistakes[0].trap ?? ''}`}
        </span>
      </div>
      {mistakes && (
        <>
          <AnswerExplanation {...solution} picked={picked} />
          <p class="log-note">
            Pick a node or an entry to see why, or{' '}
            <a href={`#${formatLogsAddress(grid)}`} onClick={forgetLink}>
              edit these logs in the grid
            </a>
            .
          </p>
        </>
      )}
    </>
  );
}

/** A link to the address that the page already has would do nothing. */
const forgetLink = () => history.replaceState(null, '', '#');

export function PracticePanel({ place }: { readonly place: Element }) {
  const [seed, setSeed] = useState<number | undefined>(
    () => 1 + Math.floor(Math.random() * 99_999),
  );
  useAddressField('problem', place, (fields) => setSeed(parseCountField(fields.get('problem'))));
  const { solution, isWorking } = useLogsSolution({ seed: seed ?? 1 });
  const problem = isWorking || seed === undefined ? undefined : solution?.problem;
  const next = () => {
    setSeed((seed ?? 0) + 1);
    const title = place.querySelector('strong');
    title?.focus({ preventScroll: true });
    title?.scrollIntoView({ block: 'nearest' });
  };
  const waiting = isWorking ? 'Making a problem…' : 'This browser could not make this problem.';
  return (
    <section class="log-panel" aria-label="Practice">
      <p>
        <strong tabIndex={-1}>Problem {seed}</strong>
      </p>
      {solution && problem ? (
        <Attempt key={seed} {...solution} problem={problem} />
      ) : (
        <p class="log-waiting">{seed === undefined ? damagedLogsLinkWarning : waiting}</p>
      )}
      <div class="log-tools">
        <button type="button" onClick={next}>
          Next problem
        </button>
        {problem && <CopyLinkButton address={`problem=${problem.seed}`} />}
      </div>
    </section>
  );
}
