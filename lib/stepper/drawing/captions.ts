// Draws the lines below the nodes in the terminal's drawing of a cluster. They show what concerns
// several nodes: cut links, groups of voters, tallies (counts toward a majority), clients'
// requests, and a broken guarantee.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { Tally } from '../../presentation/moment/tallies.ts';
import {
  selectShownExchanges,
  formatClientRequest,
  formatClientAnswer,
} from '../../presentation/picture/clients.ts';
import { computeNodeGrouping } from '../../presentation/picture/groups.ts';
import type { Scene } from '../../presentation/picture/scene.ts';
import { buildTallyCounts } from '../../presentation/picture/tallies.ts';
import { fitToWidth, packIntoLines, applyStyle, wrapToColumns } from '../../terminal/text.ts';

const maxTallies = 3;
const maxClients = 3;
/** The number of spaces between items on one line. */
const itemGap = 3;

export function drawCaptions(scene: Scene, tallies: readonly Tally[], width: number): string[] {
  const { world, contradiction } = scene.moment;
  const sections = [
    drawCutLinks(world),
    drawGroups(scene),
    tallies.slice(0, maxTallies).flatMap((tally) => drawTally(tally, scene)),
    drawClients(scene, width),
  ];

  const lines = sections.flatMap((items) => packIntoLines(items, width, itemGap));
  if (contradiction) {
    lines.push(...wrapToColumns(applyStyle('bad', `! ${contradiction.title}`), width));
  }
  return lines;
}

/** Draws the cut links within each side of a split. cluster.ts draws the split itself as a line. */
function drawCutLinks(world: World): string[] {
  const isCut = (from: string, to: string) => world.cut.has(linkKey(from, to));
  const drawLink = (from: string, to: string) => {
    if (!isCut(from, to)) return '';
    if (!isCut(to, from)) {
      return `${from} ${applyStyle('bad', '─✗─▶')} ${to} (${to} ─▶ ${from} works)`;
    }
    // A link that is cut in both directions is drawn once.
    return from < to ? `${from} ${applyStyle('bad', '◀─✗─▶')} ${to}` : '';
  };

  const links = islandsOf(world)
    .flatMap((side) => side.flatMap((from) => side.map((to) => drawLink(from, to))))
    .filter(Boolean);
  return links.map((link, position) => (position === 0 ? `cut: ${link}` : link));
}

/** Lists the groups of voters, or the data centers, with their nodes. */
function drawGroups(scene: Scene): string[] {
  // A picture draws an outline around each group. An outline has `voters` if it is a side of a
  // split with its own configuration, and then the line between the sides names the voters already.
  if (computeNodeGrouping(scene).outlines.some(({ voters }) => voters)) return [];

  // During a split, the outlines are the sides. To get the groups, pretend that no link is cut.
  const { moment } = scene;
  const world = { ...moment.world, cut: new Set<string>() };
  const { outlines } = computeNodeGrouping({ ...scene, moment: { ...moment, world } });
  return outlines
    .filter(({ nodes }) => nodes.length > 0)
    .map(({ label, nodes, look }) => {
      const name = look === 'outside' ? 'non-voters' : label;
      return `${name}: ${[...new Set(nodes)].join(' ')}`;
    });
}

/** Draws a count for each group of voters, with `●A` for a counted voter and `○B` for the rest. */
function drawTally(tally: Tally, scene: Scene): string[] {
  return buildTallyCounts(tally, scene).map(({ title, age, voters, verdict, isEnough }) => {
    // Only the groups of a joint configuration have an age (old or new).
    const heading = age ? `${tally.state.id} counts ${title}` : title;
    const dots = voters
      .toSorted()
      .map((id) => (tally.counted.has(id) ? `●${id}` : applyStyle('quiet', `○${id}`)));
    return `${heading} ${dots.join(' ')}  ${isEnough ? applyStyle('good', verdict) : verdict}`;
  });
}

/** Draws each request with its answer, in the form `client ─ request ─▶ node: answer`. */
function drawClients(scene: Scene, width: number): string[] {
  if (!scene.features.clients) return [];
  const exchanges = selectShownExchanges(scene)
    .slice(0, maxClients)
    .sort((one, other) => one.askedAt - other.askedAt);

  return exchanges.map((exchange) => {
    const { client = 'client', node, askedAt } = exchange;
    const request = fitToWidth(formatClientRequest(exchange), Math.floor(width / 2));

    // A broken guarantee lists the wrong answers by the step in which each was asked for.
    const isWrong = scene.moment.contradiction?.answers?.includes(askedAt);
    const answer = isWrong
      ? applyStyle('bad', `${formatClientAnswer(exchange)} !`)
      : applyStyle('strong', formatClientAnswer(exchange));
    return fitToWidth(`${client} ─ ${request} ─▶ ${node}: ${answer}`, width);
  });
}
