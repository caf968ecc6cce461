// Tracks the requests of clients and administrators during a run, so that a picture can show who is
// waiting and who got which answer. An "exchange" is one request together with its answer. Answers
// carry no request id, so they are matched by client, sequence number, and command.

import type { World } from '../../cluster/world.ts';
import type { ClientAnswer, NodeId } from '../../node/contract.ts';
import type { StepSummary } from './step-summary.ts';

export interface Exchange {
  /** The step in which it was first asked. Zero or less if that was before the run began. */
  readonly askedAt: number;
  /** Undefined for a client without a name. */
  readonly client: string | undefined;
  readonly sequence?: number | undefined;
  readonly command: string;
  /** The node that was asked last, or that has answered. */
  readonly node: NodeId;
  /**
   * - `planned`: no node has been asked yet.
   * - `abandoned`: the node crashed or stepped down before it answered.
   * - `answered`: a recording shows an answer, but not whether it means success or refusal.
   */
  readonly status: 'planned' | 'waiting' | 'abandoned' | 'done' | 'refused' | 'answered';
  /** The step in which the status last changed. */
  readonly changedAt: number;
  readonly isRetry?: boolean;
  readonly result?: string | null | undefined;
  /** The node that a refusal tells the client to ask instead. */
  readonly leaderId?: NodeId | null;
}

export const administrator = 'admin';

/** Older exchanges are dropped, because a cluster may run for hours. */
const maxExchanges = 24;

type Request = Pick<Exchange, 'client' | 'sequence' | 'command'>;

export const isUnanswered = ({ status }: Exchange): boolean =>
  status === 'waiting' || status === 'abandoned';

/** An administrator's request is spelled as a command: `voters A B C`, or `leader B`. */
function requestOf({ act }: StepSummary): Request | undefined {
  if (act.type === 'request') {
    return { client: act.client, sequence: act.sequence, command: act.command };
  }
  if (act.type === 'change') {
    return { client: administrator, command: `voters ${act.voters.join(' ')}` };
  }
  if (act.type === 'transfer') return { client: administrator, command: `leader ${act.target}` };
  return undefined;
}

const isSameRequest = (one: Request, other: Request): boolean =>
  one.client === other.client && one.sequence === other.sequence && one.command === other.command;

/**
 * Returns the exchanges after a step, in the order in which they began. If the step affects none of
 * them, it returns the same array, which lets `nextMoment` skip work.
 */
export function updateExchanges(
  before: readonly Exchange[],
  lastStep: StepSummary,
  step: number,
  { down, states }: World,
): readonly Exchange[] {
  const { node = '', effects = [] } = lastStep;
  const request = requestOf(lastStep);
  const isAbandoned = (each: Exchange) =>
    each.status === 'waiting' && (down.has(each.node) || states[each.node]?.role === 'follower');
  if (!request && !before.some(isAbandoned) && effects.every(({ type }) => type !== 'answer')) {
    return before;
  }

  const exchanges = [...before];
  if (request) recordRequest(exchanges, request, node, step);
  for (const effect of effects) {
    if (effect.type === 'answer') recordAnswer(exchanges, effect, node, step);
  }
  return exchanges
    .slice(-maxExchanges)
    .map((each) => (isAbandoned(each) ? { ...each, status: 'abandoned', changedAt: step } : each));
}

/** Adds an exchange for the request, or for a retry, replaces the earlier attempt. */
function recordRequest(exchanges: Exchange[], request: Request, node: NodeId, step: number): void {
  // Without a sequence number, a retry can't be told from a second, equal command.
  const position = exchanges.findIndex(
    (each) => each.sequence !== undefined && isSameRequest(each, request),
  );
  const isRetry = position >= 0;
  const askedAt = exchanges[position]?.askedAt ?? step;
  const exchange: Exchange = {
    ...request,
    askedAt,
    changedAt: step,
    node,
    isRetry,
    status: 'waiting',
  };

  if (isRetry) exchanges[position] = exchange;
  else exchanges.push(exchange);
}

function recordAnswer(
  exchanges: Exchange[],
  answer: ClientAnswer,
  node: NodeId,
  step: number,
): void {
  const { command, sequence, applied, result, leaderId } = answer;
  let { client } = answer;
  const adminCommandPattern = /^(voters|leader) /;
  if (client === undefined && adminCommandPattern.test(command)) client = administrator;
  const request = { client, sequence, command };

  const exchange = pickAnsweredExchange(listMatchingExchanges(exchanges, request), node, applied);
  const status = applied ? 'done' : 'refused';
  const outcome = { node, status, changedAt: step, result, leaderId } as const;
  if (exchange) {
    exchanges[exchanges.indexOf(exchange)] = { ...exchange, ...outcome };
    return;
  }

  // The request was not seen, so it counts as asked before the run began. `askedAt` also
  // identifies an exchange, so each such request gets its own negative number: -1, -2, and so on.
  const askedAt = Math.min(0, ...exchanges.map((each) => each.askedAt)) - 1;
  exchanges.push({ ...request, ...outcome, askedAt });
}

/** Of the exchanges that match an answer from `node`, picks the one that gets the answer. */
function pickAnsweredExchange(
  matches: readonly Exchange[],
  node: NodeId,
  isSuccess: boolean,
): Exchange | undefined {
  // If all are answered already, this is a repeated answer, and it overwrites the latest.
  const unanswered = matches.filter(isUnanswered);
  if (unanswered.length === 0) return matches.at(-1);

  // Another node than the one that was asked may answer, such as a new leader.
  const askedHere = unanswered.filter((each) => each.node === node);
  if (askedHere.length === 0) return unanswered[0];

  // A success belongs to the oldest request. A refusal comes at once, so it belongs to the latest.
  return isSuccess ? askedHere[0] : askedHere.at(-1);
}

/** Lists the exchanges to which an answer with this client, sequence, and command may belong. */
function listMatchingExchanges(exchanges: readonly Exchange[], answered: Request): Exchange[] {
  // The command of a joint configuration differs from the change that was asked for, so any two
  // changes of the voters match.
  const changesVoters = (each: Request) => each.command.startsWith('voters ');
  const matches = exchanges.filter(
    (each) => isSameRequest(each, answered) || (changesVoters(each) && changesVoters(answered)),
  );
  if (matches.length > 0 || answered.client !== undefined) return matches;

  // A node without sessions leaves the client out of its answer, even if the client has a name.
  return exchanges.filter((each) => each.command === answered.command);
}
