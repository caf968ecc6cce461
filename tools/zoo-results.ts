// The zoo tests the grader with nodes that have known mistakes, and with correct variants of our
// nodes. This file defines its stored results, which the tests compare with fresh grades, and
// renders them as docs/zoo.md. A verdict is the grader's explanation of a failure: it may blame one
// of the node's rules, and mark the step in which the node went wrong.

import { readPackageFile } from '../lib/files/root.ts';

export const resultsFile = 'test/bugs/results.json';

interface Result {
  readonly chapter: string;
  readonly name: string;
  readonly points: number;
  readonly maxPoints: number;
  /** The names of the tests that fail, except those that only wait for `safety`. */
  readonly failedTests: readonly string[];
}

/** The rule that a verdict names, and whether the mistake is in it. Null if it names none. */
export type Blame = { readonly rule: string; readonly isRight: boolean } | null;

export interface MistakeResult extends Result {
  /** The name of the most serious property that the node violates, if any. */
  readonly brokenCheck: string | null;
  readonly blamed: Blame;
  /** The blame if the grader can't see the rules, as with a program in another language. */
  readonly blamedIfHidden: Blame;
  /** Whether the correct node acts differently in a marked step. Null if no step is marked. */
  readonly isRightStep: boolean | null;
  readonly isRightStepIfHidden: boolean | null;
  /**
   * The runs that expose the mistake, each named by its script and seed, as in `rivals 0`. Null if
   * those runs alone would give another grade than all runs do.
   */
  readonly witnesses: readonly string[] | null;
}

export interface VariantResult extends Result {
  /** How many remarks the grader made that cost no points. */
  readonly notes: number;
}

export interface ZooResults {
  readonly mistakes: readonly MistakeResult[];
  readonly variants: readonly VariantResult[];
}

export const storedResults = () => JSON.parse(readPackageFile(resultsFile)) as ZooResults;

/** One entry per line, so that a diff shows whose grade has changed. */
export function formatResultsFile({ mistakes, variants }: ZooResults): string {
  const formatLines = (results: readonly Result[]) =>
    results.map((each) => JSON.stringify(each)).join(',\n');
  return `{"mistakes": [\n${formatLines(mistakes)}\n], "variants": [\n${formatLines(variants)}\n]}\n`;
}

const formatRow = (cells: readonly (string | number)[]) => `| ${cells.join(' | ')} |`;

/** A rule that is wrongly blamed is struck through. */
function formatBlame(blame: Blame): string {
  if (!blame) return 'none';
  return blame.isRight ? blame.rule : `~~${blame.rule}~~`;
}

function formatMarkedStep(isRight: boolean | null): string {
  if (isRight === null) return 'none';
  return isRight ? 'right' : 'wrong';
}

/** Formats a result as a row of a Markdown table. */
export function rowOf(result: MistakeResult | VariantResult): string {
  const { chapter, name, points, maxPoints, failedTests } = result;
  const score = [chapter, name, `${points} of ${maxPoints}`, failedTests.join(', ')];
  // Only the result of a variant has `notes`.
  if ('notes' in result) return formatRow([...score, result.notes]);
  return formatRow([
    ...score,
    result.brokenCheck ?? '',
    formatBlame(result.blamed),
    formatBlame(result.blamedIfHidden),
    formatMarkedStep(result.isRightStep),
    formatMarkedStep(result.isRightStepIfHidden),
  ]);
}

const formatTable = (
  headings: readonly string[],
  results: readonly (MistakeResult | VariantResult)[],
) =>
  [
    `<details><summary>All ${results.length}</summary>\n`,
    formatRow(headings),
    formatRow(headings.map(() => '---')),
    ...results.map(rowOf),
    '\n</details>',
  ].join('\n');

export function summarizeZoo({ mistakes, variants }: ZooResults): string {
  const count = (isCounted: (result: MistakeResult) => unknown) =>
    mistakes.filter(isCounted).length;
  const describeMarkedSteps = (field: 'isRightStep' | 'isRightStepIfHidden') => {
    const right = count((result) => result[field] === true);
    const wrong = count((result) => result[field] === false);
    const unmarked = count((result) => result[field] === null);
    return `right for ${right} mistakes, wrong for ${wrong}, and missing for ${unmarked}`;
  };

  const penalized = count(({ points, maxPoints }) => points < maxPoints);
  const accepted = variants.filter(({ points, maxPoints }) => points === maxPoints).length;
  const rightlyBlamed = count(({ blamed }) => blamed?.isRight);
  const rightIfHidden = count(({ blamedIfHidden }) => blamedIfHidden?.isRight);
  const wrongIfHidden = count(({ blamedIfHidden }) => blamedIfHidden?.isRight === false);
  const unblamedIfHidden = count(({ blamedIfHidden }) => !blamedIfHidden);

  return [
    `- ${penalized} of ${mistakes.length} mistakes cost points.`,
    `- ${accepted} of ${variants.length} correct variants get full marks. The others are safe, but skip something that their exercise asks for.`,
    `- For ${rightlyBlamed} of the mistakes, the grader blames the faulty rule.`,
    "- If the grader can't see a node's rules, as with a program in another language, it has to infer the rule from the node's behavior. " +
      `Then it finds the faulty rule for ${rightIfHidden} mistakes, ` +
      `a wrong rule for ${wrongIfHidden}, ` +
      `and no rule for ${unblamedIfHidden}.`,
    `- The step that the grader marks as the cause is ${describeMarkedSteps('isRightStep')}. With the rules hidden, it is ${describeMarkedSteps('isRightStepIfHidden')}.`,
  ].join('\n');
}

export function generateZooPage(results = storedResults()): Map<string, string> {
  const parts = [
    '# The results of the zoo',
    "The zoo is our collection of faulty and correct nodes, which tests the grader. `npm run zoo` grades each node with seed 1 and the default points. When a node fails, the grader tries to blame one of the node's rules (the named pieces of its code), and to mark the step of the run in which the node went wrong.",
    summarizeZoo(results),
    '## Mistakes',
    'Each row is a node with one known mistake, and shows how the grader scored and explained it.',
    [
      '- **failed tests** leaves out the tests that fail only because they wait for `safety`.',
      '- **broken check** is the most serious property that the node violates, if any.',
      '- **blamed** is the rule that the grader blames. It is struck through if the mistake is in another rule.',
      '- **marked step** says whether the grader points to the right step of the run. A step is right if the correct node acts differently there, given the same state and event. If the grader marks two steps, one of them must be right.',
      "- **with rules hidden** is the result for the column to its left when the grader can't see the node's rules, as with a program in another language.",
    ].join('\n'),
    formatTable(
      [
        'chapter',
        'mistake',
        'points',
        'failed tests',
        'broken check',
        'blamed',
        'with rules hidden',
        'marked step',
        'with rules hidden',
      ],
      results.mistakes,
    ),
    '## Correct variants',
    "Each row is a correct node that differs from our reference solution, so it should get full marks. A few skip an optimization that their exercise asks for, and lose only the attacks that test it. The **notes** column counts the grader's remarks that cost no points.",
    formatTable(['chapter', 'variant', 'points', 'failed tests', 'notes'], results.variants),
  ];
  return new Map([['docs/zoo.md', `${parts.join('\n\n')}\n`]]);
}
