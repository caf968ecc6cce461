// The reader's own logs, as a grid and as text, and the answers about them.

import { useState } from 'preact/hooks';
import { describeAmbiguousLogs } from '../../../../lib/log-puzzles/ambiguous-input.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { formatLogs, describeSkippedEntries } from '../../../../lib/log-puzzles/grid.ts';
import { UnclearLogsError } from '../../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { AnswerExplanation, AnswerSummary } from './answers.tsx';
import { LogGridEditor } from './editor.tsx';
import {
  formatLogsAddress,
  CopyLinkButton,
  damagedLogsLinkWarning,
  parseLogsAddress,
  useAddressField,
} from './link.tsx';
import { defaultLogPreset, logPresets } from './presets.ts';
import { useLogsSolution } from './solution.ts';

export function CustomLogsPanel({ place }: { readonly place: Element }) {
  const [text, setText] = useState(defaultLogPreset.text);
  const [grid, setGrid] = useState(() => parseLogs(text));
  const [picked, pick] = useState<AnswerSubject>({});
  const [error, setError] = useState<string>();
  const read = (typed: string) => {
    setText(typed);
    try {
      setGrid(parseLogs(typed));
      setError(undefined);
    } catch (thrown) {
      if (!(thrown instanceof UnclearLogsError)) throw thrown;
      setError(`${thrown.message} The grid has not changed.`);
    }
  };
  const replace = (typed: string) => {
    read(typed);
    pick({});
  };
  const change = (to: Grid) => read(formatLogs(to));
  useAddressField('logs', place, (fields) => {
    const linked = parseLogsAddress(fields);
    if (linked) replace(formatLogs(linked));
    else setError(damagedLogsLinkWarning);
  });
  const { solution, isWorking } = useLogsSolution({ grid });
  const isStale = isWorking || error !== undefined;
  return (
    <section class="log-panel" aria-label="Your own logs">
      <div class="log-tools" role="group" aria-label="Logs from the paper">
        {logPresets.map((each) => (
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
        <span class="for-keys">You can also type terms into the grid.</span>{' '}
        {describeSkippedEntries(grid)}
      </p>
      <LogGridEditor
        {...{ grid, picked, pick, change }}
        analysis={isWorking ? undefined : solution?.analysis}
        paste={replace}
      >
        <div class="log-answers" role="status" inert={isStale}>
          {solution ? (
            <AnswerSummary {...solution} pick={pick} />
          ) : (
            !isWorking && 'This browser could not work out the answers.'
          )}
        </div>
      </LogGridEditor>
      <div class="log-answers log-reason" inert={isStale}>
        {solution && <AnswerExplanation {...solution} picked={picked} />}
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
        {error ?? (!isWorking && solution && describeAmbiguousLogs(text, solution.analysis))}
      </p>
      <div class="log-tools">
        <CopyLinkButton address={formatLogsAddress(grid)} />
      </div>
    </section>
  );
}
