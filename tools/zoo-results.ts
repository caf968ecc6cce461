// The stored results of the zoo, which the tests compare with today's grades, and the page that shows them.

import { readPackageFile } from '../lib/root.ts';

export const resultsFile = 'test/bugs/results.json';

interface Result {
  readonly chapter: string;
  readonly name: string;
  readonly points: number;
  readonly maxPoints: number;
}

/** The rule that a verdict names, and whether the mistake is in it. Null if it names none. */
export type Blame = { readonly rule: string; readonly isRight: boolean } | null;

export interface MistakeResult extends Result {
  readonly failedTests: readonly string[];
  /** The worst one, if there is any. */
  readonly brokenCheck: string | null;
  readonly blamed: Blame;
  /** As if the node were a plain program, whose rules nobody can see. */
  readonly blamedIfHidden: Blame;
  /** Whether the correct node acts differently in a step that the verdict marks. Null if it marks none. */
  readonly isRightStep: boolean | null;
  readonly isRightStepIfHidden: boolean | null;
  /** The runs that expose it, as in `rivals 0`. Null if its grade takes all runs. */
  readonly witnesses: readonly string[] | null;
}

export interface VariantResult extends Result {
  readonly notes: number;
}

export interface ZooResults {
  readonly mistakes: readonly MistakeResult[];
  readonly variants: readonly VariantResult[];
}

export const storedResults = () => JSON.parse(readPackageFile(resultsFile)) as ZooResults;

/** One entry per line, so that a diff shows whose grade has changed. */
export function resultsText({ mistakes, variants }: ZooResults): string {
  const lines = (all: readonly Result[]) => all.map((each) => JSON.stringify(each)).join(',\n');
  return `{"mistakes": [\n${lines(mistakes)}\n], "variants": [\n${lines(variants)}\n]}\n`;
}

const row = (cells: readonly (string | number)[]) => `| ${cells.join(' | ')} |`;

const sayBlame = (blame: Blame) =>
  blame ? (blame.isRight ? blame.rule : `~~${blame.rule}~~`) : 'none';

const sayMark = (isRight: boolean | null) =>
  isRight === null ? 'none' : isRight ? 'right' : 'wrong';

export function rowOf(result: MistakeResult | VariantResult): string {
  const score = [result.chapter, result.name, `${result.points} of ${result.maxPoints}`];
  if ('notes' in result) return row([...score, result.notes]);
  return row([
    ...score,
    result.failedTests.join(', '),
    result.brokenCheck ?? '',
    sayBlame(result.blamed),
    sayBlame(result.blamedIfHidden),
    sayMark(result.isRightStep),
    sayMark(result.isRightStepIfHidden),
  ]);
}

const table = (head: readonly string[], results: readonly (MistakeResult | VariantResult)[]) =>
  [
    `<details><summary>All ${results.length}</summary>\n`,
    row(head),
    row(head.map(() => '---')),
    ...results.map(rowOf),
    '\n</details>',
  ].join('\n');

export function summarizeZoo({ mistakes, variants }: ZooResults): string {
  const count = (isCounted: (result: MistakeResult) => unknown) =>
    mistakes.filter(isCounted).length;
  const sayMarks = (field: 'isRightStep' | 'isRightStepIfHidden') => {
    const [right, wrong, none] = [true, false, null].map((is) =>
      count((each) => each[field] === is),
    );
    return `right for ${right} mistakes, wrong for ${wrong}, and missing for ${none}`;
  };
  const accepted = variants.filter(({ points, maxPoints }) => points === maxPoints);
  return [
    `- ${count(({ points, maxPoints }) => points < maxPoints)} of ${mistakes.length} mistakes cost points.`,
    `- ${accepted.length} of ${variants.length} correct variants get full marks.`,
    `- For ${count(({ blamed }) => blamed?.isRight)} of the mistakes, the verdict blames the faulty rule.`,
    '- If a node hides its rules, as a program in another language does, the grader has to infer the rule from its behavior. ' +
      `Then it finds the faulty rule for ${count(({ blamedIfHidden }) => blamedIfHidden?.isRight)} mistakes, ` +
      `another rule for ${count(({ blamedIfHidden }) => blamedIfHidden?.isRight === false)}, ` +
      `and none for ${count(({ blamedIfHidden }) => !blamedIfHidden)}.`,
    `- The marked step is ${sayMarks('isRightStep')}. With the rules hidden, it is ${sayMarks('isRightStepIfHidden')}.`,
  ].join('\n');
}

export function zooPageFiles(results = storedResults()): Map<string, string> {
  const parts = [
    '# The results of the zoo',
    'The zoo is our collection of faulty and correct nodes. `npm run zoo` grades each of them with seed 1 and the default points.',
    summarizeZoo(results),
    '## Mistakes',
    'A rule that is wrongly blamed is struck through. A marked step is right if the correct node acts differently there, given the same state and event. If a verdict marks two steps, one is enough.',
    table(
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
    table(['chapter', 'variant', 'points', 'notes'], results.variants),
  ];
  return new Map([['docs/zoo.md', `${parts.join('\n\n')}\n`]]);
}
