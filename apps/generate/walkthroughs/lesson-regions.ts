// Renders the generated parts of the handwritten lessons and the README: a chapter's rules, the
// table of chapters, and links for navigation. fill-lessons.ts puts them into the pages. A
// parameter named `lesson` or `page` is the path of the page that is being filled, to which links
// are relative.

import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { runIndexFile, pathBetween, ruleLink, safetyPage, whatBreaksFile } from './links.ts';
import { parseChapterNumber, lessonFile } from '../../../lib/chapter/files.ts';
import {
  markdownCode,
  markdownDetails,
  formatRuleTrigger,
  escapeMarkdown,
  markdownTable,
} from '../../../lib/presentation/walkthrough/markdown.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';

/**
 * Describes a rule in a block quote. Its code is folded, so that the reader can try to write it
 * first.
 */
export function renderRuleCard(
  lesson: string,
  chapter: Chapter,
  rule: RuleInfo,
  source: string,
): readonly string[] {
  const whatBreaksUrl = `${pathBetween(lesson, whatBreaksFile(chapter.name))}#${rule.name}`;
  const note = exercisePlans[chapter.name]?.notes?.[rule.name];

  const card = joinLineBlocks(
    [
      `**${markdownCode(rule.name)}** on ${formatRuleTrigger(rule.on)} · ${escapeMarkdown(rule.paper)}`,
    ],
    [escapeMarkdown(rule.says)],
    note === undefined ? [] : [`**Note:** ${escapeMarkdown(note)}`],
    [`[What breaks without it](${whatBreaksUrl})`],
    markdownDetails('Show the code', ['```ts', ...source.split('\n'), '```']),
  );
  return card.map((line) => `> ${line}`.trimEnd());
}

/**
 * Folds the cards of the rules behind one idea, so that a reader can skip them. The warning is in
 * the summary, because a reader may have jumped here past the one at the top of the lesson.
 */
export function renderFoldedRules(
  cards: readonly (readonly string[])[],
  hasGap: boolean,
): readonly string[] {
  const title =
    cards.length > 1 ? `The ${cards.length} rules that do this` : 'The rule that does this';
  const warning = hasGap ? ' (the code gives away part of the exercise)' : '';
  return markdownDetails(title + warning, joinLineBlocks(...cards));
}

/** Lists every rule of a chapter, and marks those that are new or changed in it. */
export function renderRulesInOrder(
  lesson: string,
  chapters: readonly Chapter[],
  chapter: Chapter,
): readonly string[] {
  const { rules } = chapter.node;

  // A chapter that is `beside` the others teaches another protocol, and builds on none of them.
  const earlierChapters = chapter.beside ? [] : chapters.slice(0, chapters.indexOf(chapter));
  const earlierRules = earlierChapters.flatMap(({ node }) => node.rules);

  const items = rules.map((rule, position) => {
    const link = ruleLink(lesson, chapter, rule);
    const trigger = formatRuleTrigger(rule.on);
    const change = formatChangeSuffix(rule, earlierRules);
    return `${position + 1}. ${link} on ${trigger}${change}: ${escapeMarkdown(rule.says)}`;
  });
  return markdownDetails(
    `All ${rules.length} rules in the order in which a node applies them`,
    items,
  );
}

function formatChangeSuffix(rule: RuleInfo, earlierRules: readonly RuleInfo[]): string {
  // If all the rules are new, marking each of them would say nothing.
  if (earlierRules.length === 0) return '';
  if (earlierRules.includes(rule)) return '';
  return earlierRules.some(({ name }) => name === rule.name) ? ' (changed)' : ' (new)';
}

export const renderScenarioIndexLink = (
  lesson: string,
  { name, scenarios }: Chapter,
): readonly string[] => [
  `[All ${scenarios.length} runs of this chapter](${pathBetween(lesson, runIndexFile(name))}) have walkthroughs with pictures.`,
];

export const renderChapterTable = (page: string, chapters: readonly Chapter[]): readonly string[] =>
  markdownTable(
    ['chapter', 'adds', "in Raft's terms", 'walkthroughs'],
    chapters.map((chapter) => [
      renderPageLink(page, lessonPageOf(chapter)),
      escapeMarkdown(firstSentenceOf(chapter.adds)),
      escapeMarkdown(chapter.keywords),
      `[${chapter.scenarios.length} runs](${pathBetween(page, runIndexFile(chapter.name))})`,
    ]),
  );

const firstSentenceOf = (text: string) => text.replace(/\. .*/, '');

/**
 * Links to the previous page in reading order, to the list of all chapters, and to the next page.
 */
export function renderNeighborLinks(lesson: string, chapters: readonly Chapter[]) {
  const pages: TitledPage[] = [];
  for (const chapter of chapters) {
    pages.push(lessonPageOf(chapter));
    if (chapter.name === safetyPage.after) pages.push(safetyPage);
  }

  const position = pages.findIndex(({ file }) => file === lesson);
  const previous = pages[position - 1];
  const next = pages[position + 1];

  const links: string[] = [];
  if (previous) links.push(renderPageLink(lesson, previous, { prefix: '← ' }));
  links.push(`[All chapters](${pathBetween(lesson, 'README.md')}#the-chapters)`);
  if (next) links.push(renderPageLink(lesson, next, { suffix: ' →' }));
  return links.join(' · ');
}

interface TitledPage {
  readonly file: string;
  readonly title: string;
}

const lessonPageOf = ({ name, title }: Chapter): TitledPage => ({
  file: lessonFile(name),
  title: `${parseChapterNumber(name)} ${title}`,
});

function renderPageLink(page: string, target: TitledPage, { prefix = '', suffix = '' } = {}) {
  return `[${prefix}${escapeMarkdown(target.title)}${suffix}](${pathBetween(page, target.file)})`;
}
