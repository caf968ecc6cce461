// Describes a picture in sentences, for people who use a screen reader. A scene is the input of a
// picture: one moment of a run, plus the features (logs, clients, and so on) that are shown.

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

/** Nobody would listen to a longer list of entries. */
const maxEntries = 12;
const maxStoreLetters = 40;

/** Describes everything at once, for an SVG file, whose parts can't be visited one by one. */
export function describePicture(scene: Scene): string {
  const { world } = scene.moment;
  const nodes = world.nodes.map((node) => `${describeNodeInPicture(world, node)}.`);
  return [...nodes, describeSceneDetails(scene)].join(' ').trim();
}

/** Returns, for example, `B, follower in term 2, voted for A`. */
export function describeNodeInPicture(world: World, node: NodeId): string {
  const state = world.states[node];
  if (!state || world.down.has(node)) return `${node}, crashed`;

  const { role, currentTerm, votedFor, configuration } = state;
  const inTerm = currentTerm === undefined ? '' : ` in term ${currentTerm}`;
  const phrases = [node, `${role}${inTerm}`];
  if (votedFor) phrases.push(`voted for ${votedFor}`);
  if (configuration) phrases.push(`voters ${formatValue(configuration)}`);

  const machine = fieldOf(state, 'machine');
  if (machine && Object.keys(machine).length > 0) {
    const contents = [...formatValue(machine)].slice(0, maxStoreLetters).join('');
    phrases.push(`holds ${contents}`);
  }
  return phrases.join(', ');
}

/** Describes all but the nodes and the messages, which a web page describes one by one. */
export function describeSceneDetails(scene: Scene): string {
  const { moment, features } = scene;
  const sentences: string[] = [];
  if (moment.contradiction) sentences.push(`${moment.contradiction.title}.`);
  sentences.push(...describeNetwork(moment.world));

  for (const [node, { type }] of Object.entries(moment.diskFaults)) {
    const fault = type === 'stalls' ? type : `was ${type}`;
    sentences.push(`The disk of ${node} ${fault}.`);
  }

  if (features.clients) sentences.push(...describeClients(scene));
  if (features.logs || scene.onlyLogs) sentences.push(...buildNodeLogRows(scene).map(describeLog));

  for (const state of Object.values(moment.world.states)) {
    const lines = listSessionNotes(state, scene).map(({ says }) => says);
    if (lines.length > 0) sentences.push(`On ${state.id}, ${lines.join(' ')}.`);
  }

  const overlap = selectShownOverlap(scene);
  if (overlap) sentences.push(describeMajorityOverlap(overlap));
  return sentences.join(' ');
}

function describeNetwork(world: World): string[] {
  const { nodes, cut } = world;
  const sides = islandsOf(world).map((side) => side.join(' '));
  const partition = sides.length > 1 ? [`The network is split into ${list(sides)}.`] : [];
  const oneWayLinks = nodes.flatMap((from) =>
    nodes
      .filter((to) => cut.has(linkKey(to, from)) && !cut.has(linkKey(from, to)))
      .map((to) => `Messages get from ${from} to ${to}, but not back.`),
  );
  return [...partition, ...oneWayLinks];
}

function describeClients(scene: Scene): string[] {
  const exchanges = selectShownExchanges(scene).slice(0, 3);
  return exchanges.map((exchange) => {
    const client = exchange.client ?? 'A client';
    const request = formatClientRequest(exchange);
    if (exchange.status === 'planned') return `${client} has not sent “${request}” yet.`;
    return `${client} asked ${exchange.node}, “${request}”: ${formatClientAnswer(exchange)}.`;
  });
}

function describeLog({ node, lastIncludedIndex, entries, deleted, state }: NodeLogRow): string {
  const phrases: string[] = [];
  if (lastIncludedIndex > 0) {
    const hasSnapshot = (state.snapshot?.lastIncludedIndex ?? 0) >= lastIncludedIndex;
    const prefix = hasSnapshot ? 'a snapshot' : 'neither a snapshot nor entries';
    phrases.push(`${prefix} up to index ${lastIncludedIndex}`);
  }
  for (const { command, term, committed } of entries.slice(-maxEntries)) {
    phrases.push(`${command} of term ${term}${committed ? ' (committed)' : ''}`);
  }
  for (const { command } of deleted.slice(0, maxEntries)) phrases.push(`${command} is gone`);

  return `Log of ${node}: ${phrases.join(', ') || 'empty'}.`;
}
