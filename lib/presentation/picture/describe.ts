// Describes a picture in sentences, for people who use a screen reader. A scene is the input of a
// picture: one moment of a run, plus the features (logs, clients, and so on) that are shown.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf } from '../moment/step-summary.ts';
import { formatMessageAsNoun } from '../narrator/messages.ts';
import type { NodeId } from '../../node/contract.ts';
import { list, formatValue } from '../../trace/format-values.ts';
import { selectShownExchanges, formatClientRequest, formatClientAnswer } from './clients.ts';
import type { NodeLogRow } from './log-contents.ts';
import { buildNodeLogRows } from './log-contents.ts';
import type { MessageGroup } from './message-groups.ts';
import { listStillMessageGroups } from './message-groups.ts';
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
  // A file is a quiet picture: it leaves out the messages in flight that have no label.
  const messages = listDrawnMessages({ ...scene, isQuiet: true }).filter(
    ({ label, deliveryStatus }) => label || deliveryStatus !== 'flying',
  );
  return [...nodes, describeSceneDetails(scene, messages)].join(' ').trim();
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

/**
 * Describes all but the nodes. A web page has a button for each node and each message in flight, so
 * by default, `messages` are the others: those that have arrived or were lost.
 */
export function describeSceneDetails(
  scene: Scene,
  messages = listDrawnMessages(scene).filter(({ id }) => id === undefined),
): string {
  const { moment, features } = scene;
  const sentences: string[] = [];
  if (moment.contradiction) sentences.push(`${moment.contradiction.title}.`);
  sentences.push(...describeNetwork(moment.world), ...describeMessages(messages));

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
  const islands = islandsOf(world);
  const sides = islands.map((side) => side.join(' '));
  const partition = sides.length > 1 ? [`The network is split into ${list(sides)}.`] : [];

  // The partition implies the cuts between its sides, but not those within a side.
  const cutLinks = islands.flatMap((side) =>
    side.flatMap((one, position) =>
      side
        .slice(position + 1)
        .filter((other) => cut.has(linkKey(one, other)) && cut.has(linkKey(other, one)))
        .map((other) => `The link between ${one} and ${other} is cut.`),
    ),
  );
  const oneWayLinks = nodes.flatMap((from) =>
    nodes
      .filter((to) => cut.has(linkKey(to, from)) && !cut.has(linkKey(from, to)))
      .map((to) => `Messages get from ${from} to ${to}, but not back.`),
  );
  return [...partition, ...cutLinks, ...oneWayLinks];
}

/** A moving message is gone before a screen reader could say it. */
const listDrawnMessages = (scene: Scene): MessageGroup[] =>
  scene.onlyLogs || scene.progressOf ? [] : listStillMessageGroups(scene);

/** Like messages of a sender share a sentence: `From A to B and C, in flight: vote for me.` */
function describeMessages(groups: readonly MessageGroup[]): string[] {
  const sentences = groups.map((group) => {
    const says = formatMessageWithStatus(group);
    const receivers = groups
      .filter((other) => other.shown.from === group.shown.from)
      .filter((other) => formatMessageWithStatus(other) === says)
      .map(({ shown }) => shown.to);
    const period = says.endsWith('?') ? '' : '.';
    return `From ${group.shown.from} to ${list([...new Set(receivers)].sort())}, ${says}${period}`;
  });
  return [...new Set(sentences)];
}

/** Returns, for example, `arrived: x=1`. */
function formatMessageWithStatus(group: MessageGroup): string {
  const { deliveryStatus, shown, label, longLabel } = group;
  // The picture may have only a cross for a lost message.
  if (deliveryStatus === 'lost') return `lost: ${formatMessageAsNoun(shown)}`;

  // Every other label already says what has become of its message.
  const fullLabel = longLabel ?? label;
  return deliveryStatus === 'flying' ? `in flight: ${fullLabel}` : fullLabel;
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
