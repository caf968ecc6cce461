// `raft-notebook hint 3 grant-vote`: helps with a gap of a chapter's exercise, a little more each time.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { Argument } from 'commander';
import {
  listGaps,
  hasRuleList,
  rulePurposeOf,
  listRulesWithHints,
  findTodoLines,
} from '../../lib/exercise/gaps.ts';
import { parseModuleOutline } from '../../lib/exercise/module-outline.ts';
import { maxSourceBytes, decodeSavedText, sourceLimitText } from '../../lib/saved-text.ts';
import { parseChapterNumber, exerciseFile } from '../../lib/chapter/files.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { formatCommand } from '../../lib/terminal/format-command.ts';
import { createSubcommand, requireByName, UsageError } from '../../lib/terminal/flags.ts';
import { wrapBesideLabel, wrapToColumns } from '../../lib/terminal/text.ts';
import { chapterArgumentHelp, parseGradedChapter } from './common/choose-chapter.ts';
import { resolveInProject } from './common/project.ts';

const levels = ['1', '2', '3'];

export const command = createSubcommand('hint', "Helps with the gaps of a chapter's exercise.")
  .argument('<chapter>', chapterArgumentHelp, parseGradedChapter)
  .argument('[rule]', 'the rule to write; without it, the gaps that are left are listed')
  .addArgument(new Argument('[level]', 'a higher level says more').choices(levels).default('1'))
  .action((chapter: Chapter, rule: string | undefined, level: string) => {
    const file = resolveInProject(exerciseFile(chapter));
    process.stdout.write(
      rule === undefined
        ? formatGapList(chapter, file)
        : formatRuleHint(chapter, rule, level, file),
    );
  });

function writtenIn(file: string): string {
  if (!existsSync(file)) return '';
  if (statSync(file).size > maxSourceBytes) {
    throw new UsageError(`${file} is too long: ${sourceLimitText}.`);
  }
  return decodeSavedText(readFileSync(file));
}

/** The gaps that are left in the student's file, which may be from an earlier release, or else those of today's exercise. */
export function formatGapList(chapter: Chapter, file = ''): string {
  const written = writtenIn(file);
  const all = listGaps(chapter, hasRuleList(written) ? written : undefined).map(({ rule }) => rule);
  const todos = findTodoLines(written);
  const number = parseChapterNumber(chapter.name);
  if (hasRuleList(written) && todos.size === 0) {
    return [
      `Chapter ${number}, ${chapter.title}: no gaps are left in ${exerciseFile(chapter)}`,
      `To check it: ${formatCommand('watch')} ${number}`,
      '',
      ...wrapToColumns(
        `If a test fails, there are general hints for ${all.map(({ name }) => name).join(', ')}.`,
        80,
      ),
      `For a hint: ${formatCommand('hint')} ${number} ${all[0]?.name}`,
      '',
    ].join('\n');
  }
  const left = all.filter(({ name }) => todos.has(name));
  const rules = left.length > 0 ? left : all;
  const width = Math.max(...rules.map(({ name }) => name.length)) + 2;
  return [
    `Chapter ${number}, ${chapter.title}: the gaps in ${exerciseFile(chapter)}`,
    '',
    ...rules.flatMap((rule) =>
      wrapBesideLabel(`  ${rule.name.padEnd(width)}`, rulePurposeOf(chapter, rule), 80),
    ),
    '',
    `For a hint: ${formatCommand('hint')} ${number} ${rules[0]?.name}`,
    '',
  ].join('\n');
}

/** The rule whose hints cover a function such as `majority`: its todo names the rule. Once it is written, the hints that call it do. */
function ruleOfFunction(chapter: Chapter, name: string, written: string): string | undefined {
  if (!/^\w+$/.test(name)) return undefined;
  const declared = parseModuleOutline(written).declared.find((each) => each.name === name);
  const [inTodo] = findTodoLines(declared?.statement.text ?? '').keys();
  const call = RegExp(`(?<![.\\w])${name}\\(`);
  return (
    inTodo ?? listRulesWithHints(chapter).find(({ hint }) => call.test(hint.join(' ')))?.rule.name
  );
}

/** One hint for a rule. Throws UsageError if the exercise has no such gap. */
export function formatRuleHint(chapter: Chapter, name: string, level: string, file = ''): string {
  // An exercise from an earlier release also asks for the rules that now come finished.
  const gaps = listRulesWithHints(chapter).map((gap) => ({ name: gap.rule.name, ...gap }));
  const meant = ruleOfFunction(chapter, name, writtenIn(file));
  if (meant !== undefined && !gaps.some((gap) => gap.name === name)) {
    throw new UsageError(`There is no gap '${name}'. Did you mean ${meant}?`);
  }
  const { rule, hint } = requireByName(name, gaps, 'gap');
  const next = levels[levels.indexOf(level) + 1];
  return [
    ...wrapToColumns(
      `${rule.name}: ${level === '1' ? rulePurposeOf(chapter, rule) : rule.says} (${rule.paper})`,
      80,
    ),
    '',
    ...wrapToColumns(`General hint ${level} of ${hint.length}. ${hint[Number(level) - 1]}`, 80),
    ...(next === undefined
      ? []
      : [
          '',
          `The next one: ${formatCommand('hint')} ${parseChapterNumber(chapter.name)} ${rule.name} ${next}`,
        ]),
    '',
  ].join('\n');
}
