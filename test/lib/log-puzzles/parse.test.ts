// `parseLogs` reads the logs of a puzzle as people type or paste them: the term of each entry, for
// each node, as in "1 2 4, -, 1 13", where "-" is an empty log. It returns a grid: the logs, the
// nodes' names, and how many entries are skipped before the first index that is shown.

import test from 'tape';
import { formatLogs, buildLogGrid } from '../../../lib/log-puzzles/grid.ts';
import { assertValidLogs } from '../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';
import { tooManyLogs } from '../../phrases.ts';

test('the same logs are read in every usual spelling', (t) => {
  const spellings = [
    // Separators, also as a word processor or Windows changes them.
    '1 2 4, -, 1 13',
    '“1 2 4, –, 1\u00A013”',
    '1,2,4; empty; 1,13;',
    '1 2 4 / - / 1 13',
    '1 2 4 | - | 1 13',
    '\uFEFF1 2 4\r\n-\r\n1 13\r\n\r\n',
    '1, 2, 4\n(empty)\n1, 13',
    // As a program prints them.
    '[[1, 2, 4], [], [1, 13]]',
    '[\n  [1, 2, 4],\n  [],\n  [1, 13],\n]',
    JSON.stringify([[1, 2, 4], [], [1, 13]], null, 2),
    '[1 2 4] [] [1 13]',
    'map[0:[1 2 4] 1:[] 2:[1 13]]',
    '(1,2,4), (), (1,13)',
    '{"A": [1, 2, 4], "B": [], "C": [1, 13]}',
    // With names for the nodes, which also set their order.
    'A: 1, 2, 4, B: -, C: 1, 13',
    'Node A: 1 2 4, Node B: -, Node C: 1 13',
    'Server 1: 1 2 4, Server 2: -, Server 3: 1 13',
    'C: 1 13\nA: 1 2 4\nB:',
    'sep=,\nA,1,2,4\n,,,\nB,,,\nC,1,13,',
    'S1 1 2 4\nS2\nS3 1 13',
    'S1 = [1][2][4]\nS2 = []\nS3 = [1][13]',
    'Server 1 (leader): t1 t2 t4\nServer 2: -\nServer 3: t1 t13',
    'leader 1 2 4\n(a) -\n(b) 1 13',
    '1. 1 2 4\n2. -\n3. 1 13',
    '- **A**: `1 2 4`\n- **B**: -\n- **C**: `1 13`',
    // With a heading, or a row of indexes.
    'idx: 1 2 3 / S1: 1 2 4 / S2: - / S3: 1 13',
    '    1 2 3\nS1: 1 2 4\nS2: -\nS3: 1 13',
    '# 1 2 3\n1 2 4\n-\n1 13',
    '# 3\n1 2 4\n-\n1 13',
    'node,1,2,3\nA,1,2,4\nB,,,\nC,1,13,',
    ',1,2,3\nA,1,2,4\nB,,,\nC,1,13,',
    'Log index →\nA: 1 2 4\nB: -\nC: 1 13',
    // Commas without spaces between the logs.
    '1 2 4,-,1 13',
    // Tables from a spreadsheet and from Markdown.
    'index\t1\t2\t3\nA\t1\t2\t4\nB\t\t\t\nC\t1\t13\t',
    '| | 1 | 2 | 3 |\n|---|---|---|---|\n| A | 1 | 2 | 4 |\n| B | | | |\n| C | 1 | 13 | - |',
  ];

  for (const text of spellings) t.deepEqual(parseLogs(text).logs, [[1, 2, 4], [], [1, 13]], text);
  t.end();
});

test('parsing a formatted grid gives it back, even if it is the largest or cannot occur', (t) => {
  // The limits are 7 nodes, 12 entries, term 20, and a first index of 80, which skips 79 entries.
  const largest = Array.from({ length: 7 }, () => Array(12).fill(20));
  const oneEmptyLog = [[]];
  const decreasingTerms = [[2, 1]];
  const lastIsEmpty = [[1], [1], []];
  const firstAreEmpty = [[], [], [1]];

  for (const logs of [oneEmptyLog, decreasingTerms, lastIsEmpty, firstAreEmpty, largest]) {
    const descendingNames = logs.map((_, node) => `S${7 - node}`);
    for (const skipped of [0, 79]) {
      for (const names of [undefined, descendingNames]) {
        for (const separator of ['\n', '; ']) {
          const grid = buildLogGrid(logs, names, skipped);
          const text = formatLogs(grid, separator);

          t.deepEqual(parseLogs(text), grid, text);
        }
      }
    }
  }
  t.end();
});

test('names are reduced to capitalized words of letters and digits', (t) => {
  const cases = [
    { text: 'L: 1 2\nA: 1\nB: 1 2', names: 'L A B' },
    // Names that are just the default letters are put in order.
    { text: 'B: 1, A: 1', names: 'A B' },
    { text: 'leader 1\n(a) 1\n(b) 1', names: 'Leader A B' },
    { text: 'Server 3 (leader): 1\nnode 1: 1\nNode X: 1', names: 'S3 N1 X' },
    { text: 'S0 log=[1]\nS1 log=[]', names: 'S0 S1' },
    { text: '1. 1\n2. 1', names: 'S1 S2' },
    { text: 'alice: 1\nus-east: 1\nn0: 1', names: 'Alice Useast N0' },
  ];

  for (const { text, names } of cases) t.equal(parseLogs(text).names.join(' '), names, text);
  t.end();
});

test('if the indexes start at 3, every log gets two entries of term 1 before them', (t) => {
  const spellings = [
    'index 3 4 5\nS1: 3\nS2: 3 3 4',
    '3 4 5\nS1: 3\nS2: 3 3 4',
    '| node | 3 | 4 | 5 |\n|---|---|---|---|\n| S1 | 3 | | |\n| S2 | 3 | 3 | 4 |',
  ];
  const expected = {
    logs: [
      [1, 1, 3],
      [1, 1, 3, 3, 4],
    ],
    names: ['S1', 'S2'],
    skipped: 2,
  };

  for (const text of spellings) t.deepEqual(parseLogs(text), expected, text);
  t.end();
});

test('unclear or oversized input is refused with a message that names the problem', (t) => {
  const messageByText = {
    ' ': /No logs were found/,
    '1,,1': /One of the logs is blank/,
    '1 2\n\n1 2\n1': /A blank line between logs is ambiguous/,
    '1 x, 1': /"x" in "1 x" is not a term/,
    '1.5, 1': /"1\.5" in "1\.5" is not a term/,
    '1 -2, 1': /"-2" in "1 -2" is not a term/,
    '1:1 2:1\n2:1': /"2:1" in "1:1 2:1" is not a term/,
    '1 - 2, 1': /has a gap, but a log never skips an index/,
    'A\t1\t\t2\nB\t1': /has a gap, but a log never skips an index/,
    '1 2, 1 2\n1 3': /one log or several/,
    '1 2 2\nA: 1\nB: 1': /The log "1 2 2" has no node name/,
    '1 2\nA: 1 2 2\nB: 1': /The log "1 2" has no node name/,
    '1,1,2 1,1 1': /Write either "1 1 2, 1 1, 1" or/,
    '1.1 1.2 2.3': /only the term of each entry/,
    // "… looks like pairs of a term and an index. Write only the term of each entry, …"
    '(1,1) (1,2)': /pairs.*only the term/,
    // "… seem to have more than one value each. Write only the term of each entry, …"
    'S1: (1,1) (1,2)\nS2: (1,1)': /more than one value each.*only the term/,
    'S0: [{1 5} {1 6}]\nS1: [{1 5}]': /more than one value each.*only the term/,
    'S0: [{1 5}]\nS1: []': /more than one value each/,
    'S1: [0 1]\nS2: [0]': /If that is a dummy entry, leave it out/,
    'index\tS1\tS2\tS3\n1\t1\t1\t1': /not in a column/,
    '112, 11, 1': /write "1 1 2"/,
    'index 0 1\nA: 1': /The indexes start at 0/,
    'index 1 3\nA: 1': /count up by one/,
    'node,n/a,11\nA,1,1': /must be whole numbers/,
    'node,,11\nA,1,1': /must be whole numbers/,
    'index 81\nA: 1': /first index can be at most 80/,
    'index 1\nA: 1\nindex 2\nB: 1': /second row of indexes/,
    'index,5,6\nA,,3\nB,3,3': /has a gap, but a log never skips an index/,
    'index 5 6\nS1: 1 0\nS2: 1': /S1's log has 0 at index 6/,
    'the very first server: 1\nB: 1': /1 to 12 letters/,
    'Logs:\nA: 1\nB: 1': /"Logs:" could be a heading or a node/,
    'A: 1\nA: 2': /two logs for node A/,
    '1, 1 0': /B's log has 0 at index 2/,
    '21, 1': /a term must be a whole number from 1 to 20/,
    '1,1,1,1,1,1,1,1': tooManyLogs,
    ['1 '.repeat(13)]: /has 13 entries, but the limit is 12/,
  };

  for (const [text, message] of Object.entries(messageByText)) {
    t.throws(() => parseLogs(text), message, text);
  }
  t.end();
});

test('logs that are given as data are refused unless they are lists of numbers', (t) => {
  t.throws(() => assertValidLogs([1, 2]), /a list of terms for each node/);
  t.throws(() => assertValidLogs([['1']]), /"1" at index 1/);
  t.end();
});
