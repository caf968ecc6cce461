// Fills the marked regions of the lessons and the README.

import { posix } from 'node:path';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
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
import { parseFigureMarker } from '../browser/figure/marker.ts';
import { experimentFile, overviewPage, safetyPage } from './links.ts';
import { renderExerciseInvitation } from './exercise.ts';
import { lessonFile } from '../../../lib/chapter/files.ts';
import type { LessonPicture } from './pictures.ts';
import { drawLogsPictures, renderMainPicture } from './pictures.ts';
import { drawProofFigure } from './proof-figure.ts';
import type { RegionFiller } from './regions.ts';
import { fillRegions } from './regions.ts';
import type { SourceDeclaration } from './declarations.ts';
import { statementText } from './source.ts';
import { readPackageFile } from '../../../lib/root.ts';
import { resolveDeclaration } from './declarations.ts';

/** The text of the README and of every lesson, by path, and the pictures that they ask for. */
export function fillLessons(
  chapters: readonly Chapter[],
  traces: readonly Trace[],
  declarationOf: (rule: RuleInfo) => SourceDeclaration,
): [file: string, text: string][] {
  const pictures = new Map<string, string>();
  const lessons = chapters.map((chapter): [string, string] => {
    const file = lessonFile(chapter.name);
    const cardOf = (argument: string) => {
      const [name, ...helpers] = argument.split(' ');
      const rule = chapter.node.rules.find((each) => each.name === name);
      if (!rule) throw new Error(`chapter ${chapter.name} has no rule ${name}`);
      const found = declarationOf(rule);
      const source = sourceOf([...declared(found.file, helpers), found]);
      return renderRuleCard(file, chapter, rule, source);
    };
    const fillers = {
      ...fillersOf(file, traces, pictures, chapter),
      rules: (argument?: string) =>
        argument === undefined
          ? renderRulesInOrder(file, chapters, chapter)
          : renderFoldedRules(argument.split(', ').map(cardOf)),
      exercise: () => renderExerciseInvitation(chapter),
      scenarios: () => renderScenarioIndexLink(file, chapter),
      neighbors: () => ['---', '', renderNeighborLinks(file, chapters)],
    };
    return [file, fillRegions(readPackageFile(file), file, fillers)];
  });
  const others = ['README.md', overviewPage.file, safetyPage.file].map((file): [string, string] => {
    const fillers = {
      ...fillersOf(file, traces, pictures),
      chapters: () => renderChapterTable(file, chapters),
    };
    return [file, fillRegions(readPackageFile(file), file, fillers)];
  });
  return [...others, ...lessons, ...pictures];
}

/** What these names stand for in a file. */
const declared = (file: string, names: readonly string[]): SourceDeclaration[] =>
  names.map((name) => {
    const found = resolveDeclaration(file, name);
    if (!found) throw new Error(`${file} has no ${name}`);
    return found;
  });

const sourceOf = (declarations: readonly SourceDeclaration[]): string =>
  declarations.map(({ statement }) => statementText(statement)).join('\n\n');

function fillersOf(
  file: string,
  traces: readonly Trace[],
  pictures: Map<string, string>,
  chapter?: Chapter,
): Record<string, RegionFiller> {
  const runNamed = (name: string): Trace => {
    const path = name.includes('/') ? name : `${chapter?.name}/${name}`;
    const found = traces.find(({ header }) => `${header.chapter}/${header.scenario}` === path);
    if (!found) throw new Error(`there is no recorded run ${path}`);
    return found;
  };
  const shown = (some: readonly LessonPicture[]) =>
    some.map(({ file: path, svg, line }) => {
      pictures.set(path, svg);
      return line;
    });
  return {
    code: (argument = '') => {
      const [path = '', ...names] = argument.split(' ');
      const source = sourceOf(declared(posix.join(posix.dirname(file), path), names));
      return ['```ts', ...source.split('\n'), '```'];
    },
    picture: (argument = '', _, above) =>
      renderMainPicture(file, runNamed(parseFigureMarker(argument).run), above),
    terminal: (_, text) => [text],
    instants: () => shown([drawInstantsPicture(file)]),
    logs: (argument = '') => {
      const [name = '', ...words] = argument.split(' ');
      return shown(drawLogsPictures(file, runNamed(name), words));
    },
    proof: (step) => shown([drawProofFigure(file, Number(step))]),
    experiment: () => {
      const { svg, line } = drawExperimentPicture(file);
      pictures.set(experimentFile, svg);
      return [line];
    },
  };
}
