// Logs as a table, with a row for each node and a column for each index, and with the answers drawn on it.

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
  readonly picked?: AnswerSubject;
  /** Makes a button of each name and each entry. */
  readonly pick?: ((subject: AnswerSubject) => void) | undefined;
  /** Adds a button after each log that has fewer than `most` entries in view. The reader then moves among the buttons with the arrow keys. */
  readonly append?: { readonly to: (node: number) => void; readonly most: number };
}

export const Crown = () => (
  <svg class="log-crown" viewBox="0 0 20 14" aria-hidden="true">
    <path d="M3 13 1 3l5 4 4-6 4 6 5-4-2 10z" />
  </svg>
);

export function LogTable({ grid, analysis, picked = {}, pick, append }: Props) {
  const indexes = listGridIndexes(grid);
  const longest = Math.max(...grid.logs.map(({ length }) => length));
  if (append && longest === indexes.at(-1) && indexes.length < append.most) {
    indexes.push(longest + 1);
  }
  const button = (subject: AnswerSubject, label: string, press = () => {}) => {
    const isPicked = subject.node === picked.node && subject.index === picked.index;
    const isFirst = picked.node === undefined && subject.node === 0 && subject.index === undefined;
    return {
      type: 'button' as const,
      disabled: !pick,
      'aria-label': label,
      'aria-current': isPicked,
      tabIndex: !append || isPicked || isFirst ? 0 : -1,
      onFocus: () => pick?.(subject),
      onClick: ({ currentTarget }: { currentTarget: HTMLElement }) => {
        // Safari gives no focus to a button that is clicked.
        currentTarget.focus();
        pick?.(subject);
        press();
      },
    };
  };
  const head = (node: number) => {
    const name = nameIn(grid, node);
    const wins = analysis?.possible.answer !== 'impossible' && analysis?.votes[node]?.canWin;
    return (
      <button {...button({ node }, wins ? `${name}, can win` : name)}>
        {wins && <Crown />}
        {name}
      </button>
    );
  };
  const cell = (node: number, index: number) => {
    const [name, log = []] = [nameIn(grid, node), grid.logs[node]];
    const term = log[index - 1];
    if (append && index === log.length + 1) {
      return (
        <button
          class="term new"
          {...button({ node, index }, `Add an entry to ${name}`, () => append.to(node))}
        >
          +
        </button>
      );
    }
    if (term === undefined) return null;
    const mark = analysis && findEntryMark(analysis, node, index);
    const label = `${name}, index ${index}: term ${term}${mark ? `, ${mark}` : ''}`;
    return (
      <button
        class="term"
        data-mark={mark}
        style={{ '--term': termColor(term) }}
        {...button({ node, index }, label)}
      >
        {term}
      </button>
    );
  };
  const letters = Math.max(3, ...grid.names.map(({ length }) => length));
  return (
    <table
      class="log-grid"
      aria-label="The term of each entry"
      style={{ '--columns': indexes.length, '--letters': letters }}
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
            <th scope="row">{head(node)}</th>
            {indexes.map((index) => (
              <td>{cell(node, index)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
