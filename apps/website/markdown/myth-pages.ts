// Writes the pages of all myths and the list of them, from the committed runs and the code.

import { join } from 'node:path';
import { chapters, gradedChapters } from '../../../chapters/chapters.ts';
import { unindented } from './final-rule.ts';
import { generatedNote, lessonLink, mythsFile, pageFile, pathBetween } from './links.ts';
import { topicFile, traceFile } from '../../../lib/chapter/files.ts';
import type { PageFiles } from './page.ts';
import { shortcuts, tellingIn, tryLines, withPictures } from './page.ts';
import { code, details, markdown, table } from '../../../lib/story/walkthrough/markdown.ts';
import { stakeLines, walkthroughOf } from '../../../lib/story/walkthrough/walkthrough.ts';
import { sayBounds } from '../../../lib/search/exhaustive/report.ts';
import { blocks, list } from '../../../lib/trace/words.ts';
import { harmOf } from '../../../lib/chapter/rubric.ts';
import { scenarioOf } from '../../../lib/chapter/scenario.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import type { RefutedByRuns, RefutedBySearch, VariantMyth } from '../../../myths/myth.ts';
import { isSearched, isUnsafe, isVariant } from '../../../myths/myth.ts';
import { chapterOf, myths, variantMyths } from '../../../myths/myths.ts';
import { problemOf } from '../../../myths/runs.ts';
import { within } from './files.ts';
import { root } from '../../../lib/root.ts';
import { ruleDeclarations } from './source.ts';

/** The file with the run of a myth, from the root. */
export const mythTraceFile = ({ name, chapter }: VariantMyth): string =>
  traceFile({ chapter, scenario: name, myth: name });

/** The run of a myth as it is committed. */
export const committedTrace = (myth: VariantMyth): Trace =>
  readTrace(join(root, mythTraceFile(myth)));

/** The rules that a myth is compared with. */
export const realNode = (myth: VariantMyth) => myth.instead ?? chapterOf(myth).node;

/** Every page and diagram of a myth, and the list of all: path from the root, and text. */
export function mythFiles(): [file: string, text: string][] {
  const declarationOf = ruleDeclarations([
    ...gradedChapters.map(({ name }) => topicFile(name)),
    ...within('myths').filter((file) => file !== 'myths/run.ts'),
  ]);
  const runs = variantMyths.map((myth) => ({ myth, trace: committedTrace(myth) }));
  const pages = runs.flatMap(({ myth, trace }): [string, string][] => {
    const texts = claimedRules(myth).map((rule) => unindented(declarationOf(rule).statement));
    return pageOf(myth, trace, texts);
  });
  return [...pages, [mythsFile, listOf(runs)]];
}

/** The rules that the claim adds or changes. */
const claimedRules = (myth: VariantMyth) =>
  myth.node.rules.filter((rule) => !realNode(myth).rules.includes(rule));

function pageOf(myth: VariantMyth, trace: Trace, texts: readonly string[]): PageFiles {
  const page = pageFile(trace.header);
  const chapter = chapterOf(myth);
  const names = myth.node.rules.map(({ name }) => name);
  const removed = realNode(myth).rules.filter(({ name }) => !names.includes(name));
  const lesson = chapters.find(({ name }) => name === myth.answeredIn) ?? chapter;
  const links = `*[All myths](${pathBetween(page, mythsFile)}) · ${lessonLink(page, lesson)}* · ${shortcuts}`;
  const told = walkthroughOf(trace, tellingIn(chapter, trace, chapters));
  const lines = blocks(
    [generatedNote],
    [`# Myth: ${markdown(myth.claim)}`],
    [links],
    stakeLines(harmOf(chapter.rubric, trace.header.outcome.violates)),
    [`**Why it sounds right.** ${markdown(myth.appeal)}`],
    ['**To test the claim,** we changed the rules to match it:'],
    claimedRules(myth).map(({ says }) => `- ${markdown(says)}`),
    myth.written === undefined ? [] : [markdown(myth.written)],
    told.story,
    ['## What is true'],
    [`${markdown(myth.truth)} (${markdown(myth.paper)})`],
    told.violation,
    ['## The claim as a rule'],
    removed.length === 0 ? [] : [`Without ${list(removed.map(({ name }) => code(name)))}.`],
    texts.length === 0 ? [] : details('Show the code', ['```ts', texts.join('\n\n'), '```']),
    isSearched(myth) ? foundLines(myth) : [],
    told.questions,
    tryLines(trace, `npx raft-notebook run ${myth.name}`),
    ['## Where to go next'],
    [
      `- See the real rule in ${lessonLink(page, lesson)}.`,
      `- Test yourself on [the other myths](${pathBetween(page, mythsFile)}).`,
    ],
  );
  return withPictures(page, lines, told);
}

/** Where the run comes from, and that it is the shortest, unless the search left something out to be fast enough. */
function foundLines(myth: RefutedBySearch): readonly string[] {
  const { bounds, filter } = problemOf(myth);
  const found =
    'A search found this run. Messages and heartbeats that make no difference are left out, as if they were lost.';
  const shortest = `No run within these bounds is shorter: ${sayBounds(bounds)}.`;
  return [filter === 'none' ? `${found} ${shortest}` : found];
}

/** The list of all myths. The ones that need no other rules come last. */
function listOf(runs: readonly { readonly myth: VariantMyth; readonly trace: Trace }[]): string {
  const rows = runs.map(({ myth, trace: { header, steps } }) => [
    `[${markdown(myth.claim)}](${pathBetween(mythsFile, pageFile(header))})`,
    markdown(isUnsafe(myth) ? `breaks ${myth.breaks}` : `costs ${myth.costs}`),
    isUnsafe(myth) ? String(steps.length) : '',
  ]);
  const lines = blocks(
    [generatedNote],
    ['# Myths about Raft'],
    [
      'People often say these things about Raft, and all of them are wrong. To see why, we changed the rules to match each claim, and ' +
        'ran them. If that breaks a safety property, the page shows a short run that does so.',
    ],
    table(['claim', 'result', 'steps'], rows),
    ['## More myths'],
    [
      'To disprove these, we did not have to change any rules. The runs of the chapters are enough.',
    ],
    ...myths.flatMap((myth) => (isVariant(myth) ? [] : [asRecorded(myth)])),
  );
  return `${lines.join('\n')}\n`;
}

/** A claim that the recorded runs of the chapters refute. */
function asRecorded({ claim, truth, paper, runs }: RefutedByRuns): readonly string[] {
  const links = runs.map((run) => {
    const [name = '', scenario = ''] = run.split('/');
    const chapter = chapters.find((each) => each.name === name);
    if (!chapter) throw new Error(`there is no chapter ${name}`);
    const file = pageFile({ chapter: name, scenario });
    return `[${markdown(scenarioOf(chapter, scenario).title)}](${pathBetween(mythsFile, file)})`;
  });
  return blocks(
    [`### ${markdown(claim)}`],
    [`${markdown(truth)} (${markdown(paper)}) See ${list(links)}.`],
  );
}
