// `raft-notebook hint 3 grant-vote` gives a hint for a gap, which is a rule that a chapter's
// exercise leaves for the student to write. Each gap has three hints, and each says more than the
// one before. Without a rule's name, the command lists the gaps that still have a `todo`.
// `hint capstone` gives three hints for a milestone of the Raft that is written from scratch.

import { existsSync, statSync } from 'node:fs';
import { milestoneHints } from '../../chapters/capstone/teaching/hints.ts';
import { milestoneNames } from '../../chapters/teaching/feature-names.ts';
import { readSavedText } from '../../lib/files/read-text.ts';
import {
  listGaps,
  hasRuleList,
  rulePurposeOf,
  listRulesWithHints,
  findTodoLines,
} from '../../lib/exercise/gaps.ts';
import { parseModuleOutline } from '../../lib/exercise/module-outline.ts';
import { maxSourceBytes, sourceLimitText } from '../../lib/files/saved-text.ts';
import { parseChapterNumber, exerciseFile } from '../../lib/chapter/files.ts';
import { readBlank } from '../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { formatCommand, formatPageCommand } from '../../lib/terminal/format-command.ts';
import { createSubcommand, requireByName, UsageError } from '../../lib/terminal/flags.ts';
import { wrapBesideLabel, wrapToColumns } from '../../lib/terminal/text.ts';
import { formatChapterArgument } from './common/chapter-argument.ts';
import { chapterArgumentHelp, loadGradedChapter } from './common/choose-chapter.ts';
import { chooseMilestone } from './common/current-milestone.ts';
import { resolveExercisePath } from './common/project.ts';
import { capstoneName, findSubject, unknownSubjectError } from './common/target.ts';

const levels = ['1', '2', '3'];
const textWidth = 80;

export const command = createSubcommand(
  'hint',
  "Gives hints for the rules that you have to write in a chapter's exercise, or for a milestone of the capstone.",
)
  .argument('<what>', `${chapterArgumentHelp}; \`${capstoneName}\`; or a milestone, such as elect`)
  .argument(
    '[rule]',
    'in a chapter, the rule to get a hint for; omit it to list the rules that are left to write',
  )
  .argument('[level]', 'which hint to show: 1 (the default), 2, or 3; a higher level reveals more')
  .action(async (what: string, rule: string | undefined, level: string | undefined) => {
    const args = [what, rule, level].filter((each) => each !== undefined);
    process.stdout.write(await formatHint(args));
  });

export async function formatHint(args: readonly string[]): Promise<string> {
  const [what = '', second = ''] = args;
  // In `hint capstone 2`, the number is a level, like the last number of any other `hint` command.
  const endsWithLevel = args.length === 2 && /^\d+$/.test(second);
  const found = findSubject('hint', endsWithLevel ? [what] : args);
  if (!found) throw unknownSubjectError('hint', what);

  const { subject } = found;
  const rest = endsWithLevel ? [second] : found.rest;
  if (subject.kind === 'capstone') return formatMilestoneHint(subject.milestone, parseLevel(rest));

  const [rule, ...afterRule] = rest;
  const level = parseLevel(afterRule);
  const chapter = loadGradedChapter(subject);
  const file = resolveExercisePath(chapter);
  return rule === undefined
    ? formatGapList(chapter, file)
    : formatRuleHint(chapter, rule, level, file);
}

function parseLevel(args: readonly string[]): string {
  const level = args.join(' ') || '1';
  if (levels.includes(level)) return level;
  throw new UsageError(`There is no hint '${level}'. Allowed choices are ${levels.join(', ')}.`);
}

/** Without a name, the hint is for the milestone that the student is working on. */
async function formatMilestoneHint(named: string | undefined, level: string): Promise<string> {
  const { milestone, source } = await chooseMilestone(named);
  const name = milestone.name.slice(`${capstoneName}-`.length);
  const hint = milestoneHints[milestone.name]?.[Number(level) - 1];
  const title = `Milestone ${milestoneNames.indexOf(name) + 1}, ${milestone.title}`;
  const lines = [
    ...wrapToColumns(`${title}: ${milestone.adds}`, textWidth),
    '',
    ...wrapToColumns(`General hint ${level} of ${levels.length}. ${hint}`, textWidth),
    '',
    `The lesson: ${formatPageCommand(capstoneName)}`,
    `Message and field names: ${formatPageCommand('figure-2')}`,
    `To check your work: ${formatCommand('watch')} ${capstoneName}`,
  ];

  const nextLevel = levels[levels.indexOf(level) + 1];
  if (nextLevel !== undefined) {
    lines.push(`For the next hint: ${formatCommand('hint')} ${name} ${nextLevel}`);
  }
  if (source !== 'named') {
    const reason = {
      'last-check': 'The last check of your capstone ended at this milestone.',
      'all-passed':
        'Your capstone passed every milestone in its last check, including this final one.',
      unchecked: 'No check of your capstone is on record, so this is the first milestone.',
    }[source];
    const advice = `For another one, use its name in place of \`${capstoneName}\`: ${milestoneNames.join(', ')}.`;
    lines.push('', ...wrapToColumns(`${reason} ${advice}`, textWidth));
  }
  return `${lines.join('\n')}\n`;
}

/**
 * Lists the gaps that are left in the student's file, which may be from an earlier release. Without
 * such a file, it lists all gaps of the current exercise.
 */
export function formatGapList(chapter: Chapter, file = ''): string {
  const source = readExercise(file);
  // This is false for a missing file, and for one in which no list of rules is found, unless
  // the exercise has none to find, because it derives its list from an earlier chapter's.
  const hasRules = source !== '' && (hasRuleList(source) || !hasRuleList(readBlank(chapter)));
  const gapRules = listGaps(chapter, hasRules ? source : undefined).map(({ rule }) => rule);
  const todos = findTodoLines(source);
  const number = parseChapterNumber(chapter.name);
  const argument = formatChapterArgument(chapter);

  if (hasRules && todos.size === 0) {
    const names = gapRules.map(({ name }) => name);
    return [
      `Chapter ${number}, ${chapter.title}: no gaps are left in ${exerciseFile(chapter)}`,
      `To check your work: ${formatCommand('watch')} ${argument}`,
      '',
      ...wrapToColumns(
        `If a test fails, you can still get general hints for ${names.join(', ')}.`,
        textWidth,
      ),
      `For a hint: ${formatCommand('hint')} ${argument} ${names[0]}`,
      '',
    ].join('\n');
  }

  // Without the student's file, there is no `todo` to go by, so all gaps are listed.
  const unwrittenRules = gapRules.filter(({ name }) => todos.has(name));
  const rules = unwrittenRules.length > 0 ? unwrittenRules : gapRules;
  const nameWidth = Math.max(...rules.map(({ name }) => name.length)) + 2;
  const ruleLines = rules.flatMap((rule) =>
    wrapBesideLabel(`  ${rule.name.padEnd(nameWidth)}`, rulePurposeOf(chapter, rule), textWidth),
  );
  return [
    `Chapter ${number}, ${chapter.title}: the gaps in ${exerciseFile(chapter)}`,
    '',
    ...ruleLines,
    '',
    `For a hint: ${formatCommand('hint')} ${argument} ${rules[0]?.name}`,
    '',
  ].join('\n');
}

/** Formats one hint for a rule. Throws UsageError if the exercise has no such gap. */
export function formatRuleHint(chapter: Chapter, name: string, level: string, file = ''): string {
  // This includes rules that students are given, because an exercise from an earlier release may
  // have them as gaps.
  const gaps = listRulesWithHints(chapter).map((gap) => ({ name: gap.rule.name, ...gap }));

  // If the student has named a helper function instead of a gap, point to the rule that needs it.
  const suggestion = findRuleForFunction(chapter, name, readExercise(file));
  if (suggestion !== undefined && !gaps.some((gap) => gap.name === name)) {
    throw new UsageError(`There is no gap '${name}'. Did you mean ${suggestion}?`);
  }

  const { rule, hint: hints } = requireByName(name, gaps, 'gap');
  // The first level gives only the rule's purpose. Later levels say what the rule does.
  const description = level === '1' ? rulePurposeOf(chapter, rule) : rule.says;
  const hint = hints[Number(level) - 1];
  const lines = [
    ...wrapToColumns(`${rule.name}: ${description} (${rule.paper})`, textWidth),
    '',
    ...wrapToColumns(`General hint ${level} of ${hints.length}. ${hint}`, textWidth),
  ];

  const nextLevel = levels[levels.indexOf(level) + 1];
  if (nextLevel !== undefined) {
    const argument = formatChapterArgument(chapter);
    lines.push(
      '',
      `For the next hint: ${formatCommand('hint')} ${argument} ${rule.name} ${nextLevel}`,
    );
  }
  return `${lines.join('\n')}\n`;
}

/** Returns the name of the rule whose hints cover a helper function, such as `majority`. */
function findRuleForFunction(chapter: Chapter, name: string, source: string): string | undefined {
  if (!/^\w+$/.test(name)) return undefined;

  // Until the function is written, the `todo` in its body names the rule.
  const declaration = parseModuleOutline(source).declared.find((each) => each.name === name);
  const [ruleInTodo] = findTodoLines(declaration?.statement.text ?? '').keys();
  if (ruleInTodo !== undefined) return ruleInTodo;

  // Otherwise, look for a hint that calls it: `majority(`, but not `me.majority(`.
  const callPattern = RegExp(`(?<![.\\w])${name}\\(`);
  const gap = listRulesWithHints(chapter).find(({ hint }) => callPattern.test(hint.join(' ')));
  return gap?.rule.name;
}

/** Returns the student's source code, or an empty string if the file doesn't exist. */
function readExercise(file: string): string {
  if (!existsSync(file)) return '';
  if (statSync(file).size > maxSourceBytes) {
    throw new UsageError(`The file ${file} is too long: ${sourceLimitText}.`);
  }
  return readSavedText(file);
}
