// What `watch` says about a solved exercise: which attacks the node has survived, what the student
// can try with the node, and which chapter is next.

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
import { formatNodeArguments } from '../../grader/debug/node-arguments.ts';
import type { OpenNodeOptions } from '../../grader/submission/open-node.ts';
import { resolveInProject } from '../common/project.ts';
import type { WatchAnswerBody } from './answer.ts';
import { buildPlainProblem } from './answer.ts';

interface SolvedExercise {
  readonly chapter: Chapter;
  readonly next: Chapter | undefined;
  /** Whether the task was to fix a planted bug, with `watch --bug`. */
  readonly isBugHunt: boolean;
  readonly attacks: readonly AttackResult[];
  readonly report: Report;
  /** A program in another language, which goes on to the next chapter, too. */
  readonly ownNode?: OpenNodeOptions | undefined;
}

/** What a screen of 24 rows has left below two rows of news about the latest save. */
const availableRows = 20;

/** The width that a line of this text gets on a screen of 80 columns. */
const availableColumns = 76;

export function buildSolvedAnswer(solved: SolvedExercise): WatchAnswerBody {
  const { chapter, next, isBugHunt, attacks, ownNode } = solved;
  if (isBugHunt) return { kind: 'solved', problem: buildPlainProblem('You fixed the bug.') };

  const bullets = attacks
    .filter(({ status }) => status === 'survived')
    .map(({ name }) => `• ${name}`);

  let headline = `Chapter ${parseChapterNumber(chapter.name)} is solved.`;
  if (!next && !chapter.isSecret) headline += ' That was the last exercise.';
  if (bullets.length > 0) headline += ` ${survivedHeading}`;

  // If a row for each attack would push the next chapter off the screen, the attacks share rows.
  const advice = listAdvice(solved);
  const fits = countRows([headline, ...bullets, ...advice]) <= availableRows;
  const bulletLines = fits ? bullets : packIntoLines(bullets, availableColumns);

  const problem = buildPlainProblem(headline, ...bulletLines, ...advice);
  if (!next) return { kind: 'solved', problem };

  const node = ownNode ? ` ${formatNodeArguments(ownNode.path, ownNode)}` : '';
  const watchNext = `The exercise: ${formatCommand('watch')} ${parseChapterNumber(next.name)}${node}`;
  return { kind: 'solved', problem, commands: [watchNext] };
}

/** Lists the grader's notes, the things to try, and the next chapter. */
function listAdvice({ chapter, next, report }: SolvedExercise): string[] {
  const notes = report.tests.flatMap((test) => test.notes ?? []);
  const advice = notes.map((note) => `Note (no points lost): ${note}`);

  // The student's next step is to hand the exercise in.
  if (chapter.isSecret) {
    return [...advice, 'Your instructor may also grade your node with tests that are not here.'];
  }

  const isInProject =
    resolve(report.submission) === resolve(resolveInProject(exerciseFile(chapter)));
  for (const offer of offersAfter(chapter, isInProject)) {
    const [subcommand, args] = offer.command;
    advice.push(formatSuggestion(offer.says, `${formatCommand(subcommand)} ${args}`));
  }

  const bugHuntCommand = `${formatCommand('watch')} ${parseChapterNumber(chapter.name)} --bug`;
  advice.push(formatSuggestion('Find a planted bug', bugHuntCommand));

  if (next) {
    const nextNumber = parseChapterNumber(next.name);
    advice.push(
      `Next: chapter ${nextNumber}, ${next.title}.`,
      `The lesson: ${formatPageCommand(nextNumber)}`,
    );
  }
  return advice;
}

function countRows(texts: readonly string[]): number {
  const lines = texts.flatMap((text) => text.split('\n'));
  return lines.flatMap((line) => wrapToColumns(line, availableColumns)).length;
}

/** A command that wraps can't be copied, so a long one gets a line of its own. */
function formatSuggestion(label: string, command: string): string {
  const line = `${label}: ${command}`;
  return line.length <= availableColumns ? line : `${label}:\n${command}`;
}
