// Lets the reader enter the logs of a cluster, and shows whether they can occur, who can win an
// election, and which entries are safe. The logs can be edited as a grid or as text. Every edit
// goes through the text, so the parser enforces the same limits for both.

import { useMemo, useRef, useState } from 'preact/hooks';
import { describeAmbiguousLogs } from '../../../../lib/log-puzzles/ambiguous-input.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { formatLogs, describeSkippedEntries } from '../../../../lib/log-puzzles/grid.ts';
import { UnclearLogsError } from '../../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import { readStorage, writeStorage } from '../platform/storage.ts';
import { AnswerExplanation, AnswerSummary } from './answers.tsx';
import { LogGridEditor } from './editor.tsx';
import { CopyLinkButton } from './copy-link-button.tsx';
import { formatLogsAddress, damagedLogsLinkWarning, parseLogsAddress } from './link.ts';
import { defaultLogPreset, logPresets } from './presets.ts';
import { useLogsSolution } from './solution.ts';

/** While the text has an error, the grid shows the last valid text. */
interface TypedLogs {
  readonly text: string;
  readonly validText: string;
}

/** The tab's latest edit, with which the panel begins when the reader comes to the page again. */
const storageKeys = { validText: 'logs:valid', text: 'logs:typed' };

/** Undo can take back this many edits. */
const maxUndoCount = 100;

function findLogsError(text: string): string | undefined {
  try {
    parseLogs(text);
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof UnclearLogsError)) throw thrown;
    return `${thrown.message} The grid has not changed.`;
  }
}

/** The saved texts are in pairs: each version's valid text, and then its text. */
const formatVersions = (versions: readonly TypedLogs[]) =>
  versions.flatMap(({ validText, text }) => [validText, text]);

function parseVersions(texts: readonly string[]): TypedLogs[] {
  return texts.flatMap((validText, position) => {
    if (position % 2 === 1 || findLogsError(validText) !== undefined) return [];
    return [{ validText, text: texts[position + 1] ?? validText }];
  });
}

/** Returns the logs that Undo leads back to, and last the logs to show. */
function openLogs(state: ReaderState): { versions: TypedLogs[]; isLinkDamaged: boolean } {
  const saved = parseVersions(state.read('logs'));
  if (saved.length > 0) return { versions: saved, isLinkDamaged: false };

  const fields = new URLSearchParams(state.link);
  const hasLink = state.link.includes('logs=');
  const linkedGrid = hasLink ? parseLogsAddress(fields) : undefined;
  if (linkedGrid) {
    return { versions: parseVersions([formatLogs(linkedGrid)]), isLinkDamaged: false };
  }

  const versions = parseVersions(
    [storageKeys.validText, storageKeys.text].map(
      (key) => readStorage(key, 'sessionStorage') ?? defaultLogPreset.text,
    ),
  );
  // By the time that Back leads here, the tab may have a later edit.
  if (!hasLink) state.save('logs', formatVersions(versions));
  return { versions, isLinkDamaged: hasLink };
}

export function CustomLogsPanel({ state }: { readonly state: ReaderState }) {
  const opened = useMemo(() => openLogs(state), []);
  const [versions, setVersions] = useState(opened.versions);
  useSavedState(state, 'logs', formatVersions(versions));
  /** The node or entry whose answer is explained. `{}` stands for the logs as a whole. */
  const [picked, pick] = useState<AnswerSubject>({});

  const { text = defaultLogPreset.text, validText = text } = versions.at(-1) ?? {};
  const grid = useMemo(() => parseLogs(validText), [validText]);
  const showsDamagedLink = opened.isLinkDamaged && versions === opened.versions;
  const error = showsDamagedLink ? damagedLogsLinkWarning : findLogsError(text);

  /** True if the latest edit was in the text field. Undo takes back all that was typed in a row. */
  const wasTyping = useRef(false);
  const showVersion = (earlier: readonly TypedLogs[], shown: TypedLogs, isTyping = false) => {
    wasTyping.current = isTyping;
    setVersions([...earlier.slice(-maxUndoCount), shown]);
    writeStorage(storageKeys.validText, shown.validText, 'sessionStorage');
    writeStorage(storageKeys.text, shown.text, 'sessionStorage');
  };
  const editText = (newText: string, isTyping = false) => {
    const replacesLatest = newText === text || (isTyping && wasTyping.current);
    const isValid = findLogsError(newText) === undefined;
    const shown = { text: newText, validText: isValid ? newText : validText };
    showVersion(replacesLatest ? versions.slice(0, -1) : versions, shown, isTyping);
  };
  /** Unlike an edit in the grid, this also forgets the picked node or entry. */
  const replaceLogs = (newText: string, isTyping = false) => {
    editText(newText, isTyping);
    pick({});
  };
  const editGrid = (newGrid: Grid) => editText(formatLogs(newGrid));
  const undo = () => {
    const previous = versions.at(-2);
    if (!previous) return;
    showVersion(versions.slice(0, -2), previous);
    pick({});
  };

  const { solution, isWorking } = useLogsSolution({ grid });
  // The answers shown are about earlier logs while the worker is busy, or the input has an error.
  const isStale = isWorking || error !== undefined;
  const currentAnalysis = isWorking ? undefined : solution?.analysis;
  const findAmbiguity = () => currentAnalysis && describeAmbiguousLogs(text, currentAnalysis);
  const warning = error ?? findAmbiguity();

  return (
    <section class="log-panel" aria-label="Your own logs">
      <div class="log-tools" role="group" aria-label="Logs from the paper, and Undo">
        {logPresets.map((preset) => (
          <button
            type="button"
            aria-pressed={preset.text === formatLogs(grid)}
            onClick={() => replaceLogs(preset.text)}
          >
            {preset.name}
          </button>
        ))}
        <button type="button" aria-disabled={versions.length < 2} onClick={undo}>
          Undo
        </button>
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
          onInput={({ currentTarget }) => replaceLogs(currentTarget.value, /* isTyping */ true)}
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
