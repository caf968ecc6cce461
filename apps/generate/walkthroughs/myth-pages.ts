// Writes the pages about myths, which are common misconceptions about Raft. A "variant" myth has a
// node whose rules we changed to match its claim, and a stored trace of a run that shows what goes
// wrong. It gets a page of its own. The other myths are refuted by runs from the chapters, and
// appear only on the page that lists all myths.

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
import type { RefutedByRuns, RefutedBySearch, VariantMyth } from '../../../chapters/myths/myth.ts';
import { isSearched, isUnsafe, isVariant } from '../../../chapters/myths/myth.ts';
import { chapterOf, myths, variantMyths } from '../../../chapters/myths/myths.ts';
import { problemOf } from '../../../chapters/myths/runs.ts';
import { listProjectFilesIn } from './files.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { createRuleDeclarationFinder } from './source.ts';

export const mythTraceFile = ({ name, chapter }: VariantMyth): string =>
  traceFile({ chapter, scenario: name, myth: name });

/** Reads the stored trace, which myth-traces.ts generates. */
export const readMythTrace = (myth: VariantMyth): Trace =>
  readTrace(join(packageRoot, mythTraceFile(myth)));

/** Returns the node that a myth's rules are compared with, by default that of its chapter. */
export const baselineNodeOf = (myth: VariantMyth) => myth.instead ?? chapterOf(myth).node;

/** Returns each variant myth's page and pictures, and the list of all myths. */
export function generateMythPages(): [file: string, text: string][] {
  const declarationOf = createRuleDeclarationFinder([
    ...gradedChapters.map(({ name }) => chapterRulesFile(name)),
    ...listProjectFilesIn('chapters/myths').filter((file) => file !== 'chapters/myths/run.ts'),
  ]);

  const runs = variantMyths.map((myth) => ({ myth, trace: readMythTrace(myth) }));
  const pages = runs.flatMap(({ myth, trace }): [string, string][] => {
    const ruleSources = listChangedRules(myth).map((rule) =>
      formatUnindentedSource(declarationOf(rule).statement),
    );
    return generateMythFiles(myth, trace, ruleSources);
  });
  return [...pages, [mythsFile, renderMythList(runs)]];
}

/** Lists the rules that were added or changed to match the claim. */
const listChangedRules = (myth: VariantMyth) =>
  myth.node.rules.filter((rule) => !baselineNodeOf(myth).rules.includes(rule));

function generateMythFiles(
  myth: VariantMyth,
  trace: Trace,
  ruleSources: readonly string[],
): PageFiles {
  const page = runPageFile(trace.header);
  const chapter = chapterOf(myth);
  // The lesson with the real rule may come later than the chapter whose rules the myth changes.
  const lesson = chapters.find(({ name }) => name === myth.answeredIn) ?? chapter;
  const links = `*[All myths](${pathBetween(page, mythsFile)}) · ${lessonLink(page, lesson)}* · ${walkthroughShortcutLinks}`;
  const walkthrough = buildWalkthrough(trace, buildWalkthroughOptions(chapter, trace, chapters));

  const lines = joinLineBlocks(
    [generatedNote],
    [`# Myth: ${escapeMarkdown(myth.claim)}`],
    [links],
    stakeLines(findPropertyHarm(chapter.rubric, trace.header.outcome.violates)),
    [`**Why it sounds right.** ${escapeMarkdown(myth.appeal)}`],
    ['**To test the claim,** we changed the rules to match it:'],
    listChangedRules(myth).map(({ says }) => `- ${escapeMarkdown(says)}`),
    // `written` is an optional remark on the changed rules.
    myth.written === undefined ? [] : [escapeMarkdown(myth.written)],
    walkthrough.story,
    ['## What is true'],
    [`${escapeMarkdown(myth.truth)} (${escapeMarkdown(myth.paper)})`],
    walkthrough.violation,
    renderClaimAsRule(myth, ruleSources),
    isSearched(myth) ? renderSearchNote(myth) : [],
    walkthrough.questions,
    renderStepThroughSection(trace, `npx raft-notebook run ${myth.name}`),
    ['## Where to go next'],
    [
      `- See the real rule in ${lessonLink(page, lesson)}.`,
      `- Test yourself on [the other myths](${pathBetween(page, mythsFile)}).`,
    ],
  );
  return assembleWalkthroughFiles(page, lines, walkthrough);
}

function renderClaimAsRule(myth: VariantMyth, ruleSources: readonly string[]): readonly string[] {
  const keptNames = myth.node.rules.map(({ name }) => name);
  const removedNames = baselineNodeOf(myth)
    .rules.filter(({ name }) => !keptNames.includes(name))
    .map(({ name }) => markdownCode(name));

  const code = ['```ts', ruleSources.join('\n\n'), '```'];
  return joinLineBlocks(
    ['## The claim as a rule'],
    removedNames.length > 0 ? [`Without ${list(removedNames)}.`] : [],
    ruleSources.length > 0
      ? markdownDetails('Show the code (it may give away an exercise)', code)
      : [],
  );
}

function renderSearchNote(myth: RefutedBySearch): readonly string[] {
  const { bounds, filter } = problemOf(myth);
  const origin =
    'A search found this run. Messages and heartbeats that make no difference are left out, as if they were lost.';

  // A search that filters out messages to be fast enough may have missed a shorter run.
  const mayHaveMissedShorterRun = filter !== 'none';
  if (mayHaveMissedShorterRun) return [origin];
  return [`${origin} No run within these bounds is shorter: ${formatSearchBounds(bounds)}.`];
}

/** Renders a table of the variant myths, and then a section for each of the other myths. */
function renderMythList(
  runs: readonly { readonly myth: VariantMyth; readonly trace: Trace }[],
): string {
  // An unsafe myth breaks a safety property. The other variants only have a cost, such as time.
  const rows = runs.map(({ myth, trace: { header, steps } }) => [
    `[${escapeMarkdown(myth.claim)}](${pathBetween(mythsFile, runPageFile(header))})`,
    escapeMarkdown(isUnsafe(myth) ? `breaks ${myth.breaks}` : `costs ${myth.costs}`),
    isUnsafe(myth) ? String(steps.length) : '',
  ]);
  const otherMyths = myths.filter((myth): myth is RefutedByRuns => !isVariant(myth));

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
    ...otherMyths.map(renderMythRefutedByRuns),
  );
  return `${lines.join('\n')}\n`;
}

function renderMythRefutedByRuns({ claim, truth, paper, runs }: RefutedByRuns): readonly string[] {
  const links = runs.map((run) => {
    // A run is named as in `03-voting/split-vote`.
    const [name = '', scenario = ''] = run.split('/');
    const chapter = chapters.find((each) => each.name === name);
    if (!chapter) throw new Error(`there is no chapter ${name}`);

    const { title } = getScenarioByName(chapter, scenario);
    const file = runPageFile({ chapter: name, scenario });
    return `[${escapeMarkdown(title)}](${pathBetween(mythsFile, file)})`;
  });
  return joinLineBlocks(
    [`### ${escapeMarkdown(claim)}`],
    [`${escapeMarkdown(truth)} (${escapeMarkdown(paper)}) See ${list(links)}.`],
  );
}
