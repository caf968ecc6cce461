// One practice problem after another. The reader answers first, and then sees the reasons and the runs.

import { useState } from 'preact/hooks';
import type { Problem } from '../../../../lib/logs/practice.ts';
import { mistakesIn } from '../../../../lib/logs/practice.ts';
import { countIn } from '../address.ts';
import { Answers } from './answers.tsx';
import { Grid } from './grid.tsx';
import { addressOfLogs, CopyLink, damagedLink, useLink } from './link.tsx';
import { useSolution } from './solution.ts';
import type { Solution } from './worker.ts';

function Attempt({ problem, ...solution }: Solution & { readonly problem: Problem }) {
  const { logs, question, choices, isMultiple, kind } = problem;
  const [picked, setPicked] = useState<number[]>([]);
  const [wantsCheck, setWantsCheck] = useState(false);
  const mistakes = wantsCheck && picked.length > 0 ? mistakesIn(problem, picked) : undefined;
  const pick = (at: number) => {
    const others = isMultiple ? picked.filter((each) => each !== at) : [];
    setPicked(picked.includes(at) ? others : [...others, at]);
    setWantsCheck(false);
  };
  return (
    <>
      <Grid logs={logs} />
      <p class="log-note">
        Each box is an entry, and shows its term. Every node has just restarted: nobody leads, and
        no message is in flight.
      </p>
      <fieldset>
        <legend>{question}</legend>
        <div class="log-tools">
          {choices.map(({ label }, at) => (
            <label>
              <input
                type={isMultiple ? 'checkbox' : 'radio'}
                name="choice"
                checked={picked.includes(at)}
                onChange={() => pick(at)}
              />
              {label}
            </label>
          ))}
        </div>
      </fieldset>
      <div class="log-tools">
        <button type="button" class="main" onClick={() => setWantsCheck(true)}>
          Check my answer
        </button>
      </div>
      <div class="log-result" role="status">
        {wantsCheck && !mistakes && <p>Choose an answer first.</p>}
        {mistakes && (
          <p>
            <strong>{mistakes.length === 0 ? '✓ That’s right.' : '✗ Not quite.'}</strong>
          </p>
        )}
        {mistakes?.map((mistake) => (
          <p>{mistake}</p>
        ))}
      </div>
      {mistakes && (
        <details open={mistakes.length === 0}>
          <summary>The solution</summary>
          <Answers {...solution} only={kind} />
          <p>
            <a href={`#${addressOfLogs(logs)}`} onClick={forgetLink}>
              Edit these logs in the grid
            </a>
          </p>
        </details>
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
