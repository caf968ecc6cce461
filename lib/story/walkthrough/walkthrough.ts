// Tells a recorded run as an illustrated story in Markdown: each turning point with its picture, then the diagram of the messages.
// GitHub strips scripts and styles, so it uses only headings, images, and folds.

import { lostAnchors } from '../../../compat/lost-anchors.ts';
import { formerSceneAnchor } from '../../../compat/numbered-scenes.ts';
import { factsOf } from '../../checks/property.ts';
import type { RuleInfo } from '../../rules/rule.ts';
import { readable } from '../../trace/readable.ts';
import type { Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { blocks } from '../../trace/words.ts';
import { tell } from '../narrator/narrator.ts';
import { endTitle } from '../narrator/turning-points.ts';
import { sayPicture } from '../picture/describe.ts';
import { address, details, markdown } from './markdown.ts';
import { passagesOf } from './passages.ts';
import type { Drawing } from './pictures.ts';
import { pictureName, picturesOf, scenesOf } from './pictures.ts';
import { anchorsOf, stepAnchor, stepFolds } from './steps.ts';

export interface Telling extends Drawing {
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

export const image = (says: string, file: string) => `![${markdown(says)}](${address(file)})`;

/** How a page that shows harm opens, unless its author has written an opening. */
export const stakeLines = (harm: string | undefined): Lines =>
  harm === undefined ? [] : [`**What is at stake:** ${markdown(harm)}`];

export function walkthroughOf(recorded: Trace, telling: Telling): Walkthrough {
  const trace = readable(recorded);
  const { node, name, broken } = telling;
  const points = scenesOf(trace, telling);
  const fold = stepFolds(trace, passagesOf(trace, points, broken?.violation), node, telling.linkTo);
  const parts = points.map((point, place) => {
    const { step, title, scene } = point;
    const { what, outcome } = tell(scene.moment);
    const says = point.says || (title === endTitle ? `${what} ${outcome}`.trim() : '');
    const from = points[place - 1]?.step ?? 0;
    // GitHub does not open a fold for a link, so the anchors of its steps are outside, on a line of their own before the heading.
    const former = formerSceneAnchor(place, title) + lostAnchors(trace.header, place);
    const anchors = former + anchorsOf(trace, from, step);
    return blocks(
      anchors ? [anchors] : [],
      [`## ${markdown(title)}`],
      says ? [markdown(says)] : [],
      [image(sayPicture(scene), pictureName(name, step))],
      fold(from, step),
    );
  });
  const last = points.at(-1)?.step ?? 0;
  const end = trace.steps.length;
  const rest = last < end ? [anchorsOf(trace, last, end)] : [];
  const messages = blocks(
    ['## The messages'],
    [image(`Space-time diagram of "${trace.header.title}"`, `${name}.svg`)],
  );
  const questions = blocks(...trace.steps.map((step) => questionLines(step, points)));
  return {
    story: blocks(...parts, rest, fold(last, end), messages),
    questions: questions.length > 0 ? blocks(['## Check yourself'], questions) : [],
    violation: broken ? violationLines(broken) : [],
    pictures: picturesOf(trace, telling),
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
  return blocks(
    [`> **${when}:** ${markdown(`${note} ${question.asks}`.trim())}`],
    details('Answer', [markdown(question.answer)]),
  );
}

function violationLines({ violation, says }: NonNullable<Telling['broken']>): Lines {
  const { property, paper } = violation;
  const facts = factsOf(violation).map(({ step, says: fact }) => {
    const where = step === 0 ? 'At the start' : `[Step ${step}](#${stepAnchor(step)})`;
    return `> - ${where}: ${markdown(fact)}.`;
  });
  const promise = says === undefined ? '.' : `, which says: ${markdown(says)} But:`;
  return [
    `> **This run breaks “${markdown(property)}”** (${markdown(paper)})${promise}`,
    '>',
    ...facts,
  ];
}
