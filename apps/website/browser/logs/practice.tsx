// One practice problem after another. The reader answers first, and then sees the answers on the grid.

import { useState } from 'preact/hooks';
import type { PracticeProblem } from '../../../../lib/logs/practice.ts';
import { mistakesIn } from '../../../../lib/logs/practice.ts';
import type { Subject } from '../../../../lib/logs/words.ts';
import { restarted } from '../../../../lib/logs/words.ts';
import { list } from '../../../../lib/trace/words.ts';
import { countIn } from '../run/address.ts';
import { Explanation, Summary } from './answers.tsx';
import { addressOfLogs, CopyLink, damagedLink, useLink } from './link.tsx';
import { useSolution } from './solution.ts';
import { LogTable } from './table.tsx';
import type { Solution } from './worker.ts';

function Attempt({ problem, ...solution }: Solution & { readonly problem: PracticeProblem }) {
  const { question, choices, isMultiple } = problem;
  const { grid, analysis } = solution;
  const [chosen, setChosen] = useState<number[]>([]);
  const [wantsCheck, setWantsCheck] = useState(false);
  const [picked, pick] = useState<Subject>({});
  const mistakes = wantsCheck && chosen.length > 0 ? mistakesIn(problem, chosen) : undefined;
  const choose = (at: number) => {
    const others = isMultiple ? chosen.filter((each) => each !== at) : [];
    setChosen(chosen.includes(at) ? others : [...others, at]);
    setWantsCheck(false);
  };
  const check = () => {
    setWantsCheck(true);
    pick((mistakesIn(problem, chosen)[0] ?? choices.find(({ isRight }) => isRight))?.subject ?? {});
  };
  const rightOnes = list(choices.filter(({ isRight }) => isRight).map(({ label }) => label));
  return (
    <>
      <p class="log-note">Each box is an entry, and shows its term. {restarted}</p>
      <div class="log-board">
        <LogTable grid={grid} {...(mistakes && { analysis, picked, pick })} />
        {mistakes && <Summary {...solution} pick={pick} />}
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
          <Explanation {...solution} picked={picked} />
          <p class="log-note">
            Pick a node or an entry to see why, or{' '}
            <a href={`#${addressOfLogs(grid)}`} onClick={forgetLink}>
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

export function Practice({ place }: { readonly place: Element }) {
  const [seed, setSeed] = useState<number | undefined>(
    () => 1 + Math.floor(Math.random() * 99_999),
  );
  useLink('problem', place, (fields) => setSeed(countIn(fields.get('problem'))));
  const { solution, isWorking } = useSolution({ seed: seed ?? 1 });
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
        <p class="log-waiting">{seed === undefined ? damagedLink : waiting}</p>
      )}
      <div class="log-tools">
        <button type="button" onClick={next}>
          Next problem
        </button>
        {problem && <CopyLink address={`problem=${problem.seed}`} />}
      </div>
    </section>
  );
}
