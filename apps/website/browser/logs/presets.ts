// Example logs that the reader can load: those in Figures 7 and 8 of the Raft paper, from the top
// row down, with the paper's names. L is the leader in Figure 7. Commas separate the logs, and each
// number is the term of an entry.

import { formatLogs } from '../../../../lib/log-puzzles/grid.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';

const buildPreset = (name: string, nodeNames: string, logs: string) => ({
  name,
  text: formatLogs({ ...parseLogs(logs), names: nodeNames.split(' ') }),
});

const buildFigure8Preset = (part: string, logs: string) =>
  buildPreset(`Figure 8 (${part})`, 'S1 S2 S3 S4 S5', logs);

/** A majority stores entry 2, and yet it can be lost. */
export const defaultLogPreset = buildFigure8Preset('c', '1 2 4, 1 2, 1 2, 1, 1 3');

export const logPresets = [
  buildPreset(
    'Figure 7',
    'L A B C D E F',
    [
      '1 1 1 4 4 5 5 6 6 6',
      '1 1 1 4 4 5 5 6 6',
      '1 1 1 4',
      '1 1 1 4 4 5 5 6 6 6 6',
      '1 1 1 4 4 5 5 6 6 6 7 7',
      '1 1 1 4 4 4 4',
      '1 1 1 2 2 2 3 3 3 3 3',
    ].join(', '),
  ),
  buildFigure8Preset('a', '1 2, 1 2, 1, 1, 1'),
  buildFigure8Preset('b', '1 2, 1 2, 1, 1, 1 3'),
  defaultLogPreset,
  buildFigure8Preset('d', '1 3, 1 3, 1 3, 1 3, 1 3'),
  buildFigure8Preset('e', '1 2 4, 1 2 4, 1 2 4, 1, 1 3'),
];
