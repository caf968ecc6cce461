// Fills the marked regions of the lessons and the README.

import { posix } from 'node:path';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import {
  chapterTable,
  foldedRules,
  neighborLine,
  ruleCard,
  rulesInOrder,
  scenarioList,
} from './lesson.ts';
import { experimentPicture } from './experiment.ts';
import { instantsPicture } from './instants.ts';
import { figureMarker } from '../browser/figure/marker.ts';
import { experimentFile, overviewPage, safetyPage } from './links.ts';
import { exerciseLines } from './exercise.ts';
import { lessonFile } from '../../../lib/chapter/files.ts';
import type { Picture } from './pictures.ts';
import { logsPictures, mainPicture } from './pictures.ts';
import { proofFigure } from './proof-figure.ts';
import type { Filler } from './regions.ts';
import { fillRegions } from './regions.ts';
import type { Declaration } from './source-files.ts';
import { statementText } from './source.ts';
import { textOf } from '../../../lib/root.ts';
import { declarationIn } from './source-files.ts';

/** The text of the README and of every lesson, by path, and the pictures that they ask for. */
export function lessonsOf(
  chapters: readonly Chapter[],
  traces: readonly Trace[],
  declarationOf: (rule: RuleInfo) => Declaration,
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
      return ruleCard(file, chapter, rule, source);
    };
    const fillers = {
      ...fillersOf(file, traces, pictures, chapter),
      rules: (argument?: string) =>
        argument === undefined
          ? rulesInOrder(file, chapters, chapter)
          : foldedRules(argument.split(', ').map(cardOf)),
      exercise: () => exerciseLines(chapter),
      scenarios: () => scenarioList(file, chapter),
      neighbors: () => ['---', '', neighborLine(file, chapters)],
    };
    return [file, fillRegions(textOf(file), file, fillers)];
  });
  const others = ['README.md', overviewPage.file, safetyPage.file].map((file): [string, string] => {
    const fillers = {
      ...fillersOf(file, traces, pictures),
      chapters: () => chapterTable(file, chapters),
    };
    return [file, fillRegions(textOf(file), file, fillers)];
  });
  return [...others, ...lessons, ...pictures];
}

/** What these names stand for in a file. */
const declared = (file: string, names: readonly string[]): Declaration[] =>
  names.map((name) => {
    const found = declarationIn(file, name);
    if (!found) throw new Error(`${file} has no ${name}`);
    return found;
  });

const sourceOf = (declarations: readonly Declaration[]): string =>
  declarations.map(({ statement }) => statementText(statement)).join('\n\n');

function fillersOf(
  file: string,
  traces: readonly Trace[],
  pictures: Map<string, string>,
  chapter?: Chapter,
): Record<string, Filler> {
  const runNamed = (name: string): Trace => {
    const path = name.includes('/') ? name : `${chapter?.name}/${name}`;
    const found = traces.find(({ header }) => `${header.chapter}/${header.scenario}` === path);
    if (!found) throw new Error(`there is no recorded run ${path}`);
    return found;
  };
  const shown = (some: readonly Picture[]) =>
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
      mainPicture(file, runNamed(figureMarker(argument).run), above),
    terminal: (_, text) => [text],
    instants: () => shown([instantsPicture(file)]),
    logs: (argument = '') => {
      const [name = '', ...words] = argument.split(' ');
      return shown(logsPictures(file, runNamed(name), words));
    },
    proof: (step) => shown([proofFigure(file, Number(step))]),
    experiment: () => {
      const { svg, line } = experimentPicture(file);
      pictures.set(experimentFile, svg);
      return [line];
    },
  };
}
