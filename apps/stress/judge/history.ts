// Checks that what the clients of Maelstrom's lin-kv workload were told is linearizable.

import { KeyHistory } from '../../../lib/checks/linearizability/history.ts';
import type { Operation } from '../../../lib/checks/operation.ts';
import type { LinearizationBudget } from '../../../lib/checks/linearizability/search.ts';
import { LinearizabilityUndecided } from '../../../lib/checks/linearizability/search.ts';
import { findCounterexample } from '../../../lib/checks/linearizability/counterexample.ts';
import type { RecordedMessage } from './message.ts';
import type { MessageBody } from './recording.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

/** The error codes that Maelstrom's protocol calls definite: the operation has not happened, and never will. */
const definiteCodes: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);
const keyDoesNotExist = 20;
const preconditionFailed = 22;

/** The clients move on to ever higher keys, and come back only to this many. */
export const maxTrackedKeys = 64;

/** For one answer. It takes about a tenth of a second. */
const budgetSteps = 200_000;

const textOf = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));

/** What an answer says about a request: its result, that it has not happened, or nothing. */
export function classifyClientAnswer(
  request: MessageBody,
  answer: MessageBody,
): { readonly result: string | null } | 'refused' | 'unknown' {
  const { type } = request;
  if (answer.type === `${String(type)}_ok`) {
    if (type === 'read') {
      return { result: (answer.value ?? null) === null ? null : textOf(answer.value) };
    }
    return { result: type === 'cas' ? 'yes' : textOf(request.value) };
  }
  if (answer.type !== 'error' || !definiteCodes.has(answer.code)) return 'unknown';
  if (type === 'read' && answer.code === keyDoesNotExist) return { result: null };
  const isNo = answer.code === keyDoesNotExist || answer.code === preconditionFailed;
  return type === 'cas' && isNo ? { result: 'no' } : 'refused';
}

function commandOf({ type, key, value, from, to }: MessageBody): string {
  const name = `k${textOf(key)}`;
  if (type === 'read') return `${name}?`;
  return type === 'cas'
    ? `${name}=${textOf(to)} if ${name}=${textOf(from)}`
    : `${name}=${textOf(value)}`;
}

/** One operation, with its messages. */
interface Call {
  readonly operation: Operation;
  readonly body: MessageBody;
  readonly request: RecordedMessage;
  answer?: readonly [RecordedMessage, MessageBody];
  isRefused?: true;
}

interface Key {
  readonly history: KeyHistory;
  /** By the line of their request. */
  readonly calls: Map<number, Call>;
  isUndecided: boolean;
}

export class ClientHistory {
  /** The operations that have a result, and the keys on which the search gave up. */
  answered = 0;
  undecided = 0;
  private readonly keys = new Map<unknown, Key>();
  private readonly forgotten = new Set<unknown>();
  /** What each client waits for. */
  private readonly waiting = new Map<string, Call>();

  request(request: RecordedMessage, body: MessageBody): void {
    const { from: client, line } = request;
    const operation = { client, sequence: line, command: commandOf(body), invoked: line };
    const call = { operation, body, request };
    const key = this.keyOf(body.key);
    if (!key) return;
    this.waiting.set(client, call);
    // A read without an answer says nothing.
    if (body.type === 'read') return;
    key.calls.set(line, call);
    key.history.invoke(operation);
  }

  /** An answer that comes after this is ignored. Otherwise, so many operations would overlap that the search takes minutes. */
  giveUp(line: number): void {
    for (const [client, { request }] of this.waiting) {
      if (request.line === line) this.waiting.delete(client);
    }
  }

  answer(sent: RecordedMessage, body: MessageBody, line: number): Proof | undefined {
    const call = this.waiting.get(sent.to);
    if (!call || call.request.id !== sent.inReplyTo) return undefined;
    this.waiting.delete(sent.to);
    const key = this.keys.get(call.body.key);
    const outcome = classifyClientAnswer(call.body, body);
    if (!key || outcome === 'unknown') return undefined;
    call.answer = [sent, body];
    if (outcome === 'refused') call.isRefused = true;
    else this.answered++;
    if (key.isUndecided || (call.isRefused && call.body.type === 'read')) return undefined;
    key.calls.set(call.request.line, call);
    const budget = { steps: budgetSteps };
    const holds = unlessUndecided(() =>
      outcome === 'refused'
        ? key.history.withdraw(call.operation, budget)
        : key.history.answer({ ...call.operation, answered: line, ...outcome }, budget),
    );
    if (holds === false) return proofOf(key, call, { steps: 10 * budgetSteps });
    if (holds === undefined) [key.isUndecided, this.undecided] = [true, this.undecided + 1];
    return undefined;
  }

  private keyOf(name: unknown): Key | undefined {
    if (this.forgotten.has(name)) return undefined;
    const key = this.keys.get(name) ?? {
      history: new KeyHistory(),
      calls: new Map(),
      isUndecided: false,
    };
    this.keys.set(name, key);
    const [oldest] = this.keys.keys();
    if (this.keys.size > maxTrackedKeys && this.keys.delete(oldest)) this.forgotten.add(oldest);
    return key;
  }
}

function unlessUndecided<Result>(search: () => Result): Result | undefined {
  try {
    return search();
  } catch (error) {
    if (error instanceof LinearizabilityUndecided) return undefined;
    throw error;
  }
}

const sayAsked = ({ type, key, value, from, to }: MessageBody) =>
  type === 'read'
    ? `read key ${textOf(key)}`
    : type === 'cas'
      ? `change key ${textOf(key)} from ${textOf(from)} to ${textOf(to)}`
      : `write ${textOf(value)} to key ${textOf(key)}`;

const maxValueLength = 40;

function sayTold(asked: MessageBody, told: MessageBody): string {
  const outcome = classifyClientAnswer(asked, told);
  if (typeof outcome === 'string') {
    return `error ${textOf(told.code)}, which promises that it has not happened`;
  }
  if (asked.type === 'read') return outcome.result?.slice(0, maxValueLength) ?? 'no value';
  if (told.type !== 'error') return 'done';
  return told.code === keyDoesNotExist ? 'the key does not exist' : 'the key has another value';
}

function proofOf({ history, calls }: Key, last: Call, budget: LinearizationBudget): Proof {
  const found = unlessUndecided(() => findCounterexample([...history.operations.values()], budget));
  const callOf = ({ invoked }: Operation) => calls.get(invoked) ?? [];
  const [main = last] = found ? [callOf(found.unexplained)].flat() : [];
  const seen = main.body.type === 'read' ? main.answer?.[1].value : main.body.from;
  const source = [...calls.values()].find(
    ({ body }) => seen !== undefined && (body.value ?? body.to) === seen,
  );
  const shown = new Set([
    ...(source ? [source] : []),
    ...(found?.part.flatMap(callOf) ?? []),
    main,
  ]);
  const [earlier, ...more] = [...shown].filter(
    (call) =>
      call !== main && call !== source && (call.answer?.[0].line ?? Infinity) < main.request.line,
  );
  const newer = earlier && (earlier.body.value ?? earlier.body.to ?? earlier.answer?.[1].value);
  const isStale =
    newer !== undefined &&
    more.length === 0 &&
    main.body.type === 'read' &&
    earlier?.answer?.[1].type !== 'error';
  const but = source?.isRefused
    ? 'although the client that wrote this value was told that it had failed'
    : isStale
      ? `although ${earlier?.request.from} had already ${earlier?.body.type === 'read' ? 'read' : 'written'} ${textOf(newer)}, and no write explains the change`
      : 'and no order of the operations on that key explains this';
  const told = main.answer
    ? `"${sayTold(main.body, main.answer[1])}" by ${main.answer[0].from}`
    : '';
  return {
    rule: stressChecks.linearizability,
    says: `${main.request.from} asked to ${sayAsked(main.body)} and was told ${told}, ${but}.`,
    exhibits: [...shown].flatMap(({ request, body, answer }): EvidenceItem[] => [
      [request, `${request.from} asks to ${sayAsked(body)}`],
      ...(answer
        ? [[answer[0], `${request.from} is told: ${sayTold(body, answer[1])}`] as const]
        : []),
    ]),
  };
}
