// Tells a recorded run as an illustrated story in Markdown: how things stand, each turning point with its picture, and how it ends.
// GitHub strips scripts and styles, so it uses only headings, images, and folds.

import type { Violation } from '../../checks/property.ts';
import { factsOf } from '../../checks/property.ts';
import { diagramOf } from '../diagram/diagram.ts';
import { momentsOf, withViolation } from '../moment/moment.ts';
import { tell } from '../narrator/narrator.ts';
import { sayChangesIn, sayStanding } from '../narrator/summary.ts';
import { turningPointsOf } from '../narrator/turning-points.ts';
import { sayScene } from '../picture/describe.ts';
import { svgOf } from '../picture/file.ts';
import { sceneAt, settingOf } from '../picture/recorded.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { RuleInfo } from '../../rules/rule.ts';
import { readable } from '../../trace/readable.ts';
import type { Trace } from '../../trace/trace.ts';
import { blocks } from '../../trace/words.ts';
import { finalState } from './final-state.ts';
import { details, markdown } from './markdown.ts';
import { anchorsOf, isLong, stepAnchor, stepFolds } from './steps.ts';
import { wordsIn } from './words.ts';

export interface Telling {
  /** The rules that explain the steps. A step that they would not have taken is told without them. */
  readonly node: RuleNode;
  /** What the names of the pictures begin with. They lie beside the page. */
  readonly name: string;
  /** The name of a rule in Markdown, if it has a link. */
  readonly linkTo?: (rule: RuleInfo) => string;
  /** What a check has found. If it `isGuarantee`, the pictures are alarmed from then on. */
  readonly broken?: {
    readonly violation: Violation;
    readonly says?: string;
    readonly isGuarantee: boolean;
  };
}

type Lines = readonly string[];

export interface Walkthrough {
  /** From how things stand to the last turning point. */
  readonly story: Lines;
  /** The steps that contradict each other, if a check has found some. */
  readonly violation: Lines;
  /** The folds for the end of the page: the order of the messages, and the final state. */
  readonly appendix: Lines;
  /** The text of each picture, by the name of its file. */
  readonly pictures: ReadonlyMap<string, string>;
}

export const pictureName = (name: string, step: number): string => `${name}.step-${step}.svg`;

export const image = (says: string, file: string) =>
  `![${markdown(says)}](${encodeURIComponent(file).replaceAll('(', '%28').replaceAll(')', '%29')})`;

export function walkthroughOf(recorded: Trace, telling: Telling): Walkthrough {
  const trace = readable(recorded);
  const { node, name, broken } = telling;
  const moments = withViolation(
    momentsOf(trace),
    broken?.isGuarantee ? broken.violation : trace.header.violation,
  );
  const points = turningPointsOf(trace, moments);
  const setting = settingOf(trace, moments, node);
  const fold = stepFolds(trace, node, telling.linkTo);
  const between = (from: number, to: number): Lines => {
    const last = moments[to];
    return last && from < to
      ? fold(from, to, sayChangesIn(moments.slice(from, to + 1)) || tell(last).what)
      : [];
  };
  const pictures = new Map<string, string>();
  const parts = points.map(({ step, title, says }, place) => {
    const scene = sceneAt(setting, moments, points, step);
    const from = points[place - 1]?.step ?? 0;
    const file = pictureName(name, step);
    pictures.set(file, svgOf(scene, title));
    const standing =
      place === 0 ? sayStanding(scene.moment.world, setting.topics.logs === true) : '';
    return blocks(
      // GitHub does not open a fold for a link, so the anchors of its steps are at the heading.
      [`## ${anchorsOf(trace, from, step)}${place === 0 ? '' : `${place}. `}${markdown(title)}`],
      says ? [markdown(says)] : [],
      [image(`${title}. ${sayScene(scene)}`, file)],
      standing && !says.includes(standing) ? [`*${markdown(standing)}*`] : [],
      between(from, step),
    );
  });
  const last = points.at(-1)?.step ?? 0;
  const end = trace.steps.length;
  const rest = last < end ? blocks([anchorsOf(trace, last, end)], between(last, end)) : [];
  const drawn = [...pictures.values()];
  pictures.set(`${name}.svg`, diagramOf(isLong(trace) ? onlyEndOf(trace) : trace));
  const diagram = image(`Space-time diagram of "${trace.header.title}"`, `${name}.svg`);
  const { story } = trace.header;
  // The pictures have words, too.
  const told = [story?.stake, story?.teaches, ...points.map(({ says }) => says), ...drawn].join(
    ' ',
  );
  return {
    story: blocks(wordsIn(told), ...parts, rest),
    violation: broken ? violationLines(broken) : [],
    appendix: blocks(
      details(`The order of the ${isLong(trace) ? 'last ' : ''}messages`, [diagram]),
      details('The state of the nodes at the end', finalState(trace, node)),
    ),
    pictures,
  };
}

const stepsInLongDiagram = 40;

/** A diagram folds a prologue. */
const onlyEndOf = ({ header, steps }: Trace): Trace => ({
  header,
  steps: steps.map((each) => {
    const { note: _note, question: _question, ...plain } = each;
    return each.step > steps.length - stepsInLongDiagram ? each : { ...plain, prologue: true };
  }),
});

function violationLines({ violation, says }: NonNullable<Telling['broken']>): Lines {
  const { property, paper } = violation;
  const facts = factsOf(violation).map(({ step, says: fact }) => {
    const where = step === 0 ? 'At the start' : `[Step ${step}](#${stepAnchor(step)})`;
    return `> - ${where}: ${markdown(fact)}.`;
  });
  const promise = says === undefined ? '' : ` ${markdown(says)} But:`;
  return [
    `> **This run breaks “${markdown(property)}”** (${markdown(paper)}).${promise}`,
    '>',
    ...facts,
  ];
}
