// The logs in Figures 7 and 8 of the paper, from the top row down, with the paper's names. L is its leader.

import { formatLogs } from '../../../../lib/log-puzzles/grid.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';

const preset = (name: string, names: string, logs: string) => ({
  name,
  text: formatLogs({ ...parseLogs(logs), names: names.split(' ') }),
});

const figure8 = (part: string, logs: string) =>
  preset(`Figure 8 (${part})`, 'S1 S2 S3 S4 S5', logs);

/** A majority stores entry 2, and yet it can be lost. */
export const defaultLogPreset = figure8('c', '1 2 4, 1 2, 1 2, 1, 1 3');

export const logPresets = [
  preset(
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
  figure8('a', '1 2, 1 2, 1, 1, 1'),
  figure8('b', '1 2, 1 2, 1, 1, 1 3'),
  defaultLogPreset,
  figure8('d', '1 3, 1 3, 1 3, 1 3, 1 3'),
  figure8('e', '1 2 4, 1 2 4, 1 2 4, 1, 1 3'),
];
