// A grid that the reader edits: one entry is picked, and buttons or keys change it.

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
  /** What stands beside the grid. */
  readonly children: ComponentChildren;
}

/** A disabled button would lose the focus. */
const tool = (label: string, isPossible: boolean, act: () => void) => (
  <button type="button" aria-disabled={!isPossible} onClick={() => isPossible && act()}>
    {label}
  </button>
);

/** The first name that is free, and like the last one: S4 after S3, and else a letter. */
function nextName({ names }: Grid): string {
  const [, prefix] = /^(\D+)\d+$/.exec(names.at(-1) ?? '') ?? [];
  const all = [...names, ''].map((_, place) =>
    prefix ? `${prefix}${place + 1}` : nodeLetter(place),
  );
  return all.find((name) => !names.includes(name)) ?? '';
}

export function LogGridEditor({ grid, analysis, picked, pick, change, paste, children }: Props) {
  const { logs, names, skipped } = grid;
  // The name of a node counts as the column before its first entry.
  const { node = 0, index = skipped } = picked;
  const log = logs[node] ?? [];
  const term = index > skipped ? log[index - 1] : undefined;
  const box = useRef<HTMLDivElement>(null);
  const hasFocus = () => box.current?.contains(document.activeElement);
  // Read before the grid changes, because the cell with the focus may disappear.
  const hadFocus = hasFocus();
  useLayoutEffect(() => {
    if (hadFocus) box.current?.querySelector<HTMLElement>('[aria-current=true]')?.focus();
  }, [node, index]);
  // Browsers send this event to the page, and not to the button with the focus.
  useLayoutEffect(() => {
    const onPaste = ({ clipboardData }: ClipboardEvent) => {
      if (hasFocus() && clipboardData) paste(clipboardData.getData('text'));
    };
    document.addEventListener('paste', onPaste);
    return () => document.removeEventListener('paste', onPaste);
  }, [paste]);

  const moveTo = (row: number, column: number, entries = logs[row]) => {
    if (!entries) return;
    const nearest = Math.min(column, entries.length + 1, skipped + logPuzzleLimits.entries);
    pick(nearest > skipped ? { node: row, index: nearest } : { node: row });
  };
  const setLog = (row: number, to: Terms) => change({ ...grid, logs: logs.with(row, to) });
  const setTerm = (to: number) => setLog(node, log.toSpliced(index - 1, 1, to));
  const remove = () => {
    const at = Math.min(index, log.length);
    if (at <= skipped) return;
    setLog(node, log.toSpliced(at - 1, 1));
    moveTo(node, Math.min(index, log.length));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key } = event;
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (/^[1-9]$/.test(key)) {
      const at = Math.max(index, skipped + 1);
      const typed = log.toSpliced(at - 1, 1, Number(key));
      setLog(node, typed);
      moveTo(node, at + 1, typed);
    } else if (key === 'ArrowRight') moveTo(node, index + 1);
    else if (key === 'ArrowLeft') moveTo(node, index - 1);
    else if (key === 'ArrowDown') moveTo(node + 1, index);
    else if (key === 'ArrowUp') moveTo(node - 1, index);
    else if (key === 'Backspace' || (key === 'Delete' && term)) remove();
    // A space between two typed terms would press the button that adds an entry.
    else if (key !== ' ') return;
    event.preventDefault();
  };
  const append = (row: number) => setLog(row, [...(logs[row] ?? []), logs[row]?.at(-1) ?? 1]);
  const removeNode = () => {
    change({ ...grid, logs: logs.slice(0, -1), names: names.slice(0, -1) });
    pick({});
  };
  return (
    <>
      <div class="log-board">
        <div ref={box} onKeyDown={onKeyDown}>
          <LogTable
            {...{ grid, analysis, picked, pick }}
            append={{ to: append, most: logPuzzleLimits.entries }}
          />
        </div>
        {children}
      </div>
      <div class="log-tools">
        {tool('Lower term', term !== undefined && term > 1, () => setTerm((term ?? 0) - 1))}
        {tool('Raise term', term !== undefined && term < logPuzzleLimits.term, () =>
          setTerm((term ?? 0) + 1),
        )}
        {tool('Remove entry', term !== undefined, remove)}
        {tool('Add a node', logs.length < logPuzzleLimits.nodes, () =>
          change({
            ...grid,
            logs: [...logs, log.slice(0, skipped)],
            names: [...names, nextName(grid)],
          }),
        )}
        {tool(`Remove node ${nameIn(grid, logs.length - 1)}`, logs.length > 1, removeNode)}
      </div>
    </>
  );
}
