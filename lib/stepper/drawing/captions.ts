// Draws what is about several nodes, below their rows: cut links, groups of voters, tallies, clients, and a broken guarantee.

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

const mostTallies = 3;
const mostClients = 3;

export function captionLines(scene: Scene, tallies: readonly Tally[], width: number): string[] {
  const { world, contradiction } = scene.moment;
  return [
    ...packIntoLines(cutLinksIn(world), width, 3),
    ...packIntoLines(groupsIn(scene), width, 3),
    ...packIntoLines(
      tallies.slice(0, mostTallies).flatMap((tally) => drawTally(tally, scene)),
      width,
      3,
    ),
    ...packIntoLines(clientsIn(scene, width), width, 3),
    ...(contradiction ? wrapToColumns(applyStyle('bad', `! ${contradiction.title}`), width) : []),
  ];
}

/** The links across a split are drawn as one line between the nodes. */
function cutLinksIn(world: World): string[] {
  const isCut = (from: string, to: string) => world.cut.has(linkKey(from, to));
  const links = islandsOf(world).flatMap((side) =>
    side.flatMap((from) =>
      side
        .filter((to) => isCut(from, to) && (from < to || !isCut(to, from)))
        .map(
          (to) =>
            `${from} ${applyStyle('bad', `${isCut(to, from) ? '◀' : ''}─✗─▶`)} ${to}${isCut(to, from) ? '' : ` (${to} ─▶ ${from} works)`}`,
        ),
    ),
  );
  return links.map((each, place) => (place === 0 ? `cut: ${each}` : each));
}

/** The voters or the data centers. A picture has no room for them during a split. */
function groupsIn(scene: Scene): string[] {
  const { moment } = scene;
  const world = { ...moment.world, cut: new Set<string>() };
  // The line of a split names each side's voters if they differ.
  if (computeNodeGrouping(scene).outlines.some(({ voters }) => voters)) return [];
  return computeNodeGrouping({ ...scene, moment: { ...moment, world } })
    .outlines.filter(({ nodes }) => nodes.length > 0)
    .map(
      ({ label, nodes, look }) =>
        `${look === 'outside' ? 'non-voters' : label}: ${[...new Set(nodes)].join(' ')}`,
    );
}

const drawTally = (tally: Tally, scene: Scene): string[] =>
  buildTallyCounts(tally, scene).map(({ title, age, voters, verdict, isEnough }) => {
    const places = voters
      .toSorted()
      .map((id) => (tally.counted.has(id) ? `●${id}` : applyStyle('quiet', `○${id}`)));
    return `${age ? `${tally.state.id} counts ` : ''}${title} ${places.join(' ')}  ${isEnough ? applyStyle('good', verdict) : verdict}`;
  });

const clientsIn = (scene: Scene, width: number): string[] =>
  (scene.features.clients ? selectShownExchanges(scene) : [])
    .slice(0, mostClients)
    .sort((one, other) => one.askedAt - other.askedAt)
    .map((each) => {
      const { client = 'client', node, askedAt } = each;
      const isWrong = scene.moment.contradiction?.answers?.includes(askedAt);
      const told = isWrong
        ? applyStyle('bad', `${formatClientAnswer(each)} !`)
        : applyStyle('strong', formatClientAnswer(each));
      return fitToWidth(
        `${client} ─ ${fitToWidth(formatClientRequest(each), width >> 1)} ─▶ ${node}: ${told}`,
        width,
      );
    });
