// Lets the reader edit a grid of Raft logs with buttons and keys. A row is a node (counted from 0),
// a column is a log index (counted from 1), and a cell is the term of an entry. The first `skipped`
// entries of every log are hidden, and can't be edited. The picked cell is the cursor.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LogAnalysis } from '../../../../lib/log-puzzles/analyze.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { nameIn } from '../../../../lib/log-puzzles/grid.ts';
import type { Terms } from '../../../../lib/log-puzzles/logs.ts';
import { nodeLetter } from '../../../../lib/log-puzzles/logs.ts';
import { logPuzzleLimits } from '../../../../lib/log-puzzles/limits.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { LogTable } from './table.tsx';

interface Props {
  readonly grid: Grid;
  readonly analysis: LogAnalysis | undefined;
  readonly picked: AnswerSubject;
  readonly pick: (subject: AnswerSubject) => void;
  /** Refuses logs that exceed a limit, and tells the reader why. */
  readonly change: (grid: Grid) => void;
  readonly paste: (text: string) => void;
  /** This is shown beside the grid. */
  readonly children: ComponentChildren;
}

export function LogGridEditor({ grid, analysis, picked, pick, change, paste, children }: Props) {
  const { logs, skipped } = grid;
  // The name of a node counts as the column before its first visible entry. If nothing is picked,
  // the cursor is on the first node's name.
  const nameColumn = skipped;
  const { node = 0, index = nameColumn } = picked;
  const log = logs[node] ?? [];
  const pickedTerm = index > nameColumn ? log[index - 1] : undefined;
  const tableBox = useRef<HTMLDivElement>(null);
  const hasFocus = () => tableBox.current?.contains(document.activeElement);

  // The focus follows the cursor. We check it before the DOM changes, because the focused cell may
  // disappear.
  const hadFocus = hasFocus();
  useLayoutEffect(() => {
    if (hadFocus) tableBox.current?.querySelector<HTMLElement>('[aria-current=true]')?.focus();
  }, [node, index]);

  // Browsers send `paste` to the page, and not to the button with the focus.
  useLayoutEffect(() => {
    const onPaste = ({ clipboardData }: ClipboardEvent) => {
      if (hasFocus() && clipboardData) paste(clipboardData.getData('text'));
    };
    document.addEventListener('paste', onPaste);
    return () => document.removeEventListener('paste', onPaste);
  }, [paste]);

  /** The cursor can go one cell past the end of a log. Pass `rowLog` if it has just changed. */
  const moveCursor = (row: number, column: number, rowLog = logs[row]) => {
    if (!rowLog) return;
    const lastAllowedColumn = skipped + logPuzzleLimits.entries;
    const nearest = Math.min(column, rowLog.length + 1, lastAllowedColumn);
    pick(nearest > nameColumn ? { node: row, index: nearest } : { node: row });
  };

  const setLog = (row: number, terms: Terms) => change({ ...grid, logs: logs.with(row, terms) });
  const addToTerm = (amount: number) => {
    if (pickedTerm !== undefined) setLog(node, log.toSpliced(index - 1, 1, pickedTerm + amount));
  };

  /** The entry that the previous key has typed, until another key or a click ends its term. */
  const lastTyped = useRef<{ index: number; term: number }>(undefined);
  const endTerm = () => {
    lastTyped.current = undefined;
  };
  const typeTerm = (typedIndex: number, term: number) => {
    const newLog = log.toSpliced(typedIndex - 1, 1, term);
    setLog(node, newLog);
    moveCursor(node, typedIndex + 1, newLog);
    lastTyped.current = { index: typedIndex, term };
  };
  /**
   * A digit extends the term that was just typed, if the result is within the limit: `12` is one
   * term, but `24` is two. Otherwise, it overwrites the picked cell, or the first entry if the
   * cursor is on a name.
   */
  const typeDigit = (digit: number) => {
    const last = lastTyped.current;
    const extendedTerm = (last?.term ?? 0) * 10 + digit;
    if (last && extendedTerm <= logPuzzleLimits.term) typeTerm(last.index, extendedTerm);
    else if (digit > 0) typeTerm(Math.max(index, nameColumn + 1), digit);
  };

  const appendEntry = (row: number) => {
    const rowLog = logs[row] ?? [];
    const lastTerm = rowLog.at(-1) ?? 1;
    setLog(row, [...rowLog, lastTerm]);
  };
  /** Removes the picked entry, or the last entry if the cursor is past the end of the log. */
  const removeEntry = () => {
    const removedIndex = Math.min(index, log.length);
    if (removedIndex <= skipped) return;
    setLog(node, log.toSpliced(removedIndex - 1, 1));
    moveCursor(node, removedIndex);
  };

  const addNode = () => {
    // The new log looks empty, but it needs the hidden entries like any other.
    const hiddenEntries = log.slice(0, skipped);
    change({
      ...grid,
      logs: [...logs, hiddenEntries],
      names: [...grid.names, chooseNewName(grid)],
    });
  };
  const removeLastNode = () => {
    change({ ...grid, logs: logs.slice(0, -1), names: grid.names.slice(0, -1) });
    pick({});
  };

  const hasEntry = pickedTerm !== undefined;
  const onKeyDown = (event: KeyboardEvent) => {
    const { key } = event;
    const isDigit = /^\d$/.test(key);
    // Some keyboards need Shift for each digit.
    if (!isDigit && key !== 'Shift') endTerm();
    if (event.altKey || event.ctrlKey || event.metaKey) return;

    if (isDigit) typeDigit(Number(key));
    else if (key === 'ArrowRight') moveCursor(node, index + 1);
    else if (key === 'ArrowLeft') moveCursor(node, index - 1);
    else if (key === 'ArrowDown') moveCursor(node + 1, index);
    else if (key === 'ArrowUp') moveCursor(node - 1, index);
    else if (key === 'Backspace') removeEntry();
    else if (key === 'Delete' && hasEntry) removeEntry();
    else if (key === ' ') {
      // Space is swallowed: between two typed terms, it would press the button that adds an entry.
    } else return;
    event.preventDefault();
  };

  return (
    <>
      <div class="log-board">
        <div ref={tableBox} onKeyDown={onKeyDown} onPointerDown={endTerm}>
          <LogTable
            {...{ grid, analysis, picked, pick }}
            editing={{ appendEntry, maxEntries: logPuzzleLimits.entries }}
          />
        </div>
        {children}
      </div>
      <div class="log-tools">
        <Tool label="Lower term" isEnabled={hasEntry && pickedTerm > 1} run={() => addToTerm(-1)} />
        <Tool
          label="Raise term"
          isEnabled={hasEntry && pickedTerm < logPuzzleLimits.term}
          run={() => addToTerm(1)}
        />
        <Tool label="Remove entry" isEnabled={hasEntry} run={removeEntry} />
        <Tool label="Add a node" isEnabled={logs.length < logPuzzleLimits.nodes} run={addNode} />
        <Tool
          label={`Remove node ${nameIn(grid, logs.length - 1)}`}
          isEnabled={logs.length > 1}
          run={removeLastNode}
        />
      </div>
    </>
  );
}

interface ToolProps {
  readonly label: string;
  readonly isEnabled: boolean;
  readonly run: () => void;
}

/** It uses `aria-disabled`, because a button that became `disabled` would lose the focus. */
function Tool({ label, isEnabled, run }: ToolProps) {
  return (
    <button type="button" aria-disabled={!isEnabled} onClick={() => isEnabled && run()}>
      {label}
    </button>
  );
}

/** Returns the first free name in the style of the last one: S4 after S3, and else a letter. */
function chooseNewName({ names }: Grid): string {
  const [, prefix] = /^(\D+)\d+$/.exec(names.at(-1) ?? '') ?? [];
  for (let position = 0; ; position++) {
    const name = prefix ? `${prefix}${position + 1}` : nodeLetter(position);
    if (!names.includes(name)) return name;
  }
}
