// Draws what is about several nodes, below their rows: cut links, groups of voters, tallies, clients, and a broken guarantee.

import { link } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { Tally } from '../../story/moment/tallies.ts';
import { exchangesShown, sayAsked, sayTold } from '../../story/picture/clients.ts';
import { groupingOf } from '../../story/picture/groups.ts';
import type { Scene } from '../../story/picture/scene.ts';
import { countsOf } from '../../story/picture/tallies.ts';
import { fitted, packed, styled, wrap } from '../../terminal/text.ts';

const mostTallies = 3;
const mostClients = 3;

export function captionLines(scene: Scene, tallies: readonly Tally[], width: number): string[] {
  const { world, contradiction } = scene.moment;
  return [
    ...packed(cutLinksIn(world), width, 3),
    ...packed(groupsIn(scene), width, 3),
    ...packed(
      tallies.slice(0, mostTallies).flatMap((tally) => drawTally(tally, scene)),
      width,
      3,
    ),
    ...packed(clientsIn(scene, width), width, 3),
    ...(contradiction ? wrap(styled('bad', `! ${contradiction.title}`), width) : []),
  ];
}

/** The links across a split are drawn as one line between the nodes. */
function cutLinksIn(world: World): string[] {
  const isCut = (from: string, to: string) => world.cut.has(link(from, to));
  const links = islandsOf(world).flatMap((side) =>
    side.flatMap((from) =>
      side
        .filter((to) => isCut(from, to) && (from < to || !isCut(to, from)))
        .map(
          (to) =>
            `${from} ${styled('bad', `${isCut(to, from) ? '◀' : ''}─✗─▶`)} ${to}${isCut(to, from) ? '' : ` (${to} ─▶ ${from} works)`}`,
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
  if (groupingOf(scene).outlines.some(({ voters }) => voters)) return [];
  return groupingOf({ ...scene, moment: { ...moment, world } })
    .outlines.filter(({ nodes }) => nodes.length > 0)
    .map(
      ({ label, nodes, look }) =>
        `${look === 'outside' ? 'non-voters' : label}: ${[...new Set(nodes)].join(' ')}`,
    );
}

const drawTally = (tally: Tally, scene: Scene): string[] =>
  countsOf(tally, scene).map(({ title, age, voters, verdict, isEnough }) => {
    const places = voters
      .toSorted()
      .map((id) => (tally.counted.has(id) ? `●${id}` : styled('quiet', `○${id}`)));
    return `${age ? `${tally.state.id} counts ` : ''}${title} ${places.join(' ')}  ${isEnough ? styled('good', verdict) : verdict}`;
  });

const clientsIn = (scene: Scene, width: number): string[] =>
  (scene.topics.clients ? exchangesShown(scene) : [])
    .slice(0, mostClients)
    .sort((one, other) => one.askedAt - other.askedAt)
    .map((each) => {
      const { client = 'client', node, askedAt } = each;
      const isWrong = scene.moment.contradiction?.answers?.includes(askedAt);
      const told = isWrong ? styled('bad', `${sayTold(each)} !`) : styled('strong', sayTold(each));
      return fitted(`${client} ─ ${fitted(sayAsked(each), width >> 1)} ─▶ ${node}: ${told}`, width);
    });
