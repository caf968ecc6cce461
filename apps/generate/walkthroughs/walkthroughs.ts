// This folder generates the book's Markdown pages and their pictures, for `npm run generate`.
// apps/website/html/ later turns them into the website. This file is the entry point for the
// `pages` stage: it records every scenario (a scripted run of a cluster) as a trace, and collects
// all the pages.
//
// Read the rest in this order:
// 1. links.ts and files.ts name and read the files.
// 2. run-page.ts and run-index.ts write the pages about runs.
// 3. regions.ts and fill-lessons.ts fill the generated parts of the handwritten lessons.
// 4. protocol.ts and what-breaks.ts write the pages about a chapter's rules. source.ts,
//    declarations.ts, and final-rule.ts find the source code that pages quote.
// 5. myth-traces.ts, known-findings.ts, and one-file.ts are earlier stages, which store the data
//    and the programs that this stage reads.

import { chapters, gradedChapters } from '../../../chapters/chapters.ts';
import type { FinalRule } from './final-rule.ts';
import { assembleFinalRule } from './final-rule.ts';
import { renderChallengesPage } from './challenges.ts';
import { generateEtcdWalkthroughFiles } from './etcd-page.ts';
import { challengesFile, runIndexFile, protocolFile, whatBreaksFile } from './links.ts';
import { chapterRulesFile, traceFile } from '../../../lib/chapter/files.ts';
import { generateRaftDiffPages } from './one-file.ts';
import type { PageFiles } from './run-page.ts';
import { generateRunPageFiles } from './run-page.ts';
import { renderRunIndexPage } from './run-index.ts';
import { renderProtocolPage } from './protocol.ts';
import { drawReadmePicture } from './readme-picture.ts';
import { renderWhatBreaksPage } from './what-breaks.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { recordScenario } from '../../../lib/chapter/scenario.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { ruleChecksumsFile, computeRuleChecksums } from '../../../lib/chapter/edited-rules.ts';
import { formatTraceUnchecked } from '../../../lib/trace/format.ts';
import type { SourceDeclaration } from './declarations.ts';
import type { GeneratedFiles } from './files.ts';
import { fillLessons } from './fill-lessons.ts';
import { generateMythPages } from './myth-pages.ts';
import { listProjectFilesIn } from './files.ts';
import { createRuleDeclarationFinder, listStateFiles } from './source.ts';
import { readKnownFindings } from './known-findings.ts';

/** Returns the text of each generated file, and undefined for each stale file to delete. */
export function generateWalkthroughFiles(): GeneratedFiles {
  const declarationOf = createRuleDeclarationFinder(
    gradedChapters.map(({ name }) => chapterRulesFile(name)),
  );
  const recordings = chapters.map(recordChapter);
  const traces = recordings.flatMap(({ runs }) => runs.map(({ trace }) => trace));

  const files = new Map<string, string | undefined>([
    ...generateRulePages(declarationOf),
    ...recordings.flatMap(generateRunFiles),
    ...generateRaftDiffPages(chapters),
    ...fillLessons(chapters, traces, declarationOf),
    ...generateMythPages(),
    ...generateEtcdWalkthroughFiles(chapters),
    [challengesFile, renderChallengesPage(chapters)],
    ['traces/readme.svg', drawReadmePicture()],
    [ruleChecksumsFile, renderRuleChecksums()],
  ]);

  for (const file of listStaleFiles(files)) files.set(file, undefined);
  return files;
}

function recordChapter(chapter: Chapter) {
  const runs = chapter.scenarios.map((scenario) => ({
    scenario,
    trace: recordScenario(chapter, scenario).trace,
  }));
  return { chapter, runs };
}

function generateRunFiles({ chapter, runs }: ReturnType<typeof recordChapter>): PageFiles {
  const files: PageFiles = [[runIndexFile(chapter.name), renderRunIndexPage(chapter)]];
  for (const { scenario, trace } of runs) {
    files.push([traceFile(trace.header), formatTraceUnchecked(trace)]);
    files.push(...generateRunPageFiles(chapter, scenario, trace, chapters));
  }
  return files;
}

/** Generates each chapter's protocol page, and its page about what breaks without each rule. */
function generateRulePages(declarationOf: (rule: RuleInfo) => SourceDeclaration): PageFiles {
  // Many rules are the same in several chapters, so each rule's listing is assembled only once.
  const finalRules = new Map<RuleInfo, FinalRule>();
  const finalOf = (rule: RuleInfo) => {
    const finalRule = finalRules.get(rule) ?? assembleFinalRule(declarationOf, rule);
    finalRules.set(rule, finalRule);
    return finalRule;
  };

  return gradedChapters.flatMap((chapter): PageFiles => {
    const builtOn = listChaptersUpTo(chapter);
    const sources = { finalOf, builtOn, stateFiles: listStateFiles(builtOn) };
    return [
      [protocolFile(chapter.name), renderProtocolPage(chapters, chapter, sources)],
      [whatBreaksFile(chapter.name), renderWhatBreaksPage(chapter, readKnownFindings(chapter))],
    ];
  });
}

/**
 * Lists the chapters that this one builds on, and itself. A chapter that is `beside` the others
 * teaches another protocol, and stands alone.
 */
function listChaptersUpTo(chapter: Chapter): readonly Chapter[] {
  if (chapter.beside) return [chapter];
  return chapters.slice(0, chapters.indexOf(chapter) + 1).filter(({ beside }) => !beside);
}

/**
 * Matches a file such as `chapters/03-voting/voting.ts`, but not the files that students and
 * teachers are meant to edit.
 */
const referenceCodeFile = /^chapters\/\d\d-[\w-]+\/(?!(exercise|bug|course|run)\.)[\w-]+\.ts$/;

/** With these checksums, commands can warn a reader who has edited the reference rules. */
function renderRuleChecksums(): string {
  const files = listProjectFilesIn('chapters').filter((file) => referenceCodeFile.test(file));
  const checksums = [...files, 'lib/node/log.ts'].map((file) => [file, computeRuleChecksums(file)]);
  return `${JSON.stringify(Object.fromEntries(checksums), null, 2)}\n`;
}

/**
 * Lists the files in traces/ that are of a kind that this stage writes, but that it has not
 * generated this time. In traces/myths/ and traces/etcd/, only pictures count, because the traces
 * there come from elsewhere.
 */
function listStaleFiles(generated: GeneratedFiles): string[] {
  const chapterOutput = /^traces\/\d\d-.*\.(md|svg|jsonl)$/;
  const otherPicture = /^traces\/(myths|etcd)\/.*\.svg$/;
  return listProjectFilesIn('traces')
    .filter((file) => chapterOutput.test(file) || otherPicture.test(file))
    .filter((file) => !generated.has(file));
}
