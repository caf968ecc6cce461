// Writes the index of a chapter's scenarios, which the pages call runs: in which order to read
// them, and what each shows. A scenario is a scripted run of a cluster. If it makes the same point
// as another scenario, its `repeats` field names that one, and it is listed as optional reading.

import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';
import {
  generatedNote,
  runIndexFile,
  lessonLink,
  runPageFile,
  pathBetween,
  protocolFile,
  whatBreaksFile,
} from './links.ts';

export function renderRunIndexPage(chapter: Chapter): string {
  const page = runIndexFile(chapter.name);
  const ordered = listScenariosInReadingOrder(chapter);
  const mainScenarios = ordered.filter(({ repeats }) => repeats === undefined);
  const repetitions = ordered.filter(({ repeats }) => repeats !== undefined);

  const renderEntry = (scenario: Scenario) => {
    // A story's `stake` says why the run matters. Without a story, the plain description serves.
    const summary = scenario.story?.stake ?? scenario.about;
    return `**${runLink(page, chapter, scenario)}.** ${escapeMarkdown(summary)}`;
  };
  const renderRepetition = (scenario: Scenario) => {
    const original = mainScenarios.find(({ name }) => name === scenario.repeats);
    if (!original) {
      throw new Error(
        `the run ${scenario.name} says that it repeats ${scenario.repeats}, which is not one of the main runs of chapter ${chapter.name}`,
      );
    }
    return `- ${renderEntry(scenario)} Read it after ${runLink(page, chapter, original)}.`;
  };

  const lines = joinLineBlocks(
    [generatedNote],
    [`# The runs of chapter ${parseChapterNumber(chapter.name)}: ${escapeMarkdown(chapter.title)}`],
    [
      `${escapeMarkdown(chapter.adds)} Each run has a walkthrough with pictures, and you can read it without the lesson, ${lessonLink(page, chapter)}. They are best read in this order:`,
    ],
    mainScenarios.map((scenario, position) => `${position + 1}. ${renderEntry(scenario)}`),
    repetitions.length > 0 ? ['## More of the same'] : [],
    repetitions.map(renderRepetition),
    renderReferenceLinks(page, chapter),
  );
  return `${lines.join('\n')}\n`;
}

function renderReferenceLinks(page: string, chapter: Chapter): readonly string[] {
  // A chapter that borrows its rules from another one has no pages about them.
  if (chapter.rulesFrom) return [];

  const protocol = pathBetween(page, protocolFile(chapter.name));
  const whatBreaks = pathBetween(page, whatBreaksFile(chapter.name));
  return [
    `To look something up, see [all the rules of this chapter](${protocol}), and [what breaks without each](${whatBreaks}).`,
  ];
}

/**
 * Puts the scenarios with a point of their own first, ending with the one that closes the chapter,
 * and then the repetitions. Otherwise, it keeps the chapter's order.
 */
export const listScenariosInReadingOrder = ({ scenarios }: Chapter): readonly Scenario[] =>
  scenarios.toSorted((a, b) => readingRankOf(a) - readingRankOf(b));

function readingRankOf({ repeats, closesChapter }: Scenario): number {
  if (repeats !== undefined) return 2;
  return closesChapter ? 1 : 0;
}

export function runLink(page: string, chapter: Chapter, { name, title }: Scenario): string {
  const target = runPageFile({ chapter: chapter.name, scenario: name });
  return `[${escapeMarkdown(title)}](${pathBetween(page, target)})`;
}
