// Logs as people type and paste them.

import test from 'tape';
import { checkLogs, formatLogs, parseLogs } from '../../../lib/logs/parse.ts';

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
    'index\t1\t2\t3\nA\t1\t2\t4\nB\t\t\t\nC\t1\t13\t',
    '| | 1 | 2 | 3 |\n|---|---|---|---|\n| A | 1 | 2 | 4 |\n| B | | | |\n| C | 1 | 13 | - |',
  ];
  for (const text of spellings) t.deepEqual(parseLogs(text), [[1, 2, 4], [], [1, 13]], text);
  t.end();
});

test('formatted logs are read back, up to the limits, and even if they cannot occur', (t) => {
  const largest = Array.from({ length: 7 }, () => Array(12).fill(20));
  for (const logs of [[[]], [[2, 1]], [[1], [1], []], [[], [], [1]], largest])
    t.deepEqual(parseLogs(formatLogs(logs)), logs);
  t.end();
});

test('the message names what is unclear or too large', (t) => {
  const refused = {
    ' ': /no logs/,
    '1,,1': /blank/,
    '1 2\n\n1 2\n1': /blank line/,
    '1 x, 1': /"x" in "1 x"/,
    '1.5, 1': /"1.5"/,
    '1 -2, 1': /"-2"/,
    '1:1 2:1\n2:1': /"2:1"/,
    '1 - 2, 1': /gap/,
    'A\t1\t\t2\nB\t1': /gap/,
    '1 2, 1 2\n1 3': /one log, or several/,
    '1 2 3\nA: 1\nB: 1': /Whose log is "1 2 3"/,
    'Logs:\nA: 1\nB: 1': /Is "Logs:" a node/,
    'A: 1\nA: 2': /two logs for A/,
    '1, 1 0': /B has 0 at index 2/,
    '21, 1': /from 1 to 20/,
    '1,1,1,1,1,1,1,1': /limit is 7/,
    ['1 '.repeat(13)]: /limit is 12/,
  };
  for (const [text, cause] of Object.entries(refused)) t.throws(() => parseLogs(text), cause, text);
  t.throws(() => checkLogs([1, 2]), /a list of terms for each node/);
  t.throws(() => checkLogs([['1']]), /"1" at index 1/);
  t.end();
});
