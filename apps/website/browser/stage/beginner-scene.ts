// A cluster for somebody who knows none of Raft's words: what the picture leaves out, and the first page's caption.

import type { World } from '../../../../lib/cluster/world.ts';
import { reachesMajority, reachOf, runningIn } from '../../../../lib/presentation/moment/reach.ts';
import {
  carriesOnly,
  listSentEntries,
  formatShortLabel,
  isRoutine,
} from '../../../../lib/presentation/narrator/messages.ts';
import type { Message, NodeId, NodeState } from '../../../../lib/node/contract.ts';
import { noOp } from '../../../../lib/node/key-value.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';

/** The picture draws no terms for nodes that have none, and no role above a follower. */
export function withoutTerms(world: World): World {
  const newestNear = (id: NodeId) =>
    Math.max(...[...reachOf(world, id)].map((other) => world.states[other]?.currentTerm ?? 0));
  const states = Object.values(world.states).map(({ currentTerm = 0, ...state }): NodeState => ({
    ...state,
    // Without its term, a vote from an earlier election would pass for one in this election.
    ...(currentTerm < newestNear(state.id) && { votedFor: null }),
    role: state.role === 'pre-candidate' ? 'follower' : state.role,
  }));
  // A message has the color of its term.
  const inFlight = world.inFlight.map((each) => ({
    ...each,
    message: { ...each.message, term: 1 },
  }));
  return {
    ...world,
    inFlight,
    states: Object.fromEntries(states.map((state) => [state.id, state])),
  };
}

/** Empty for a message that needs no words. */
export function formatBeginnerLabel(message: Message): string {
  if (message.type === 'PreVote') return 'would you vote?';
  if (isRoutine(message) || carriesOnly(message, noOp)) return '';
  const { length } = listSentEntries(message);
  return length > 1 ? `${length} writes` : formatShortLabel(message);
}

/** Each server shows its data instead of its log. */
export function buildBeginnerScene({ moment }: Scene): Scene {
  const world = withoutTerms(moment.world);
  return {
    features: { clients: true, stores: true, timers: true },
    // An older write that got no answer would look like a second client, and “stepped down” would hide the data.
    moment: {
      ...moment,
      world,
      before: world,
      exchanges: moment.exchanges.slice(-1),
      demotions: {},
    },
    labelFor: (message) => (world.down.has(message.to) ? '' : formatBeginnerLabel(message)),
    isCalm: true,
  };
}

export function describeForBeginner(world: World): string {
  const able = runningIn(world).filter((state) => reachesMajority(world, state));
  if (able.length === 0) {
    return 'You stopped them. New writes wait until a majority can talk, and no finished write is lost.';
  }
  const leader = able.find(({ role }) => role === 'leader');
  if (!leader) return 'The servers that can talk have no leader. Soon they will vote for one.';
  const reached = reachOf(world, leader.id).size;
  const all = world.nodes.length;
  return reached === all
    ? `${leader.id} leads, and copies every write to the others.`
    : `${leader.id} leads. ${reached} of ${all} servers are enough to keep going.`;
}
