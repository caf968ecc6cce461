// The front page and the tour show a cluster to readers who know none of Raft's vocabulary. This
// file simplifies a scene (the input of a picture) for them, and writes the front page's caption.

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

/**
 * Hides the terms, and shows a pre-candidate as a follower. The picture draws no term for a node
 * that has none, and no role above a follower.
 */
export function withoutTerms(world: World): World {
  const newestReachableTerm = (id: NodeId) =>
    Math.max(...[...reachOf(world, id)].map((other) => world.states[other]?.currentTerm ?? 0));
  const states = Object.values(world.states).map(({ currentTerm = 0, ...state }): NodeState => ({
    ...state,
    // Without its term, a vote from an earlier election would pass for one in this election.
    ...(currentTerm < newestReachableTerm(state.id) && { votedFor: null }),
    role: state.role === 'pre-candidate' ? 'follower' : state.role,
  }));

  // A message is drawn in the color of its term, so give all messages the same term.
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
    // An older write that got no answer would look like a second client, and the label “stepped
    // down” of a demotion would hide the data.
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

export function describeForBeginner(world: World, { isPaused = false } = {}): string {
  const nodesWithMajority = runningIn(world).filter((state) => reachesMajority(world, state));
  if (nodesWithMajority.length === 0) {
    return 'You stopped them. New writes wait until a majority can talk, and no finished write is lost.';
  }
  const leader = nodesWithMajority.find(({ role }) => role === 'leader');
  if (!leader) {
    const outlook = isPaused ? 'Press Play, and they will vote' : 'Soon they will vote';
    return `The servers that can talk have no leader. ${outlook} for one.`;
  }
  const reached = reachOf(world, leader.id).size;
  const all = world.nodes.length;
  return reached === all
    ? `${leader.id} leads, and copies every write to the others.`
    : `${leader.id} leads. ${reached} of ${all} servers are enough to keep going.`;
}
