// Writes the page of a scenario, which is a scripted run of a cluster, from its trace (the
// recording of that run). The core of the page is the walkthrough, which tells the run in words and
// pictures. This file adds what is at stake, what the run teaches, and where to go next. Other
// pages with a walkthrough, such as those of myths, reuse the exported pieces.

import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { chapterRunFile } from '../../../lib/chapter/files.ts';
import { replayBehavior } from '../../../lib/chapter/replay.ts';
import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { resolveChapterNode, getPropertyByName } from '../../../lib/chapter/scenario.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import { joinLineBlocks, list } from '../../../lib/trace/format-values.ts';
import { glossaryFile, linkGlossaryTerms } from '../../../lib/presentation/walkthrough/glossary.ts';
import { markdownDetails, escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';
import type {
  WalkthroughOptions,
  Walkthrough,
} from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { buildWalkthrough } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { generateContradictionFiles, renderContradictionImage } from './contradiction.ts';
import {
  challengesFile,
  citationsUrlFrom,
  generatedNote,
  runIndexFile,
  lessonLink,
  runPageFile,
  pathBetween,
  ruleLink,
} from './links.ts';
import { listScenariosInReadingOrder, runLink } from './run-index.ts';
import { findScenarioScriptFile } from './source.ts';

export type PageFiles = [file: string, text: string][];

/** Links for the top of a page, which lead to two of its sections. */
export const walkthroughShortcutLinks =
  '[The messages](#the-messages) · [Step through it](#step-through-it)';

export const stepThroughHeading = ['## Step through it'];

export function generateRunPageFiles(
  chapter: Chapter,
  scenario: Scenario,
  trace: Trace,
  chapters: readonly Chapter[],
): PageFiles {
  const { header } = trace;
  const page = runPageFile(header);
  const walkthrough = buildWalkthrough(trace, buildWalkthroughOptions(chapter, trace, chapters));
  const differences = describeVariant(chapter, trace);
  const indexUrl = pathBetween(page, runIndexFile(chapter.name));
  const command = `npx tsx ${chapterRunFile(header.chapter)} --scenario ${header.scenario}`;

  // `header.story` is optional handwritten text: why the run matters, and what it teaches. Without
  // it, the run's description and outcome serve. `walkthrough.story` is the narration of the steps.
  const lines = joinLineBlocks(
    [generatedNote],
    [`# ${escapeMarkdown(header.title)}`],
    [`*${lessonLink(page, chapter)} · [All its runs](${indexUrl})* · ${walkthroughShortcutLinks}`],
    [escapeMarkdown(header.story?.stake ?? header.about)],
    walkthrough.story,
    [header.outcome.violates === undefined ? '## What this run teaches' : '## What went wrong'],
    [escapeMarkdown(header.story?.teaches ?? header.outcome.says)],
    walkthrough.violation,
    renderContradictionImage(page, trace),
    differences.length > 0
      ? markdownDetails('How the rules of this run differ from those of its chapter', differences)
      : [],
    walkthrough.questions,
    renderStepThroughSection(trace, command),
    ['## Where to go next'],
    renderWhereToGoNext(page, chapter, scenario, chapters),
  );

  const scriptFile = findScenarioScriptFile(chapter, scenario);
  return [
    ...assembleWalkthroughFiles(page, lines, walkthrough, scriptFile),
    ...generateContradictionFiles(trace),
  ];
}

/**
 * Finishes a page with links to the glossary and to its sources, and returns it together with the
 * walkthrough's pictures, which go into the same folder.
 */
export function assembleWalkthroughFiles(
  page: string,
  lines: readonly string[],
  { pictures }: Walkthrough,
  scriptFile?: string,
): PageFiles {
  const linkedLines = linkGlossaryTerms(lines, pathBetween(page, glossaryFile));
  const allLines = joinLineBlocks(linkedLines, renderSourceLinks(page, scriptFile));
  const files: PageFiles = [[page, `${allLines.join('\n')}\n`]];

  const folder = page.replace(/[^/]+$/, '');
  for (const [name, svg] of pictures) files.push([folder + name, svg]);
  return files;
}

/** The website leaves these links out, because it would need a copy of each file. */
function renderSourceLinks(page: string, scriptFile: string | undefined): readonly string[] {
  const traceUrl = pathBetween(page, page.replace(/\.md$/, '.trace.jsonl'));
  const origin = scriptFile ? `, recorded by [this script](${pathBetween(page, scriptFile)})` : '';
  return hideOnWebsite([`*This page is made from [a trace](${traceUrl})${origin}.*`]);
}

const hideOnWebsite = (lines: readonly string[]) =>
  joinLineBlocks(['<!-- terminal -->'], lines, ['<!-- /terminal -->']);

export const renderTerminalCommand = (command: string, introduction: readonly string[] = []) =>
  hideOnWebsite(joinLineBlocks(introduction, ['```sh', command, '```']));

/** The website hides the command, and turns the `figure` marker into an interactive run. */
export function renderStepThroughSection({ header }: Trace, command: string): readonly string[] {
  const folder = header.myth === undefined ? header.chapter : 'myths';
  const figureMarker = `<!-- figure: ${folder}/${header.scenario} -->`;
  return joinLineBlocks(stepThroughHeading, renderTerminalCommand(command), [figureMarker]);
}

/** Pass all chapters, because the run may violate a property that a later chapter introduces. */
export function buildWalkthroughOptions(
  chapter: Chapter,
  trace: Trace,
  chapters: readonly Chapter[],
): WalkthroughOptions {
  const { header } = trace;
  const broken = reproduceViolation(chapter, trace, chapters);
  return {
    node: resolveChapterNode(chapter, header),
    name: header.scenario,
    linkTo: (rule) => ruleLink(runPageFile(header), chapter, rule),
    citationsUrl: citationsUrlFrom(runPageFile(header)),
    ...(broken && { broken }),
  };
}

/** If the trace's outcome names a violated property, replays the run to get the details. */
function reproduceViolation(
  chapter: Chapter,
  trace: Trace,
  chapters: readonly Chapter[],
): WalkthroughOptions['broken'] {
  const { violates } = trace.header.outcome;
  if (violates === undefined) return undefined;

  const property = getPropertyByName(violates, chapters);
  const node = resolveChapterNode(chapter, trace.header);
  const { violation } = replayBehavior(trace, node, [property]);
  if (!violation) throw new Error(`${trace.header.scenario} does not violate ${violates}`);

  // A chapter's `properties` are the main safety properties, rather than the grader's other checks.
  const isGuarantee = chapters.some(({ properties }) => properties.includes(property));
  return { violation, says: property.says, isGuarantee };
}

function renderWhereToGoNext(
  page: string,
  chapter: Chapter,
  scenario: Scenario,
  chapters: readonly Chapter[],
): readonly string[] {
  return [
    ...suggestNextRun(page, chapter, scenario, chapters),
    ...suggestChallenge(page, scenario, chapters),
    `- See the whole idea in ${lessonLink(page, chapter)}.`,
  ];
}

function suggestNextRun(
  page: string,
  chapter: Chapter,
  scenario: Scenario,
  chapters: readonly Chapter[],
): readonly string[] {
  const order = listScenariosInReadingOrder(chapter);
  const nextRun = order[order.indexOf(scenario) + 1];
  const nextChapter = chapters[chapters.indexOf(chapter) + 1];

  // A chapter's last runs only repeat earlier points. A reader who has just seen the last new point
  // is sent to the next chapter instead, if there is one.
  const isLastNewPoint = scenario.repeats === undefined && nextRun?.repeats !== undefined;
  const skipsRepetitions = isLastNewPoint && nextChapter !== undefined;
  if (nextRun && !skipsRepetitions) {
    return [`- Read the next run, ${runLink(page, chapter, nextRun)}.`];
  }

  if (!nextChapter) return [];
  const [firstRun] = listScenariosInReadingOrder(nextChapter);
  if (!firstRun) return [];
  return [
    `- Go on with the first run of the next chapter, ${runLink(page, nextChapter, firstRun)}.`,
  ];
}

/** A scenario may name a challenge: a puzzle in which the reader tries to bring about that run. */
function suggestChallenge(
  page: string,
  scenario: Scenario,
  chapters: readonly Chapter[],
): readonly string[] {
  if (scenario.challenge === undefined) return [];

  const challenge = chapters
    .flatMap((chapter) => chapter.challenges ?? [])
    .find(({ name }) => name === scenario.challenge);
  if (!challenge) throw new Error(`there is no challenge ${scenario.challenge}`);

  const url = `${pathBetween(page, challengesFile)}#${challenge.name}`;
  return [`- Try it yourself, in the challenge [${escapeMarkdown(challenge.title)}](${url}).`];
}

/** A scenario may run on a variant of its chapter's node. This says how their rules differ. */
function describeVariant(chapter: Chapter, { header }: Trace): readonly string[] {
  if (header.variant === undefined) return [];

  const variantRules = resolveChapterNode(chapter, header).rules;
  const chapterRules = chapter.node.rules;
  const link = (rule: RuleInfo) => ruleLink(runPageFile(header), chapter, rule);

  const changes = describeChangedRules(variantRules, chapterRules, link);
  // If no rule was changed, added, or removed, only their order can differ.
  if (changes.length === 0) return describeReordering(variantRules, chapterRules, link);
  return changes.length === 1 ? changes : changes.map((change) => `- ${change}`);
}

function describeChangedRules(
  variantRules: readonly RuleInfo[],
  chapterRules: readonly RuleInfo[],
  link: (rule: RuleInfo) => string,
): string[] {
  const variantNames = variantRules.map(({ name }) => name);
  let unmentionedRemovals = chapterRules
    .filter(({ name }) => !variantNames.includes(name))
    .map(link);

  const sentences: string[] = [];
  for (const rule of variantRules) {
    if (chapterRules.includes(rule)) continue;

    const says = escapeMarkdown(rule.says);
    const original = chapterRules.find(({ name }) => name === rule.name);
    if (original) {
      sentences.push(`In this run, ${link(original)} is different: ${says}`);
    } else {
      // The first rule with a new name is taken to replace all the removed rules.
      sentences.push(
        `This run uses ${link(rule)} instead of ${list(unmentionedRemovals)}: ${says}`,
      );
      unmentionedRemovals = [];
    }
  }

  if (unmentionedRemovals.length > 0) {
    sentences.push(`This run leaves out ${list(unmentionedRemovals)}.`);
  }
  return sentences;
}

/** Both lists have the same rules. This assumes that the variant has moved one of them forward. */
function describeReordering(
  variantRules: readonly RuleInfo[],
  chapterRules: readonly RuleInfo[],
  link: (rule: RuleInfo) => string,
): string[] {
  const moved = variantRules.find((rule, position) => rule !== chapterRules[position]);
  if (!moved) return [];

  const overtaken = chapterRules.slice(variantRules.indexOf(moved), chapterRules.indexOf(moved));
  return [`In this run, ${link(moved)} comes before ${list(overtaken.map(link))}, not after.`];
}
