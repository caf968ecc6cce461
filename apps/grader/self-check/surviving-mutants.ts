// Shows the author of a chapter what its tests miss. A mutant is the solution with one small edit
// to the code that students write (mutate.ts), and a survivor is a mutant that passes `safety`.
// Only a person can tell whether a survivor does harm, so this file lists them, and refuses none.

import { basename } from 'node:path';
import { transform } from 'esbuild';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import { readBlank, readChapterFile } from '../../../lib/chapter/own-chapter.ts';
import type { Score } from '../../../lib/grader/report/report.ts';
import { computeScore, isPassed } from '../../../lib/grader/report/report.ts';
import { safetyTest } from '../../../lib/grader/score/score.ts';
import { ProgressLine } from '../../../lib/terminal/progress-line.ts';
import { wrapToColumns } from '../../../lib/terminal/text.ts';
import type { GradingOptions } from '../grade.ts';
import { gradeSubmission } from '../grade.ts';
import { buildSubmittedFromText } from '../intake/imports.ts';
import { mutateAnswer } from './mutate.ts';

type Grading = Pick<GradingOptions, 'course' | 'workers' | 'seed'>;

/** Grades the mutants of a chapter's solution, and returns a text that lists the survivors. */
export async function describeSurvivors(chapter: Assignment, grading: Grading): Promise<string> {
  const progress = new ProgressLine();
  progress.show(`Making small wrong versions of ${chapter.name}…`);

  const file = chapterRulesFile(chapter.name);
  const solution = readChapterFile(chapter, file);
  const mutants = await listDistinctMutants(readBlank(chapter), solution);

  let done = 0;
  const gradings = mutants.map(async (mutant) => {
    const outcome = await gradeMutant(chapter, mutant, grading);
    done += 1;
    progress.show(`Graded ${done} of ${mutants.length} small wrong versions of ${chapter.name}…`);
    return outcome ? [{ ...outcome, ...findChange(solution, mutant) }] : [];
  });
  const survivors = (await Promise.all(gradings)).flat();
  progress.clear();

  // The fewer points a survivor loses, the more it matters.
  survivors.sort((a, b) => a.lostPoints - b.lostPoints || a.line - b.line);
  const paragraphs = [
    `What the tests of ${chapter.name} miss`,
    wrap(describeCounts(mutants.length, survivors)),
    ...survivors.map((survivor) => formatSurvivor(basename(file), survivor)),
    wrap(survivors.length > 0 ? adviceOnSurvivors : adviceWithoutSurvivors),
  ];
  return `\n${paragraphs.join('\n\n')}\n`;
}

/** Different edits may give one program, as deleting `if (a) b();` and making `a` false do. */
async function listDistinctMutants(blank: string, solution: string): Promise<string[]> {
  const minify = async (text: string) =>
    (await transform(text, { loader: 'ts', minifySyntax: true, minifyWhitespace: true })).code;

  const programs = new Set([await minify(solution)]);
  const distinct: string[] = [];
  for (const mutant of mutateAnswer(blank, solution).values()) {
    const program = await minify(mutant);
    if (!programs.has(program)) distinct.push(mutant);
    programs.add(program);
  }
  return distinct;
}

interface Outcome {
  /** The points, or why there are none. */
  readonly says: string;
  /** Infinity if the mutant could not be graded. */
  readonly lostPoints: number;
}

/** Returns undefined if the mutant fails `safety`. */
async function gradeMutant(
  chapter: Assignment,
  text: string,
  grading: Grading,
): Promise<Outcome | undefined> {
  const submitted = buildSubmittedFromText(chapter, text);
  const exercises = new Map([[chapter, { submitted, notes: [] }]]);
  try {
    const { tests } = await gradeSubmission(
      { title: 'a mutant', chapters: [chapter], exercises },
      // This is the author's own code, which has run without the sandbox already.
      { ...grading, isMutant: true, skipsSandbox: true, skipTypes: true, runs: undefined },
    );
    const safety = tests.find(({ id }) => id === `${chapter.name}/${safetyTest.name}`);
    return safety && isPassed(safety) ? describeScore(computeScore(tests)) : undefined;
  } catch (error) {
    // A goal or an attack may throw on a state that the solution never has.
    const reason = error instanceof Error ? error.message : String(error);
    return {
      says: `A student with this version would get no grade. ${reason}`,
      lostPoints: Infinity,
    };
  }
}

const describeScore = ({ points, maxPoints }: Score): Outcome => ({
  says: `${points} of ${maxPoints} points`,
  lostPoints: maxPoints - points,
});

interface Change {
  /** The number of the first changed line. */
  readonly line: number;
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

/** A mutant has one edit, so its change is what lies between the common start and end. */
function findChange(solution: string, mutant: string): Change {
  const before = solution.split('\n');
  const after = mutant.split('\n');
  const start = before.findIndex((line, index) => line !== after[index]);

  const removed = before.slice(start);
  const added = after.slice(start);
  while (added.length > 0 && removed.at(-1) === added.at(-1)) {
    removed.pop();
    added.pop();
  }
  return { line: start + 1, removed, added };
}

const wrap = (text: string) => wrapToColumns(text, 80).join('\n');

function formatSurvivor(file: string, { line, says, removed, added }: Outcome & Change): string {
  const mark = (sign: string, lines: readonly string[]) =>
    lines.filter((each) => each.trim() !== '').map((each) => `  ${sign} ${each.trim()}`);
  return [wrap(`${file}:${line}: ${says}`), ...mark('-', removed), ...mark('+', added)].join('\n');
}

function describeCounts(mutantCount: number, survivors: readonly Outcome[]): string {
  const passing = survivors.filter(({ lostPoints }) => lostPoints < Infinity);
  const unpunished = passing.filter(({ lostPoints }) => lostPoints === 0);
  return `Versions of your solution with one small edit to the assigned code:\n${mutantCount} graded, ${passing.length} passed \`safety\`, ${unpunished.length} with full points.`;
}

const adviceWithoutSurvivors =
  'Students also make larger mistakes, so grade a few of your own, too.';

const adviceOnSurvivors = `A listed version may be harmless: it may act just like your solution, or differ only in a way that you allow. If one is unsafe, add a check with \`unsafe\` or \`guarantee\` to chapter.ts, and a scenario or a goal in which that version breaks it. If one is only wrong, add an attack, a goal, or a \`departure\`. ${adviceWithoutSurvivors}`;
