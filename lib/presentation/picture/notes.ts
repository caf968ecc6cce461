// Chooses the few words that stand below a node.

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf, listFieldEntries, roundOf } from '../moment/step-summary.ts';
import { holdsLease } from '../moment/leases.ts';
import { keyValuesOf, findUnannouncedCommit } from '../moment/run-history.ts';
import { leadersIn } from '../moment/reach.ts';
import type { Tally } from '../moment/tallies.ts';
import { abbreviateCommand } from '../narrator/messages.ts';
import type { NodeState } from '../../node/contract.ts';
import { isEntry } from '../../trace/format-values.ts';
import { pictureColor, termColor } from './colors.ts';
import type { Point } from './geometry.ts';
import { findLeadingConfiguration } from './groups.ts';
import { checkIcon, clockIcon, hourglassIcon, shieldIcon } from './icons.ts';
import type { Scene } from './scene.ts';
import type { Shape } from './shapes.ts';
import { findRetryingClient } from './run-features.ts';

export interface NodeNote {
  readonly says: string;
  readonly paint: string;
  readonly icon?: (at: Point, paint: string) => Shape;
}

type Finder = (
  state: NodeState,
  scene: Scene,
  tallies: readonly Tally[],
) => NodeNote | false | undefined;

const quiet = (says: string): NodeNote => ({ says, paint: pictureColor('muted') });

export const showsLease = (state: NodeState, { features: topics, node, moment }: Scene): boolean =>
  topics.leases === true &&
  node !== undefined &&
  !moment.world.down.has(state.id) &&
  holdsLease(node, state);

/** `x is 1`, or undefined for an empty store. */
export function formatStoreContents(state: object): string | undefined {
  const values = Object.entries(keyValuesOf(state));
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
      paint: pictureColor('slow'),
      icon: hourglassIcon,
    };
  }
  const words = { destroyed: 'disk destroyed', lost: 'lost its old disk', forced: 'voters forced' };
  return fault && { says: words[fault.type], paint: pictureColor('bad') };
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
  if (world.time - atMs > electionTimeoutRangeMs.high) return undefined;
  if (by === 'restart') return { says: 'has restarted', paint: pictureColor('slow') };
  // A leader of Paxos steps down when its work is done.
  return (
    state.role === 'follower' &&
    !fieldOf(state, 'chosen') && { says: 'stepped down', paint: pictureColor('slow') }
  );
};

const forgotten: Finder = (_, { features: topics }) => topics.disks && quiet('memory is gone');

const hadCommitted: Finder = ({ id }, { moment }) => {
  const command = findUnannouncedCommit(moment.world, id);
  return (
    command !== undefined && {
      says: `committed ${abbreviateCommand(command)}`,
      paint: pictureColor('good'),
    }
  );
};

const chosen: Finder = (state) => {
  const value = fieldOf(state, 'chosen');
  return (
    typeof value === 'string' && {
      says: `${value} is chosen`,
      paint: pictureColor('good'),
      icon: checkIcon,
    }
  );
};

const lease: Finder = (state, scene) =>
  scene.features.leases &&
  scene.node &&
  state.role === 'leader' &&
  (showsLease(state, scene)
    ? { says: 'holds a lease', paint: pictureColor('good'), icon: shieldIcon }
    : quiet('no usable lease'));

const wrongClock: Finder = ({ id }, { clockRates }) => {
  const rate = clockRates?.[id] ?? 1;
  return (
    rate !== 1 && {
      says: rate < 1 ? 'slow clock' : 'fast clock',
      paint: pictureColor('slow'),
      icon: clockIcon,
    }
  );
};

const transfer: Finder = (state) => {
  const { target } = Object.fromEntries(listFieldEntries(state, 'transfer'));
  return (
    state.role === 'leader' &&
    typeof target === 'string' && { says: `hands over to ${target}`, paint: pictureColor('slow') }
  );
};

const catchingUp: Finder = ({ id }, { moment: { world } }) =>
  leadersIn(world).some((leader) => {
    const { voters } = Object.fromEntries(listFieldEntries(leader, 'change'));
    const isAdded = Array.isArray(voters) && voters.includes(id);
    return isAdded && !groupsOf(leader).flat().includes(id);
  }) && { says: 'catching up', paint: pictureColor('slow') };

/** Without a partition, an outline shows who has no vote. */
const nonVoter: Finder = ({ id }, { features: topics, moment: { world } }) => {
  const sides = topics.members ? islandsOf(world) : [];
  const side = sides.find((each) => each.includes(id));
  return (
    sides.length > 1 &&
    !findLeadingConfiguration(world, side).flat().includes(id) &&
    quiet('no vote')
  );
};

const ownVoters: Finder = ({ configuration, id }, { features: topics, moment: { world } }) => {
  if (!topics.members || !configuration) return undefined;
  // The outline of each side of a partition names its voters.
  const side = topics.majorities ? islandsOf(world).find((each) => each.includes(id)) : undefined;
  const shown = findLeadingConfiguration(world, side);
  const isInvolved = [...configuration, ...shown].flat().includes(id);
  const voters = configuration.map((group) => group.join('')).join('+');
  return (
    isInvolved &&
    !isSameConfiguration(configuration, shown) &&
    quiet(configuration.length > 1 ? 'its voters: joint' : `its voters: ${voters}`)
  );
};

const vote: Finder = ({ id, votedFor, currentTerm, log }, { features: topics }, tallies) => {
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

const contact: Finder = (state, { features: topics }) => {
  const { role, hearsLeader } = state;
  const leader = fieldOf(state, 'leaderId');
  if (!topics.contact || role === 'leader' || hearsLeader === undefined) return undefined;
  if (!hearsLeader) return quiet('hears no leader');
  const says = typeof leader === 'string' ? `heard from ${leader}` : 'won’t vote yet';
  return { says, paint: pictureColor('good'), icon: shieldIcon };
};

const store: Finder = (state, { features: topics }) => {
  const says = topics.stores && !topics.logs && formatStoreContents(state);
  return !!says && { says, paint: pictureColor('text') };
};

const round: Finder = (state, { features: topics }) =>
  topics.rounds &&
  listFieldEntries(state, 'waitingReads').length > 0 && {
    says: `sent round ${roundOf(state)}`,
    paint: termColor(state.currentTerm),
  };

/** In two lines, the session of the client that has repeated a command, or else of the one that will. */
export function listSessionNotes(
  state: NodeState,
  { features: topics, moment }: Scene,
): NodeNote[] {
  if (!topics.retrier || moment.world.down.has(state.id)) return [];
  const client = findRetryingClient(moment) ?? topics.retrier;
  if (!moment.exchanges.some((each) => each.client === client)) return [];
  const session = fieldOf(fieldOf(state, 'sessions'), client);
  const sequence = fieldOf(session, 'sequence');
  const result = fieldOf(session, 'result');
  const saved = typeof result === 'string' ? `result ${result}` : 'no result';
  return [
    quiet(`${client}’s session:`),
    typeof sequence === 'number'
      ? { says: `#${sequence}, ${saved}`, paint: pictureColor('text') }
      : quiet('empty'),
  ];
}

/** The most important first. */
export function listNodeNotes(
  state: NodeState,
  scene: Scene,
  tallies: readonly Tally[],
): NodeNote[] {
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
  return [...listSessionNotes(state, scene), ...notes];
}
