// Makes the pictures of a trace (a recorded run) that a lesson asks for with markers. The marker
// `picture` reuses a picture from the run's own page, and `logs` draws only the nodes' logs after
// some steps. A parameter named `lesson` is the path of the page that shows the picture.

import MarkdownIt from 'markdown-it';
import { listTraceMoments } from '../../../lib/presentation/moment/moment.ts';
import {
  mainPointOf,
  listTurningPoints,
} from '../../../lib/presentation/narrator/turning-points.ts';
import { describeSceneDetails } from '../../../lib/presentation/picture/describe.ts';
import { renderSceneSvg } from '../../../lib/presentation/picture/svg-file.ts';
import { measureLogsWidth } from '../../../lib/presentation/picture/logs.ts';
import {
  buildSceneAtStep,
  buildPictureSetting,
} from '../../../lib/presentation/picture/recorded.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import { countPrologueSteps } from '../../../lib/trace/trace.ts';
import { joinLineBlocks } from '../../../lib/trace/format-values.ts';
import { parseChapterNumber, lessonFile, runFilesPath } from '../../../lib/chapter/files.ts';
import { stepAnchor } from '../../../lib/presentation/walkthrough/steps.ts';
import { pictureFileName } from '../../../lib/presentation/walkthrough/pictures.ts';
import { logsPictureFile, runPageFile, pathBetween } from './links.ts';
import { markdownDetails, escapeMarkdown } from '../../../lib/presentation/walkthrough/markdown.ts';

export interface LessonPicture {
  readonly file: string;
  readonly svg: string;
  /** The line of Markdown that shows the picture. */
  readonly line: string;
}

/**
 * Shows the turning point (a step with a caption) that best conveys the idea of the run. If the
 * lesson has just asked a question, the caption is folded, because it might give the answer away.
 * On the website, an interactive figure replaces these lines.
 */
export function renderMainPicture(lesson: string, trace: Trace, textAbove: string): string[] {
  const { header } = trace;
  const mainPoint = mainPointOf(listTurningPoints(trace, listTraceMoments(trace)));
  // A run without turning points shows its initial state, which is step 0.
  const { step, title, says } = mainPoint ?? { step: 0, title: '', says: '' };

  const file = pictureFileName(runFilesPath(header), step);
  const image = renderImage(lesson, file, `${title}. ${says}`);
  const linkedImage = `[${image}](${pathBetween(lesson, runPageFile(header))})`;
  const caption = [`**${escapeMarkdown(title)}.** ${escapeMarkdown(says)}`];
  return joinLineBlocks(
    [linkedImage + renderBorrowedRunNote(lesson, trace)],
    endsWithQuestion(textAbove) ? markdownDetails('What the picture shows', caption) : caption,
  );
}

const renderImage = (lesson: string, file: string, altText: string) =>
  `![${escapeMarkdown(altText)}](${pathBetween(lesson, file)})`;

const markdownParser = new MarkdownIt({ html: true });

/** True if the last paragraph asks a question, or sets a task with the word "Try". */
function endsWithQuestion(markdown: string): boolean {
  // Only the tokens of inline content have children.
  const lastParagraph = markdownParser.parse(markdown, {}).findLast(({ children }) => children);
  const tokens = lastParagraph?.children ?? [];
  return tokens.some(({ type, content }) => type === 'text' && /\?|\bTry\b/.test(content));
}

/** A lesson may borrow a run from another chapter, whose nodes behave differently. */
function renderBorrowedRunNote(lesson: string, { header }: Trace): string {
  const isBorrowed = lesson.startsWith('chapters/') && lesson !== lessonFile(header.chapter);
  if (!isBorrowed) return '';

  const rules = header.variant ? 'a variant of the rules' : 'the rules';
  return `<br>*These nodes follow ${rules} of chapter ${parseChapterNumber(header.chapter)}.*`;
}

/** This argument of the `logs` marker adds the marks for nextIndex to the pictures. */
const nextIndexFlag = 'nextIndex';
/** The legend below the logs needs this much. */
const minWidthPx = 236;
const minWidthWithNextIndexPx = 280;
/** The twelve entries of Figure 7 just fit, and a phone hardly has to shrink them. */
const maxWidthPx = 372;
const paddingPx = 16;

/**
 * Draws the logs after each step in `args`, as in `3 9 end` or `start nextIndex`. Each picture
 * marks what has changed since the one before it.
 */
export function drawLogsPictures(
  lesson: string,
  trace: Trace,
  args: readonly string[],
): LessonPicture[] {
  const { header } = trace;
  const moments = listTraceMoments(trace);
  const points = args
    .filter((arg) => arg !== nextIndexFlag)
    .map((arg) => ({ step: parseStep(trace, arg) }));
  if (points.length === 0) throw new Error('expected a step, as in <!-- logs: figure-8 9 -->');

  // `features` selects what a picture draws. Clients and key-value stores are left out.
  const features = {
    ...buildPictureSetting(trace, moments).features,
    clients: false,
    stores: false,
    nextIndex: args.includes(nextIndexFlag),
  };
  const narrowestPx = features.nextIndex ? minWidthWithNextIndexPx : minWidthPx;

  return points.map(({ step }) => {
    const scene = { ...buildSceneAtStep({ features }, moments, points, step), onlyLogs: true };
    const title = `The logs in "${header.title}", after step ${step}`;
    const file = logsPictureFile(header, step);
    const image = renderImage(lesson, file, `${title}. ${describeSceneDetails(scene)}`);
    const neededWidthPx = Math.max(narrowestPx, measureLogsWidth(scene) + paddingPx);

    // Step 0 is the state before the run, so its picture links to the first step.
    const anchor = stepAnchor(Math.max(step, 1));
    return {
      file,
      svg: renderSceneSvg(scene, title, Math.min(neededWidthPx, maxWidthPx)),
      line: `[${image}](${pathBetween(lesson, runPageFile(header))}#${anchor})`,
    };
  });
}

/**
 * Parses a step's number, `end` for the last step, or `start` for the end of the prologue: the
 * steps that only set up the run.
 */
function parseStep(trace: Trace, arg: string): number {
  const { header, steps } = trace;
  if (arg === 'start') return countPrologueSteps(trace);
  if (arg === 'end') return steps.length;

  const step = Number(arg);
  if (Number.isInteger(step) && step >= 0 && step <= steps.length) return step;
  throw new Error(
    `${header.scenario} has no step ${arg}: expected start, end, or 0 to ${steps.length}`,
  );
}
