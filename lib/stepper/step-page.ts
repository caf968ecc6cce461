// The usual page of the stepper: a step told once, the drawing of the cluster, and as much more as fits.

import { isMessage } from '../node/contract.ts';
import { tell } from '../story/narrator/narrator.ts';
import { entriesIn, gistOf } from '../story/narrator/messages.ts';
import { restingParcels } from '../story/picture/parcels.ts';
import { beside, fitted, packed, styled, wrap } from '../terminal/text.ts';
import { contentOf, sayFields } from '../trace/words.ts';
import { drawCluster } from './drawing/cluster.ts';
import { latestMessages } from './drawing/latest-messages.ts';
import { headline, otherRules, pointLines, printsAt } from './moment.ts';
import type { Moment, Scene } from './scene.ts';
import { opensAt, pictureAt } from './scene.ts';

/** What is shown only if there is room, the most telling first. */
const extras = [
  'variant',
  'gap',
  'about',
  'legend',
  'rules',
  'fields',
  'more gaps',
  'padding',
] as const;

type Part = readonly [lines: readonly string[], extra?: (typeof extras)[number] | undefined];

/** Most texts fit into this many rows, so the drawing below them stands still. */
const textRows = 4;

/** What a terminal of 24 rows leaves for a page. Only a larger one shows the latest messages. */
const usualRoom = 20;

/** `room` is how many lines fit. If there are more, the page scrolls. */
export function stepPage(
  scene: Scene,
  moment: Moment,
  above: readonly string[],
  width: number,
  room: number,
): string[] {
  // A tally's verdict would give the answer away on the screen before a question, too.
  const isAsking = scene.trace.steps[moment.step]?.question !== undefined;
  const { nodes, captions, legend } = drawCluster({ ...pictureAt(scene, moment), isAsking }, width);
  const text = textLines(scene, moment, width);
  const isOpening = opensAt(scene, moment);
  const { about, variant } = scene.trace.header;
  const isAboutNew = isOpening && moment.point && moment.point.says !== about;
  const [event = [], fields = []] = eventLines(scene, moment, width);
  const parts: Part[] = [
    [above],
    [above.length > 0 ? [''] : [], 'more gaps'],
    [isAboutNew ? [...wrap(styled('quiet', about), width), ''] : [], 'about'],
    [isOpening ? otherRules(scene, width) : [], variant ? 'variant' : undefined],
    [text],
    [Array<string>(Math.max(0, textRows - above.length - text.length)).fill(''), 'padding'],
    [[''], 'gap'],
    [nodes],
    [[''], 'more gaps'],
    [event],
    [fields, 'fields'],
    [ruleLines(moment, width), 'rules'],
    [captions],
    [
      printsAt(scene, moment).flatMap((line) =>
        beside(styled('quiet', '  printed by '), line, width),
      ),
    ],
    [[''], 'padding'],
    [legend, 'legend'],
  ];
  const shown = new Set(parts.filter(([, extra]) => !extra));
  const count = () => [...shown].reduce((sum, [lines]) => sum + lines.length, 0);
  for (const part of extras.flatMap((extra) => parts.filter((each) => each[1] === extra)))
    if (count() + part[0].length <= room) shown.add(part);
  const spare = room > usualRoom ? room - count() - 1 : 0;
  const latest = latestMessages(scene.known.slice(0, moment.step + 1), spare);
  const lines = parts.flatMap((part) => (shown.has(part) ? part[0] : []));
  return latest.length > 0 ? [...lines, '', ...latest] : lines;
}

/** The author's words take the place of the narrator's. */
function textLines(scene: Scene, moment: Moment, width: number): string[] {
  const { point } = moment;
  const told = wrap(headline(scene, moment), width);
  if (moment.kind === 'question') return [...beside('? ', moment.question.asks, width), ...told];
  const { question, note } = moment.kind === 'step' ? moment.record : {};
  const answered = (says: string) => wrap(`${styled('accent', 'Answer:')} ${says}`, width);
  if (!point) return question ? answered(question.answer) : note ? wrap(note, width) : told;
  // The turning point gives the reasons, so the first sentence of an answer is enough.
  const [answer = ''] = question?.answer.split(/(?<=\.) /) ?? [];
  return [...(point.says.includes(answer) ? [] : answered(answer)), ...pointLines(point, width)];
}

/** What the arrow stands for, unless the narrator has said it, and then the fields of a message. */
function eventLines(scene: Scene, moment: Moment, width: number): string[][] {
  if (moment.kind !== 'step') return [];
  const picture = pictureAt(scene, moment);
  const { event, act, question, note } = moment.record;
  const { what } = tell(picture.moment);
  const isNarrated = moment.point
    ? `${moment.point.title} ${moment.point.says}`.includes(what)
    : !question && !note;
  const arrow = styled('accent', '▶ ');
  if (!event || !isMessage(event))
    return isNarrated || act.type === 'partition' ? [] : [beside(arrow, what, width)];
  const { length } = entriesIn(event);
  const content = { ...contentOf(event), ...(length > 1 && { entries: `[${gistOf(event)}]` }) };
  const isIgnored = restingParcels(picture).some(({ fate }) => fate === 'ignored');
  const name = styled('strong', event.type) + (isIgnored ? ' (ignored)' : '');
  const [first = '', ...more] = beside(arrow, `${name} ${sayFields(content, true)}`, width);
  return [[first], more.length > 0 ? [fitted(more.slice(0, 2).join(''), width)] : []];
}

function ruleLines(moment: Moment, width: number): string[] {
  const { fired = [] } = moment.kind === 'step' ? moment.record : {};
  const names = fired.map(({ rule, refused }) =>
    refused === undefined ? styled('good', `✓ ${rule}`) : `✗ ${rule} requires “${refused}”`,
  );
  return packed([...new Set(names)], width - 2).map((line) => `  ${line}`);
}
