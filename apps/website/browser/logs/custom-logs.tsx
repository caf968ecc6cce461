// Lets the reader enter the logs of a cluster, and shows whether they can occur, who can win an
// election, and which entries are safe. The logs can be edited as a grid or as text. Every edit
// goes through the text, so the parser enforces the same limits for both. The tab keeps the
// reader's latest edit, and shows it after a reload, unless the address is a link to other logs.

import { useLayoutEffect, useState } from 'preact/hooks';
import { describeAmbiguousLogs } from '../../../../lib/log-puzzles/ambiguous-input.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { formatLogs, describeSkippedEntries } from '../../../../lib/log-puzzles/grid.ts';
import { UnclearLogsError } from '../../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { readStorage, writeStorage } from '../platform/storage.ts';
import { AnswerExplanation, AnswerSummary } from './answers.tsx';
import { LogGridEditor } from './editor.tsx';
import {
  formatLogsAddress,
  CopyLinkButton,
  damagedLogsLinkWarning,
  forgetAddressField,
  parseLogsAddress,
  useAddressField,
} from './link.tsx';
import { defaultLogPreset, logPresets } from './presets.ts';
import { useLogsSolution } from './solution.ts';

/** While the text has an error, the grid shows the last valid text, so both are stored. */
const storageKeys = { validText: 'logs:valid', text: 'logs:typed' };

export function CustomLogsPanel({ container }: { readonly container: Element }) {
  const [text, setText] = useState(defaultLogPreset.text);
  const [grid, setGrid] = useState(() => parseLogs(text));
  /** The node or entry whose answer is explained. `{}` stands for the logs as a whole. */
  const [picked, pick] = useState<AnswerSubject>({});
  const [error, setError] = useState<string>();

  /** Returns false if the text has an error. */
  const showText = (newText: string): boolean => {
    setText(newText);
    try {
      setGrid(parseLogs(newText));
      setError(undefined);
      return true;
    } catch (thrown) {
      if (!(thrown instanceof UnclearLogsError)) throw thrown;
      setError(`${thrown.message} The grid has not changed.`);
      return false;
    }
  };
  const editText = (newText: string) => {
    const isValid = showText(newText);
    writeStorage(storageKeys.validText, isValid ? newText : formatLogs(grid), 'sessionStorage');
    writeStorage(storageKeys.text, newText, 'sessionStorage');
    forgetAddressField('logs');
  };
  /** Unlike an edit in the grid, this also forgets the picked node or entry. */
  const replaceLogs = (newText: string) => {
    editText(newText);
    pick({});
  };
  const editGrid = (newGrid: Grid) => editText(formatLogs(newGrid));

  useLayoutEffect(() => {
    for (const key of [storageKeys.validText, storageKeys.text]) {
      const savedText = readStorage(key, 'sessionStorage');
      if (savedText !== undefined) showText(savedText);
    }
  }, []);
  useAddressField('logs', container, (fields) => {
    const linkedGrid = parseLogsAddress(fields);
    if (!linkedGrid) return setError(damagedLogsLinkWarning);

    showText(formatLogs(linkedGrid));
    pick({});
  });

  const { solution, isWorking } = useLogsSolution({ grid });
  // The answers shown are about earlier logs while the worker is busy, or the input has an error.
  const isStale = isWorking || error !== undefined;
  const currentAnalysis = isWorking ? undefined : solution?.analysis;
  const findAmbiguity = () => currentAnalysis && describeAmbiguousLogs(text, currentAnalysis);
  const warning = error ?? findAmbiguity();

  return (
    <section class="log-panel" aria-label="Your own logs">
      <div class="log-tools" role="group" aria-label="Logs from the paper">
        {logPresets.map((preset) => (
          <button
            type="button"
            aria-pressed={preset.text === formatLogs(grid)}
            onClick={() => replaceLogs(preset.text)}
          >
            {preset.name}
          </button>
        ))}
      </div>
      <p class="log-note">
        Pick a node or an entry to see why.{' '}
        <span class="for-keys">
          You can also type terms into the grid, with spaces between them.
        </span>{' '}
        {describeSkippedEntries(grid)}
      </p>
      <LogGridEditor
        {...{ grid, picked, pick }}
        change={editGrid}
        analysis={currentAnalysis}
        paste={replaceLogs}
      >
        <div class="log-answers" role="status" inert={isStale}>
          {solution ? (
            <AnswerSummary {...solution} pick={pick} />
          ) : (
            !isWorking && 'This browser could not compute the answers.'
          )}
        </div>
      </LogGridEditor>
      <div class="log-answers log-reason" inert={isStale}>
        {solution && <AnswerExplanation {...solution} picked={picked} />}
      </div>
      <label>
        <span class="log-note">Or type or paste logs, using - for an empty log</span>
        <textarea
          value={text}
          spellcheck={false}
          autocapitalize="off"
          onInput={({ currentTarget }) => replaceLogs(currentTarget.value)}
        />
      </label>
      <p class="log-error" role="alert">
        {warning}
      </p>
      <div class="log-tools">
        {error === undefined ? (
          <CopyLinkButton address={formatLogsAddress(grid)} />
        ) : (
          <span class="log-note">To copy a link, first enter valid logs.</span>
        )}
      </div>
    </section>
  );
}
