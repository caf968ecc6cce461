// Says what a cluster does while a test waits in vain: the exchange that repeats, the values that don't move, and the message that
// was lost before. These are observations of the run, and blame nobody.

import { messageField, isVoteReply, voteGrantedOf } from '../../meaning/messages.ts';
import { listSentMessages } from '../../checks/effects.ts';
import type { Fact } from '../../checks/property.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { isUpToDate, termOf } from '../../checks/steps.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Step } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { messageContentOf, list, formatMessage, formatVoters } from '../../trace/format-values.ts';
import type { Stall } from '../judge/verdict.ts';

/** A request that arrives, and what its receiver sends back in that step. */
interface Exchange {
  readonly step: number;
  readonly request: Message;
  readonly reply: Message | undefined;
}

/** A node, and one that it can exchange messages with. */
interface Pair {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly stuck: readonly string[];
}

/** The states of a node in the second half of the wait, by when a healthy cluster has settled. */
type StatesOf = (id: NodeId) => readonly NodeState[];

const fewestRepeats = 3;

/** Finds the exchange that repeats without progress, if any. The wait begins after step `after`, and `cluster` is its final state. */
export function findStall(
  steps: readonly Step[],
  after: number,
  cluster: Cluster,
): Stall | undefined {
  const half = Math.ceil((after + steps.length) / 2);
  const late = steps.slice(half);
  const statesOf: StatesOf = (id) => [
    ...late.flatMap(({ node, before }) => (node === id && before ? [before] : [])),
    cluster.stateOf(id),
  ];
  for (const { from, to, stuck } of stuckPairs(cluster, statesOf, late)) {
    const repeats = repeatsIn(exchangesIn(steps, from, to), half);
    const [first, second] = repeats;
    if (!first || !second) continue;
    const { step, request, reply } = first;
    const answer = reply ? `replies with ${abbreviateMessage(reply)}` : 'sends nothing back';
    return {
      says: `From step ${step} on, ${to} receives ${request.type} from ${from} ${repeats.length} times, but ${stuck[0]}.`,
      facts: [
        ...lostBefore(steps, first).slice(-1),
        { step, says: `${to} receives ${abbreviateMessage(request)}, and ${answer}` },
      ],
      stuck,
      shownBy: second.step,
    };
  }
  return undefined;
}

/** A node that is cut off from a majority has every reason to stand still, so it is left out. */
function stuckPairs(cluster: Cluster, statesOf: StatesOf, late: readonly Step[]): Pair[] {
  const up = cluster.nodes.filter((id) => cluster.isUp(id));
  const leads = ({ role }: NodeState) => role === 'leader';
  const pairs = up.flatMap((from) => {
    const reached = up.filter(
      (to) => to !== from && cluster.connected(from, to) && cluster.connected(to, from),
    );
    const side = [from, ...reached];
    const last = cluster.stateOf(from);
    if (!isMajority(groupsOf(last), new Set(side))) return [];
    if (!side.flatMap(statesOf).some(leads)) {
      return (
        reached
          // A voter with a more up-to-date log is right to refuse.
          .filter((to) => isUpToDate(last, cluster.stateOf(to)))
          .map((to) => ({ from, to, stuck: [sayUnelected(last, late)] }))
      );
    }
    const own = statesOf(from);
    if (!own.every((state) => leads(state) && termOf(state) === termOf(last))) return [];
    return reached.map((to) => ({ from, to, stuck: stuckValues(own, statesOf(to)) }));
  });
  return pairs
    .filter(({ stuck }) => stuck.length > 0)
    .toSorted((one, other) => other.stuck.length - one.stuck.length);
}

/** Says that a candidate isn't elected. Names its voters where that matters, because no message shows them. */
function sayUnelected(state: NodeState, late: readonly Step[]): string {
  const { id } = state;
  const replies = late.flatMap(({ node, event }) =>
    node === id && event && isMessage(event) && isVoteReply(event) ? event : [],
  );
  // Once it asks for real votes, a yes to its pre-vote proves nothing.
  const stands = late.some(
    ({ event }) => event && isMessage(event) && event.type === 'RequestVote' && event.from === id,
  );
  const deciding = replies.filter(({ type }) => !stands || type === 'RequestVoteReply');
  const grants = (peer: NodeId) => {
    const own = deciding.filter(({ from }) => from === peer);
    return own.length > 0 && own.every(voteGrantedOf);
  };
  const groups = groupsOf(state);
  const yes = groups.flat().filter((voter) => voter === id || grants(voter));
  const voters = `${groups.length > 1 ? 'its joint configuration,' : 'the voters'} ${formatVoters(groups)}`;
  const stuck = `${id} does not become leader`;
  const others = [...new Set(yes)].filter((voter) => voter !== id);
  if (others.length > 0 && isMajority(groups, new Set(yes))) {
    return `${stuck}, although it receives a yes from ${list(others)}, and ${list([...new Set(yes)].sort())} are a quorum of ${voters}`;
  }
  return state.configuration ? `${stuck}, for which it needs a quorum of ${voters}` : stuck;
}

/** The indexes that lag all the time without moving, in the order in which an entry passes them. */
function stuckValues(leading: readonly NodeState[], following: readonly NodeState[]): string[] {
  const [leader] = leading;
  const [follower] = following;
  if (!leader || !follower) return [];
  const { lastIndex } = logOf(leader);
  const lags = (
    states: readonly NodeState[],
    name: string,
    read: (state: NodeState) => number | undefined,
    due = 0,
  ) => {
    const [value, ...later] = states.map(read);
    return typeof value === 'number' && value < due && later.every((each) => each === value)
      ? [`${states[0]?.id}'s ${name} stays at ${value}, short of ${due}`]
      : [];
  };
  const { id } = follower;
  return [
    ...lags(following, 'last log index', (state) => logOf(state).lastIndex, lastIndex),
    ...lags(leading, `matchIndex for ${id}`, (state) => state.matchIndex?.[id], lastIndex),
    ...lags(leading, 'commitIndex', (state) => state.commitIndex, lastIndex),
    ...lags(following, 'commitIndex', (state) => state.commitIndex, leader.commitIndex),
    ...lags(leading, 'lastApplied', (state) => state.lastApplied, leader.commitIndex),
    ...lags(following, 'lastApplied', (state) => state.lastApplied, follower.commitIndex),
  ];
}

const exchangesIn = (steps: readonly Step[], from: NodeId, to: NodeId): Exchange[] =>
  steps.flatMap(({ node, event, effects }, place) => {
    if (node !== to || !event || !isMessage(event) || event.from !== from || isReply(event)) {
      return [];
    }
    const reply = listSentMessages(effects).find((message) => message.to === from);
    return [{ step: place + 1, request: event, reply }];
  });

/** The last exchanges, as far back as they are alike. A field that still changes after step `half`, such as a counter, may differ. */
function repeatsIn(all: readonly Exchange[], half: number): Exchange[] {
  const last = all.at(-1);
  const exchanges = all.filter(({ request }) => request.type === last?.request.type);
  const late = exchanges.filter(({ step }) => step > half);
  if (!last || late.length < fewestRepeats) return [];
  const constants = (['request', 'reply'] as const).flatMap((part) =>
    ['type', ...Object.keys(last[part] ?? {})]
      .map((name) => {
        const read = ({ [part]: message }: Exchange) => message && messageField(message, name);
        return (each: Exchange) => sameContent(read(each), read(last));
      })
      .filter((isSame) => late.every(isSame)),
  );
  return exchanges.slice(
    1 + exchanges.findLastIndex((each) => !constants.every((isSame) => isSame(each))),
  );
}

/** Finds earlier lost messages with the type, sender, receiver, and term of the repeating ones, but with other content. */
function lostBefore(steps: readonly Step[], { step, request, reply }: Exchange): Fact[] {
  const isOtherThan = (lost: Message, repeated: Message | undefined) =>
    repeated &&
    ['type', 'from', 'to', 'term'].every(
      (name) => messageField(lost, name) === messageField(repeated, name),
    ) &&
    !sameContent(lost, repeated);
  const lost = (repeated: Message | undefined) =>
    steps.slice(0, step).flatMap(({ act, envelope, sent = [] }, place) =>
      (act.type === 'drop' && envelope ? [envelope] : sent.filter((each) => each.lost))
        .filter(({ message }) => isOtherThan(message, repeated))
        .map(({ message }) => ({
          step: place + 1,
          says: `${abbreviateMessage(message)} from ${message.from} to ${message.to} is lost`,
        })),
    );
  // After a lost reply, the two nodes disagree about what has happened, so it is the more telling.
  return [...lost(request), ...lost(reply)];
}

/** A message without its bulk: a long list only with its length, and a snapshot not at all. */
export function abbreviateMessage(message: { readonly type: string }, maxItems = 2): string {
  const fields = Object.entries(messageContentOf(message)).map(
    ([name, value]: [string, unknown]): [string, unknown] => {
      if (Array.isArray(value) && value.length > maxItems) {
        return [name, `[${value.length} of them]`];
      }
      return [
        name,
        !Array.isArray(value) && JSON.stringify(value ?? null).length > 40 ? '…' : value,
      ];
    },
  );
  return formatMessage({ ...Object.fromEntries(fields), type: message.type });
}
