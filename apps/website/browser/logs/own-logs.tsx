// The reader's own logs, as a grid and as text, and the answers about them.

import { useState } from 'preact/hooks';
import { sayDoubt } from '../../../../lib/logs/doubt.ts';
import type { Grid } from '../../../../lib/logs/grid.ts';
import { formatLogs, sayAssumed } from '../../../../lib/logs/grid.ts';
import { UnclearLogs } from '../../../../lib/logs/limits.ts';
import { parseLogs } from '../../../../lib/logs/parse.ts';
import type { Subject } from '../../../../lib/logs/words.ts';
import { Explanation, Summary } from './answers.tsx';
import { Editor } from './editor.tsx';
import { addressOfLogs, CopyLink, damagedLink, logsIn, useLink } from './link.tsx';
import { firstPreset, presets } from './presets.ts';
import { useSolution } from './solution.ts';

export function OwnLogs({ place }: { readonly place: Element }) {
  const [text, setText] = useState(firstPreset.text);
  const [grid, setGrid] = useState(() => parseLogs(text));
  const [picked, pick] = useState<Subject>({});
  const [error, setError] = useState<string>();
  const read = (typed: string) => {
    setText(typed);
    try {
      setGrid(parseLogs(typed));
      setError(undefined);
    } catch (thrown) {
      if (!(thrown instanceof UnclearLogs)) throw thrown;
      setError(`${thrown.message} The grid has not changed.`);
    }
  };
  const replace = (typed: string) => {
    read(typed);
    pick({});
  };
  const change = (to: Grid) => read(formatLogs(to));
  useLink('logs', place, (fields) => {
    const linked = logsIn(fields);
    if (linked) replace(formatLogs(linked));
    else setError(damagedLink);
  });
  const { solution, isWorking } = useSolution({ grid });
  const isStale = isWorking || error !== undefined;
  return (
    <section class="log-panel" aria-label="Your own logs">
      <div class="log-tools" role="group" aria-label="Logs from the paper">
        {presets.map((each) => (
          <button
            type="button"
            aria-pressed={each.text === formatLogs(grid)}
            onClick={() => replace(each.text)}
          >
            {each.name}
          </button>
        ))}
      </div>
      <p class="log-note">
        Pick a node or an entry to see why.{' '}
        <span class="for-keys">You can also type terms into the grid.</span> {sayAssumed(grid)}
      </p>
      <Editor
        {...{ grid, picked, pick, change }}
        analysis={isWorking ? undefined : solution?.analysis}
        paste={replace}
      >
        <div class="log-answers" role="status" inert={isStale}>
          {solution ? (
            <Summary {...solution} pick={pick} />
          ) : (
            !isWorking && 'This browser could not work out the answers.'
          )}
        </div>
      </Editor>
      <div class="log-answers log-reason" inert={isStale}>
        {solution && <Explanation {...solution} picked={picked} />}
      </div>
      <label>
        <span class="log-note">Or type or paste logs, with - for an empty one</span>
        <textarea
          value={text}
          spellcheck={false}
          autocapitalize="off"
          onInput={({ currentTarget }) => replace(currentTarget.value)}
        />
      </label>
      <p class="log-error" role="alert">
        {error ?? (!isWorking && solution && sayDoubt(text, solution.analysis))}
      </p>
      <div class="log-tools">
        <CopyLink address={addressOfLogs(grid)} />
      </div>
    </section>
  );
}
