// The stepper with a student's own node, in any language. `run capstone` opens a new cluster of
// such nodes, or lets them play a lesson's run. `run TRACE NODE` replays a recorded run on them.
// In each case, the student can make moves, and an assignment's checks watch every step.

import { basename } from 'node:path';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { ValidatingNode } from '../../../lib/grader/contract/contract.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';
import type { LoadedRun } from '../../../lib/stepper/loaded-run.ts';
import type { RunSelection, StepperFlags } from '../../../lib/stepper/open.ts';
import {
  assertTraceFitsChapter,
  isFolderName,
  openRuns,
  refuseScenarioFlag,
  selectSingleRun,
} from '../../../lib/stepper/open.ts';
import type { OpenedChapter } from '../../../lib/stepper/opened-chapter.ts';
import type { OwnNode } from '../../../lib/stepper/own-node.ts';
import {
  loadOwnRun,
  recordFreshCluster,
  replayLesson,
  replaySavedRun,
} from '../../../lib/stepper/own-node.ts';
import { requireByName, UsageError } from '../../../lib/terminal/flags.ts';
import { formatCommand } from '../../../lib/terminal/format-command.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import { formatNodeArguments } from '../../grader/debug/node-arguments.ts';
import { loadOpeningFromFile, loadWholeNodeView, readLesson } from '../../grader/student-runs.ts';
import type { OpenedNode } from '../../grader/submission/open-node.ts';
import { openNode } from '../../grader/submission/open-node.ts';
import type { ChosenMilestone } from './current-milestone.ts';
import { chooseMilestone } from './current-milestone.ts';
import type { NodeFlags } from './open-chapter.ts';
import { buildOpenOptions } from './open-chapter.ts';
import { requireProjectPath } from './project.ts';
import { capstoneName } from './target.ts';

type Flags = StepperFlags & NodeFlags;

/** A scenario that a node of Figure 2 can play, and the first milestone that covers it. */
interface Lesson extends Scenario {
  readonly chapter: Chapter;
  readonly milestone: Assignment;
}

/** The last milestone is shown as chapter 8, whose runs deliver pre-votes. */
const lessons: readonly Lesson[] = milestones.slice(0, -1).flatMap((milestone) => {
  const chapter = chapterOf(milestone);
  return chapter.scenarios.map((scenario) => ({ ...scenario, chapter, milestone }));
});

export async function runCapstone(
  milestoneName: string | undefined,
  node: string | undefined,
  flags: Flags,
): Promise<void> {
  const { scenario, trace, out, moves } = flags;
  if (flags.list) return void process.stdout.write(formatLessons());

  if (trace !== undefined) refuseScenarioFlag(scenario);
  const saved = trace === undefined ? undefined : readTrace(trace);
  const lesson = scenario === undefined ? undefined : requireByName(scenario, lessons, 'scenario');

  const chosen = await chooseMilestone(milestoneName);
  const assignment = chosen.milestone;
  const path = node ?? requireProjectPath(capstoneName);
  await using opened = await openNode({ ...buildOpenOptions(flags), path, assignment });
  const own = await loadWholeNode(assignment, opened, formatNodeArguments(path, flags));

  if (saved) return await showReplay(own, saved, flags);

  const writesAllLessons = out !== undefined && isFolderName(out) && moves === undefined;
  if (lesson || writesAllLessons) return await openRuns(selectLessons(own, lesson), flags);

  const fresh = recordFreshCluster(own, describeFreshCluster(chosen));
  return await openRuns(selectSingleRun(loadOwnRun(own, fresh)), flags);
}

export function describeFreshCluster({ milestone, source }: ChosenMilestone): string {
  const example = milestones.findLast(({ name }) => name !== milestone.name);
  const other = `For other checks, name a milestone, as in \`${formatCommand('run')} ${example?.name}\`.`;
  const whyThisMilestone = {
    named: '.',
    'last-check': `, which you were working on when your code was last graded. ${other}`,
    'all-passed': `, the last milestone, because your code passed them all when it was last graded. ${other}`,
    unchecked: `, the first milestone, because the whole capstone has not been graded here yet. ${other}`,
  }[source];

  return (
    'Three nodes run your code. Nothing happens until you make a move: press m, and type `expire A`. ' +
    `Each step gets the checks of ${milestone.name}${whyThisMilestone}`
  );
}

/** Selects all lessons, starting at the given one. Each is played when it is first shown. */
function selectLessons(own: OwnNode, first: Lesson | undefined): RunSelection {
  const runs = new Map<number, LoadedRun>();
  const load = (position: number) => {
    const lesson = lessons[position];
    if (!lesson) throw new Error(`there is no lesson ${position}`);
    return loadOwnRun(own, replayLesson(own, readLesson(lesson.chapter, lesson)));
  };

  const at = (position: number) => runs.getOrInsertComputed(position, load);
  return { first: first ? lessons.indexOf(first) : 0, runs: { count: lessons.length, at } };
}

/** Formats the output of `--list`. */
function formatLessons(): string {
  const nameWidth = Math.max(...lessons.map(({ name }) => name.length));
  const groups = [...Map.groupBy(lessons, ({ milestone }) => milestone)].map(
    ([milestone, group]) =>
      `\nFrom ${milestone.name} on:\n` +
      group.map(({ name, title }) => `${name.padEnd(nameWidth)}  ${title}\n`).join(''),
  );
  return `The lessons' runs that your node can play, with \`--scenario NAME\`.\n${groups.join('')}`;
}

/** `chapter` is the one that the trace is shown as. Only `path` and the flags choose the code. */
export async function runTraceOnNode(
  file: string,
  chapter: OpenedChapter,
  path: string,
  flags: Flags,
): Promise<void> {
  refuseScenarioFlag(flags.scenario);
  if (flags.list) throw new UsageError('A trace holds only one run, so there is nothing to list.');
  if (chapter.isUnloaded) {
    throw new UsageError(
      `The checks of ${chapter.name} are needed for this run. Add \`--chapter\` with the path of that folder.`,
    );
  }

  const trace = readTrace(file);
  assertTraceFitsChapter(chapter, trace, file);

  const options = buildOpenOptions(flags);
  const args = formatNodeArguments(path, flags);
  const traceFlags = { ...flags, trace: file };
  const milestone = findMilestoneOfTrace(chapter, trace);

  const opening = await loadOpeningFromFile(chapter, path, options);
  await using opened = opening.opened;
  if (milestone && !opening.exercise.student.byRule) {
    return await takeOverTrace(trace, milestone, opened, traceFlags, args);
  }

  const own = prepareNode({ assignment: chapter, exercise: opening.exercise }, opened, args);
  return await showReplay(own, trace, traceFlags);
}

/**
 * A milestone's runs are saved as those of the chapter that stands in for it. But that chapter has
 * further checks, and a run in which one of those fails is the chapter's.
 */
function findMilestoneOfTrace(chapter: Chapter, { header }: Trace): Assignment | undefined {
  const milestone = milestones.find((each) => chapterOf(each).name === chapter.name);
  const failed = header.violation?.property;

  const isCheckedBy = ({ rubric }: Chapter) =>
    rubric.checks.some(({ property }) => property.name === failed);
  return milestone && isCheckedBy(chapter) && !isCheckedBy(milestone) ? undefined : milestone;
}

/**
 * Opens a trace with a live node, and resolves when the student leaves the stepper. `args` choose
 * the node again on a command line.
 */
export async function takeOverTrace(
  trace: Trace,
  assignment: Assignment,
  opened: OpenedNode,
  flags: StepperFlags = {},
  args = formatNodeArguments(opened.chosenPath ?? opened.title, {}),
): Promise<void> {
  const own = await loadWholeNode(assignment, opened, args);
  return showReplay(own, trace, flags);
}

async function loadWholeNode(assignment: Assignment, opened: OpenedNode, args: string) {
  const exercise = await loadWholeNodeView(opened);
  const own = prepareNode({ assignment, exercise }, opened, args);

  // The stepper offers the moves that the assignment's node allows. A student may have worked
  // ahead, so every milestone gets those of the last one, such as a client's command.
  const last = milestones.includes(assignment) ? milestones.at(-1) : undefined;
  return last ? { ...own, assignment: { ...assignment, node: last.node } } : own;
}

/** Adds the contract, what the screen says about the node, and how to choose the node again. */
function prepareNode(own: OwnNode, { title }: OpenedNode, args: string): OwnNode {
  const { assignment, exercise } = own;
  const { name, standsIn } = assignment;
  const checks = standsIn ? name : `chapter ${parseChapterNumber(name)}`;

  // With `--exec`, the title may be just the current folder.
  const heading = `${title === '.' ? 'Your node' : basename(title)} · checks of ${checks}`;

  const node = withContract(exercise.student.node, assignment);
  const student = { ...exercise.student, node, heading, args };
  return { assignment, exercise: { ...exercise, student } };
}

/** As in the grader, an answer that breaks the contract fails its step, with advice. */
function withContract(node: RaftNode, assignment: Assignment): RaftNode {
  const validated = new ValidatingNode(node, assignment);
  return {
    init(...args) {
      const state = node.init(...args);
      try {
        validated.validateInit(args, state);
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        throw new UsageError(`Your \`init\` function breaks the contract: ${error.message}.`);
      }
      return state;
    },
    step: (state, event) => validated.step(state, event),
  };
}

function showReplay(own: OwnNode, recorded: Trace, flags: StepperFlags): Promise<void> {
  const run = loadOwnRun(own, replaySavedRun(own, recorded));
  const { header, steps } = run.recorded;

  const requested = /^\d+$/.test(flags.step ?? '') ? Number(flags.step) : Infinity;
  if (requested > recorded.steps.length) return openRuns(selectSingleRun(run), flags);

  // The command that `grade` prints names a step, which a repaired node may not reach. Wherever the
  // student lands, they must see what the replay has found.
  const step = Math.min(requested, steps.length);
  const prefaced = { ...run, preface: { step, says: header.about } };
  return openRuns(selectSingleRun(prefaced), { ...flags, step: String(step) });
}
