// Writes the page that says what breaks if one part of a chapter's Raft is removed: a rule, one of
// its conditions, or the chapter's change to it. Each part has a stored finding, of three kinds:
// - with `acts`, a run that violates a property (an invariant of Raft);
// - with `trial`, a seeded simulation that fails, for example by missing a goal;
// - with `searched`, the description of a search that found nothing.

import { commitIndexNeverDecreases } from '../../../lib/checks/properties/log.ts';
import { nodeError, Run } from '../../../lib/cluster/run.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type {
  FailedTrial,
  MissingPartResult,
  ViolatingRun,
} from '../../../lib/search/missing-part.ts';
import {
  buildNodesForMissingPart,
  listPropertiesForViolation,
  describeMissingPart,
} from '../../../lib/search/missing-part.ts';
import { joinLineBlocks, describeAct, formatFields } from '../../../lib/trace/format-values.ts';
import { listViolationFacts } from '../../../lib/checks/property.ts';
import { renderRulePageWarning } from './exercise.ts';
import { lessonLink, whatBreaksFile, generatedNote } from './links.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { findPropertyHarm } from '../../../lib/chapter/rubric.ts';
import { stakeLines } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { markdownDetails, escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

/** The text of a fold: a summary, and the lines that a click on it reveals. */
interface Explanation {
  readonly summary: string;
  readonly details: readonly string[];
}

export function renderWhatBreaksPage(
  chapter: Chapter,
  findings: readonly MissingPartResult[],
): string {
  const lines = joinLineBlocks(
    [generatedNote],
    [`# What breaks without each rule of chapter ${parseChapterNumber(chapter.name)}`],
    [`*${lessonLink(whatBreaksFile(chapter.name), chapter)}*`],
    renderRulePageWarning(whatBreaksFile(chapter.name)),
    [
      'What happens if you leave out a rule, or only one of its conditions? Open a line to see what goes wrong, or what fails to happen.',
    ],
    renderSearchNote(findings),
    ...chapter.node.rules.map((rule) => renderRuleSection(chapter, rule, findings)),
  );
  return `${lines.join('\n')}\n`;
}

/** Says how far we searched, if any search found nothing. */
function renderSearchNote(findings: readonly MissingPartResult[]): readonly string[] {
  const searches = findings.filter((each) => 'searched' in each).map(({ searched }) => searched);
  if (searches.length === 0) return [];

  return [
    `Where we found nothing, the part may still save time or messages, or matter for something that only a later chapter checks. We searched ${escapeMarkdown(mergeWordByWord(searches))}.`,
  ];
}

/** Merges texts that differ only in single words: `25 runs` and `5 runs` give `25 or 5 runs`. */
function mergeWordByWord(texts: readonly string[]): string {
  const wordLists = texts.map((text) => text.split(' '));
  const [firstWords = []] = wordLists;
  const mergedWords = firstWords.map((_word, position) => {
    const alternatives = new Set(wordLists.map((words) => words[position]));
    return [...alternatives].join(' or ');
  });
  return mergedWords.join(' ');
}

const orList = new Intl.ListFormat('en-US', { type: 'disjunction' });

function renderRuleSection(
  chapter: Chapter,
  { name, says, paper }: RuleInfo,
  allFindings: readonly MissingPartResult[],
): readonly string[] {
  // A rule that the chapter neither adds nor changes has no findings, and gets no section.
  const findings = allFindings.filter(({ rule }) => rule === name);
  if (findings.length === 0) return [];

  const folds: (readonly string[])[] = [];
  const harmlessRemovals: string[] = [];
  for (const finding of findings) {
    // This is a phrase such as `without the rule` or `without “is a candidate”`.
    const removal = describeMissingPart(chapter, finding);
    if ('searched' in finding) {
      harmlessRemovals.push(escapeMarkdown(removal));
      continue;
    }

    const { summary, details } =
      'acts' in finding ? explainViolation(chapter, finding) : explainFailedTrial(finding);
    const capitalized = removal.replace(/^./, (first) => first.toUpperCase());
    folds.push(markdownDetails(`${capitalized}: ${summary}`, details));
  }

  return joinLineBlocks(
    [`## ${name}`],
    [`${escapeMarkdown(says)} (${escapeMarkdown(paper)})`],
    ...folds,
    harmlessRemovals.length > 0
      ? [`We found nothing that breaks ${orList.format(harmlessRemovals)}.`]
      : [],
  );
}

/**
 * What a violation can lead to. A chapter's rubric (its grading scheme) says this for the
 * properties that it grades, but no rubric has these two.
 */
const ungradedHarms: Readonly<Record<string, string>> = {
  [nodeError]: 'A node can crash with an exception.',
  [commitIndexNeverDecreases.name]: 'A node can forget that an entry is committed.',
};

/**
 * Shows what is at stake, the violated property, the facts that contradict each other, and every
 * step of the run.
 */
function explainViolation(
  chapter: Chapter,
  finding: MissingPartResult & ViolatingRun,
): Explanation {
  const { violates, start } = finding;
  const { violation, property, stepItems } = replayFinding(chapter, finding);

  // The "harm" is a sentence on what the violation can lead to. `stakeLines` renders it, if any.
  const harm = findPropertyHarm(chapter.rubric, violates) ?? ungradedHarms[violates];
  const citation = `**${escapeMarkdown(violates)}** (${escapeMarkdown(violation.paper)})`;
  const definition = property ? `${citation}: ${escapeMarkdown(property.says)}` : `${citation}.`;

  const factItems = listViolationFacts(violation).map(({ step, says }) => {
    const when = step === 0 ? 'At the start' : `Step ${step}`;
    return `- ${when}: ${escapeMarkdown(says)}.`;
  });
  const startItems = Object.entries(start ?? {}).map(([node, fields]) => {
    const isBrief = true;
    return `- ${node} starts with ${escapeMarkdown(formatFields(fields, isBrief))}.`;
  });

  const length = `${stepItems.length} ${stepItems.length === 1 ? 'step' : 'steps'}`;
  return {
    summary: `a run of ${length} violates “${violates}”`,
    details: joinLineBlocks(
      stakeLines(harm),
      [`${definition} But:`],
      factItems,
      ['The steps:'],
      startItems,
      stepItems,
    ),
  };
}

/**
 * Plays the finding's acts (such as "deliver this message") on nodes that lack the part, and
 * describes each step as a list item. Throws if the run does not end in the stored violation.
 */
function replayFinding(chapter: Chapter, finding: MissingPartResult & ViolatingRun) {
  const { violates, nodes, start, acts } = finding;
  const properties = listPropertiesForViolation(chapter, violates);
  const options = { nodes, properties, ...(start && { start }) };
  const run = new Run(buildNodesForMissingPart(chapter, finding).node, options);

  const stepItems: string[] = [];
  run.listen((step) => stepItems.push(`${run.steps}. ${escapeMarkdown(describeAct(step))}`));
  for (const act of acts) run.act(act);

  const { violation } = run;
  if (violation?.property !== violates) {
    throw new Error(
      `expected the run for the rule ${finding.rule} to violate ${violates}, but it violated ${violation?.property ?? 'nothing'}`,
    );
  }

  // There is no property if the violation is an exception that a node threw.
  const property = properties.find(({ name }) => name === violates);
  return { violation, property, stepItems };
}

function explainFailedTrial({ problem, harm }: FailedTrial): Explanation {
  // The harm is a sentence, but the summary follows a colon and has no period.
  const harmClause = harm?.replace(/^./, (first) => first.toLowerCase()).replace(/\.$/, '');
  return {
    summary: harmClause ?? 'the cluster misses a goal',
    details: [`In a simulated cluster, ${escapeMarkdown(problem)}.`],
  };
}
