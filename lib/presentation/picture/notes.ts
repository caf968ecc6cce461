// Chooses the short notes below a node, such as "voted for A" or "slow clock". Each kind of note
// has a finder, which returns the note if it applies. `listNodeNotes` ranks the finders, because
// only the first few notes fit. The scene's `features` say which topics the run is about.
// A tally is a node's count toward a majority, and an outline is a frame around a group of nodes.
// `scene.node` is the Raft implementation that ran, which is asked whether a leader has a lease.

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import { electionTimeoutRangeMs } from '../../cluster/random.ts';
import { islandsOf } from '../../cluster/world.ts';
import { fieldOf, listFieldEntries, roundOf } from '../moment/step-summary.ts';
import { holdsLease } from '../moment/leases.ts';
import { findUnannouncedCommit } from '../moment/moment.ts';
import { keyValuesOf } from '../moment/run-history.ts';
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

type NoteFinder = (
  state: NodeState,
  scene: Scene,
  tallies: readonly Tally[],
) => NodeNote | undefined;

/** Returns the notes of a node, the most important first. */
export function listNodeNotes(
  state: NodeState,
  scene: Scene,
  tallies: readonly Tally[],
): NodeNote[] {
  // Each inner list fills at most one line, with its first note that applies.
  const findersByLine: NoteFinder[][] = scene.moment.world.down.has(state.id)
    ? [[findDiskFault, findPaxosValue, findLostMemory, findCommitBeforeCrash]]
    : [
        [findDiskFault, findDemotion],
        [findPaxosValue],
        [findPaxosChoice, findPaxosTerm],
        [findLease],
        [findClockDrift],
        [findTransfer],
        [findCatchingUp, findNonVoter],
        [findDifferentVoters],
        [findVote, findLeaderContact],
        [findReadRound],
        [findStore],
      ];

  const notes = listSessionNotes(state, scene);
  for (const finders of findersByLine) {
    const note = finders.map((find) => find(state, scene, tallies)).find(Boolean);
    if (note) notes.push(note);
  }
  return notes;
}

/** Returns two lines on the session of the client that has retried a command, or that will. */
export function listSessionNotes(state: NodeState, { features, moment }: Scene): NodeNote[] {
  if (!features.retrier || moment.world.down.has(state.id)) return [];
  // Until the first retry, we show the client that will retry later in the run.
  const client = findRetryingClient(moment) ?? features.retrier;
  if (!moment.exchanges.some((exchange) => exchange.client === client)) return [];

  const heading = mutedNote(`${client}’s session:`);
  const session = fieldOf(fieldOf(state, 'sessions'), client);
  const sequence = fieldOf(session, 'sequence');
  if (typeof sequence !== 'number') return [heading, mutedNote('empty')];

  const result = fieldOf(session, 'result');
  const resultText = typeof result === 'string' ? `result ${result}` : 'no result';
  return [heading, { says: `#${sequence}, ${resultText}`, paint: pictureColor('text') }];
}

export const showsLease = (state: NodeState, { features, node, moment }: Scene): boolean =>
  features.leases === true &&
  node !== undefined &&
  !moment.world.down.has(state.id) &&
  holdsLease(node, state);

/** Formats a key-value store as `x is 1` or `x=1 y=2`. An empty store gives undefined. */
export function formatStoreContents(state: object): string | undefined {
  const pairs = Object.entries(keyValuesOf(state));
  if (pairs.length === 0) return undefined;
  const separator = pairs.length === 1 ? ' is ' : '=';
  return pairs.map((pair) => pair.join(separator)).join(' ');
}

const mutedNote = (says: string): NodeNote => ({ says, paint: pictureColor('muted') });
const warningNote = (says: string): NodeNote => ({ says, paint: pictureColor('slow') });
const goodNote = (says: string): NodeNote => ({ says, paint: pictureColor('good') });

const findDiskFault: NoteFinder = ({ id }, { moment: { diskFaults, world } }) => {
  const fault = diskFaults[id];
  if (!fault) return undefined;

  if (fault.type === 'stalls') {
    const stalledMs = world.time - fault.sinceMs;
    const says = stalledMs > 0 ? `writing for ${stalledMs} ms` : 'slow write';
    return { ...warningNote(says), icon: hourglassIcon };
  }
  const labels = {
    destroyed: 'disk destroyed',
    lost: 'lost its old disk',
    forced: 'voters forced',
  };
  return { says: labels[fault.type], paint: pictureColor('bad') };
};

const findPaxosValue: NoteFinder = (state) => {
  const accepted = fieldOf(state, 'accepted');
  if (isEntry(accepted)) {
    return { says: `accepted ${accepted.command}`, paint: termColor(accepted.term) };
  }

  const wanted = fieldOf(state, 'wanted');
  return typeof wanted === 'string' ? mutedNote(`wants ${wanted}`) : undefined;
};

const findPaxosTerm: NoteFinder = (state) => {
  const accepted = fieldOf(state, 'accepted');
  if (!isEntry(accepted)) return undefined;
  return { says: `in term ${accepted.term}`, paint: termColor(accepted.term) };
};

const findPaxosChoice: NoteFinder = (state) => {
  const value = fieldOf(state, 'chosen');
  if (typeof value !== 'string') return undefined;
  return { ...goodNote(`${value} is chosen`), icon: checkIcon };
};

/** A restart or a step down is mentioned for as long as the longest election timeout. */
const findDemotion: NoteFinder = (state, { moment: { world, demotions } }) => {
  const demotion = demotions[state.id];
  if (!demotion || world.time - demotion.atMs > electionTimeoutRangeMs.high) return undefined;
  if (demotion.by === 'restart') return warningNote('has restarted');

  // A Paxos leader steps down when its work is done, which is not worth a warning.
  if (fieldOf(state, 'chosen')) return undefined;
  return state.role === 'follower' ? warningNote('stepped down') : undefined;
};

const findLostMemory: NoteFinder = (_, { features }) =>
  features.disks ? mutedNote('memory is gone') : undefined;

const findCommitBeforeCrash: NoteFinder = ({ id }, { moment }) => {
  const command = findUnannouncedCommit(moment, id);
  return command === undefined ? undefined : goodNote(`committed ${abbreviateCommand(command)}`);
};

const findLease: NoteFinder = (state, scene) => {
  if (!scene.features.leases || !scene.node || state.role !== 'leader') return undefined;
  if (!showsLease(state, scene)) return mutedNote('no usable lease');
  return { ...goodNote('holds a lease'), icon: shieldIcon };
};

const findClockDrift: NoteFinder = ({ id }, { clockRates }) => {
  const rate = clockRates?.[id] ?? 1;
  if (rate === 1) return undefined;
  return { ...warningNote(rate < 1 ? 'slow clock' : 'fast clock'), icon: clockIcon };
};

const findTransfer: NoteFinder = (state) => {
  const target = fieldOf(fieldOf(state, 'transfer'), 'target');
  if (state.role !== 'leader' || typeof target !== 'string') return undefined;
  return warningNote(`hands over to ${target}`);
};

/** A node is catching up while a leader wants it as a voter, but doesn't count it yet. */
const findCatchingUp: NoteFinder = ({ id }, { moment: { world } }) => {
  const isCatchingUp = leadersIn(world).some((leader) => {
    const wantedVoters = fieldOf(fieldOf(leader, 'change'), 'voters');
    const isWanted = Array.isArray(wantedVoters) && wantedVoters.includes(id);
    return isWanted && !groupsOf(leader).flat().includes(id);
  });
  return isCatchingUp ? warningNote('catching up') : undefined;
};

const findNonVoter: NoteFinder = ({ id }, { features, moment: { world } }) => {
  if (!features.members) return undefined;
  // Without a partition, an outline already shows who has no vote.
  const sides = islandsOf(world);
  if (sides.length <= 1) return undefined;

  const side = sides.find((members) => members.includes(id));
  const isVoter = findLeadingConfiguration(world, side).flat().includes(id);
  return isVoter ? undefined : mutedNote('no vote');
};

/** Names a node's configuration if it differs from the one that the outlines show. */
const findDifferentVoters: NoteFinder = (
  { configuration, id },
  { features, moment: { world } },
) => {
  if (!features.members || !configuration) return undefined;

  // If majorities are shown, each side of a partition has an outline that names its voters.
  // Otherwise, `side` is undefined, which stands for the whole cluster.
  const side = features.majorities
    ? islandsOf(world).find((members) => members.includes(id))
    : undefined;
  const outlined = findLeadingConfiguration(world, side);
  const isInvolved = [...configuration, ...outlined].flat().includes(id);
  if (!isInvolved || isSameConfiguration(configuration, outlined)) return undefined;

  const voters = configuration.length > 1 ? 'joint' : configuration.flat().join('');
  return mutedNote(`its voters: ${voters}`);
};

const findVote: NoteFinder = ({ id, votedFor, currentTerm, log }, { features }, tallies) => {
  if (!votedFor || votedFor === id) return undefined;
  // If the disk is drawn, the vote is shown there.
  if (features.disks) return undefined;

  // Once nodes have logs, a vote is shown only while the votes of its term are being counted.
  const isBeingCounted = tallies.some(
    ({ of, state }) => of === 'votes' && state.currentTerm === currentTerm,
  );
  if (log !== undefined && !isBeingCounted) return undefined;
  return { says: `voted for ${votedFor}`, paint: termColor(currentTerm) };
};

const findLeaderContact: NoteFinder = (state, { features }) => {
  const { role, hearsLeader } = state;
  if (!features.contact || role === 'leader' || hearsLeader === undefined) return undefined;
  if (!hearsLeader) return mutedNote('hears no leader');

  const leader = fieldOf(state, 'leaderId');
  const says = typeof leader === 'string' ? `heard from ${leader}` : 'won’t vote yet';
  return { ...goodNote(says), icon: shieldIcon };
};

const findReadRound: NoteFinder = (state, { features }) => {
  if (!features.rounds || listFieldEntries(state, 'waitingReads').length === 0) return undefined;
  return { says: `sent round ${roundOf(state)}`, paint: termColor(state.currentTerm) };
};

/** If the logs are drawn, the store is shown beside them instead. */
const findStore: NoteFinder = (state, { features }) => {
  if (!features.stores || features.logs) return undefined;
  const says = formatStoreContents(state);
  return says ? { says, paint: pictureColor('text') } : undefined;
};
