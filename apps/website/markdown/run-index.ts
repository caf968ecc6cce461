// Writes the index of a chapter's runs: in which order to read them, and what each shows.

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

/** The runs that make a point of their own, with the closing one last, and then those that repeat one. */
export const listScenariosInReadingOrder = ({ scenarios }: Chapter): readonly Scenario[] =>
  scenarios.toSorted((one, other) => rankOf(one) - rankOf(other));

const rankOf = ({ repeats, closesChapter }: Scenario) =>
  repeats !== undefined ? 2 : closesChapter ? 1 : 0;

export const runLink = (page: string, chapter: Chapter, { name, title }: Scenario): string =>
  `[${escapeMarkdown(title)}](${pathBetween(page, runPageFile({ chapter: chapter.name, scenario: name }))})`;

export function renderRunIndexPage(chapter: Chapter): string {
  const page = runIndexFile(chapter.name);
  const entryOf = (scenario: Scenario) =>
    `**${runLink(page, chapter, scenario)}.** ${escapeMarkdown(scenario.story?.stake ?? scenario.about)}`;
  const own = listScenariosInReadingOrder(chapter).filter(({ repeats }) => repeats === undefined);
  const others = chapter.scenarios.flatMap((scenario) => {
    if (scenario.repeats === undefined) return [];
    const original = own.find(({ name }) => name === scenario.repeats);
    if (!original) {
      throw new Error(
        `${scenario.name} repeats ${scenario.repeats}, which is no run of ${chapter.name} with a point of its own`,
      );
    }
    return `- ${entryOf(scenario)} Read it after ${runLink(page, chapter, original)}.`;
  });
  const lines = joinLineBlocks(
    [generatedNote],
    [`# The runs of chapter ${parseChapterNumber(chapter.name)}: ${escapeMarkdown(chapter.title)}`],
    [
      `${escapeMarkdown(chapter.adds)} Each run has a walkthrough with pictures, and you can read it without the lesson, ${lessonLink(page, chapter)}. They are best read in this order:`,
    ],
    own.map((scenario, place) => `${place + 1}. ${entryOf(scenario)}`),
    others.length > 0 ? ['## More of the same'] : [],
    others,
    chapter.rulesFrom
      ? []
      : [
          `To look something up, see [all the rules of this chapter](${pathBetween(page, protocolFile(chapter.name))}), and [what breaks without each](${pathBetween(page, whatBreaksFile(chapter.name))}).`,
        ],
  );
  return `${lines.join('\n')}\n`;
}
