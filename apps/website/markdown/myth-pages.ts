// Writes the pages of all myths and the list of them, from the committed runs and the code.

import { join } from 'node:path';
import { chapters, gradedChapters } from '../../../chapters/chapters.ts';
import { formatUnindentedSource } from './final-rule.ts';
import { generatedNote, lessonLink, mythsFile, runPageFile, pathBetween } from './links.ts';
import { chapterRulesFile, traceFile } from '../../../lib/chapter/files.ts';
import type { PageFiles } from './run-page.ts';
import {
  walkthroughShortcutLinks,
  buildWalkthroughOptions,
  renderStepThroughSection,
  assembleWalkthroughFiles,
} from './run-page.ts';
import {
  markdownCode,
  markdownDetails,
  escapeMarkdown,
  markdownTable,
} from '../../../lib/presentation/walkthrough/markdown.ts';
import { stakeLines, buildWalkthrough } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { formatSearchBounds } from '../../../lib/search/exhaustive/report.ts';
import { joinLineBlocks, list } from '../../../lib/trace/format-values.ts';
import { findPropertyHarm } from '../../../lib/chapter/rubric.ts';
import { getScenarioByName } from '../../../lib/chapter/scenario.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import type { RefutedByRuns, RefutedBySearch, VariantMyth } from '../../../myths/myth.ts';
import { isSearched, isUnsafe, isVariant } from '../../../myths/myth.ts';
import { chapterOf, myths, variantMyths } from '../../../myths/myths.ts';
import { problemOf } from '../../../myths/runs.ts';
import { listProjectFilesIn } from './files.ts';
import { packageRoot } from '../../../lib/root.ts';
import { createRuleDeclarationFinder } from './source.ts';

/** The file with the run of a myth, from the root. */
export const mythTraceFile = ({ name, chapter }: VariantMyth): string =>
  traceFile({ chapter, scenario: name, myth: name });

/** The run of a myth as it is committed. */
export const readMythTrace = (myth: VariantMyth): Trace =>
  readTrace(join(packageRoot, mythTraceFile(myth)));

/** The rules that a myth is compared with. */
export const baselineNodeOf = (myth: VariantMyth) => myth.instead ?? chapterOf(myth).node;

/** Every page and diagram of a myth, and the list of all: path from the root, and text. */
export function generateMythPages(): [file: string, text: string][] {
  const declarationOf = createRuleDeclarationFinder([
    ...gradedChapters.map(({ name }) => chapterRulesFile(name)),
    ...listProjectFilesIn('myths').filter((file) => file !== 'myths/run.ts'),
  ]);
  const runs = variantMyths.map((myth) => ({ myth, trace: readMythTrace(myth) }));
  const pages = runs.flatMap(({ myth, trace }): [string, string][] => {
    const texts = claimedRules(myth).map((rule) =>
      formatUnindentedSource(declarationOf(rule).statement),
    );
    return pageOf(myth, trace, texts);
  });
  return [...pages, [mythsFile, listOf(runs)]];
}

/** The rules that the claim adds or changes. */
const claimedRules = (myth: VariantMyth) =>
  myth.node.rules.filter((rule) => !baselineNodeOf(myth).rules.includes(rule));

function pageOf(myth: VariantMyth, trace: Trace, texts: readonly string[]): PageFiles {
  const page = runPageFile(trace.header);
  const chapter = chapterOf(myth);
  const names = myth.node.rules.map(({ name }) => name);
  const removed = baselineNodeOf(myth).rules.filter(({ name }) => !names.includes(name));
  const lesson = chapters.find(({ name }) => name === myth.answeredIn) ?? chapter;
  const links = `*[All myths](${pathBetween(page, mythsFile)}) · ${lessonLink(page, lesson)}* · ${walkthroughShortcutLinks}`;
  const told = buildWalkthrough(trace, buildWalkthroughOptions(chapter, trace, chapters));
  const lines = joinLineBlocks(
    [generatedNote],
    [`# Myth: ${escapeMarkdown(myth.claim)}`],
    [links],
    stakeLines(findPropertyHarm(chapter.rubric, trace.header.outcome.violates)),
    [`**Why it sounds right.** ${escapeMarkdown(myth.appeal)}`],
    ['**To test the claim,** we changed the rules to match it:'],
    claimedRules(myth).map(({ says }) => `- ${escapeMarkdown(says)}`),
    myth.written === undefined ? [] : [escapeMarkdown(myth.written)],
    told.story,
    ['## What is true'],
    [`${escapeMarkdown(myth.truth)} (${escapeMarkdown(myth.paper)})`],
    told.violation,
    ['## The claim as a rule'],
    removed.length === 0 ? [] : [`Without ${list(removed.map(({ name }) => markdownCode(name)))}.`],
    texts.length === 0
      ? []
      : markdownDetails('Show the code', ['```ts', texts.join('\n\n'), '```']),
    isSearched(myth) ? foundLines(myth) : [],
    told.questions,
    renderStepThroughSection(trace, `npx raft-notebook run ${myth.name}`),
    ['## Where to go next'],
    [
      `- See the real rule in ${lessonLink(page, lesson)}.`,
      `- Test yourself on [the other myths](${pathBetween(page, mythsFile)}).`,
    ],
  );
  return assembleWalkthroughFiles(page, lines, told);
}

/** Where the run comes from, and that it is the shortest, unless the search left something out to be fast enough. */
function foundLines(myth: RefutedBySearch): readonly string[] {
  const { bounds, filter } = problemOf(myth);
  const found =
    'A search found this run. Messages and heartbeats that make no difference are left out, as if they were lost.';
  const shortest = `No run within these bounds is shorter: ${formatSearchBounds(bounds)}.`;
  return [filter === 'none' ? `${found} ${shortest}` : found];
}

/** The list of all myths. The ones that need no other rules come last. */
function listOf(runs: readonly { readonly myth: VariantMyth; readonly trace: Trace }[]): string {
  const rows = runs.map(({ myth, trace: { header, steps } }) => [
    `[${escapeMarkdown(myth.claim)}](${pathBetween(mythsFile, runPageFile(header))})`,
    escapeMarkdown(isUnsafe(myth) ? `breaks ${myth.breaks}` : `costs ${myth.costs}`),
    isUnsafe(myth) ? String(steps.length) : '',
  ]);
  const lines = joinLineBlocks(
    [generatedNote],
    ['# Myths about Raft'],
    [
      'People often say these things about Raft, and all of them are wrong. To see why, we changed the rules to match each claim, and ' +
        'ran them. If that breaks a safety property, the page shows a short run that does so.',
    ],
    markdownTable(['claim', 'result', 'steps'], rows),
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
    const file = runPageFile({ chapter: name, scenario });
    return `[${escapeMarkdown(getScenarioByName(chapter, scenario).title)}](${pathBetween(mythsFile, file)})`;
  });
  return joinLineBlocks(
    [`### ${escapeMarkdown(claim)}`],
    [`${escapeMarkdown(truth)} (${escapeMarkdown(paper)}) See ${list(links)}.`],
  );
}
