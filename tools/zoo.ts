// `npm run zoo`: grades every documented mistake and every correct variant, to see if the grader is right. It writes the results
// to a file, so that a change to grading shows as a diff.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { assignmentNamed } from '../chapters/teaching/assignments.ts';
import { diagnose } from '../lib/grader/diagnose/diagnose.ts';
import type { Plan } from '../lib/grader/judge/plans.ts';
import { planRuns } from '../lib/grader/judge/plans.ts';
import type { Verdict } from '../lib/grader/judge/verdict.ts';
import { assess } from '../lib/grader/assess.ts';
import { judgeAttacks } from '../lib/grader/judge/attacks.ts';
import { sameContent } from '../lib/node/canonical.ts';
import type { RaftNode } from '../lib/node/contract.ts';
import { assignPoints } from '../lib/grader/report/manifest.ts';
import type { Score } from '../lib/grader/report/report.ts';
import { isPassed, scoreOf } from '../lib/grader/report/report.ts';
import type { Assignment } from '../lib/chapter/assignment.ts';
import { command, main, UsageError } from '../lib/terminal/flags.ts';
import { writeWhole } from '../lib/trace/files.ts';
import type { Bug, Variant } from '../test/bugs/bug.ts';
import { bugs } from '../test/bugs/bugs.ts';
import { variants } from '../test/bugs/variants/variants.ts';
import { pointsFor } from '../apps/grader/course/points.ts';
import { root } from '../lib/root.ts';

export const resultsFile = 'docs/zoo.md';

interface Entry {
  readonly chapter: string;
  readonly node: RaftNode;
}

export interface Graded extends Score {
  readonly assignment: Assignment;
  readonly verdict: Verdict;
  /** The names of the tests that fail. */
  readonly failed: readonly string[];
  readonly notes: readonly string[];
}

const nameOfRun = ({ script, seed }: Plan): string => `${script.name} ${seed}`;

/** Grades by all runs, or only by those with these names. */
export function graded({ chapter, node }: Entry, seed = 1, runs?: readonly string[]): Graded {
  const assignment = assignmentNamed(chapter);
  if (!assignment) throw new Error(`there is no chapter ${chapter}`);
  const plans = runs && planRuns(assignment, seed).filter((plan) => runs.includes(nameOfRun(plan)));
  const attacks = judgeAttacks(assignment, node);
  const { verdict, unexplained } = assess(assignment, node, seed, {
    attacks,
    ...(plans && { plans }),
  });
  const tests = assignPoints(pointsFor([assignment]), [chapter], unexplained());
  const failed = tests.flatMap((test) => (isPassed(test) ? [] : test.id.slice(chapter.length + 1)));
  return {
    assignment,
    verdict,
    failed,
    notes: tests.flatMap(({ notes = [] }) => notes),
    ...scoreOf(tests),
  };
}

const row = (cells: readonly (string | number)[]) => `| ${cells.join(' | ')} |`;

/** What a mistake costs, as cells of its row: its points, the tests that it fails, and the worst check that it breaks. */
export const costOf = ({ points, maxPoints, failed, verdict }: Graded): string[] => [
  `${points} of ${maxPoints}`,
  failed.join(', '),
  (verdict.unsafe ?? verdict.departures[0])?.violation?.property ?? '',
];

/** The runs that expose a mistake, so that CI can skip the others. Undefined if the mistake costs something else without the others. */
function witnessesOf(bug: Bug, whole: Graded): string[] | undefined {
  const { unsafe, threw, missed, departures } = whole.verdict;
  const failures = [unsafe, threw, ...missed.values(), ...departures];
  const runs = [...new Set(failures.flatMap((each) => (each ? nameOfRun(each.plan) : [])))];
  return sameContent(costOf(graded(bug, 1, runs)), costOf(whole)) ? runs : undefined;
}

/** Each mistake is blamed twice: as it is, and as if it were a plain program whose rules nobody can see. */
export function resultOf(bug: Bug, runs?: readonly string[]) {
  const result = graded(bug, 1, runs);
  const { assignment, verdict, points, maxPoints } = result;
  const blame = (rules?: () => undefined) => diagnose(assignment, bug.node, verdict, rules)?.cause;
  const cause = blame();
  const [rule = '', hidden = ''] = [
    cause,
    cause?.isInSubmission ? blame(() => undefined) : cause,
  ].map((each) => each?.rule);
  const said = (name: string) =>
    name === '' ? 'none' : bug.damages.includes(name) ? name : `~~${name}~~`;
  return {
    isCaught: points < maxPoints,
    isNamed: bug.damages.includes(rule),
    isNamedHidden: bug.damages.includes(hidden),
    isLeftOutHidden: hidden === '',
    row: row([
      bug.chapter,
      bug.name,
      ...costOf(result),
      said(rule),
      said(hidden),
      (runs ?? witnessesOf(bug, result))?.join(', ') ?? '',
    ]),
  };
}

export function resultOfVariant(variant: Variant) {
  const { points, maxPoints, notes } = graded(variant);
  return {
    isAccepted: points === maxPoints,
    row: row([variant.chapter, variant.name, `${points} of ${maxPoints}`, notes.length]),
  };
}

/** A drawn run can only add a failure, but it may find one that the others miss. */
function resultOfSeeds(bug: Bug) {
  const points = new Set(Array.from({ length: 10 }, (_, seed) => graded(bug, seed + 1).points));
  return { isSteady: points.size === 1, row: `${bug.name}: ${[...points].join(' or ')}` };
}

/** What a process can be asked to do with the entry at a place in its list. */
export const jobs = {
  mistake: (place: number) => bugs[place] && resultOf(bugs[place]),
  variant: (place: number) => variants[place] && resultOfVariant(variants[place]),
  seeds: (place: number) => bugs[place] && resultOfSeeds(bugs[place]),
};

type Job = keyof typeof jobs;
type ResultOf<Kind extends Job> = NonNullable<ReturnType<(typeof jobs)[Kind]>>;

export interface Asked {
  readonly job: Job;
  readonly place: number;
}

/** Does a job for these places, with a process for each core. Prints the results as they come, and returns them in order. */
async function inParallel<Kind extends Job>(job: Kind, places: readonly number[]) {
  const results: ResultOf<Kind>[] = [];
  const waiting = places.entries();
  const work = async () => {
    const child = fork(join(__dirname, 'zoo-process.ts'));
    const ended = new AbortController();
    child.on('exit', () => ended.abort());
    for (const [index, place] of waiting) {
      child.send({ job, place } satisfies Asked);
      const [result] = (await once(child, 'message', ended)) as [ResultOf<Kind>];
      results[index] = result;
      console.log(result.row);
    }
    child.disconnect();
  };
  await Promise.all(Array.from({ length: Math.min(places.length, availableParallelism()) }, work));
  return results;
}

/** The places of the entries whose name or chapter contains one of these texts. Without any, of all entries. */
const placesOf = (entries: readonly (Bug | Variant)[], texts: readonly string[]): number[] =>
  entries.flatMap(({ chapter, name }, place) =>
    texts.length === 0 || texts.some((text) => chapter.includes(text) || name.includes(text))
      ? place
      : [],
  );

async function gradeZoo(texts: readonly string[]): Promise<void> {
  const wrong = await inParallel('mistake', placesOf(bugs, texts));
  const right = await inParallel('variant', placesOf(variants, texts));
  if (wrong.length + right.length === 0)
    throw new UsageError(`There is no entry like ${texts.join(' ')}.`);
  if (texts.length > 0) return;
  const count = (field: 'isCaught' | 'isNamed' | 'isNamedHidden' | 'isLeftOutHidden') =>
    wrong.filter((result) => result[field]).length;
  const summary =
    `${count('isCaught')} of ${bugs.length} mistakes cost points. The right rule is named for ${count('isNamed')}, and for ` +
    `${count('isNamedHidden')} if the grader cannot see their rules. ` +
    `Then a wrong rule is named for ${bugs.length - count('isNamedHidden') - count('isLeftOutHidden')}, and the cause is left out for ${count('isLeftOutHidden')}. ` +
    `${right.filter(({ isAccepted }) => isAccepted).length} of ${variants.length} correct variants get full marks.`;
  const table = (head: readonly string[], results: readonly { readonly row: string }[]) =>
    [
      `<details><summary>All ${results.length}</summary>\n`,
      row(head),
      row(head.map(() => '---')),
      ...results.map((result) => result.row),
      '\n</details>',
    ].join('\n');
  const parts = [
    '# The results of the zoo',
    'Written by `npm run zoo`, with seed 1 and the default points. A rule that is wrongly blamed is struck through. ' +
      "A mistake's witnesses are the runs that expose it, each with its seed. Where none are listed, its grade takes all runs.",
    summary,
    '## Mistakes',
    table(
      [
        'chapter',
        'mistake',
        'points',
        'failed tests',
        'broken check',
        'blamed',
        'with rules hidden',
        'witnesses',
      ],
      wrong,
    ),
    '## Correct variants',
    table(['chapter', 'variant', 'points', 'notes'], right),
  ];
  writeWhole(join(root, resultsFile), `${parts.join('\n\n')}\n`);
  console.log(`\n${summary}`);
}

async function compareSeeds(texts: readonly string[]): Promise<void> {
  const early = placesOf(bugs, texts).filter((place) => (bugs[place]?.chapter ?? '') < '09');
  const steady = (await inParallel('seeds', early)).filter(({ isSteady }) => isSteady).length;
  console.log(
    `\n${steady} of ${early.length} mistakes up to chapter 8 get the same points with ten seeds.`,
  );
}

export const zoo = command(
  'npm run zoo --',
  `Grades every documented mistake and every correct variant, and writes ${resultsFile}.`,
)
  .argument(
    '[entries...]',
    'grade only those whose name or chapter contains one of these, and write nothing',
  )
  .option(
    '--seeds',
    'instead, check that the mistakes up to chapter 8 get the same points with ten seeds',
  )
  .action((texts: readonly string[], { seeds }: { readonly seeds?: true }) =>
    seeds ? compareSeeds(texts) : gradeZoo(texts),
  );

if (require.main === module) void main(zoo);
