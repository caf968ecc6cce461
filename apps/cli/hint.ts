// `raft-notebook hint 3 grant-vote`: helps with a gap of a chapter's exercise, a little more each time.

import { existsSync, readFileSync } from 'node:fs';
import { Argument } from 'commander';
import { gapsOf, listsRules, rulesWrittenIn } from '../../lib/exercise/gaps.ts';
import { savedText } from '../../lib/saved-text.ts';
import { chapterNumber, exerciseFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { typed } from '../../lib/terminal/typed.ts';
import { subcommand, named } from '../../lib/terminal/flags.ts';
import { beside, wrap } from '../../lib/terminal/text.ts';
import { aboutChapter, gradedChapterFrom } from './choose-chapter.ts';
import { inProject } from './project.ts';

const levels = ['1', '2', '3'];

export const command = subcommand('hint', "Helps with the gaps of a chapter's exercise.")
  .argument('<chapter>', aboutChapter, gradedChapterFrom)
  .argument('[rule]', 'the rule to write; without it, all gaps are listed')
  .addArgument(new Argument('[level]', 'a higher level says more').choices(levels).default('1'))
  .action((chapter: Chapter, rule: string | undefined, level: string) => {
    process.stdout.write(
      rule === undefined
        ? listOf(chapter, inProject(exerciseFile(chapter)))
        : hintOf(chapter, rule, level),
    );
  });

/** The gaps of the student's file, which may be from an earlier release, or else those of today's exercise. */
export function listOf(chapter: Chapter, file = ''): string {
  const written = existsSync(file) ? savedText(readFileSync(file)) : '';
  const rules = gapsOf(chapter, listsRules(written) ? written : undefined).map(({ rule }) => rule);
  const inSteps = chapter.steps?.flatMap((step) => step.rules);
  const firstOther = inSteps && rules.find(({ name }) => !inSteps.includes(name));
  const width = Math.max(...rules.map(({ name }) => name.length)) + 2;
  const headingOf = (rule: string) =>
    (chapter.steps ?? []).flatMap(({ goal, rules: [first] }, place) =>
      first === rule ? [`Step ${place + 1}: ${goal}`] : [],
    );
  return [
    `Chapter ${chapterNumber(chapter.name)}, ${chapter.title}: the gaps in ${exerciseFile(chapter)}`,
    '',
    ...rules.flatMap(({ name, says }) => [
      ...(name === firstOther?.name ? ['Also in your file:'] : headingOf(name)),
      ...beside(`  ${name.padEnd(width)}`, says, 80),
    ]),
    '',
    `For a hint: ${typed('hint')} ${chapterNumber(chapter.name)} ${rules[0]?.name}`,
    '',
  ].join('\n');
}

/** One hint for a rule. Throws UsageError if the exercise has no such gap. */
export function hintOf(chapter: Chapter, name: string, level: string): string {
  // An exercise from an earlier release also asks for the rules that now come finished.
  const gaps = rulesWrittenIn(chapter).map((gap) => ({ name: gap.rule.name, ...gap }));
  const { rule, hint } = named(name, gaps, 'gap');
  const next = levels[levels.indexOf(level) + 1];
  return [
    ...wrap(`${rule.name}: ${rule.says} (${rule.paper})`, 80),
    '',
    ...wrap(`Hint ${level} of ${hint.length}. ${hint[Number(level) - 1]}`, 80),
    ...(next === undefined
      ? []
      : ['', `The next one: ${typed('hint')} ${chapterNumber(chapter.name)} ${rule.name} ${next}`]),
    '',
  ].join('\n');
}
