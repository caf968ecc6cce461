// `restoreLineNumbers` uses a source map to move compiled code back to its original lines.

import { transformSync } from 'esbuild';
import test from 'tape';
import { restoreLineNumbers } from '../../../../lib/grader/in-process/restore-line-numbers.ts';

test('a statement keeps its line, also above an import that the compiler moves to the top', (t) => {
  const source = [
    'type Term = number;',
    '',
    'const first: Term = 1;',
    'const second: Term = first + 1;',
    "import { join } from 'node:path';",
    'export default join(`${second}`);',
  ].join('\n');
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs', sourcemap: 'inline' });

  const lines = restoreLineNumbers(code).split('\n');

  const lineOf = (text) => lines.findIndex((line) => line.includes(text)) + 1;
  t.deepEqual(['first = 1', 'second = first'].map(lineOf), [3, 4]);
  t.end();
});
