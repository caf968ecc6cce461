// A platform reads whatever lies at `--out`, so the result of an earlier grading would pass for the
// new one if `grade` stops without writing. Anything can stop it, from a mistyped flag to a kill
// signal. So `grade` removes that result first of all, even before it checks its command line.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { isOutputOfKind } from '../../../lib/terminal/overwrite-guard.ts';
import { isStream } from '../../../lib/trace/files.ts';

/**
 * `grade` may overwrite any JSON, XML, or TAP that looks like a result, such as the `{"score": 0}`
 * that an autograder writes in case the grading never ends. It deletes only what it has written.
 */
const sharedSyntax = /^\s*(\{|<\?xml|<testsuite|TAP version)/;

/** How each of our formats in those syntaxes begins. */
const ownBeginnings = {
  gradescope: /^\{\n {2}"score": [\d.]+,\n {2}"execution_time": [^]*"stdout_visibility": "hidden"/,
  classroom: /^\{"version":1,"status":"\w+","max_score":/,
  classroom50: /^\{\n {2}"schema": "classroom50\/result\/[^]*"test-name": /,
  exercism: /^\{\n {2}"version": 3,\n {2}"status": /,
  junit: /^<\?xml .*\n<testsuites .*\n<testsuite .*\n<properties>\n<property name="points"/,
  tap: /^TAP version 13\n# seed \d/,
};

/** `args` is the command line of `grade`, which need not be valid. */
export function removeOlderResult(args: readonly string[]): void {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: { out: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
    strict: false,
  });
  const { out, help, all } = values;
  // With `--all`, `--out` is a folder, whose results stay for `--continue`.
  if (typeof out !== 'string' || help || all) return;

  const isInput = positionals.some((path) => resolve(path) === resolve(out));
  if (!isInput && isOwnResult(out)) rmSync(out);
}

function isOwnResult(file: string): boolean {
  if (!existsSync(file) || isStream(file) || !isOutputOfKind(file, 'result')) return false;

  const text = readFileSync(file, 'utf8');
  if (!sharedSyntax.test(text)) return true;
  return Object.values(ownBeginnings).some((pattern) => pattern.test(text));
}
