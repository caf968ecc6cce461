// How a leader of the family changes the voters (§6, thesis §4.1, §4.2).

import type { NodeId } from '../../../lib/node/contract.ts';
import type { Configuration } from '../../../lib/node/log.ts';
import { ensureOwnEntry, matchOf, propose, sendHeartbeat } from './leader.ts';
import type { Server } from './server.ts';
import type { Change } from './state.ts';
import { nameSuccessor } from './transfers.ts';

/** A round is short if it takes fewer heartbeats than the shortest election timeout has. Ten is the thesis's example. */
const catchUp = { heartbeatsPerRound: 3, rounds: 10 };

const orderFor = (voters: readonly NodeId[]) => ({ command: `voters ${voters.join(' ')}` });

const distance = (a: readonly NodeId[], b: readonly NodeId[]) =>
  a.filter((id) => !b.includes(id)).length + b.filter((id) => !a.includes(id)).length;

const learnersFor = (server: Server, voters: readonly NodeId[]) =>
  voters.filter((id) => id !== server.me.id && !server.isVoter(id));

/** True for a voter, and for a node whose removal is not known to be committed. */
export function isInvolved(server: Server, id: NodeId): boolean {
  if (server.isVoter(id)) return true;
  const { index } = server.configurationAt(server.lastIndex);
  const isOpen = index > server.me.commitIndex;
  return (
    isOpen &&
    server
      .configurationAt(index - 1)
      .groups.flat()
      .includes(id)
  );
}

/** The nodes to which a leader sends its log. */
export function recipients(server: Server): readonly NodeId[] {
  const { me, design } = server;
  if (!server.has('membership')) return me.peers;
  const isMember = (id: NodeId) =>
    design.informsRemoved ? isInvolved(server, id) : server.isVoter(id);
  return me.peers.filter((id) => isMember(id) || me.change?.voters.includes(id));
}

const isCommitted = (server: Server) =>
  server.configurationAt(server.lastIndex).index <= server.me.commitIndex;

/** Without a committed entry of its own term, a change could compete with one that the leader never saw (the correction of 2015). */
const mayAppend = (server: Server) => isCommitted(server) && server.knowsCommitted;

export function onChangeConfiguration(server: Server, wanted: readonly NodeId[]): void {
  const { me, design } = server;
  const voters = [...new Set(wanted)].sort();
  const [current = [], incoming] = server.groups;
  const isFree = me.role === 'leader' && !me.change && !me.transfer && !incoming;
  const isPossible =
    voters.length > 0 && (design.changes !== 'single' || distance(current, voters) <= 1);
  if (!isFree || !isPossible || !server.isVoter(me.id)) return server.refuse(orderFor(voters));
  const goal = server.lastIndex;
  ensureOwnEntry(server);
  if (design.earlyChanges === 'refused' && !mayAppend(server))
    return server.refuse(orderFor(voters));
  const learners = learnersFor(server, voters);
  const silence = Object.fromEntries(learners.map((id) => [id, 0]));
  me.change = { voters, goal, rounds: 1, heartbeatsInRound: 0, silence };
  for (const id of learners) sendHeartbeat(server, id);
}

export function noteLearner({ me }: Server, from: NodeId): void {
  if (me.change?.silence[from])
    me.change = { ...me.change, silence: { ...me.change.silence, [from]: 0 } };
}

/** With each heartbeat. */
export function ageChange(server: Server): void {
  const { me, design } = server;
  const { change } = me;
  if (!change || change.goal === null) return;
  const silence = Object.entries(change.silence).map(([id, count]) => [id, count + 1] as const);
  if (silence.some(([, count]) => count > design.learnerPatience)) return dropChange(server);
  const heartbeatsInRound = change.heartbeatsInRound + 1;
  me.change = { ...change, heartbeatsInRound, silence: Object.fromEntries(silence) };
}

export function dropChange(server: Server): void {
  const { change } = server.me;
  server.me.change = null;
  // A change that is in the log may still be committed, so it cannot be refused.
  if (change && change.goal !== null) server.refuse(orderFor(change.voters));
}

/** Takes all steps of a change for which it is time. The only voter commits a configuration as soon as it appends it. */
export function advanceChange(server: Server, isHeartbeat: boolean): void {
  const { me } = server;
  const [current = [], incoming] = server.groups;
  if (incoming || !server.isVoter(me.id)) ensureOwnEntry(server);
  if (!mayAppend(server)) return;
  if (incoming) {
    // A new entry could cost the successor its election.
    if (me.transfer) return;
    appendConfiguration(server, [incoming]);
    return advanceChange(server, isHeartbeat);
  }
  if (me.change?.goal === null) {
    server.answer(orderFor(current));
    me.change = null;
  }
  if (!server.isVoter(me.id)) return leave(server, isHeartbeat);
  if (me.change && endRound(server, me.change)) advanceChange(server, isHeartbeat);
}

/** Returns whether the round is over. */
function endRound(server: Server, change: Change): boolean {
  const { me, design } = server;
  const { voters, goal, rounds, heartbeatsInRound } = change;
  const learners = learnersFor(server, voters);
  if (learners.some((id) => matchOf(server, id) < (goal ?? 0))) return false;
  if (design.learners === 'rounds' && heartbeatsInRound > catchUp.heartbeatsPerRound) {
    if (rounds === catchUp.rounds) dropChange(server);
    else
      me.change = { ...change, goal: server.lastIndex, rounds: rounds + 1, heartbeatsInRound: 0 };
    return true;
  }
  me.change = { ...change, goal: null };
  const [current = []] = server.groups;
  const isJoint = distance(current, voters) > (design.changes === 'joint' ? 0 : 1);
  appendConfiguration(server, isJoint ? [current, voters] : [voters]);
  return true;
}

function appendConfiguration(server: Server, configuration: Configuration): void {
  const usual = configuration.map((group) => orderFor(group).command).join(' and ');
  propose(server, { command: server.design.names === 'usual' ? usual : 'CONFIG', configuration });
}

function leave(server: Server, isHeartbeat: boolean): void {
  const { removedLeader, leavesOnceApplied } = server.design;
  if (leavesOnceApplied && server.me.lastApplied < server.configurationAt(server.lastIndex).index)
    return;
  if (removedLeader === 'leavesAtHeartbeat' && !isHeartbeat) return;
  if (removedLeader === 'namesSuccessor' && server.has('transfers')) {
    const [best] = server.groups.flat().sort((a, b) => matchOf(server, b) - matchOf(server, a));
    if (best !== undefined) nameSuccessor(server, best);
  }
  server.follow();
}
