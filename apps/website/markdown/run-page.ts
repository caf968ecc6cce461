// Writes the page of a recorded run of the book: its walkthrough, with what is at stake before it, and the ways to go on after it.

import { currentNameOf } from '../../../compat/former-names.ts';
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

/** A page, with its links to the glossary and to its sources, and its pictures, by their paths. */
export function assembleWalkthroughFiles(
  page: string,
  lines: readonly string[],
  { pictures }: Walkthrough,
  script?: string,
): PageFiles {
  const folder = page.replace(/[^/]+$/, '');
  const linked = linkGlossaryTerms(lines, pathBetween(page, glossaryFile));
  return [
    [page, `${joinLineBlocks(linked, sourceLines(page, script)).join('\n')}\n`],
    ...[...pictures].map(([name, svg]): PageFiles[number] => [folder + name, svg]),
  ];
}

/** The website leaves these links out, because it would need a copy of each file. */
function sourceLines(page: string, script: string | undefined): readonly string[] {
  const trace = pathBetween(page, page.replace(/\.md$/, '.trace.jsonl'));
  const origin = script ? `, recorded by [this script](${pathBetween(page, script)})` : '';
  return onlyInMarkdown([`*This page is made from [a trace](${trace})${origin}.*`]);
}

const onlyInMarkdown = (lines: readonly string[]) =>
  joinLineBlocks(['<!-- terminal -->'], lines, ['<!-- /terminal -->']);

/** `chapters` are all, because the run may break a property of a later one. */
export function buildWalkthroughOptions(
  chapter: Chapter,
  trace: Trace,
  chapters: readonly Chapter[],
): WalkthroughOptions {
  const { header } = trace;
  const broken = brokenIn(chapter, trace, chapters);
  return {
    node: resolveChapterNode(chapter, header),
    name: header.scenario,
    linkTo: (rule) => ruleLink(runPageFile(header), chapter, rule),
    ...(broken && { broken }),
  };
}

function brokenIn(
  chapter: Chapter,
  trace: Trace,
  chapters: readonly Chapter[],
): WalkthroughOptions['broken'] {
  const { violates } = trace.header.outcome;
  if (violates === undefined) return undefined;
  const property = getPropertyByName(currentNameOf(violates), chapters);
  const { violation } = replayBehavior(trace, resolveChapterNode(chapter, trace.header), [
    property,
  ]);
  if (!violation) throw new Error(`${trace.header.scenario} does not violate ${violates}`);
  const isGuarantee = chapters.some(({ properties }) => properties.includes(property));
  return { violation, says: property.says, isGuarantee };
}

export function generateRunPageFiles(
  chapter: Chapter,
  scenario: Scenario,
  trace: Trace,
  chapters: readonly Chapter[],
): PageFiles {
  const { header } = trace;
  const page = runPageFile(header);
  const told = buildWalkthrough(trace, buildWalkthroughOptions(chapter, trace, chapters));
  const variant = variantLines(chapter, trace);
  const lines = joinLineBlocks(
    [generatedNote],
    [`# ${escapeMarkdown(header.title)}`],
    [
      `*${lessonLink(page, chapter)} · [All its runs](${pathBetween(page, runIndexFile(chapter.name))})* · ${walkthroughShortcutLinks}`,
    ],
    [escapeMarkdown(header.story?.stake ?? header.about)],
    told.story,
    [header.outcome.violates === undefined ? '## What this run teaches' : '## What went wrong'],
    [escapeMarkdown(header.story?.teaches ?? header.outcome.says)],
    told.violation,
    renderContradictionImage(page, trace),
    variant.length > 0
      ? markdownDetails('How the rules of this run differ from those of its chapter', variant)
      : [],
    told.questions,
    renderStepThroughSection(
      trace,
      `npx tsx ${chapterRunFile(header.chapter)} --scenario ${header.scenario}`,
    ),
    ['## Where to go next'],
    onwardLines(chapter, scenario, chapters),
  );
  return [
    ...assembleWalkthroughFiles(page, lines, told, findScenarioScriptFile(chapter, scenario)),
    ...generateContradictionFiles(trace),
  ];
}

/** For the top of a page. */
export const walkthroughShortcutLinks =
  '[The messages](#the-messages) · [Step through it](#step-through-it)';

/** The website leaves these out. */
export const renderTerminalCommand = (command: string, says: readonly string[] = []) =>
  onlyInMarkdown(joinLineBlocks(says, ['```sh', command, '```']));

export const stepThroughHeading = ['## Step through it'];

/** On the website, the live figure takes the place of the command. */
export const renderStepThroughSection = ({ header }: Trace, command: string): readonly string[] =>
  joinLineBlocks(stepThroughHeading, renderTerminalCommand(command), [
    `<!-- figure: ${header.myth === undefined ? header.chapter : 'myths'}/${header.scenario} -->`,
  ]);

function onwardLines(
  chapter: Chapter,
  scenario: Scenario,
  chapters: readonly Chapter[],
): readonly string[] {
  const page = runPageFile({ chapter: chapter.name, scenario: scenario.name });
  const order = listScenariosInReadingOrder(chapter);
  const following = order[order.indexOf(scenario) + 1];
  const later = chapters[chapters.indexOf(chapter) + 1];
  const [opening] = later ? listScenariosInReadingOrder(later) : [];
  // A reader who has seen each point of a chapter goes on to the next one.
  const isDone = following?.repeats !== undefined && scenario.repeats === undefined;
  const challenge = chapters
    .flatMap(({ challenges = [] }) => challenges)
    .find(({ name }) => name === scenario.challenge);
  if (scenario.challenge !== undefined && !challenge) {
    throw new Error(`there is no challenge ${scenario.challenge}`);
  }
  return [
    ...(following && !(isDone && later)
      ? [`- Read the next run, ${runLink(page, chapter, following)}.`]
      : later && opening
        ? [`- Go on with the first run of the next chapter, ${runLink(page, later, opening)}.`]
        : []),
    ...(challenge
      ? [
          `- Try it yourself, in the challenge [${escapeMarkdown(challenge.title)}](${pathBetween(page, challengesFile)}#${challenge.name}).`,
        ]
      : []),
    `- See the whole idea in ${lessonLink(page, chapter)}.`,
  ];
}

/** How the rules of a variant differ from those of the chapter. */
function variantLines(chapter: Chapter, { header }: Trace): readonly string[] {
  if (header.variant === undefined) return [];
  const { rules } = resolveChapterNode(chapter, header);
  const usual = chapter.node.rules;
  const link = (rule: RuleInfo) => ruleLink(runPageFile(header), chapter, rule);
  const missing = usual.filter(({ name }) => !rules.some((rule) => rule.name === name)).map(link);
  const others = rules.filter((rule) => !usual.includes(rule));
  const changes = others.map((rule) => {
    const before = usual.find(({ name }) => name === rule.name);
    const what = before
      ? `In this run, ${link(before)} is different`
      : `This run uses ${link(rule)} instead of ${list(missing.splice(0))}`;
    return `${what}: ${escapeMarkdown(rule.says)}`;
  });
  if (missing.length > 0) changes.push(`This run leaves out ${list(missing)}.`);
  if (changes.length > 0) return changes.length > 1 ? changes.map((each) => `- ${each}`) : changes;
  // The same rules in another order: one of them comes earlier than usual.
  const place = rules.findIndex((rule, index) => rule !== usual[index]);
  const moved = rules[place];
  if (!moved) return [];
  const overtaken = usual.slice(place, usual.indexOf(moved)).map(link);
  return [`In this run, ${link(moved)} comes before ${list(overtaken)}, not after.`];
}
