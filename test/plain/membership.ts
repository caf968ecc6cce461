// Leads a change of the voters from the administrator's request to its commit (§6, thesis §4.1 and §4.2).

import type { NodeId } from '../../lib/node/contract.ts';
import type { Configuration } from '../../lib/node/log.ts';
import { append, configurationAt, isVoter, lastIndex, termAt } from './entries.ts';
import { replicate } from './replication.ts';
import type { Order, Server, State } from './server.ts';
import { becomeFollower, dropOrder, orderCommand, refuse, restart } from './server.ts';

/** For how many election timeouts a leader waits for new servers to catch up. */
const patience = 10;

const newcomers = (state: State, voters: readonly NodeId[]) =>
  voters.filter((id) => id !== state.id && !isVoter(state, id));

const distance = (a: readonly NodeId[], b: readonly NodeId[]) =>
  a.filter((id) => !b.includes(id)).length + b.filter((id) => !a.includes(id)).length;

export function onChangeConfiguration(server: Server, wanted: readonly NodeId[]): void {
  const { options, state } = server;
  const voters = [...new Set(wanted)].sort();
  const [current = [], incoming] = state.configuration ?? [];
  const isBusy = Boolean(state.order ?? incoming);
  const isTooLarge = options.membership === 'single' && distance(current, voters) > 1;
  if (state.role !== 'leader' || isBusy || isTooLarge || voters.length === 0) {
    return refuse(server, { command: orderCommand(voters) });
  }
  startRound(server, { voters, timeouts: 0 });
  replicate(server, newcomers(state, voters));
}

/** A leader has no other use for its contact timer, so that times the rounds of thesis §4.2.1. */
function startRound(server: Server, order: Omit<Order, 'round'>): void {
  server.state.order = { ...order, round: { goal: lastIndex(server.state), isSlow: false } };
  restart(server, 'contact');
}

export function onSlowRound(server: Server): void {
  const { order } = server.state;
  if (!order?.round) return;
  const timeouts = order.timeouts + 1;
  if (timeouts >= patience) return dropOrder(server);
  server.state.order = { ...order, timeouts, round: { ...order.round, isSlow: true } };
  restart(server, 'contact');
}

/** Takes the next step of a change, if it is time for one. True if there may be more to do at once. */
export function advanceChange(server: Server): boolean {
  const { options, state, effects } = server;
  const { index, groups } = configurationAt(state, lastIndex(state));
  // Without a committed entry of its own term, a leader's change could compete with one that it never saw, and the two
  // need not share a majority (Ongaro's correction of thesis §4.1, raft-dev, July 2015).
  if (index > state.commitIndex || termAt(state, state.commitIndex) !== state.currentTerm)
    return false;
  const [current = [], incoming] = groups;
  if (incoming) {
    propose(server, [incoming]);
    return true;
  }
  if (state.order && !state.order.round) {
    effects.push({
      type: 'answer',
      command: orderCommand(current),
      applied: true,
      leaderId: state.id,
    });
    state.order = null;
  }
  if (!isVoter(state, state.id)) {
    // The followers hear of the commit now, and not only from the next leader.
    replicate(server);
    becomeFollower(server, null);
    return false;
  }
  const { order } = state;
  if (!order?.round) return false;
  const { voters, round } = order;
  if (newcomers(state, voters).some((id) => (state.matchIndex[id] ?? 0) < round.goal)) return false;
  if (round.isSlow) startRound(server, order);
  else {
    state.order = { ...order, round: null };
    const isJoint = options.membership === 'joint' && distance(current, voters) > 0;
    propose(server, isJoint ? [current, voters] : [voters]);
  }
  return true;
}

function propose(server: Server, configuration: Configuration): void {
  append(server, { command: configuration.map(orderCommand).join(' and '), configuration });
  replicate(server);
}
