// Lists what clients ask and what they are told in a run, with a label for each request and answer.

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

/** A request or an answer. It has no step of its own: it is part of the step that handles or sends it. */
export interface ClientMessage {
  readonly step: number;
  readonly client: string;
  readonly node: NodeId;
  readonly isAnswer: boolean;
  readonly says: string;
}

/** Clients without names can't be told apart, so they share this one. */
const unnamed = 'client';

/** Those after the step `start`, in order. */
export const listClientMessages = (trace: Trace, start: number): ClientMessage[] =>
  listTraceMoments(trace)
    .slice(start)
    .flatMap((moment, place, all) => {
      const last = all[place - 1];
      const { step, lastStep: { node = '', effects = [] } = {} } = moment;
      if (!last) return [];
      const answers = effects.flatMap((each) => (each.type === 'answer' ? told(each, node) : []));
      return [...asked(moment, last.exchanges), ...answers].map((each) => ({
        ...each,
        step,
        node,
      }));
    });

type Words = Pick<ClientMessage, 'client' | 'isAnswer' | 'says'>;

function asked({ lastStep: happened }: Moment, earlier: readonly Exchange[]): Words[] {
  const { act, node } = happened ?? {};
  const request = (client: string, says: string) => [{ client, says, isAnswer: false }];
  if (act?.type === 'transfer') return request(administrator, `let ${act.target} lead`);
  if (act?.type === 'change') {
    return request(administrator, abbreviateCommand(`voters ${act.voters.join(' ')}`));
  }
  if (act?.type !== 'request') return [];
  const { client, sequence, command } = act;
  // Without a number, a command is a retry only if its client has had no luck with it.
  const hasFailed = (each: Exchange) =>
    each.status === 'waiting' ? each.node !== node : each.status !== 'done';
  const isRetry = earlier
    .filter((each) => each.client === client && each.command === command)
    .some((each) => each.sequence === sequence && (sequence !== undefined || hasFailed(each)));
  const says = isRead(command) ? `read ${command.slice(0, -1)}` : command;
  return request(client ?? unnamed, isRetry ? `retry ${says}` : says);
}

function told({ client, command, applied, result, leaderId }: ClientAnswer, node: NodeId): Words[] {
  // Nobody has asked for a joint configuration, and the change is not done with it.
  if (/^voters .* and /.test(command)) return [];
  const isChange = /^(voters|leader) /.test(command);
  const hasNews = result !== undefined && hasInformativeResult(command);
  const done = isChange
    ? 'done'
    : hasNews
      ? `got ${formatValue(result)}`
      : describeCommandResult(command, result);
  const refused = leaderId === node ? 'no' : `ask ${leaderId ?? 'another node'}`;
  const asker = client ?? (isChange ? administrator : unnamed);
  return [{ client: asker, says: applied ? done : refused, isAnswer: true }];
}

/** A sentence for each of the last few requests that a node is still working on. */
export const describeWaitingClients = (exchanges: readonly Exchange[]): string[] =>
  exchanges
    .filter(({ status }) => status === 'waiting')
    .slice(-3)
    .map(({ client = 'A client', command, node }) => {
      const asker = client === administrator ? 'The administrator' : client;
      return `${asker} is waiting for ${node}'s answer to “${command}”.`;
    });
