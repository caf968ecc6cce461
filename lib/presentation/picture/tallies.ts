// Draws the tallies below the cluster. A tally is one node's progress toward a majority, such as a
// candidate's votes or the copies of a leader's entry. It is drawn as one count for each group of
// voters (two during joint consensus): a title, a circle for each voter, and a verdict.
// A tally's `state` is the node that counts, and `of` is what it counts. It is "concluded" once the
// node has acted on it, for example by becoming leader or by committing the entry at `index`.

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
import { showsBareCounts } from './scene.ts';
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
const voterWidthPx = 21;
const checkIconWidthPx = 14;

/** The part of a tally that concerns one group of voters. */
interface Count {
  readonly tally: Tally;
  readonly voters: readonly NodeId[];
  /** Which group of a joint configuration this is. */
  readonly age: 'old' | 'new' | undefined;
  readonly title: string;
  /** For example, `1 of 3, needs 2`. */
  readonly verdict: string;
  /** The voters whose yes is still in flight. */
  readonly coming: readonly NodeId[];
  /** True if every group has a majority and the node has acted on it. The verdict is then green. */
  readonly isEnough: boolean;
}

/** Leaves out the copies of a no-op if the logs are hidden, because it would need explaining. */
export function selectShownTallies({ moment, since, features }: Scene): Tally[] {
  const isAboutNoOp = ({ state, index }: Tally) =>
    index !== undefined && logOf(state).entryAt(index)?.command === noOp;
  return computeTallies(moment, since ?? moment.before).filter(
    (tally) => features.logs || !isAboutNoOp(tally),
  );
}

export function buildTallyCounts(tally: Tally, scene: Scene): Count[] {
  const { groups, counted } = tally;
  const yesesInFlight = findYesesInFlight(tally, scene.moment.world);
  const isEnough =
    isMajority(groups, counted) && isTallyConcluded(tally) && !showsBareCounts(scene);

  return groups.map((voters, position) => {
    const jointAge = position === 0 ? 'old' : 'new';
    const age = groups.length === 1 ? undefined : jointAge;
    const title = age ? formatJointTitle(tally, age, scene) : formatTitle(tally, scene);

    const count = voters.filter((id) => counted.has(id)).length;
    const coming = scene.isAsking ? [] : voters.filter((id) => yesesInFlight.has(id));
    const remark = showsBareCounts(scene)
      ? undefined
      : explainCount(tally, voters.length, count, coming.length);
    const score = `${count} of ${voters.length}`;
    const verdict = remark ? `${score}, ${remark}` : score;
    return { tally, voters, age, title, verdict, coming, isEnough };
  });
}

function explainCount(
  tally: Tally,
  voterCount: number,
  count: number,
  comingCount: number,
): string | undefined {
  const { state, groups, counted, of, index = 0 } = tally;
  const needed = Math.floor(voterCount / 2) + 1;
  const isConcluded = isTallyConcluded(tally);
  // No number of copies is enough to commit an entry from an old term (§5.4.2).
  const isOldEntry =
    of === 'copies' && !isConcluded && logOf(state).termAt(index) !== state.currentTerm;

  if (count < needed) {
    if (!isConcluded && count + comingCount >= needed) return `${comingCount} on the way`;
    // "needs 2" would wrongly suggest that more copies could commit an old entry.
    return isOldEntry ? undefined : `needs ${needed}`;
  }
  if (isOldEntry) return 'but an old term';
  if (!isConcluded && isMajority(groups, counted)) return 'but still waits';
  return of === 'copies' && isConcluded ? 'committed' : 'a majority';
}

function formatJointTitle(tally: Tally, age: 'old' | 'new', scene: Scene): string {
  if (tally.of === 'votes' || tally.of === 'pre-votes') return `${tally.of} of ${age} voters`;
  if (tally.of === 'copies') return `copies on ${age} voters`;
  return `${formatTitle(tally, scene)} on ${age} voters`;
}

function formatTitle(tally: Tally, { features, moment }: Scene): string {
  if (tally.of === 'copies') return formatCopiesTitle(tally, moment);

  const { id } = tally.state;
  const titles = {
    votes: `votes for ${id}`,
    'pre-votes': `pre-votes for ${id}`,
    read: features.rounds ? `confirm ${id} in round ${tally.round}` : `confirm that ${id} leads`,
    replies: `in touch with ${id}`,
    reach: `${id} can reach`,
    promises: `promises to ${id}`,
    acceptances: `accepted ${id}’s value`,
  };
  return titles[tally.of];
}

function formatCopiesTitle(tally: Tally, moment: Scene['moment']): string {
  const { state, counted, index = 0 } = tally;
  const entry = findCountedEntry(tally, moment);
  if (!entry) return `${state.id} counts copies of entry ${index}`;

  const shortCommand = [...abbreviateCommand(entry.command)].slice(0, 12).join('');
  const subject = entry.configuration ? 'the change' : shortCommand;

  // Before the entry is committed, "counts copies" would mislead in two cases: a recorded copy is
  // gone, or the entry is from an old term, whose copies a leader doesn't count (§5.4.2).
  if ((state.commitIndex ?? 0) < index) {
    const isCopyGone = [...counted].some(
      (id) => !logOf(moment.world.states[id] ?? {}).mayHold(index, entry.term),
    );
    if (isCopyGone) return `${state.id} thinks ${subject} is on`;
    if (entry.term < (state.currentTerm ?? 0)) return `${state.id} knows ${subject} is on`;
  }
  return `${state.id} counts copies of ${subject}`;
}

/** If a snapshot has just replaced the entry, the leader had it a step ago, or a follower did. */
function findCountedEntry({ state, index = 0 }: Tally, { before }: Scene['moment']) {
  const log = logOf(state);
  const leaderEntry = log.entryAt(index) ?? logOf(before.states[state.id] ?? {}).entryAt(index);
  if (leaderEntry) return leaderEntry;

  return Object.values(before.states)
    .map((other) => logOf(other).entryAt(index))
    .find((entry) => entry !== undefined && entry.term === log.termAt(index));
}

/** Draws the first tally and any others that fit, each near the nodes that it is about. */
export function drawTallies(
  scene: Scene,
  tallies: readonly Tally[],
  nodes: readonly PlacedNode[],
  strip: Box,
): { shapes: Shape[]; boxes: Box[] } {
  const counts: Count[] = [];
  for (const tally of tallies) {
    const added = buildTallyCounts(tally, scene);
    const fits = sum([...counts, ...added].map(measureCount)) <= strip.width;
    if (counts.length === 0 || fits) counts.push(...added);
  }

  const averageX = (ids: readonly NodeId[]) => {
    const xs = nodes.filter(({ id }) => ids.includes(id)).map(({ at }) => at.x);
    return xs.length > 0 ? sum(xs) / xs.length : strip.x;
  };
  // A count goes below the node that counts, to show whose it is. It goes below its voters instead
  // if it is one half of a joint count, or is the only count in an intact network.
  const isOnlyCount = counts.length === 1 && scene.moment.world.cut.size === 0;
  const slots = counts.map((count) => ({
    x: averageX(count.age !== undefined || isOnlyCount ? count.voters : [count.tally.state.id]),
    width: measureCount(count),
  }));
  const centers = arrangeInRow(slots, leftOf(strip), rightOf(strip));

  const shapes = counts.map((count, position) => {
    const key = `${count.tally.state.id} ${count.age ?? ''}`;
    const at = { x: centers[position] ?? 0, y: strip.y };
    return keyedGroup('tally', key, at, drawCount(count, scene));
  });
  const boxes = slots.map(({ width }, position) => ({
    ...strip,
    x: centers[position] ?? 0,
    width,
  }));
  return { shapes, boxes };
}

const measureCount = ({ voters, title, verdict, isEnough }: Count): number =>
  8 +
  Math.max(
    voters.length * voterWidthPx,
    estimatePictureTextWidth(title, titleFont),
    estimatePictureTextWidth(verdict, verdictFont) + (isEnough ? checkIconWidthPx : 0),
  );

function drawCount(count: Count, scene: Scene): Shapes {
  const { tally, voters, age, title, verdict, coming, isEnough } = count;
  const paint = chooseVoterColor(tally);
  const voterShapes = voters.toSorted().map((id, position) => {
    const at = { x: (position - (voters.length - 1) / 2) * voterWidthPx, y: 0 };
    const isCounted = tally.counted.has(id);
    const isStruckOut = !isCounted && scene.moment.world.down.has(id);
    return [
      drawVoter(id, at, isCounted, paint),
      coming.includes(id) && circle(at, 9.5, stroke(paint, 1.8, '2 4')),
      isStruckOut && path(`M${at.x - 7} 7l14 -14`, stroke(pictureColor('bad'), 1.5)),
    ];
  });

  const titleColor = age ? outlineStyles[age].paint : pictureColor('text');
  const pendingColor = showsBareCounts(scene) ? 'muted' : 'slow';
  const verdictColor = pictureColor(isEnough ? 'good' : pendingColor);
  const verdictX = isEnough ? checkIconWidthPx / 2 : 0;
  return [
    text(title, { x: 0, y: -19 }, { ...titleFont, fill: titleColor }),
    voterShapes,
    isEnough && checkIcon({ x: -estimatePictureTextWidth(verdict, verdictFont) / 2 - 2, y: 19 }),
    text(verdict, { x: verdictX, y: 19 }, { ...verdictFont, fill: verdictColor }),
  ];
}

/** Copies have the color of their entry's term, and everything else that of the current term. */
function chooseVoterColor({ state, of, index = 0 }: Tally): string {
  if (of !== 'copies' || state.currentTerm === undefined) return termColor(state.currentTerm);
  return termColor(logOf(state).termAt(index) ?? state.currentTerm);
}

export function drawVoter(id: NodeId, at: Point, isCounted: boolean, paint: string): Shapes {
  const font = {
    size: id.length > 1 ? smallestFontPx : 11.5,
    isBold: isCounted,
    fill: pictureColor(isCounted ? 'paper' : 'muted'),
  };
  const emptyStyle = { fill: pictureColor('paper'), ...stroke(pictureColor('line'), 1.2) };
  return [
    circle(at, 9.5, isCounted ? { fill: paint } : emptyStyle),
    text(truncateToPixels(id, font, 20), at, font),
  ];
}
