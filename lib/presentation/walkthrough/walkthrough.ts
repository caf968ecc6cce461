// Tells a recorded run as an illustrated story in Markdown: each turning point with its picture, then the diagram of the messages.
// GitHub strips scripts and styles, so it uses only headings, images, and folds.

import { lostAnchors } from '../../../compat/lost-anchors.ts';
import { formerSceneAnchor } from '../../../compat/numbered-scenes.ts';
import { listViolationFacts } from '../../checks/property.ts';
import type { RuleInfo } from '../../rules/rule.ts';
import { normalizeTrace } from '../../trace/readable.ts';
import type { Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { joinLineBlocks } from '../../trace/format-values.ts';
import { narrateStep } from '../narrator/narrator.ts';
import { runEndTitle } from '../narrator/turning-points.ts';
import { describePicture } from '../picture/describe.ts';
import { encodeLinkPath, markdownDetails, escapeMarkdown } from './markdown.ts';
import { createPassageSplitter } from './passages.ts';
import type { WalkthroughPictureOptions } from './pictures.ts';
import { pictureFileName, renderWalkthroughPictures, buildTurningPointScenes } from './pictures.ts';
import { formatStepAnchors, stepAnchor, createStepFoldRenderer } from './steps.ts';

export interface WalkthroughOptions extends WalkthroughPictureOptions {
  /** The name of a rule in Markdown, if it has a link. */
  readonly linkTo?: (rule: RuleInfo) => string;
}

type Lines = readonly string[];

export interface Walkthrough {
  /** From how things stand to the last turning point, and then the diagram of the messages. */
  readonly story: Lines;
  /** The steps that contradict each other, if a check has found some. */
  readonly violation: Lines;
  /** These go after all that the page tells, because any later scene or the diagram could give an answer away. */
  readonly questions: Lines;
  /** The text of each picture, by the name of its file. */
  readonly pictures: ReadonlyMap<string, string>;
}

export const markdownImage = (says: string, file: string) =>
  `![${escapeMarkdown(says)}](${encodeLinkPath(file)})`;

/** How a page that shows harm opens, unless its author has written an opening. */
export const stakeLines = (harm: string | undefined): Lines =>
  harm === undefined ? [] : [`**What is at stake:** ${escapeMarkdown(harm)}`];

export function buildWalkthrough(recorded: Trace, telling: WalkthroughOptions): Walkthrough {
  const trace = normalizeTrace(recorded);
  const { node, name, broken } = telling;
  const points = buildTurningPointScenes(trace, telling);
  const fold = createStepFoldRenderer(
    trace,
    createPassageSplitter(trace, points, broken?.violation),
    node,
    telling.linkTo,
  );
  const parts = points.map((point, place) => {
    const { step, title, scene } = point;
    const { what, outcome } = narrateStep(scene.moment);
    const says = point.says || (title === runEndTitle ? `${what} ${outcome}`.trim() : '');
    const from = points[place - 1]?.step ?? 0;
    // GitHub does not open a fold for a link, so the anchors of its steps are outside, on a line of their own before the heading.
    const former = formerSceneAnchor(place, title) + lostAnchors(trace.header, place);
    const anchors = former + formatStepAnchors(trace, from, step);
    return joinLineBlocks(
      anchors ? [anchors] : [],
      [`## ${escapeMarkdown(title)}`],
      says ? [escapeMarkdown(says)] : [],
      [markdownImage(describePicture(scene), pictureFileName(name, step))],
      fold(from, step),
    );
  });
  const last = points.at(-1)?.step ?? 0;
  const end = trace.steps.length;
  const rest = last < end ? [formatStepAnchors(trace, last, end)] : [];
  const messages = joinLineBlocks(
    ['## The messages'],
    [markdownImage(`Space-time diagram of "${trace.header.title}"`, `${name}.svg`)],
  );
  const questions = joinLineBlocks(...trace.steps.map((step) => questionLines(step, points)));
  return {
    story: joinLineBlocks(...parts, rest, fold(last, end), messages),
    questions: questions.length > 0 ? joinLineBlocks(['## Check yourself'], questions) : [],
    violation: broken ? violationLines(broken) : [],
    pictures: renderWalkthroughPictures(trace, telling),
  };
}

/** The question about a step, with its answer in a fold. The title of the scene before it could answer the previous question, so the link omits it. */
function questionLines(
  { step, note = '', question }: TraceStep,
  points: readonly TurningPoint[],
): Lines {
  if (!question) return [];
  const before = points.findLast((point) => point.step < step)?.step ?? 0;
  const when = before > 0 ? `After [this scene](#${stepAnchor(before)})` : 'Early in the run';
  return joinLineBlocks(
    [`> **${when}:** ${escapeMarkdown(`${note} ${question.asks}`.trim())}`],
    markdownDetails('Answer', [escapeMarkdown(question.answer)]),
  );
}

function violationLines({ violation, says }: NonNullable<WalkthroughOptions['broken']>): Lines {
  const { property, paper } = violation;
  const facts = listViolationFacts(violation).map(({ step, says: fact }) => {
    const where = step === 0 ? 'At the start' : `[Step ${step}](#${stepAnchor(step)})`;
    return `> - ${where}: ${escapeMarkdown(fact)}.`;
  });
  const promise = says === undefined ? '.' : `, which says: ${escapeMarkdown(says)} But:`;
  return [
    `> **This run breaks “${escapeMarkdown(property)}”** (${escapeMarkdown(paper)})${promise}`,
    '>',
    ...facts,
  ];
}
