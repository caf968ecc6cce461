// A grid that the reader edits: one cell is selected, and buttons or keys change it.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Logs } from '../../../../lib/logs/logs.ts';
import { nameOf } from '../../../../lib/logs/logs.ts';
import { limits } from '../../../../lib/logs/parse.ts';
import { Entry, Grid, longestIn } from './grid.tsx';

interface Props {
  readonly logs: Logs;
  /** Refuses logs that exceed a limit, and tells the reader why. */
  readonly change: (logs: Logs) => void;
  readonly paste: (text: string) => void;
}

/** A disabled button would lose the focus. */
const tool = (label: string, isPossible: boolean, act: () => void) => (
  <button type="button" aria-disabled={!isPossible} onClick={() => isPossible && act()}>
    {label}
  </button>
);

export function Editor({ logs, change, paste }: Props) {
  const [wanted, select] = useState<{ node: number; index: number; digit?: string }>({
    node: 0,
    index: 1,
  });
  const node = Math.max(0, Math.min(wanted.node, logs.length - 1));
  const log = logs[node] ?? [];
  const index = Math.max(1, Math.min(wanted.index, log.length + 1, limits.entries));
  const term = log[index - 1];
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

  const setTerm = (to: number) => change(logs.with(node, log.toSpliced(index - 1, 1, to)));
  const remove = () => {
    if (log.length === 0) return;
    change(logs.with(node, log.toSpliced(Math.min(index, log.length) - 1, 1)));
    select({ node, index: Math.min(index, log.length - 1) });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key } = event;
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (/^\d$/.test(key)) {
      setTerm(Number((wanted.digit ?? '') + key));
      // The next digit may complete a term such as 12.
      select({
        node,
        index,
        ...(!wanted.digit && Number(key) * 10 <= limits.term && { digit: key }),
      });
    } else if (key === 'ArrowRight' || (key === ' ' && term)) select({ node, index: index + 1 });
    else if (key === 'ArrowLeft') select({ node, index: index - 1 });
    else if (key === 'ArrowDown') select({ node: node + 1, index });
    else if (key === 'ArrowUp') select({ node: node - 1, index });
    else if (key === 'Backspace' || (key === 'Delete' && term)) remove();
    else return;
    event.preventDefault();
  };
  const cell = (row: number, column: number) => {
    const entries = logs[row] ?? [];
    if (column > entries.length + 1) return null;
    const shown = entries[column - 1];
    const isSelected = row === node && column === index;
    return (
      <button
        type="button"
        aria-label={
          shown
            ? `${nameOf(row)}, index ${column}: term ${shown}`
            : `Add an entry to ${nameOf(row)}`
        }
        aria-current={isSelected}
        tabIndex={isSelected ? 0 : -1}
        onFocus={() => select({ node: row, index: column })}
        onClick={({ currentTarget }) => {
          // Safari gives no focus to a button that is clicked.
          currentTarget.focus();
          select({ node: row, index: column });
          if (!shown) change(logs.with(row, [...entries, entries.at(-1) ?? 1]));
        }}
      >
        {shown ? <Entry term={shown} /> : <span class="term new">+</span>}
      </button>
    );
  };
  return (
    <>
      <div ref={box} onKeyDown={onKeyDown}>
        <Grid {...{ logs, cell }} columns={Math.min(longestIn(logs) + 1, limits.entries)} />
      </div>
      <div class="log-tools">
        {tool('Lower term', term !== undefined && term > 1, () => setTerm((term ?? 0) - 1))}
        {tool('Raise term', term !== undefined && term < limits.term, () =>
          setTerm((term ?? 0) + 1),
        )}
        {tool('Remove entry', term !== undefined, remove)}
        {tool('Add a node', logs.length < limits.nodes, () => change([...logs, []]))}
        {tool(`Remove node ${nameOf(logs.length - 1)}`, logs.length > 1, () =>
          change(logs.slice(0, -1)),
        )}
      </div>
      <p class="log-note">
        Each box is an entry, and shows its term. Select one to change it.{' '}
        <span class="for-keys">
          You can also type a term, move with the arrow keys, and remove with Delete.
        </span>
      </p>
    </>
  );
}
