// Checks that the answers to the clients of a key-value store are linearizable. The clients follow
// Maelstrom's lin-kv workload: `read`, `write`, and `cas` (compare and set, from one value to
// another). Each key is checked separately, after each answer, by a search in
// lib/checks/linearizability. Line numbers of the recording serve as the times of operations.

import { KeyHistory } from '../../../lib/checks/linearizability/history.ts';
import type { Operation } from '../../../lib/checks/operation.ts';
import type { LinearizationBudget } from '../../../lib/checks/linearizability/search.ts';
import { LinearizabilityUndecided } from '../../../lib/checks/linearizability/search.ts';
import { findCounterexample } from '../../../lib/checks/linearizability/counterexample.ts';
import type { RecordedMessage } from './message.ts';
import type { MessageBody } from './recording.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

/**
 * The error codes that Maelstrom's protocol calls definite: the operation has not happened, and
 * never will.
 */
const definiteCodes: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);
const keyDoesNotExist = 20;
const preconditionFailed = 22;

/** The clients move on to ever higher keys, and revisit at most this many recent ones. */
export const maxTrackedKeys = 64;

/** The search's budget for one answer, which takes about a tenth of a second. */
const budgetSteps = 200_000;

const formatValue = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));

/**
 * Returns the operation's result, 'refused' if it definitely has not happened, or 'unknown' if it
 * may or may not have happened. A null result means that the key has no value.
 */
export function classifyClientAnswer(
  request: MessageBody,
  answer: MessageBody,
): { readonly result: string | null } | 'refused' | 'unknown' {
  const { type } = request;
  if (answer.type === `${String(type)}_ok`) {
    if (type === 'read') {
      return { result: (answer.value ?? null) === null ? null : formatValue(answer.value) };
    }
    return { result: type === 'cas' ? 'yes' : formatValue(request.value) };
  }
  if (answer.type !== 'error' || !definiteCodes.has(answer.code)) return 'unknown';
  if (type === 'read' && answer.code === keyDoesNotExist) return { result: null };
  const isMismatch = answer.code === keyDoesNotExist || answer.code === preconditionFailed;
  return type === 'cas' && isMismatch ? { result: 'no' } : 'refused';
}

/** Writes a request in the search's notation: `k1?`, `k1=5`, or `k1=5 if k1=4`. */
function formatCommand({ type, key, value, from, to }: MessageBody): string {
  const name = `k${formatValue(key)}`;
  if (type === 'read') return `${name}?`;
  return type === 'cas'
    ? `${name}=${formatValue(to)} if ${name}=${formatValue(from)}`
    : `${name}=${formatValue(value)}`;
}

/** One operation, with its messages. */
interface Call {
  readonly operation: Operation;
  readonly body: MessageBody;
  readonly request: RecordedMessage;
  answer?: { readonly message: RecordedMessage; readonly body: MessageBody };
  isRefused?: true;
}

interface TrackedKey {
  readonly history: KeyHistory;
  /** By the line of their request. */
  readonly calls: Map<number, Call>;
  /** True once the search has run out of budget. The key is then no longer checked. */
  isUndecided: boolean;
}

export class ClientHistory {
  /** The number of operations that have a result. */
  answered = 0;
  /** The number of keys on which the search gave up. */
  undecided = 0;
  private readonly keys = new Map<unknown, TrackedKey>();
  private readonly forgotten = new Set<unknown>();
  /** What each client waits for. */
  private readonly waiting = new Map<string, Call>();

  request(request: RecordedMessage, body: MessageBody): void {
    const { from: client, line } = request;
    const operation = { client, sequence: line, command: formatCommand(body), invoked: line };
    const call = { operation, body, request };
    const key = this.trackKey(body.key);
    if (!key) return;
    this.waiting.set(client, call);
    // A read without an answer says nothing.
    if (body.type === 'read') return;
    key.calls.set(line, call);
    key.history.invoke(operation);
  }

  /**
   * Ignores any later answer to the request on this line. Otherwise, so many operations would
   * overlap that the search would take minutes.
   */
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
    call.answer = { message: sent, body };
    if (outcome === 'refused') call.isRefused = true;
    else this.answered++;
    if (key.isUndecided) return undefined;
    // Reads enter the history only with a result, so a refused read has nothing to withdraw.
    if (call.isRefused && call.body.type === 'read') return undefined;

    key.calls.set(call.request.line, call);
    const budget = { steps: budgetSteps };
    const isLinearizable = unlessUndecided(() =>
      outcome === 'refused'
        ? key.history.withdraw(call.operation, budget)
        : key.history.answer({ ...call.operation, answered: line, ...outcome }, budget),
    );
    // A proof is built only on failure, and its search gets a larger budget.
    if (isLinearizable === false) return buildProof(key, call, { steps: 10 * budgetSteps });

    const isOutOfBudget = isLinearizable === undefined;
    if (isOutOfBudget) {
      key.isUndecided = true;
      this.undecided++;
    }
    return undefined;
  }

  /** Returns undefined for a key whose history has been dropped to bound the memory. */
  private trackKey(name: unknown): TrackedKey | undefined {
    if (this.forgotten.has(name)) return undefined;
    const key = this.keys.get(name) ?? {
      history: new KeyHistory(),
      calls: new Map(),
      isUndecided: false,
    };
    this.keys.set(name, key);

    if (this.keys.size > maxTrackedKeys) {
      const [oldest] = this.keys.keys();
      this.keys.delete(oldest);
      this.forgotten.add(oldest);
    }
    return key;
  }
}

/** Returns undefined if the search runs out of budget. */
function unlessUndecided<Result>(search: () => Result): Result | undefined {
  try {
    return search();
  } catch (error) {
    if (error instanceof LinearizabilityUndecided) return undefined;
    throw error;
  }
}

function describeRequest({ type, key, value, from, to }: MessageBody): string {
  if (type === 'read') return `read key ${formatValue(key)}`;
  if (type === 'cas') {
    return `change key ${formatValue(key)} from ${formatValue(from)} to ${formatValue(to)}`;
  }
  return `write ${formatValue(value)} to key ${formatValue(key)}`;
}

const maxValueLength = 40;

function describeAnswer(request: MessageBody, answer: MessageBody): string {
  const outcome = classifyClientAnswer(request, answer);
  if (typeof outcome === 'string') {
    return `error ${formatValue(answer.code)}, which guarantees that the operation did not happen`;
  }
  if (request.type === 'read') return outcome.result?.slice(0, maxValueLength) ?? 'no value';
  if (answer.type !== 'error') return 'done';
  return answer.code === keyDoesNotExist ? 'the key does not exist' : 'the key has another value';
}

/**
 * Builds a proof around the call that no order explains. If the search for a small counterexample
 * finds none within its budget, that is taken to be `lastCall`, whose answer broke the history.
 */
function buildProof(
  { history, calls }: TrackedKey,
  lastCall: Call,
  budget: LinearizationBudget,
): Proof {
  const counterexample = unlessUndecided(() =>
    findCounterexample([...history.operations.values()], budget),
  );
  const findCall = ({ invoked }: Operation) => calls.get(invoked);
  const unexplained = (counterexample && findCall(counterexample.unexplained)) ?? lastCall;
  const { request, body, answer } = unexplained;

  // Also show the call that wrote the value which this read returned, or this cas expected.
  const seenValue = body.type === 'read' ? answer?.body.value : body.from;
  const writer = [...calls.values()].find(
    (call) => seenValue !== undefined && valueWrittenBy(call) === seenValue,
  );

  const involved = counterexample?.part.map(findCall) ?? [];
  const shown = [...new Set([writer, ...involved, unexplained])].filter(
    (call) => call !== undefined,
  );
  const others = shown.filter((call) => call !== unexplained && call !== writer);

  const reason = writer?.isRefused
    ? 'although the client that wrote this value was told that the write had failed'
    : describeContradiction(unexplained, others);
  const answerText = answer
    ? `"${describeAnswer(body, answer.body)}" by ${answer.message.from}`
    : '';
  return {
    rule: stressChecks.linearizability,
    says: `${request.from} asked to ${describeRequest(body)} and was told ${answerText}, ${reason}.`,
    exhibits: shown.flatMap(citeCall),
  };
}

/** A write has its new value in `value`, and a cas in `to`. */
const valueWrittenBy = ({ body }: Call) => body.value ?? body.to;

/**
 * A stale read gets a specific explanation: exactly one of the other calls had finished before the
 * read began, and that call wrote or read a newer value.
 */
function describeContradiction(unexplained: Call, others: readonly Call[]): string {
  const general = 'but no ordering of the operations on that key explains this answer';
  if (unexplained.body.type !== 'read') return general;

  const finishedBefore = others.filter(
    ({ answer }) => answer && answer.message.line < unexplained.request.line,
  );
  const [earlier] = finishedBefore;
  if (!earlier || finishedBefore.length > 1) return general;
  if (earlier.answer?.body.type === 'error') return general;

  const newerValue = valueWrittenBy(earlier) ?? earlier.answer?.body.value;
  if (newerValue === undefined) return general;
  const verb = earlier.body.type === 'read' ? 'read' : 'written';
  return `although ${earlier.request.from} had already ${verb} ${formatValue(newerValue)}, and no write explains why the value changed`;
}

function citeCall({ request, body, answer }: Call): EvidenceItem[] {
  const evidence: EvidenceItem[] = [[request, `${request.from} asks to ${describeRequest(body)}`]];
  if (answer) {
    evidence.push([
      answer.message,
      `${request.from} is told: ${describeAnswer(body, answer.body)}`,
    ]);
  }
  return evidence;
}
