// `raft-notebook test run.trace.jsonl`: replays a recorded run as a test, and words the result as TAP.

import { existsSync, readFileSync } from 'node:fs';
import { exerciseFile } from '../../../lib/chapter/files.ts';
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
import { chapterIn } from '../../../myths/myths.ts';
import { resolveInProject } from '../common/project.ts';

/** A node that replays a trace, and what to call it. */
export interface Replayer {
  readonly node: RaftNode;
  readonly title: string;
}

interface StoredRun {
  readonly file: string;
  readonly trace: Trace;
  readonly chapter: Chapter;
  /** The rules that its header names. */
  readonly rules: Replayer;
}

/** Throws if the file is no trace, or one that can't be replayed. */
export function readReplayableRun(file: string): StoredRun {
  const trace = readTrace(file);
  const { header } = trace;
  const { log, myth, variant, without } = header;
  if (log) throw new UsageError(`${file} is the log of a real system, so no node can replay it.`);
  const title = [
    `the rules of ${header.chapter}`,
    myth && `as the myth ${myth} changes them`,
    variant && `in the variant ${variant}`,
    without && `without ${partName(without)}`,
  ];
  try {
    const chapter = chapterIn(header);
    const rules = {
      node: resolveChapterNode(chapter, header),
      title: title.filter(Boolean).join(', '),
    };
    return { file, trace, chapter, rules };
  } catch (error) {
    throw new UsageError(`${file}: ${error instanceof Error ? error.message : String(error)}.`);
  }
}

/** A trace doesn't name the file that has recorded it, so the command is only an offer. */
function offerOtherNode({ file, trace, chapter }: StoredRun): string {
  const command = `${formatCommand('test')} ${quoteForShell(file)}`;
  const exercise = resolveInProject(exerciseFile(chapter));
  const isBegun = existsSync(exercise) && !isBlankExercise(chapter, readFileSync(exercise, 'utf8'));
  return isBegun && mayBeStudentRun(chapter, trace.header)
    ? `If your exercise recorded this run, replay it with that: ${command} ${quoteForShell(exercise)}`
    : `If another node recorded this run, replay it with that node's file: ${command} FILE`;
}

/** Prints TAP, and returns whether the run repeats. */
export function replayTraceAsTest(stored: StoredRun, { node, title } = stored.rules): boolean {
  const { file, trace, rules } = stored;
  const mismatch = findReplayMismatch(trace, node);
  const { steps, violation, outcome } = trace.header;
  const broken = violation?.property ?? outcome.violates;
  const notes = mismatch
    ? [
        ...describeReplayMismatch(trace, mismatch).split('\n'),
        `See the recorded step: ${formatCommand('run')} ${quoteForShell(file)} --step ${mismatch.step}`,
        'A correct node of another design may differ, too.',
        node === rules.node
          ? offerOtherNode(stored)
          : `To find out whether a node is correct, use ${formatCommand('grade')}.`,
      ]
    : [
        `${steps} ${steps === 1 ? 'step' : 'steps'} replayed, with the same states and effects. A replay doesn't check safety; a suite does.`,
        ...(broken === undefined ? [] : [`The recording says that this run breaks "${broken}".`]),
      ];
  // In the name of a test, `# TODO` would turn a failure into a pass.
  const name = sanitizeLine(`${file} repeats with ${title}`).replace(/[\\#]/g, '\\$&');
  const lines = notes.map((note) => note.replace(/\p{Cc}/gu, ' '));
  // tap-spec crashes at a failure that has no comment as its heading.
  const result = mismatch
    ? ['# Replay', `not ok 1 - ${name}`, ...formatYamlBlock(formatYamlCause(lines.join('\n')))]
    : [`ok 1 - ${name}`, ...lines.map((line) => `# ${line}`)];
  console.log(['TAP version 13', ...result, '1..1'].join('\n'));
  return !mismatch;
}
