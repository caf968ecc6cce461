// Names a student's node in a `run` command that we print.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { listChapterFlags } from '../../../lib/terminal/chapter-path.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import type { ProgramFlags } from '../submission/programs.ts';

/** A path that begins with a dash would be taken for a flag. */
export const formatPathArgument = (path: string): string =>
  quoteForShell(path.replace(/^-/, './-'));

/** For example, `capstone/raft.py`, or `. --build make --exec ./raft`. */
export function formatNodeArguments(
  path: string,
  flags: ProgramFlags & { readonly allowUnsandboxed?: boolean | undefined },
  chapter: Partial<Assignment> = {},
): string {
  const words = [formatPathArgument(path || '.')];
  if (flags.build !== undefined) words.push('--build', quoteForShell(flags.build));
  if (flags.exec !== undefined) words.push('--exec', quoteForShell(flags.exec));
  if (flags.allowUnsandboxed) words.push('--allow-unsandboxed');
  return [...words, ...listChapterFlags(chapter)].join(' ');
}
