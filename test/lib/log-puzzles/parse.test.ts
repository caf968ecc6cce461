// Logs as people type and paste them.

import test from 'tape';
import { formatLogs, buildLogGrid } from '../../../lib/log-puzzles/grid.ts';
import { assertValidLogs } from '../../../lib/log-puzzles/limits.ts';
import { parseLogs } from '../../../lib/log-puzzles/parse.ts';

test('the same logs are read in every usual spelling', (t) => {
  const spellings = [
    '1 2 4, -, 1 13',
    '“1 2 4, –, 1\u00A013”',
    '1,2,4; empty; 1,13;',
    '1 2 4 / - / 1 13',
    '1 2 4 | - | 1 13',
    '\uFEFF1 2 4\r\n-\r\n1 13\r\n\r\n',
    '1, 2, 4\n(empty)\n1, 13',
    '[[1, 2, 4], [], [1, 13]]',
    '[\n  [1, 2, 4],\n  [],\n  [1, 13],\n]',
    JSON.stringify([[1, 2, 4], [], [1, 13]], null, 2),
    '[1 2 4] [] [1 13]',
    'map[0:[1 2 4] 1:[] 2:[1 13]]',
    '(1,2,4), (), (1,13)',
    '{"A": [1, 2, 4], "B": [], "C": [1, 13]}',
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
    'idx: 1 2 3 / S1: 1 2 4 / S2: - / S3: 1 13',
    '    1 2 3\nS1: 1 2 4\nS2: -\nS3: 1 13',
    '# 1 2 3\n1 2 4\n-\n1 13',
    '# 3\n1 2 4\n-\n1 13',
    'node,1,2,3\nA,1,2,4\nB,,,\nC,1,13,',
    ',1,2,3\nA,1,2,4\nB,,,\nC,1,13,',
    'Log index →\nA: 1 2 4\nB: -\nC: 1 13',
    '1 2 4,-,1 13',
    'index\t1\t2\t3\nA\t1\t2\t4\nB\t\t\t\nC\t1\t13\t',
    '| | 1 | 2 | 3 |\n|---|---|---|---|\n| A | 1 | 2 | 4 |\n| B | | | |\n| C | 1 | 13 | - |',
  ];
  for (const text of spellings) t.deepEqual(parseLogs(text).logs, [[1, 2, 4], [], [1, 13]], text);
  t.end();
});

test('formatted logs are read back, up to the limits, and even if they cannot occur', (t) => {
  const largest = Array.from({ length: 7 }, () => Array(12).fill(20));
  for (const logs of [[[]], [[2, 1]], [[1], [1], []], [[], [], [1]], largest])
    for (const skipped of [0, 79])
      for (const names of [undefined, logs.map((_, node) => `S${7 - node}`)])
        for (const between of ['\n', '; ']) {
          const grid = buildLogGrid(logs, names, skipped);
          t.deepEqual(parseLogs(formatLogs(grid, between)), grid);
        }
  t.end();
});

test('nodes keep their names, in a form that a run can have', (t) => {
  for (const [text, names] of [
    ['L: 1 2\nA: 1\nB: 1 2', 'L A B'],
    ['B: 1, A: 1', 'A B'],
    ['leader 1\n(a) 1\n(b) 1', 'Leader A B'],
    ['Server 3 (leader): 1\nnode 1: 1\nNode X: 1', 'S3 N1 X'],
    ['S0 log=[1]\nS1 log=[]', 'S0 S1'],
    ['1. 1\n2. 1', 'S1 S2'],
    ['alice: 1\nus-east: 1\nn0: 1', 'Alice Useast N0'],
  ])
    t.equal(parseLogs(text).names.join(' '), names, text);
  t.end();
});

test('indexes that start after 1 are kept, and every node gets the entries before them', (t) => {
  for (const text of [
    'index 3 4 5\nS1: 3\nS2: 3 3 4',
    '3 4 5\nS1: 3\nS2: 3 3 4',
    '| node | 3 | 4 | 5 |\n|---|---|---|---|\n| S1 | 3 | | |\n| S2 | 3 | 3 | 4 |',
  ])
    t.deepEqual(
      parseLogs(text),
      {
        logs: [
          [1, 1, 3],
          [1, 1, 3, 3, 4],
        ],
        names: ['S1', 'S2'],
        skipped: 2,
      },
      text,
    );
  t.end();
});

test('the message names what is unclear or too large', (t) => {
  const refused = {
    ' ': /No logs were found/,
    '1,,1': /blank/,
    '1 2\n\n1 2\n1': /blank line/,
    '1 x, 1': /"x" in "1 x"/,
    '1.5, 1': /"1.5"/,
    '1 -2, 1': /"-2"/,
    '1:1 2:1\n2:1': /"2:1"/,
    '1 - 2, 1': /gap/,
    'A\t1\t\t2\nB\t1': /gap/,
    '1 2, 1 2\n1 3': /one log or several/,
    '1 2 2\nA: 1\nB: 1': /The log "1 2 2" has no node name/,
    '1 2\nA: 1 2 2\nB: 1': /The log "1 2" has no node name/,
    '1,1,2 1,1 1': /Write either "1 1 2, 1 1, 1" or/,
    '1.1 1.2 2.3': /only the term of each entry/,
    '(1,1) (1,2)': /pairs.*only the term/,
    'S1: (1,1) (1,2)\nS2: (1,1)': /more than one value each.*only the term/,
    'S0: [{1 5} {1 6}]\nS1: [{1 5}]': /more than one value each.*only the term/,
    'S0: [{1 5}]\nS1: []': /more than one value each/,
    'S1: [0 1]\nS2: [0]': /dummy entry/,
    'index\tS1\tS2\tS3\n1\t1\t1\t1': /not in a column/,
    '112, 11, 1': /write "1 1 2"/,
    'index 0 1\nA: 1': /start at 0/,
    'index 1 3\nA: 1': /count up by one/,
    'node,n/a,11\nA,1,1': /whole numbers/,
    'node,,11\nA,1,1': /whole numbers/,
    'index 81\nA: 1': /first index can be at most 80/,
    'index 1\nA: 1\nindex 2\nB: 1': /second row of indexes/,
    'index,5,6\nA,,3\nB,3,3': /gap/,
    'index 5 6\nS1: 1 0\nS2: 1': /S1's log has 0 at index 6/,
    'the very first server: 1\nB: 1': /1 to 12 letters/,
    'Logs:\nA: 1\nB: 1': /"Logs:" could be a heading or a node/,
    'A: 1\nA: 2': /two logs for node A/,
    '1, 1 0': /B's log has 0 at index 2/,
    '21, 1': /from 1 to 20/,
    '1,1,1,1,1,1,1,1': /limit is 7/,
    ['1 '.repeat(13)]: /limit is 12/,
  };
  for (const [text, cause] of Object.entries(refused)) t.throws(() => parseLogs(text), cause, text);
  t.throws(() => assertValidLogs([1, 2]), /a list of terms for each node/);
  t.throws(() => assertValidLogs([['1']]), /"1" at index 1/);
  t.end();
});
