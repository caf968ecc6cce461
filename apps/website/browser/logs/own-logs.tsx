// The reader's own logs, as a grid and as text, and the answers about them.

import { useState } from 'preact/hooks';
import type { Logs } from '../../../../lib/logs/logs.ts';
import { formatLogs, parseLogs, UnclearLogs } from '../../../../lib/logs/parse.ts';
import { Answers } from './answers.tsx';
import { Editor } from './editor.tsx';
import { addressOfLogs, CopyLink, damagedLink, logsIn, useLink } from './link.tsx';
import { firstPreset, presets } from './presets.ts';
import { useSolution } from './solution.ts';
import type { Solution } from './worker.ts';

const summaryOf = ({ answers: { possible, elections, winners, safety } }: Solution) =>
  elections.length > 0 ? `${possible.verdict} ${winners} ${safety}` : possible.verdict;

export function OwnLogs({ place }: { readonly place: Element }) {
  const [text, setText] = useState(firstPreset.text);
  const [logs, setLogs] = useState<Logs>(() => parseLogs(text));
  const [error, setError] = useState<string>();
  const read = (typed: string) => {
    setText(typed);
    try {
      setLogs(parseLogs(typed));
      setError(undefined);
    } catch (thrown) {
      if (!(thrown instanceof UnclearLogs)) throw thrown;
      setError(`${thrown.message} The grid has not changed.`);
    }
  };
  const change = (to: Logs) => read(formatLogs(to));
  useLink('logs', place, (fields) => {
    const linked = logsIn(fields);
    if (linked) change(linked);
    else setError(damagedLink);
  });
  const { solution, isWorking } = useSolution({ logs });
  const preset = presets.find((each) => each.text === formatLogs(logs));
  const summary = solution ? summaryOf(solution) : 'This browser could not work out the answers.';
  return (
    <section class="log-panel" aria-label="Your own logs">
      <div class="log-tools" role="group" aria-label="Logs from the paper">
        {presets.map((each) => (
          <button type="button" aria-pressed={each === preset} onClick={() => read(each.text)}>
            {each.name}
          </button>
        ))}
      </div>
      <Editor {...{ logs, change }} paste={read} />
      <p class="log-result" role="status">
        {isWorking
          ? 'Working out the answers…'
          : error
            ? 'No answers yet. See the message below.'
            : summary}
      </p>
      <label>
        <span class="log-note">Or type or paste logs, with - for an empty one</span>
        <textarea
          value={text}
          spellcheck={false}
          autocapitalize="off"
          onInput={({ currentTarget }) => read(currentTarget.value)}
        />
      </label>
      <p class="log-error" role="alert">
        {error}
      </p>
      <div class="log-tools">
        <CopyLink address={addressOfLogs(logs)} />
        <span class="log-note">{preset?.note}</span>
      </div>
      <div class="log-answers" inert={isWorking || error !== undefined}>
        {solution && <Answers {...solution} />}
      </div>
    </section>
  );
}
