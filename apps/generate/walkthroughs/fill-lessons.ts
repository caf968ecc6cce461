// The lessons and the README are handwritten, but have generated regions between markers such as
// `<!-- rules -->` and `<!-- /rules -->`. regions.ts parses the markers. This file says which kinds
// of marker a page may use, and which function, or "filler", writes the lines for each kind.

import { posix } from 'node:path';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listGaps } from '../../../lib/exercise/gaps.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import {
  renderChapterTable,
  renderFoldedRules,
  renderNeighborLinks,
  renderRuleCard,
  renderRulesInOrder,
  renderScenarioIndexLink,
} from './lesson-regions.ts';
import { drawExperimentPicture } from './experiment.ts';
import { drawInstantsPicture } from './instants.ts';
import { parseFigureMarker } from '../../website/browser/figure/marker.ts';
import { overviewPage, safetyPage } from './links.ts';
import { lessonWarning, renderExerciseInvitation } from './exercise.ts';
import { lessonFile } from '../../../lib/chapter/files.ts';
import type { LessonPicture } from './pictures.ts';
import { drawLogsPictures, renderMainPicture } from './pictures.ts';
import { drawProofFigure } from './proof-figure.ts';
import type { RegionFiller } from './regions.ts';
import { fillRegions } from './regions.ts';
import type { SourceDeclaration } from './declarations.ts';
import { statementText } from './source.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { resolveDeclaration } from './declarations.ts';

type DeclarationFinder = (rule: RuleInfo) => SourceDeclaration;

/**
 * Returns the new text of the README and of every lesson, and the pictures that they show. `traces`
 * are the recorded runs of all chapters.
 */
export function fillLessons(
  chapters: readonly Chapter[],
  traces: readonly Trace[],
  declarationOf: DeclarationFinder,
): [file: string, text: string][] {
  // A filler returns only lines, so the SVG files that those lines refer to are collected here.
  const svgByFile = new Map<string, string>();
  const addPicture = ({ file, svg, line }: LessonPicture) => {
    svgByFile.set(file, svg);
    return line;
  };

  const lessons = chapters.map((chapter) => {
    const file = lessonFile(chapter.name);
    return fillPage(file, {
      ...createCommonFillers(file, traces, addPicture, chapter),
      ...createLessonFillers(chapter, chapters, declarationOf),
    });
  });

  const otherPages = ['README.md', overviewPage.file, safetyPage.file].map((file) =>
    fillPage(file, {
      ...createCommonFillers(file, traces, addPicture),
      chapters: () => renderChapterTable(file, chapters),
    }),
  );
  return [...otherPages, ...lessons, ...svgByFile];
}

function fillPage(
  file: string,
  fillers: Record<string, RegionFiller>,
): [file: string, text: string] {
  return [file, fillRegions(readPackageFile(file), file, fillers)];
}

/**
 * Creates the fillers that every page has. `addPicture` keeps a picture's file, and returns the
 * line of Markdown that shows it.
 */
function createCommonFillers(
  page: string,
  traces: readonly Trace[],
  addPicture: (picture: LessonPicture) => string,
  chapter?: Chapter,
): Record<string, RegionFiller> {
  // A run is named as in `03-voting/split-vote`. A lesson may leave out its own chapter.
  const getTrace = (runName: string): Trace => {
    const path = runName.includes('/') ? runName : `${chapter?.name}/${runName}`;
    const trace = traces.find(({ header }) => `${header.chapter}/${header.scenario}` === path);
    if (!trace) throw new Error(`there is no recorded run ${path}`);
    return trace;
  };

  return {
    // `<!-- code: state.ts majority -->` quotes declarations from a file.
    code: (argument = '') => {
      const [relativePath = '', ...names] = argument.split(' ');
      const file = posix.join(posix.dirname(page), relativePath);
      const source = joinSources(getDeclarations(file, names));
      return ['```ts', ...source.split('\n'), '```'];
    },
    // `<!-- picture: first-to-time-out -->` shows the main point of a run.
    picture: (argument = '', _oldContent, textAbove) =>
      renderMainPicture(page, getTrace(parseFigureMarker(argument).run), textAbove),
    // This region is handwritten. Its markers only tell the website to leave it out.
    terminal: (_argument, oldContent) => [oldContent],
    instants: () => [addPicture(drawInstantsPicture(page))],
    // `<!-- logs: entry-before 4 -->` shows the logs after step 4 of that run.
    logs: (argument = '') => {
      const [runName = '', ...args] = argument.split(' ');
      return drawLogsPictures(page, getTrace(runName), args).map(addPicture);
    },
    proof: (step) => [addPicture(drawProofFigure(page, Number(step)))],
    experiment: () => [addPicture(drawExperimentPicture(page))],
  };
}

/** Creates the fillers that only the lesson of a chapter has. */
function createLessonFillers(
  chapter: Chapter,
  chapters: readonly Chapter[],
  declarationOf: DeclarationFinder,
): Record<string, RegionFiller> {
  const lesson = lessonFile(chapter.name);

  // `names` has a rule's name, and then any helpers whose code is shown with it.
  const renderCard = (names: string) => {
    const [ruleName, ...helperNames] = names.split(' ');
    const rule = chapter.node.rules.find(({ name }) => name === ruleName);
    if (!rule) throw new Error(`chapter ${chapter.name} has no rule ${ruleName}`);

    const declaration = declarationOf(rule);
    const helpers = getDeclarations(declaration.file, helperNames);
    return renderRuleCard(lesson, chapter, rule, joinSources([...helpers, declaration]));
  };

  const renderFold = (cardNames: readonly string[]) => {
    const ruleNames = cardNames.map((names) => names.split(' ')[0]);
    const hasGap = listGaps(chapter).some(({ rule }) => ruleNames.includes(rule.name));
    return renderFoldedRules(cardNames.map(renderCard), hasGap);
  };

  return {
    warning: () => [lessonWarning],
    // `<!-- rules: start-election, become-leader -->` shows those two rules with their code.
    // Without an argument, the marker lists all the rules.
    rules: (argument) =>
      argument === undefined
        ? renderRulesInOrder(lesson, chapters, chapter)
        : renderFold(argument.split(', ')),
    exercise: () => renderExerciseInvitation(chapter),
    scenarios: () => renderScenarioIndexLink(lesson, chapter),
    neighbors: () => ['---', '', renderNeighborLinks(lesson, chapters)],
  };
}

function getDeclarations(file: string, names: readonly string[]): SourceDeclaration[] {
  return names.map((name) => {
    const declaration = resolveDeclaration(file, name);
    if (!declaration) throw new Error(`the file ${file} has no declaration named ${name}`);
    return declaration;
  });
}

const joinSources = (declarations: readonly SourceDeclaration[]): string =>
  declarations.map(({ statement }) => statementText(statement)).join('\n\n');
