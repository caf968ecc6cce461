// Says what a picture shows, for readers who cannot see it.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { NodeId } from '../../node/contract.ts';
import { list, formatValue } from '../../trace/format-values.ts';
import { selectShownExchanges, formatClientRequest, formatClientAnswer } from './clients.ts';
import type { NodeLogRow } from './log-contents.ts';
import { buildNodeLogRows } from './log-contents.ts';
import { listSessionNotes } from './notes.ts';
import { selectShownOverlap, describeMajorityOverlap } from './overlap.ts';
import type { Scene } from './scene.ts';

export function describeNodeInPicture(world: World, node: NodeId): string {
  const state = world.states[node];
  if (!state || world.down.has(node)) return `${node}, crashed`;
  const { role, currentTerm, votedFor, configuration } = state;
  const machine = fieldOf(state, 'machine');
  return [
    `${node}, ${role}${currentTerm === undefined ? '' : ` in term ${currentTerm}`}`,
    ...(votedFor ? [`voted for ${votedFor}`] : []),
    ...(configuration ? [`voters ${formatValue(configuration)}`] : []),
    ...(machine && Object.keys(machine).length > 0
      ? [`holds ${[...formatValue(machine)].slice(0, 40).join('')}`]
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
      .filter((to) => cut.has(linkKey(to, from)) && !cut.has(linkKey(from, to)))
      .map((to) => `Messages get from ${from} to ${to}, but not back.`),
  );

/** All but the nodes and the messages, which a page describes one by one. */
export function describeSceneDetails(scene: Scene): string {
  const { moment, features: topics } = scene;
  const overlap = selectShownOverlap(scene);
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
    ...(topics.clients ? selectShownExchanges(scene).slice(0, 3) : []).map(
      (each) =>
        `${each.client ?? 'A client'} asked ${each.node}, “${formatClientRequest(each)}”: ${formatClientAnswer(each)}.`,
    ),
    ...(topics.logs || scene.onlyLogs ? buildNodeLogRows(scene).map(sayRow) : []),
    ...Object.values(moment.world.states).flatMap((state) => {
      const lines = listSessionNotes(state, scene).map(({ says }) => says);
      return lines.length > 0 ? `On ${state.id}, ${lines.join(' ')}.` : [];
    }),
    ...(overlap ? [describeMajorityOverlap(overlap)] : []),
  ].join(' ');
}

/** A still picture has no parts to describe one by one. */
export function describePicture(scene: Scene): string {
  const { world } = scene.moment;
  return [
    ...world.nodes.map((node) => `${describeNodeInPicture(world, node)}.`),
    describeSceneDetails(scene),
  ]
    .join(' ')
    .trim();
}
