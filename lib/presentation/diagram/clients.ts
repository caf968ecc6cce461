// Lists the requests that clients make in a run and the answers that they get, each with a short
// label for its arrow in the diagram. Membership changes and leadership transfers count as
// requests from a client called the administrator. An `Exchange` is a request and its status.

import type { ClientAnswer, NodeId } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import type { Trace } from '../../trace/trace.ts';
import {
  hasInformativeResult,
  describeCommandResult,
  formatValue,
} from '../../trace/format-values.ts';
import type { Exchange } from '../moment/clients.ts';
import { administrator } from '../moment/clients.ts';
import type { Moment } from '../moment/moment.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { abbreviateCommand } from '../narrator/messages.ts';

/** A request or an answer. It belongs to the step in which a node handles or sends it. */
export interface ClientMessage {
  readonly step: number;
  readonly client: string;
  readonly node: NodeId;
  readonly isAnswer: boolean;
  readonly says: string;
}

/** Clients without names can't be distinguished, so they share this name. */
const unnamedClient = 'client';

/** Lists the requests and answers after the step `start`, in order. */
export function listClientMessages(trace: Trace, start: number): ClientMessage[] {
  // A moment is the cluster after a step. The first is here just to be the second's `previous`.
  const moments = listTraceMoments(trace).slice(start);
  const messages: ClientMessage[] = [];
  for (const [position, moment] of moments.entries()) {
    const previous = moments[position - 1];
    if (!previous) continue;

    const { step, lastStep } = moment;
    const node = lastStep?.node ?? '';
    const request = labelRequest(moment, previous.exchanges);
    if (request) messages.push({ ...request, isAnswer: false, step, node });

    for (const effect of lastStep?.effects ?? []) {
      const answer = effect.type === 'answer' ? labelAnswer(effect, node) : undefined;
      if (answer) messages.push({ ...answer, isAnswer: true, step, node });
    }
  }
  return messages;
}

type ClientLabel = Pick<ClientMessage, 'client' | 'says'>;

function labelRequest({ lastStep }: Moment, earlier: readonly Exchange[]): ClientLabel | undefined {
  if (!lastStep) return undefined;
  const { act, node } = lastStep;
  if (act.type === 'transfer') return { client: administrator, says: `let ${act.target} lead` };
  if (act.type === 'change') {
    return { client: administrator, says: abbreviateCommand(`voters ${act.voters.join(' ')}`) };
  }
  if (act.type !== 'request') return undefined;

  const { client, sequence, command } = act;
  // The client has given up on an attempt that is still waiting if it now asks another node.
  const hasFailed = (attempt: Exchange) =>
    attempt.status === 'waiting' ? attempt.node !== node : attempt.status !== 'done';
  const attempts = earlier.filter(
    (other) => other.client === client && other.command === command && other.sequence === sequence,
  );
  // A repeated sequence number proves a retry. Without one, the client may simply want the same
  // command again, so it counts as a retry only after a failed attempt.
  const isRetry = sequence === undefined ? attempts.some(hasFailed) : attempts.length > 0;

  // The command `x?` is labeled `read x`.
  const label = isRead(command) ? `read ${command.slice(0, -1)}` : command;
  return { client: client ?? unnamedClient, says: isRetry ? `retry ${label}` : label };
}

function labelAnswer(answer: ClientAnswer, node: NodeId): ClientLabel | undefined {
  const { command, applied, result, leaderId } = answer;
  // A joint configuration (`voters A B and B C`) is only the first half of the requested change.
  if (/^voters .* and /.test(command)) return undefined;

  const isAdministrative = /^(voters|leader) /.test(command);
  const client = answer.client ?? (isAdministrative ? administrator : unnamedClient);
  if (!applied) {
    // A refusal names the leader to ask instead, unless the leader itself refuses.
    return { client, says: leaderId === node ? 'no' : `ask ${leaderId ?? 'another node'}` };
  }
  if (isAdministrative) return { client, says: 'done' };
  if (result !== undefined && hasInformativeResult(command)) {
    return { client, says: `got ${formatValue(result)}` };
  }
  return { client, says: describeCommandResult(command, result) };
}

/** Returns a sentence for each of the last three requests that are still unanswered. */
export const describeWaitingClients = (exchanges: readonly Exchange[]): string[] =>
  exchanges
    .filter(({ status }) => status === 'waiting')
    .slice(-3)
    .map(({ client = 'A client', command, node }) => {
      const asker = client === administrator ? 'The administrator' : client;
      return `${asker} is waiting for ${node}'s answer to “${command}”.`;
    });
