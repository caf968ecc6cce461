// Puts a row of a stress run's moment on the stage. Of a node, it shows only what its messages have shown.

import { linkKey } from '../../../../lib/cluster/network.ts';
import type { InFlightMessage, World } from '../../../../lib/cluster/world.ts';
import type { RecordingExcerpt } from '../../../stress/report/excerpt.ts';
import type { ExcerptRow, DrawnMessage } from '../../../stress/report/excerpt-rows.ts';
import type { NodeId, NodeState } from '../../../../lib/node/contract.ts';
import type { Exchange } from '../../../../lib/presentation/moment/clients.ts';
import { firstMoment } from '../../../../lib/presentation/moment/moment.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';

/** `past` ends with the row to show. */
export function buildExcerptScene(moment: RecordingExcerpt, past: readonly ExcerptRow[]): Scene {
  const exchanges = exchangesAfter(moment, past);
  const shown = { ...firstMoment(worldAfter(moment, past)), exchanges: exchanges ?? [] };
  // Only the proof may say what is broken.
  return {
    features: { clients: exchanges !== undefined },
    moment: { ...shown, contradiction: undefined },
  };
}

function worldAfter({ nodes }: RecordingExcerpt, past: readonly ExcerptRow[]): World {
  const { ms = 0, seen = {}, faults } = past.at(-1) ?? {};
  const { groups = [], down = [] } = faults ?? {};
  const states = nodes.flatMap((id): [NodeId, NodeState][] => {
    // The stage draws a follower as a plain node, and `describeLastSeen` does not call it one.
    const { term, role = 'follower' } = seen[id] ?? {};
    return term === undefined ? [] : [[id, { id, peers: [], role, currentTerm: term }]];
  });
  const isCut = (from: NodeId, to: NodeId) =>
    groups.length > 0 && !groups.some((group) => group.includes(from) && group.includes(to));
  const cut = nodes.flatMap((from) =>
    nodes.filter((to) => to !== from && isCut(from, to)).map((to) => linkKey(from, to)),
  );
  const flying: (InFlightMessage & { readonly shown: DrawnMessage })[] = [];
  for (const [id, { kind, message: shown }] of past.entries()) {
    if (!shown || shown.isHanded) continue;
    if (!nodes.includes(shown.from) || !nodes.includes(shown.to)) continue;
    const { from, to, term, exhibit, line } = shown;
    const message = {
      from,
      to,
      term,
      type: `${exhibit ? `#${exhibit.number} ` : ''}${shown.type}`,
    };
    const place = flying.findIndex((each) => each.shown.line === line);
    if (kind === 'send' || kind === 'copy') flying.push({ id, message, shown });
    else if (place >= 0) flying.splice(place, 1);
  }
  return {
    ...{ nodes, time: ms, due: {} },
    states: Object.fromEntries(states),
    down: new Set(down),
    cut: new Set(cut),
    inFlight: flying,
  };
}

export function describeLastSeen({ seen, faults }: ExcerptRow, node: NodeId): string {
  if (faults.down.includes(node)) return 'down';
  const { term, role } = seen[node] ?? {};
  const last =
    term === undefined
      ? 'not seen lately'
      : `last seen ${role ? `as ${role} ` : ''}in term ${term}`;
  return faults.paused.includes(node) ? `paused, ${last}` : last;
}

/** The latest message between a client and a node; undefined if the moment has none at all. */
function exchangesAfter(
  { nodes, rows }: RecordingExcerpt,
  past: readonly ExcerptRow[],
): Exchange[] | undefined {
  const isClients = ({ message }: ExcerptRow) =>
    message !== undefined && nodes.includes(message.from) !== nodes.includes(message.to);
  if (!rows.some(isClients)) return undefined;
  const row = past.findLast(isClients);
  if (!row?.message) return [];
  const { from, to, type, exhibit } = row.message;
  const isAnswer = nodes.includes(from);
  const [client, node] = isAnswer ? [to, from] : [from, to];
  const command = exhibit?.shows ?? type;
  // What a message says is all that is known. An answer may well be an error.
  return [
    { client, node, command, status: isAnswer ? 'answered' : 'waiting', askedAt: 0, changedAt: 0 },
  ];
}
