// Writes the index of a chapter's runs: in which order to read them, and what each shows.

import type { Chapter, Scenario } from '../../../lib/chapter/scenario.ts';
import { chapterNumber } from '../../../lib/chapter/files.ts';
import { blocks } from '../../../lib/trace/words.ts';
import { markdown } from '../../../lib/story/walkthrough/markdown.ts';
import {
  generatedNote,
  indexFile,
  lessonLink,
  pageFile,
  pathBetween,
  protocolFile,
  whatBreaksFile,
} from './links.ts';

/** The runs that make a point of their own, with the closing one last, and then those that repeat one. */
export const inReadingOrder = ({ scenarios }: Chapter): readonly Scenario[] =>
  scenarios.toSorted((one, other) => rankOf(one) - rankOf(other));

const rankOf = ({ repeats, closesChapter }: Scenario) =>
  repeats !== undefined ? 2 : closesChapter ? 1 : 0;

export const runLink = (page: string, chapter: Chapter, { name, title }: Scenario): string =>
  `[${markdown(title)}](${pathBetween(page, pageFile({ chapter: chapter.name, scenario: name }))})`;

export function indexPage(chapter: Chapter): string {
  const page = indexFile(chapter.name);
  const entryOf = (scenario: Scenario) =>
    `**${runLink(page, chapter, scenario)}.** ${markdown(scenario.story?.stake ?? scenario.about)}`;
  const own = inReadingOrder(chapter).filter(({ repeats }) => repeats === undefined);
  const others = chapter.scenarios.flatMap((scenario) => {
    if (scenario.repeats === undefined) return [];
    const original = own.find(({ name }) => name === scenario.repeats);
    if (!original)
      throw new Error(
        `${scenario.name} repeats ${scenario.repeats}, which is no run of ${chapter.name} with a point of its own`,
      );
    return `- ${entryOf(scenario)} Read it after ${runLink(page, chapter, original)}.`;
  });
  const lines = blocks(
    [generatedNote],
    [`# The runs of chapter ${chapterNumber(chapter.name)}: ${markdown(chapter.title)}`],
    [
      `${markdown(chapter.adds)} Each run has a walkthrough with pictures, and you can read it without the lesson, ${lessonLink(page, chapter)}. They are best read in this order:`,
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
