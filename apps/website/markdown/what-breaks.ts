// Writes the page that says what breaks without each part of a chapter's rules.

import { commitIndexNeverDecreases } from '../../../lib/checks/properties/log.ts';
import { nodeError, Run } from '../../../lib/cluster/run.ts';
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
import { lessonLink, whatBreaksFile, generatedNote } from './links.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import { findPropertyHarm } from '../../../lib/chapter/rubric.ts';
import { stakeLines } from '../../../lib/presentation/walkthrough/walkthrough.ts';
import { markdownDetails, escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

/** What a page says about one part: a line, and what the reader sees below it after a click. */
interface Told {
  readonly breaks: string;
  readonly lines: readonly string[];
}

/** The page of a chapter, with a section for each rule that it adds or changes. */
export function renderWhatBreaksPage(
  chapter: Chapter,
  findings: readonly MissingPartResult[],
): string {
  const rules = chapter.node.rules.flatMap((rule) => {
    const about = findings.filter((finding) => finding.rule === rule.name);
    return about.length > 0 ? [{ ...rule, about }] : [];
  });
  const searched = new Set(findings.flatMap((each) => ('searched' in each ? [each.searched] : [])));
  const lines = joinLineBlocks(
    [generatedNote],
    [`# What breaks without each rule of chapter ${parseChapterNumber(chapter.name)}`],
    [`*${lessonLink(whatBreaksFile(chapter.name), chapter)}*`],
    [
      'What happens if you leave out a rule, or only one of its conditions? Open a line to see what goes wrong, or what fails to happen.',
    ],
    searched.size === 0
      ? []
      : [
          `Where we found nothing, the part may still save time or messages, or matter for something that only a later chapter checks. We searched ${escapeMarkdown(inOne([...searched]))}.`,
        ],
    ...rules.map(({ name, says, paper, about }) => {
      const harmless = about.filter((finding) => 'searched' in finding);
      return joinLineBlocks(
        [`## ${name}`],
        [`${escapeMarkdown(says)} (${escapeMarkdown(paper)})`],
        ...about.map((finding) => {
          const told = tell(chapter, finding);
          const part = describeMissingPart(chapter, finding).replace(/^./, (first) =>
            first.toUpperCase(),
          );
          return told ? markdownDetails(`${part}: ${told.breaks}`, told.lines) : [];
        }),
        harmless.length === 0
          ? []
          : [
              `We found nothing that breaks ${orList(harmless.map((finding) => escapeMarkdown(describeMissingPart(chapter, finding))))}.`,
            ],
      );
    }),
  );
  return `${lines.join('\n')}\n`;
}

/** Texts that differ in a number: `25 or 5 runs of each trial`. */
const inOne = ([first = '', ...others]: readonly string[]): string =>
  first
    .split(' ')
    .map((word, at) =>
      [...new Set([word, ...others.map((each) => each.split(' ')[at])])].join(' or '),
    )
    .join(' ');

const alternatives = new Intl.ListFormat('en-US', { type: 'disjunction' });
const orList = (items: readonly string[]): string => alternatives.format(items);

/** Undefined if nothing breaks. */
function tell(chapter: Chapter, finding: MissingPartResult): Told | undefined {
  if ('acts' in finding) return tellRun(chapter, finding);
  return 'trial' in finding ? tellTrial(finding) : undefined;
}

/** No rubric has these as checks. */
const ungradedHarms: Readonly<Record<string, string>> = {
  [nodeError]: 'A node can crash with an exception.',
  [commitIndexNeverDecreases.name]: 'A node can forget that an entry is committed.',
};

/** What is at stake, the property that a run violates, the two facts that contradict each other, and every step. */
function tellRun(chapter: Chapter, finding: MissingPartResult & ViolatingRun): Told {
  const { violates, nodes, start, acts } = finding;
  const properties = listPropertiesForViolation(chapter, violates);
  const options = { nodes, properties, ...(start && { start }) };
  const run = new Run(buildNodesForMissingPart(chapter, finding).node, options);
  const steps: string[] = [];
  run.listen((step) => steps.push(`${run.steps}. ${escapeMarkdown(describeAct(step))}`));
  for (const act of acts) run.act(act);
  const { violation } = run;
  if (violation?.property !== violates) throw new Error(`${finding.rule}: ${violates} holds`);
  const property = properties.find(({ name }) => name === violates);
  const facts = listViolationFacts(violation).map(
    ({ step, says }) =>
      `- ${step === 0 ? 'At the start' : `Step ${step}`}: ${escapeMarkdown(says)}.`,
  );
  const states = Object.entries(start ?? {}).map(
    ([node, fields]) => `- ${node} starts with ${escapeMarkdown(formatFields(fields, true))}.`,
  );
  return {
    breaks: `a run of ${steps.length} ${steps.length === 1 ? 'step' : 'steps'} violates “${violates}”`,
    lines: joinLineBlocks(
      stakeLines(findPropertyHarm(chapter.rubric, violates) ?? ungradedHarms[violates]),
      [
        `**${escapeMarkdown(violates)}** (${escapeMarkdown(violation.paper)})${property ? `: ${escapeMarkdown(property.says)}` : '.'} But:`,
      ],
      facts,
      ['The steps:'],
      states,
      steps,
    ),
  };
}

function tellTrial({ problem, harm }: FailedTrial): Told {
  const breaks = harm?.replace(/^./, (first) => first.toLowerCase()).replace(/\.$/, '');
  return {
    breaks: breaks ?? 'the cluster misses a goal',
    lines: [`In a simulated cluster, ${escapeMarkdown(problem)}.`],
  };
}
