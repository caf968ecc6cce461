// Decides whether a command may replace a file, so that a slip in a flag such as `--out` destroys nobody's work.

import { readFileSync, statSync } from 'node:fs';
import { unmarked } from '../../compat/unmarked-files.ts';
import { isStream } from '../trace/files.ts';
import type { MarkedKind } from '../trace/file-mark.ts';
import { formatFileMark } from '../trace/file-mark.ts';
import { UsageError } from './flags.ts';
import { quoteForShell } from './format-command.ts';

const marked = (kind: MarkedKind) => new RegExp(`${formatFileMark(kind)}\\s*$`);

/** Each kind of file is known by our mark, or by the syntax of its format. */
const kinds = {
  result: [
    // Plain text can't hide a mark, so these two patterns have to follow the wording of a text report.
    /\n[\d.]+ of [\d.]+ points: \d+ passed, \d+ failed, \d+ never ran\.\s+(Graded with --seed \d+\.\s+)?$/,
    /^.*\n\nIt was not graded:\n/,
    marked('result'),
    unmarked.result,
    /^TAP version \d/,
    /^(<\?xml .*?>\s*)?<testsuites?\b/,
    /^\{\s*"schema": "classroom50\/result\//,
    // An autograder may first write a result of its own, in case the grading never ends.
    /^\s*\{\s*(\}\s*$|"(score|output|status)"\s*:|"version"\s*:\s*\d,\s*"status"|"tests"\s*:\s*\[\s*[{\]])/,
  ],
  // A spreadsheet may have saved it since, without quotes or with another separator.
  gradebook: [
    /^\W*submission\W+points\W+out of\W/,
    /^\W*Student\W+ID\W+Section\W+Raft notebook\b/,
    /^\W*Identifier\W+Full name\W+Grade\W+Maximum Grade\W/,
    /^PK[^]{0,500}_feedback\.html/,
  ],
  trace: [/^\{"format":"raft-notebook-trace"/],
  story: [marked('story'), unmarked.story],
  worksheet: [marked('worksheet')],
  picture: [/^<svg [^>]*aria-labelledby="title desc"/, /^<svg [^>]*class="picture" role="img">/],
  page: [marked('page'), unmarked.page],
} as const;

/** Throws UsageError unless the file is new, empty, a stream, or an earlier one of its kind. None of the `inputs` is ever replaced. */
export function assertReplaceable(
  file: string,
  kind: keyof typeof kinds,
  inputs: readonly (string | undefined)[] = [],
): void {
  const found = statOf(file);
  if (!found || isStream(file)) return;
  const isInput = inputs
    .map((input) => statOf(input ?? ''))
    .some((input) => input?.ino === found.ino && input.dev === found.dev);
  if (isInput) {
    throw new UsageError(
      `${quoteForShell(file)} is an input of this command. Write somewhere else.`,
    );
  }
  if (!found.isFile() || isOutputOfKind(file, kind) || textIn(file)?.trim() === '') return;
  throw new UsageError(
    `${quoteForShell(file)} exists, and is not a ${kind} that this command wrote. Write somewhere else, or delete it first.`,
  );
}

export function isOutputOfKind(file: string, kind: keyof typeof kinds): boolean {
  const text = textIn(file) ?? '';
  return kinds[kind].some((pattern) => pattern.test(text));
}

function textIn(file: string): string | undefined {
  const found = statOf(file);
  return found?.isFile() && found.size <= maxBytes ? readFileSync(file, 'utf8') : undefined;
}

/** No string can be much longer. */
const maxBytes = 500_000_000;

/** If a path leads nowhere, the attempt to write there says why. */
function statOf(path: string) {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}
