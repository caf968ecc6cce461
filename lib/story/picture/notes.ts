// Chooses the few words that stand below a node.

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import { electionTimeout } from '../../cluster/random.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf, recordIn, roundOf } from '../moment/happened.ts';
import { holdsLease } from '../moment/leases.ts';
import { storeOf, unannouncedCommitOf } from '../moment/past.ts';
import { leadersIn } from '../moment/reach.ts';
import type { Tally } from '../moment/tallies.ts';
import { shortCommand } from '../narrator/messages.ts';
import type { NodeState } from '../../node/contract.ts';
import { isEntry } from '../../trace/words.ts';
import { color, termColor } from './colors.ts';
import type { Point } from './geometry.ts';
import { votersIn } from './groups.ts';
import { check, clock, hourglass, shield } from './icons.ts';
import type { Scene } from './scene.ts';
import type { Shape } from './shapes.ts';
import { retrierIn } from './topics.ts';

export interface Note {
  readonly says: string;
  readonly paint: string;
  readonly icon?: (at: Point, paint: string) => Shape;
}

type Finder = (
  state: NodeState,
  scene: Scene,
  tallies: readonly Tally[],
) => Note | false | undefined;

const quiet = (says: string): Note => ({ says, paint: color('muted') });

export const hasLease = (state: NodeState, { topics, node, moment }: Scene): boolean =>
  topics.leases === true &&
  node !== undefined &&
  !moment.world.down.has(state.id) &&
  holdsLease(node, state);

/** `x is 1`, or undefined for an empty store. */
export function sayStore(state: object): string | undefined {
  const values = Object.entries(storeOf(state));
  const [[key, value] = []] = values;
  if (values.length === 0) return undefined;
  return values.length === 1
    ? `${key} is ${value}`
    : values.map((each) => each.join('=')).join(' ');
}

const diskFault: Finder = ({ id }, { moment: { diskFaults, world } }) => {
  const fault = diskFaults[id];
  if (fault?.type === 'stalls') {
    const ms = world.time - fault.sinceMs;
    return {
      says: ms > 0 ? `writing for ${ms} ms` : 'slow write',
      paint: color('slow'),
      icon: hourglass,
    };
  }
  const words = { destroyed: 'disk destroyed', lost: 'lost its old disk', forced: 'voters forced' };
  return fault && { says: words[fault.type], paint: color('bad') };
};

/** What a node of Paxos has accepted, or else what it would like to. */
const accepted: Finder = (state) => {
  const entry = fieldOf(state, 'accepted');
  const wanted = fieldOf(state, 'wanted');
  if (!isEntry(entry)) return typeof wanted === 'string' && quiet(`wants ${wanted}`);
  return { says: `accepted ${entry.command}`, paint: termColor(entry.term) };
};

const acceptedIn: Finder = (state) => {
  const entry = fieldOf(state, 'accepted');
  return isEntry(entry) && { says: `in term ${entry.term}`, paint: termColor(entry.term) };
};

const demoted: Finder = (state, { moment: { world, demotions } }) => {
  const { by, atMs = -Infinity } = demotions[state.id] ?? {};
  if (world.time - atMs > electionTimeout.high) return undefined;
  if (by === 'restart') return { says: 'has restarted', paint: color('slow') };
  // A leader of Paxos steps down when its work is done.
  return (
    state.role === 'follower' &&
    !fieldOf(state, 'chosen') && { says: 'stepped down', paint: color('slow') }
  );
};

const forgotten: Finder = (_, { topics }) => topics.disks && quiet('memory is gone');

const hadCommitted: Finder = ({ id }, { moment }) => {
  const command = unannouncedCommitOf(moment.world, id);
  return (
    command !== undefined && { says: `committed ${shortCommand(command)}`, paint: color('good') }
  );
};

const chosen: Finder = (state) => {
  const value = fieldOf(state, 'chosen');
  return (
    typeof value === 'string' && { says: `${value} is chosen`, paint: color('good'), icon: check }
  );
};

const lease: Finder = (state, scene) =>
  scene.topics.leases &&
  scene.node &&
  state.role === 'leader' &&
  (hasLease(state, scene)
    ? { says: 'holds a lease', paint: color('good'), icon: shield }
    : quiet('no usable lease'));

const wrongClock: Finder = ({ id }, { clockRates }) => {
  const rate = clockRates?.[id] ?? 1;
  return (
    rate !== 1 && {
      says: rate < 1 ? 'slow clock' : 'fast clock',
      paint: color('slow'),
      icon: clock,
    }
  );
};

const transfer: Finder = (state) => {
  const { target } = Object.fromEntries(recordIn(state, 'transfer'));
  return (
    state.role === 'leader' &&
    typeof target === 'string' && { says: `hands over to ${target}`, paint: color('slow') }
  );
};

const catchingUp: Finder = ({ id }, { moment: { world } }) =>
  leadersIn(world).some((leader) => {
    const { voters } = Object.fromEntries(recordIn(leader, 'change'));
    const isAdded = Array.isArray(voters) && voters.includes(id);
    return isAdded && !groupsOf(leader).flat().includes(id);
  }) && { says: 'catching up', paint: color('slow') };

/** Without a partition, an outline shows who has no vote. */
const nonVoter: Finder = ({ id }, { topics, moment: { world } }) => {
  const sides = topics.members ? islandsOf(world) : [];
  const side = sides.find((each) => each.includes(id));
  return sides.length > 1 && !votersIn(world, side).flat().includes(id) && quiet('no vote');
};

const ownVoters: Finder = ({ configuration, id }, { topics, moment: { world } }) => {
  if (!topics.members || !configuration) return undefined;
  // The outline of each side of a partition names its voters.
  const side = topics.majorities ? islandsOf(world).find((each) => each.includes(id)) : undefined;
  const shown = votersIn(world, side);
  const isInvolved = [...configuration, ...shown].flat().includes(id);
  const voters = configuration.map((group) => group.join('')).join('+');
  return (
    isInvolved &&
    !isSameConfiguration(configuration, shown) &&
    quiet(configuration.length > 1 ? 'its voters: joint' : `its voters: ${voters}`)
  );
};

const vote: Finder = ({ id, votedFor, currentTerm, log }, { topics }, tallies) => {
  const isOpen = tallies.some(
    ({ of, state }) => of === 'votes' && state.currentTerm === currentTerm,
  );
  const isShown = !topics.disks && (isOpen || log === undefined);
  return (
    isShown &&
    !!votedFor &&
    votedFor !== id && { says: `voted for ${votedFor}`, paint: termColor(currentTerm) }
  );
};

const contact: Finder = (state, { topics }) => {
  const { role, hearsLeader } = state;
  const leader = fieldOf(state, 'leaderId');
  if (!topics.contact || role === 'leader' || hearsLeader === undefined) return undefined;
  if (!hearsLeader) return quiet('hears no leader');
  const says = typeof leader === 'string' ? `heard from ${leader}` : 'won’t vote yet';
  return { says, paint: color('good'), icon: shield };
};

const store: Finder = (state, { topics }) => {
  const says = topics.stores && !topics.logs && sayStore(state);
  return !!says && { says, paint: color('text') };
};

const round: Finder = (state, { topics }) =>
  topics.rounds &&
  recordIn(state, 'waitingReads').length > 0 && {
    says: `sent round ${roundOf(state)}`,
    paint: termColor(state.currentTerm),
  };

/** In two lines, the session of the client that has repeated a command, or else of the one that will. */
export function sessionOf(state: NodeState, { topics, moment }: Scene): Note[] {
  if (!topics.retrier || moment.world.down.has(state.id)) return [];
  const client = retrierIn(moment) ?? topics.retrier;
  if (!moment.exchanges.some((each) => each.client === client)) return [];
  const session = fieldOf(fieldOf(state, 'sessions'), client);
  const sequence = fieldOf(session, 'sequence');
  const result = fieldOf(session, 'result');
  const saved = typeof result === 'string' ? `result ${result}` : 'no result';
  return [
    quiet(`${client}’s session:`),
    typeof sequence === 'number'
      ? { says: `#${sequence}, ${saved}`, paint: color('text') }
      : quiet('empty'),
  ];
}

/** The most important first. */
export function notesOf(state: NodeState, scene: Scene, tallies: readonly Tally[]): Note[] {
  const { world } = scene.moment;
  // Of each kind, only the first that applies is told.
  const kinds = world.down.has(state.id)
    ? [[diskFault, accepted, forgotten, hadCommitted]]
    : [
        [diskFault, demoted],
        [accepted],
        [chosen, acceptedIn],
        [lease],
        [wrongClock],
        [transfer],
        [catchingUp, nonVoter],
        [ownVoters],
        [vote, contact],
        [round],
        [store],
      ];
  const notes = kinds.flatMap(
    (finders) => finders.map((find) => find(state, scene, tallies)).find(Boolean) || [],
  );
  return [...sessionOf(state, scene), ...notes];
}
