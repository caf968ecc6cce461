// `raft-notebook test run.trace.jsonl` replays a trace, which is a recorded run of a simulated
// cluster, as a test. The test passes if a node repeats the recorded states and effects. This file
// reads the trace, replays it, and prints the result as TAP.

import { existsSync } from 'node:fs';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { isOwnChapterName } from '../../../lib/chapter/own-chapter.ts';
import { findReplayMismatch } from '../../../lib/chapter/replay.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { resolveChapterNode } from '../../../lib/chapter/scenario.ts';
import { isBlankExercise } from '../../../lib/exercise/earlier-exercises.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { formatYamlCause, formatYamlBlock } from '../../../lib/grader/report/tap.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import { partName } from '../../../lib/rules/node.ts';
import { mayBeStudentRun } from '../../../lib/stepper/exercise.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell, formatCommand } from '../../../lib/terminal/format-command.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { describeReplayMismatch } from '../../../lib/trace/mismatch.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import { chapterIn } from '../../../chapters/myths/myths.ts';
import { listChapterFlags } from '../../../lib/terminal/chapter-path.ts';
import { resolveExercisePath } from '../common/project.ts';

/** A node that replays a trace, and its name in the output. */
export interface Replayer {
  readonly node: RaftNode;
  readonly title: string;
  /** For a user's node, the arguments that name it on a command line. */
  readonly nodeArguments?: readonly string[];
}

interface StoredRun {
  readonly file: string;
  readonly trace: Trace;
  readonly chapter: Chapter;
  /** Our own node, with the rules that the trace's header names. */
  readonly defaultReplayer: Replayer;
}

/**
 * Throws if the file is not a trace, or if the trace can't be replayed. `named` is the value of
 * `--chapter`. A trace of an own chapter needs it, because a header never makes us load code.
 */
export function readReplayableRun(file: string, named?: Chapter): StoredRun {
  const trace = readTrace(file);
  const { header } = trace;
  if (header.log) {
    throw new UsageError(`The file ${file} is a log from a real system, so it cannot be replayed.`);
  }

  const isOwn = isOwnChapterName(header.chapter);
  if (isOwn && named?.name !== header.chapter) {
    throw new UsageError(
      `The file ${file} is a trace of ${header.chapter}, which is not one of our chapters. Add \`--chapter\` with the path of that chapter's folder.`,
    );
  }

  const title = describeRules(header);
  try {
    const chapter = isOwn && named ? named : chapterIn(header);
    const node = resolveChapterNode(chapter, header);
    return { file, trace, chapter, defaultReplayer: { node, title } };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new UsageError(`${file}: ${reason}.`);
  }
}

/** A header names a chapter's rules, and how they were changed, as for a myth (a misconception). */
function describeRules({ chapter, myth, variant, without }: Trace['header']): string {
  const phrases = [`the rules of ${chapter}`];
  if (myth) phrases.push(`as the myth ${myth} changes them`);
  if (variant) phrases.push(`in the variant ${variant}`);
  if (without) phrases.push(`without ${partName(without)}`);
  return phrases.join(', ');
}

/** Prints TAP, and returns whether the node repeats the run. */
export function replayTraceAsTest(stored: StoredRun, replayer = stored.defaultReplayer): boolean {
  const { file, trace, chapter, defaultReplayer } = stored;
  if (chapter.recorded && replayer.node === chapter.node) {
    throw new UsageError(
      `A handout has no solution that could replay ${file}. Name your exercise after the trace.`,
    );
  }

  const testName = escapeTestName(`${file} repeats with ${replayer.title}`);

  const mismatch = findReplayMismatch(trace, replayer.node);
  if (!mismatch) {
    const comments = describeSuccess(trace).map((note) => `# ${blankControlCharacters(note)}`);
    printTap([`ok 1 - ${testName}`, ...comments]);
    return true;
  }

  const notes = [
    ...describeReplayMismatch(trace, mismatch).split('\n'),
    `See the recorded step: ${formatCommand('run')} ${formatTraceArguments(stored)} --step ${mismatch.step}`,
    'This difference is not necessarily a bug. A correct node with a different design might not match the recording either.',
    ...suggestPlayingOn(stored, replayer),
    replayer.node === defaultReplayer.node
      ? suggestOtherNode(stored)
      : `To find out whether a node is correct, use \`${formatCommand('grade')}\`.`,
  ];
  const cause = formatYamlCause(notes.map(blankControlCharacters).join('\n'));
  // tap-spec crashes at a failure that has no comment as its heading.
  printTap(['# Replay', `not ok 1 - ${testName}`, ...formatYamlBlock(cause)]);
  return false;
}

function describeSuccess(trace: Trace): string[] {
  const { steps, violation, outcome } = trace.header;
  const notes = [
    `${steps} ${steps === 1 ? 'step' : 'steps'} replayed, with the same states and effects as in the recording. A replay doesn't check safety. To check safety, run a test suite.`,
  ];

  const brokenProperty = violation?.property ?? outcome.violates;
  if (brokenProperty !== undefined) {
    notes.push(`The recording says that this run violates "${brokenProperty}".`);
  }
  return notes;
}

/** A repaired node differs from the recording of its failure, so an exact replay can't pass. */
function suggestPlayingOn(stored: StoredRun, { nodeArguments }: Replayer): string[] {
  if (!nodeArguments) return [];

  const args = [formatTraceArguments(stored), ...nodeArguments.map(quoteForShell)];
  return [
    `If you have changed the node since this run, see what it does with the same events: ${formatCommand('run')} ${args.join(' ')}`,
  ];
}

/** A trace doesn't say which file's node recorded it, so the suggested command is a guess. */
function suggestOtherNode(stored: StoredRun): string {
  const { trace, chapter } = stored;
  const command = `${formatCommand('test')} ${formatTraceArguments(stored)}`;
  const exercise = resolveExercisePath(chapter);
  const isBegun = existsSync(exercise) && !isBlankExercise(chapter, readSavedTextOrEmpty(exercise));
  return isBegun && mayBeStudentRun(chapter, trace.header)
    ? `If your exercise recorded this run, replay it with your exercise: ${command} ${quoteForShell(exercise)}`
    : `If another node recorded this run, replay it with that node's file: ${command} FILE`;
}

const formatTraceArguments = ({ file, chapter }: StoredRun): string =>
  [quoteForShell(file), ...listChapterFlags(chapter)].join(' ');

/** Escapes `#` and `\`. In the name of a test, `# TODO` would turn a failure into a pass. */
function escapeTestName(name: string): string {
  return sanitizeLine(name).replace(/[\\#]/g, '\\$&');
}

function blankControlCharacters(text: string): string {
  return text.replace(/\p{Cc}/gu, ' ');
}

function printTap(linesOfTest: readonly string[]): void {
  console.log(['TAP version 13', ...linesOfTest, '1..1'].join('\n'));
}
