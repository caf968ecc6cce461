// Follows what clients and administrators have asked, and what they were told.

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
  /** `planned`: no node has been asked yet. `abandoned`: that node has crashed or stepped down since. `answered`: nobody knows what the answer means. */
  readonly status: 'planned' | 'waiting' | 'abandoned' | 'done' | 'refused' | 'answered';
  /** The step in which the status last changed. */
  readonly changedAt: number;
  readonly isRetry?: boolean;
  readonly result?: string | null | undefined;
  /** Whom a refusal names instead. */
  readonly leaderId?: NodeId | null;
}

export const administrator = 'admin';

/** A cluster that runs for hours keeps only so many. */
const mostKept = 24;

type Request = Pick<Exchange, 'client' | 'sequence' | 'command'>;

export const isUnanswered = ({ status }: Exchange): boolean =>
  status === 'waiting' || status === 'abandoned';

function requestIn({ act }: StepSummary): Request | undefined {
  if (act.type === 'request') {
    return { client: act.client, sequence: act.sequence, command: act.command };
  }
  if (act.type === 'change') {
    return { client: administrator, command: `voters ${act.voters.join(' ')}` };
  }
  if (act.type === 'transfer') return { client: administrator, command: `leader ${act.target}` };
  return undefined;
}

const isSame = (one: Request, other: Request): boolean =>
  one.client === other.client && one.sequence === other.sequence && one.command === other.command;

/** The exchanges after a step, in the order in which they began. */
export function updateExchanges(
  before: readonly Exchange[],
  happened: StepSummary,
  step: number,
  { down, states }: World,
): readonly Exchange[] {
  const { node = '', effects = [] } = happened;
  const request = requestIn(happened);
  const isAbandoned = (each: Exchange) =>
    each.status === 'waiting' && (down.has(each.node) || states[each.node]?.role === 'follower');
  if (!request && !before.some(isAbandoned) && effects.every(({ type }) => type !== 'answer')) {
    return before;
  }
  const all = [...before];
  if (request) {
    // Without a number, nobody can tell a second attempt from a second command.
    const first = all.findIndex((each) => each.sequence !== undefined && isSame(each, request));
    const { askedAt = step } = all[first] ?? {};
    const asked = { ...request, askedAt, changedAt: step, node, isRetry: first >= 0 };
    all.splice(first < 0 ? all.length : first, 1, { ...asked, status: 'waiting' });
  }
  for (const effect of effects) if (effect.type === 'answer') noteAnswer(all, effect, node, step);
  return all
    .slice(-mostKept)
    .map((each) => (isAbandoned(each) ? { ...each, status: 'abandoned', changedAt: step } : each));
}

function noteAnswer(all: Exchange[], answer: ClientAnswer, node: NodeId, step: number): void {
  const { command, sequence, applied, result, leaderId } = answer;
  const { client = /^(voters|leader) /.test(command) ? administrator : undefined } = answer;
  const request = { client, sequence, command };
  // A joint configuration has another command than the change that was asked for.
  const isChange = (each: Request) => each.command.startsWith('voters ');
  const alike = all.filter(
    (each) => isSame(each, request) || (isChange(each) && isChange(request)),
  );
  // A rule that knows no sessions answers without naming the client, even if the client has a name.
  const isUnaddressed = client === undefined && alike.length === 0;
  const candidates = isUnaddressed ? all.filter((each) => each.command === command) : alike;
  const open = candidates.filter(isUnanswered);
  // A refusal comes at once, so it is for the latest request.
  const ofNode = (applied ? open : open.toReversed()).find((each) => each.node === node);
  const asked = ofNode ?? open[0] ?? candidates.at(-1);
  const status = applied ? 'done' : 'refused';
  const told = { node, status, changedAt: step, result, leaderId } as const;
  if (asked) all[all.indexOf(asked)] = { ...asked, ...told };
  else {
    all.push({ ...request, ...told, askedAt: Math.min(0, ...all.map((each) => each.askedAt)) - 1 });
  }
}
