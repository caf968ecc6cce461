// Says what a picture shows, for readers who cannot see it.

import { link } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf } from '../moment/happened.ts';
import type { NodeId } from '../../node/contract.ts';
import { list, sayValue } from '../../trace/words.ts';
import { exchangesShown, sayAsked, sayTold } from './clients.ts';
import type { NodeLogRow } from './log-contents.ts';
import { rowsOf } from './log-contents.ts';
import { sessionOf } from './notes.ts';
import { overlapShown, sayOverlap } from './overlap.ts';
import type { Scene } from './scene.ts';

export function sayNode(world: World, node: NodeId): string {
  const state = world.states[node];
  if (!state || world.down.has(node)) return `${node}, crashed`;
  const { role, currentTerm, votedFor, configuration } = state;
  const machine = fieldOf(state, 'machine');
  return [
    `${node}, ${role}${currentTerm === undefined ? '' : ` in term ${currentTerm}`}`,
    ...(votedFor ? [`voted for ${votedFor}`] : []),
    ...(configuration ? [`voters ${sayValue(configuration)}`] : []),
    ...(machine && Object.keys(machine).length > 0
      ? [`holds ${[...sayValue(machine)].slice(0, 40).join('')}`]
      : []),
  ].join(', ');
}

/** A longer log would not be listened to. */
const mostEntries = 12;

function sayRow({ node, lastIncludedIndex, entries, deleted, state }: NodeLogRow): string {
  const isSaved = (state.snapshot?.lastIncludedIndex ?? 0) >= lastIncludedIndex;
  const parts = [
    ...(lastIncludedIndex > 0
      ? [
          `${isSaved ? 'a snapshot' : 'neither a snapshot nor entries'} up to index ${lastIncludedIndex}`,
        ]
      : []),
    ...entries
      .slice(-mostEntries)
      .map(
        ({ command, term, committed }) =>
          `${command} of term ${term}${committed ? ' (committed)' : ''}`,
      ),
    ...deleted.slice(0, mostEntries).map(({ command }) => `${command} is gone`),
  ];
  return `Log of ${node}: ${parts.join(', ') || 'empty'}.`;
}

const sayOneWayLinks = ({ nodes, cut }: World): string[] =>
  nodes.flatMap((from) =>
    nodes
      .filter((to) => cut.has(link(to, from)) && !cut.has(link(from, to)))
      .map((to) => `Messages get from ${from} to ${to}, but not back.`),
  );

/** All but the nodes and the messages, which a page describes one by one. */
export function sayScene(scene: Scene): string {
  const { moment, topics } = scene;
  const overlap = overlapShown(scene);
  const islands = islandsOf(moment.world);
  return [
    ...(moment.contradiction ? [`${moment.contradiction.title}.`] : []),
    ...(islands.length > 1
      ? [`The network is split into ${list(islands.map((each) => each.join(' ')))}.`]
      : []),
    ...sayOneWayLinks(moment.world),
    ...Object.entries(moment.diskFaults).map(
      ([node, { type }]) => `The disk of ${node} ${type === 'stalls' ? type : `was ${type}`}.`,
    ),
    ...(topics.clients ? exchangesShown(scene).slice(0, 3) : []).map(
      (each) =>
        `${each.client ?? 'A client'} asked ${each.node}, “${sayAsked(each)}”: ${sayTold(each)}.`,
    ),
    ...(topics.logs || scene.onlyLogs ? rowsOf(scene).map(sayRow) : []),
    ...Object.values(moment.world.states).flatMap((state) => {
      const lines = sessionOf(state, scene).map(({ says }) => says);
      return lines.length > 0 ? `On ${state.id}, ${lines.join(' ')}.` : [];
    }),
    ...(overlap ? [sayOverlap(overlap)] : []),
  ].join(' ');
}

/** A still picture has no parts to describe one by one. */
export function sayPicture(scene: Scene): string {
  const { world } = scene.moment;
  return [...world.nodes.map((node) => `${sayNode(world, node)}.`), sayScene(scene)]
    .join(' ')
    .trim();
}
