// Shows Raft logs as a table, with a row for each node (counted from 0), a column for each log
// index, and the term of an entry in each cell. With an analysis, a crown marks each node that can
// win an election, and an entry may be marked as safe, undecided, or part of a contradiction.

import type { LogAnalysis } from '../../../../lib/log-puzzles/analyze.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import { listGridIndexes, nameIn } from '../../../../lib/log-puzzles/grid.ts';
import { findEntryMark } from '../../../../lib/log-puzzles/marks.ts';
import type { AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { termColor } from '../../../../lib/presentation/picture/colors.ts';

interface Props {
  readonly grid: Grid;
  /** Without it, nothing is marked. */
  readonly analysis?: LogAnalysis | undefined;
  /** The selected node or entry. `{}` selects neither. */
  readonly picked?: AnswerSubject;
  /** Without it, the buttons for names and entries are disabled. */
  readonly pick?: ((subject: AnswerSubject) => void) | undefined;
  /**
   * Adds a "+" button after each log, as long as it has fewer than `maxEntries` visible entries.
   */
  readonly editing?: { readonly appendEntry: (node: number) => void; readonly maxEntries: number };
}

export const Crown = () => (
  <svg class="log-crown" viewBox="0 0 20 14" aria-hidden="true">
    <path d="M3 13 1 3l5 4 4-6 4 6 5-4-2 10z" />
  </svg>
);

export function LogTable({ grid, analysis, picked = {}, pick, editing }: Props) {
  const indexes = listGridIndexes(grid);
  const longestLength = Math.max(...grid.logs.map(({ length }) => length));
  const isLastColumnUsed = longestLength === indexes.at(-1);
  if (editing && isLastColumnUsed && indexes.length < editing.maxEntries) {
    // The "+" of the longest log needs another column.
    indexes.push(longestLength + 1);
  }

  const buttonProps = (subject: AnswerSubject, label: string, onPress = () => {}) => {
    const isPicked = subject.node === picked.node && subject.index === picked.index;
    const isFirstName = subject.node === 0 && subject.index === undefined;
    // An editor is navigated with the arrow keys, so Tab stops at only one of its buttons: the
    // picked one, or the first node's name if nothing is picked.
    const isNothingPicked = picked.node === undefined;
    const isCursor = isPicked || (isNothingPicked && isFirstName);
    return {
      type: 'button' as const,
      disabled: !pick,
      'aria-label': label,
      'aria-current': isPicked,
      tabIndex: !editing || isCursor ? 0 : -1,
      onFocus: () => pick?.(subject),
      onClick: ({ currentTarget }: { currentTarget: HTMLElement }) => {
        // Safari gives no focus to a button that is clicked.
        currentTarget.focus();
        pick?.(subject);
        onPress();
      },
    };
  };

  const renderName = (node: number) => {
    const name = nameIn(grid, node);
    // Logs that can't occur have no winner.
    const areLogsImpossible = analysis?.possible.answer === 'impossible';
    const canWin = !areLogsImpossible && analysis?.votes[node]?.canWin;
    return (
      <button {...buttonProps({ node }, canWin ? `${name}, can win` : name)}>
        {canWin && <Crown />}
        {name}
      </button>
    );
  };

  const renderCell = (node: number, index: number) => {
    const name = nameIn(grid, node);
    const log = grid.logs[node] ?? [];
    const term = log[index - 1];
    if (editing && index === log.length + 1) {
      return (
        <button
          class="term new"
          {...buttonProps({ node, index }, `Add an entry to ${name}`, () =>
            editing.appendEntry(node),
          )}
        >
          +
        </button>
      );
    }
    if (term === undefined) return null;

    const mark = analysis && findEntryMark(analysis, node, index);
    const markSuffix = mark ? `, ${mark}` : '';
    const label = `${name}, index ${index}: term ${term}${markSuffix}`;
    return (
      <button
        class="term"
        data-mark={mark}
        style={{ '--term': termColor(term) }}
        {...buttonProps({ node, index }, label)}
      >
        {term}
      </button>
    );
  };

  const nameLength = Math.max(3, ...grid.names.map(({ length }) => length));
  return (
    <table
      class="log-grid"
      aria-label="The term of each entry"
      style={{ '--columns': indexes.length, '--letters': nameLength }}
    >
      <thead>
        <tr>
          <th scope="row">index</th>
          {indexes.map((index) => (
            <th scope="col">{index}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {grid.logs.map((_, node) => (
          <tr>
            <th scope="row">{renderName(node)}</th>
            {indexes.map((index) => (
              <td>{renderCell(node, index)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
