// The logs in Figures 7 and 8 of the paper, from the top row down.

const figure8 = (part: string, text: string) => ({
  name: `Figure 8 (${part})`,
  note: 'A to E are the paper’s S1 to S5.',
  text,
});

/** A majority stores entry 2, and yet it can be lost. */
export const firstPreset = figure8('c', '1 2 4, 1 2, 1 2, 1, 1 3');

export const presets = [
  {
    name: 'Figure 7',
    note: 'A has the log of the paper’s leader, and B to G are its followers (a) to (f).',
    text: [
      '1 1 1 4 4 5 5 6 6 6',
      '1 1 1 4 4 5 5 6 6',
      '1 1 1 4',
      '1 1 1 4 4 5 5 6 6 6 6',
      '1 1 1 4 4 5 5 6 6 6 7 7',
      '1 1 1 4 4 4 4',
      '1 1 1 2 2 2 3 3 3 3 3',
    ].join(', '),
  },
  figure8('a', '1 2, 1 2, 1, 1, 1'),
  figure8('b', '1 2, 1 2, 1, 1, 1 3'),
  firstPreset,
  figure8('d', '1 3, 1 3, 1 3, 1 3, 1 3'),
  figure8('e', '1 2 4, 1 2 4, 1 2 4, 1, 1 3'),
];
