// Fills the marked regions of a lesson: its rules, its runs, and links to the other lessons.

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

/** A rule in words, with its note. Its code, with the conditions, is folded, so that a reader can write it first. */
export function renderRuleCard(
  lesson: string,
  chapter: Chapter,
  rule: RuleInfo,
  source: string,
): readonly string[] {
  const breaks = `${pathBetween(lesson, whatBreaksFile(chapter.name))}#${rule.name}`;
  const note = exercisePlans[chapter.name]?.notes?.[rule.name];
  const card = joinLineBlocks(
    [
      `**${markdownCode(rule.name)}** on ${formatRuleTrigger(rule.on)} · ${escapeMarkdown(rule.paper)}`,
    ],
    [escapeMarkdown(rule.says)],
    note === undefined ? [] : [`**Note:** ${escapeMarkdown(note)}`],
    [`[What breaks without it](${breaks})`],
    markdownDetails('Show the code', ['```ts', ...source.split('\n'), '```']),
  );
  return card.map((line) => `> ${line}`.trimEnd());
}

/** The rules for one idea, for those who want them. */
export const renderFoldedRules = (cards: readonly (readonly string[])[]): readonly string[] =>
  markdownDetails(
    cards.length > 1 ? `The ${cards.length} rules that do this` : 'The rule that does this',
    joinLineBlocks(...cards),
  );

/** Every rule of a chapter in its order, folded. */
export function renderRulesInOrder(
  lesson: string,
  chapters: readonly Chapter[],
  chapter: Chapter,
): readonly string[] {
  const { rules } = chapter.node;
  const before = chapter.beside ? [] : chapters.slice(0, chapters.indexOf(chapter));
  const earlier = before.flatMap(({ node }) => node.rules);
  const changeOf = (rule: RuleInfo) => {
    if (earlier.length === 0 || earlier.includes(rule)) return '';
    return earlier.some(({ name }) => name === rule.name) ? ' (changed)' : ' (new)';
  };
  return markdownDetails(
    `All ${rules.length} rules in the order in which a node applies them`,
    rules.map(
      (rule, index) =>
        `${index + 1}. ${ruleLink(lesson, chapter, rule)} on ${formatRuleTrigger(rule.on)}${changeOf(rule)}: ${escapeMarkdown(rule.says)}`,
    ),
  );
}

/** The way to the runs of a chapter. */
export const renderScenarioIndexLink = (
  lesson: string,
  { name, scenarios }: Chapter,
): readonly string[] => [
  `[All ${scenarios.length} runs of this chapter](${pathBetween(lesson, runIndexFile(name))}) have walkthroughs with pictures.`,
];

/** All chapters: what each one adds, in plain words and in Raft's terms, and the way to its walkthroughs. */
export const renderChapterTable = (page: string, chapters: readonly Chapter[]): readonly string[] =>
  markdownTable(
    ['chapter', 'adds', "in Raft's terms", 'walkthroughs'],
    chapters.map((chapter) => [
      linkTo(page, pageOf(chapter)),
      escapeMarkdown(chapter.adds.replace(/\. .*/, '')),
      escapeMarkdown(chapter.keywords),
      `[${chapter.scenarios.length} runs](${pathBetween(page, runIndexFile(chapter.name))})`,
    ]),
  );

/** Links to the lesson before this one, to the list of all lessons, and to the next one. */
export function renderNeighborLinks(lesson: string, chapters: readonly Chapter[]) {
  const pages = chapters.flatMap((each) => [
    pageOf(each),
    ...(each.name === safetyPage.after ? [safetyPage] : []),
  ]);
  const index = pages.findIndex(({ file }) => file === lesson);
  const before = pages[index - 1];
  const after = pages[index + 1];
  return [
    ...(before ? [linkTo(lesson, before, '← ')] : []),
    `[All chapters](${pathBetween(lesson, 'README.md')}#the-chapters)`,
    ...(after ? [linkTo(lesson, after, '', ' →')] : []),
  ].join(' · ');
}

const pageOf = ({ name, title }: Chapter) => ({
  file: lessonFile(name),
  title: `${parseChapterNumber(name)} ${title}`,
});

const linkTo = (
  page: string,
  { file, title }: ReturnType<typeof pageOf>,
  before = '',
  after = '',
) => `[${before}${escapeMarkdown(title)}${after}](${pathBetween(page, file)})`;
