// Runs test files in a process of `npm test`, which names them one by one, and gets their results as messages.

import { once } from 'node:events';
import { resolve, sep } from 'node:path';
import { inspect } from 'node:util';
import test from 'tape';
import { packageRoot } from '../lib/root.ts';
import type { TestJob } from './test-files.ts';
import { formatShard } from './test-files.ts';

/** What this process tells `npm test`. With `next`, it asks for a file. */
export type TestEvent =
  | { readonly type: 'next'; readonly passed: number; readonly skipped: number }
  | { readonly type: 'test' | 'comment' | 'failure'; readonly text: string };

/** A row of tape's object stream. A comment is a plain string there. */
interface Row {
  readonly type: 'test' | 'assert' | 'end';
  readonly name: string;
  readonly ok?: boolean;
  readonly skip?: boolean | string;
  readonly operator?: string;
  readonly expected?: unknown;
  readonly actual?: unknown;
  readonly error?: unknown;
  readonly at?: string;
}

const tell = (event: TestEvent) => process.send?.(event);

function sayFailure({ name, operator, expected, actual, error, at }: Row): string {
  if (operator === 'fail') return name;
  if (operator === 'error') return inspect(error ?? actual);
  const say = (value: unknown) => inspect(value, { depth: 6, maxStringLength: 4000 });
  const values =
    operator === 'ok' ? [] : [`expected: ${say(expected)}`, `actual:   ${say(actual)}`];
  // The default name of a failed match repeats its whole input.
  return [
    name.replace(/ Input: [^]*/, ''),
    ...values,
    ...(at ? [`at ${at.replaceAll(packageRoot + sep, '')}`] : []),
  ].join('\n');
}

let counts = { passed: 0, skipped: 0 };

test.createStream({ objectMode: true }).on('data', (row: Row | string) => {
  if (typeof row === 'string') tell({ type: 'comment', text: row });
  else if (row.skip) counts.skipped++;
  else if (row.type === 'test') tell({ type: 'test', text: row.name });
  else if (row.ok) counts.passed++;
  else if (row.type === 'assert') tell({ type: 'failure', text: sayFailure(row) });
});

/** Adds the tests of the next file, so that they run after this one. */
async function addNextFile(): Promise<void> {
  const named = once(process, 'message');
  tell({ type: 'next', ...counts });
  counts = { passed: 0, skipped: 0 };
  const [{ file, part = { number: 1, count: 1 } }] = (await named) as [TestJob];
  if (file === '') return;
  process.env.TESTS_PART = formatShard(part);
  try {
    const path = require.resolve(resolve(packageRoot, file));
    // This process may have run another part of the file.
    delete require.cache[path];
    require(path);
  } finally {
    test('the file loads', addNextFile);
  }
}

test('the file loads', addNextFile);
