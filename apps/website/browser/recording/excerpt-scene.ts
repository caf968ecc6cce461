// Builds the picture of the cluster (a "scene") for one row of an excerpt. An excerpt is the part
// of a recorded stress run that leads to the proof of a bug, or else the end of the run. Each row
// is an event in it, such as a message being sent. A stress run can't see inside the nodes, so the
// scene shows only what their messages have revealed. A message of the proof has an `exhibit`, with
// a number and a label.

import { linkKey } from '../../../../lib/cluster/network.ts';
import type { InFlightMessage, World } from '../../../../lib/cluster/world.ts';
import type { RecordingExcerpt } from '../../../stress/report/excerpt.ts';
import type { ActiveFaults, ExcerptRow } from '../../../stress/report/excerpt-rows.ts';
import type { NodeId, NodeState } from '../../../../lib/node/contract.ts';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';
import { firstMoment } from '../../../../lib/presentation/moment/moment.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';

/** `rowsSoFar` ends with the row to show. */
export function buildExcerptScene(
  excerpt: RecordingExcerpt,
  rowsSoFar: readonly ExcerptRow[],
): Scene {
  const { nodes, rows } = excerpt;
  const hasClients = rows.some((row) => isClientMessage(row, nodes));
  const exchanges = listLatestExchange(nodes, rowsSoFar);
  // A world is a state of the cluster, and a moment adds what the picture shows about it. Each row
  // is drawn as if it began a run.
  const moment = firstMoment(buildWorld(nodes, rowsSoFar));

  // Only the proof may say what is broken, so we drop any contradiction that the picture finds.
  return {
    features: { clients: hasClients },
    moment: { ...moment, exchanges, contradiction: undefined },
  };
}

/** Returns, for example, "paused, last seen as leader in term 3". */
export function describeLastSeen({ seen, faults }: ExcerptRow, node: NodeId): string {
  if (faults.down.includes(node)) return 'down';

  const { term, role } = seen[node] ?? {};
  const asRole = role ? `as ${role} ` : '';
  const lastSeen = term === undefined ? 'not seen lately' : `last seen ${asRole}in term ${term}`;
  return faults.paused.includes(node) ? `paused, ${lastSeen}` : lastSeen;
}

/** Reconstructs the cluster's state after the last row, as far as it is known. */
function buildWorld(nodes: World['nodes'], rowsSoFar: readonly ExcerptRow[]): World {
  const row = rowsSoFar.at(-1);
  return {
    nodes,
    time: row?.ms ?? 0,
    due: {},
    states: buildKnownStates(nodes, row?.seen ?? {}),
    down: new Set(row?.faults.down),
    cut: findCutLinks(nodes, row?.faults.groups ?? []),
    inFlight: listMessagesInFlight(nodes, rowsSoFar),
  };
}

function buildKnownStates(nodes: readonly NodeId[], seen: ExcerptRow['seen']): World['states'] {
  const states: [NodeId, NodeState][] = [];
  for (const id of nodes) {
    // The picture draws a follower as a plain node, so that role can stand in for an unknown one.
    const { term, role = 'follower' } = seen[id] ?? {};
    if (term !== undefined) states.push([id, { id, peers: [], role, currentTerm: term }]);
  }
  return Object.fromEntries(states);
}

/** `groups` are the sides of a partition. Without any, the network is intact. */
function findCutLinks(nodes: readonly NodeId[], groups: ActiveFaults['groups']): World['cut'] {
  if (groups.length === 0) return new Set();

  const areConnected = (from: NodeId, to: NodeId) =>
    from === to || groups.some((group) => group.includes(from) && group.includes(to));
  const cutLinks = nodes.flatMap((from) =>
    nodes.filter((to) => !areConnected(from, to)).map((to) => linkKey(from, to)),
  );
  return new Set(cutLinks);
}

/** Lists the messages between nodes that have been sent, but not yet delivered or dropped. */
function listMessagesInFlight(
  nodes: readonly NodeId[],
  rowsSoFar: readonly ExcerptRow[],
): InFlightMessage[] {
  // All rows about a message, and about its copies, have the same line of the recording.
  const inFlight: (InFlightMessage & { readonly line: number })[] = [];

  for (const [id, { kind, message }] of rowsSoFar.entries()) {
    if (!message) continue;
    // What a node hands to its own service doesn't cross the network.
    if (message.isHanded) continue;
    const { from, to, term, exhibit, line } = message;
    if (!nodes.includes(from) || !nodes.includes(to)) continue;

    if (kind === 'send' || kind === 'copy') {
      // The picture labels a message with its type, so the number in the proof goes there.
      const type = exhibit ? `#${exhibit.number} ${message.type}` : message.type;
      const labeledMessage = { from, to, term, type };
      inFlight.push({ id, message: labeledMessage, line });
    } else {
      // Any other row about a message ends the flight of one of its copies.
      const position = inFlight.findIndex((sent) => sent.line === line);
      if (position >= 0) inFlight.splice(position, 1);
    }
  }
  return inFlight;
}

/** Lists the latest message between a client and a node, or nothing if there was none yet. */
function listLatestExchange(
  nodes: readonly NodeId[],
  rowsSoFar: readonly ExcerptRow[],
): Exchange[] {
  const message = rowsSoFar.findLast((row) => isClientMessage(row, nodes))?.message;
  if (!message) return [];

  const { from, to, type, exhibit } = message;
  const isAnswer = nodes.includes(from);
  const [client, node] = isAnswer ? [to, from] : [from, to];
  // An answer may well be an error, so we don't call the request done.
  const status = isAnswer ? 'answered' : 'waiting';
  const label = exhibit?.shows ?? type;
  // These step numbers order several exchanges, and there is only one.
  const steps = { askedAt: 0, changedAt: 0 };
  return [{ client, node, command: label, status, ...steps }];
}

/** True if exactly one end of the row's message is a node. */
function isClientMessage({ message }: ExcerptRow, nodes: readonly NodeId[]): boolean {
  return message !== undefined && nodes.includes(message.from) !== nodes.includes(message.to);
}
