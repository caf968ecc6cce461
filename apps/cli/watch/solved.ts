// What `watch` says about a solved exercise: what the node has survived, what to try with it, and which chapter is next.

import { resolve } from 'node:path';
import {
  offersAfter,
  survivedHeading,
} from '../../../chapters/teaching/exercises/after-solving.ts';
import { parseChapterNumber, exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { AttackResult } from '../../../lib/exercise/attack-progress.ts';
import type { Report } from '../../../lib/grader/report/report.ts';
import { packIntoLines, wrapToColumns } from '../../../lib/terminal/text.ts';
import { formatPageCommand, formatCommand } from '../../../lib/terminal/format-command.ts';
import { resolveInProject } from '../common/project.ts';
import type { WatchAnswerBody } from './answer.ts';
import { buildPlainProblem } from './answer.ts';

interface Solved {
  readonly chapter: Chapter;
  readonly next: Chapter | undefined;
  readonly isBugHunt: boolean;
  readonly attacks: readonly AttackResult[];
  readonly report: Report;
}

export function buildSolvedAnswer({
  chapter,
  next,
  isBugHunt,
  attacks,
  report,
}: Solved): WatchAnswerBody {
  if (isBugHunt) return { kind: 'solved', problem: buildPlainProblem('You fixed the bug.') };
  const survived = attacks.flatMap(({ name, status }) =>
    status === 'survived' ? `• ${name}` : [],
  );
  const notes = report.tests.flatMap((test) => test.notes ?? []);
  const isInProject =
    resolve(report.submission) === resolve(resolveInProject(exerciseFile(chapter)));
  const says = [
    `Chapter ${parseChapterNumber(chapter.name)} is solved.`,
    ...(next ? [] : ['It has the last exercise.']),
    ...(survived.length > 0 ? [survivedHeading] : []),
  ].join(' ');
  const facts = [
    ...notes.map((note) => `Note, at no cost in points: ${note}`),
    ...offersAfter(chapter, isInProject).map(({ says, command: [subcommand, args] }) =>
      withCommand(says, `${formatCommand(subcommand)} ${args}`),
    ),
    withCommand(
      'Find a planted bug',
      `${formatCommand('watch')} ${parseChapterNumber(chapter.name)} --bug`,
    ),
    ...(next
      ? [
          `Next: chapter ${parseChapterNumber(next.name)}, ${next.title}.`,
          `The lesson: ${formatPageCommand(parseChapterNumber(next.name))}`,
        ]
      : []),
  ];
  const rows = [says, ...survived, ...facts]
    .flatMap((text) => text.split('\n'))
    .flatMap((line) => wrapToColumns(line, usualColumns));
  const bullets = rows.length > usualRows ? packIntoLines(survived, usualColumns) : survived;
  return {
    kind: 'solved',
    problem: buildPlainProblem(says, ...bullets, ...facts),
    ...(next && {
      commands: [`The exercise: ${formatCommand('watch')} ${parseChapterNumber(next.name)}`],
    }),
  };
}

/** What a screen of 24 rows has left below two rows of news. More would push the next chapter off it. */
const usualRows = 20;

/** What a fact has on a screen of 80 columns. */
const usualColumns = 76;

/** A command that wraps can't be copied. */
function withCommand(says: string, command: string): string {
  const line = `${says}: ${command}`;
  return line.length <= usualColumns ? line : `${says}:\n${command}`;
}
