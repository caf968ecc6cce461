// Draws the counts below the cluster: a place for each voter, filled if it is counted, and whether that is a majority.

import type { Tally } from '../moment/tallies.ts';
import { findYesesInFlight, isTallyConcluded, computeTallies } from '../moment/tallies.ts';
import { abbreviateCommand } from '../narrator/messages.ts';
import { isMajority } from '../../checks/quorums.ts';
import type { NodeId } from '../../node/contract.ts';
import { noOp } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import { pictureColor, termColor } from './colors.ts';
import type { Box, Point } from './geometry.ts';
import { arrangeInRow, leftOf, rightOf, sum } from './geometry.ts';
import { outlineStyles } from './groups.ts';
import { checkIcon } from './icons.ts';
import type { PlacedNode } from './node.ts';
import type { Scene } from './scene.ts';
import type { Shape, Shapes } from './shapes.ts';
import {
  circle,
  truncateToPixels,
  keyedGroup,
  path,
  smallestFontPx,
  stroke,
  text,
  estimatePictureTextWidth,
} from './shapes.ts';

export const tallyStripHeightPx = 58;

const titleFont = { size: 12 };
const verdictFont = { size: 12, isBold: true };
const placePx = 21;

/** One group of voters in a tally. */
interface Count {
  readonly tally: Tally;
  readonly voters: readonly NodeId[];
  readonly age: 'old' | 'new' | undefined;
  readonly title: string;
  readonly verdict: string;
  /** The voters whose yes is on its way. */
  readonly coming: readonly NodeId[];
  /** True if every group has a majority, and the node has acted on that. Only then is the count green. */
  readonly isEnough: boolean;
}

function sayWhat(
  { state, counted, of, index = 0, round }: Tally,
  { features: topics, moment }: Scene,
): string {
  const { id } = state;
  // If the leader has just replaced the entry with a snapshot, it had it before, or a follower still has it.
  const { states } = moment.before;
  const entry =
    logOf(state).entryAt(index) ??
    logOf(states[id] ?? {}).entryAt(index) ??
    Object.values(states)
      .map((each) => logOf(each).entryAt(index))
      .find((each) => each !== undefined && each.term === logOf(state).termAt(index));
  const what = !entry
    ? `entry ${index}`
    : entry.configuration
      ? 'the change'
      : [...abbreviateCommand(entry.command)].slice(0, 12).join('');
  // A leader doesn't count the copies of an entry from an old term (§5.4.2), and a copy that it knows of may be gone.
  const isGone =
    entry !== undefined &&
    [...counted].some((each) => !logOf(moment.world.states[each] ?? {}).mayHold(index, entry.term));
  const isMereRecord =
    entry !== undefined &&
    (state.commitIndex ?? 0) < index &&
    (entry.term < (state.currentTerm ?? 0) || isGone);
  return {
    votes: `votes for ${id}`,
    'pre-votes': `pre-votes for ${id}`,
    copies: isMereRecord
      ? `${id} ${isGone ? 'thinks' : 'knows'} ${what} is on`
      : `${id} counts copies of ${what}`,
    read: topics.rounds ? `confirm ${id} in round ${round}` : `confirm that ${id} leads`,
    replies: `in touch with ${id}`,
    reach: `${id} can reach`,
    promises: `promises to ${id}`,
    acceptances: `accepted ${id}’s value`,
  }[of];
}

/** Without the logs, a no-op would need explaining. */
export const selectShownTallies = ({
  moment,
  since = moment.before,
  features: topics,
}: Scene): Tally[] =>
  computeTallies(moment, since).filter(
    ({ state, index }) =>
      topics.logs || index === undefined || logOf(state).entryAt(index)?.command !== noOp,
  );

export function buildTallyCounts(tally: Tally, scene: Scene): Count[] {
  const { isAsking } = scene;
  const { state, groups, counted, of, index = 0 } = tally;
  const isDone = isTallyConcluded(tally);
  const isOld = of === 'copies' && !isDone && logOf(state).termAt(index) !== state.currentTerm;
  const hasQuorum = isMajority(groups, counted);
  const yeses = findYesesInFlight(tally, scene.moment.world);
  return groups.map((voters, place) => {
    const count = voters.filter((id) => counted.has(id)).length;
    const needed = (voters.length >> 1) + 1;
    const age = groups.length === 1 ? undefined : place === 0 ? 'old' : 'new';
    const coming = isAsking ? [] : voters.filter((id) => yeses.has(id));
    const judge = () => {
      if (!isDone && count < needed && count + coming.length >= needed) {
        return `, ${coming.length} on the way`;
      }
      // No number of copies is enough to commit an entry from an old term.
      if (count < needed) return isOld ? '' : `, needs ${needed}`;
      if (isOld) return ', but an old term';
      if (hasQuorum && !isDone) return ', but still waits';
      return of === 'copies' && isDone ? ', committed' : ', a majority';
    };
    const verdict = `${count} of ${voters.length}${isAsking ? '' : judge()}`;
    const what = sayWhat(tally, scene);
    const inGroup =
      of === 'votes' || of === 'pre-votes' ? `${of} of` : `${of === 'copies' ? of : what} on`;
    const title = age ? `${inGroup} ${age} voters` : what;
    return {
      tally,
      voters,
      age,
      title,
      verdict,
      coming,
      isEnough: hasQuorum && isDone && !isAsking,
    };
  });
}

const widthOfCount = ({ voters, title, verdict, isEnough }: Count): number =>
  8 +
  Math.max(
    voters.length * placePx,
    estimatePictureTextWidth(title, titleFont),
    estimatePictureTextWidth(verdict, verdictFont) + (isEnough ? 14 : 0),
  );

/** As many as fit, each near the nodes that it is about. */
export function drawTallies(
  scene: Scene,
  tallies: readonly Tally[],
  nodes: readonly PlacedNode[],
  strip: Box,
): { shapes: Shape[]; boxes: Box[] } {
  const counts: Count[] = [];
  for (const more of tallies.map((tally) => buildTallyCounts(tally, scene))) {
    if (counts.length === 0 || sum([...counts, ...more].map(widthOfCount)) <= strip.width) {
      counts.push(...more);
    }
  }
  const xOf = (ids: readonly NodeId[]) => {
    const xs = nodes.flatMap(({ id, at }) => (ids.includes(id) ? at.x : []));
    return xs.length > 0 ? sum(xs) / xs.length : strip.x;
  };
  const isAlone = counts.length === 1 && scene.moment.world.cut.size === 0;
  const wishes = counts.map((count) => ({
    x: xOf(count.age || isAlone ? count.voters : [count.tally.state.id]),
    width: widthOfCount(count),
  }));
  const centers = arrangeInRow(wishes, leftOf(strip), rightOf(strip));
  const shapes = counts.map((count, place) =>
    keyedGroup(
      'tally',
      `${count.tally.state.id} ${count.age ?? ''}`,
      { x: centers[place] ?? 0, y: strip.y },
      drawCount(count, scene),
    ),
  );
  const boxes = wishes.map(({ width }, place) => ({ ...strip, x: centers[place] ?? 0, width }));
  return { shapes, boxes };
}

export function drawVoter(id: NodeId, at: Point, isCounted: boolean, paint: string): Shapes {
  const font = {
    size: id.length > 1 ? smallestFontPx : 11.5,
    isBold: isCounted,
    fill: pictureColor(isCounted ? 'paper' : 'muted'),
  };
  const empty = { fill: pictureColor('paper'), ...stroke(pictureColor('line'), 1.2) };
  return [
    circle(at, 9.5, isCounted ? { fill: paint } : empty),
    text(truncateToPixels(id, font, 20), at, font),
  ];
}

function drawCount(
  { tally, voters, age, title, verdict, coming, isEnough }: Count,
  { moment, isAsking }: Scene,
): Shapes {
  const { state, counted, of, index = 0 } = tally;
  const paint = termColor(
    of === 'copies' && state.currentTerm !== undefined
      ? (logOf(state).termAt(index) ?? state.currentTerm)
      : state.currentTerm,
  );
  const ink = isEnough ? pictureColor('good') : pictureColor(isAsking ? 'muted' : 'slow');
  const shiftPx = isEnough ? 7 : 0;
  return [
    text(
      title,
      { x: 0, y: -19 },
      { ...titleFont, fill: age ? outlineStyles[age].paint : pictureColor('text') },
    ),
    voters.toSorted().map((id, place) => {
      const at = { x: (place - (voters.length - 1) / 2) * placePx, y: 0 };
      const isCounted = counted.has(id);
      return [
        drawVoter(id, at, isCounted, paint),
        coming.includes(id) && circle(at, 9.5, stroke(paint, 1.8, '2 4')),
        !isCounted &&
          moment.world.down.has(id) &&
          path(`M${at.x - 7} 7l14 -14`, stroke(pictureColor('bad'), 1.5)),
      ];
    }),
    isEnough && checkIcon({ x: -estimatePictureTextWidth(verdict, verdictFont) / 2 - 2, y: 19 }),
    text(verdict, { x: shiftPx, y: 19 }, { ...verdictFont, fill: ink }),
  ];
}
