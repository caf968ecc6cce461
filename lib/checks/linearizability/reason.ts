// Explains in one sentence why a counterexample is not linearizable, and names its operations.

import type { Operation } from '../operation.ts';
import { keyIn, nameOf, precedes, sayClientOutcome } from '../operation.ts';

/**
 * An operation of a counterexample, and how much the contradiction needs to know about it: its result (`result`), that it took
 * effect before its answer (`answered`), that it took no effect before its invocation (`invoked`), or only that it took effect at
 * most once (`once`).
 */
export interface OperationFact {
  readonly operation: Operation;
  readonly known: 'result' | 'answered' | 'invoked' | 'once';
}

/** The last answer whose result the contradiction needs. Throws when there is none: without a result nothing contradicts. */
export function unexplainedOf(facts: readonly OperationFact[]): Operation {
  const results = facts.filter(({ known }) => known === 'result').map(({ operation }) => operation);
  const [first, ...more] = results;
  if (!first) throw new Error('expected an operation with a result');
  return more.reduce(
    (last, each) => (answerTimeOf(each) >= answerTimeOf(last) ? each : last),
    first,
  );
}

/** `K2 read x = 1 (request 3), although K1 was told that x=2 is done (request 2) before K2 asked.` */
export function reasonOf(facts: readonly OperationFact[], main: Operation): string {
  const others = facts.filter(({ operation }) => operation !== main);
  const told = sayAnswer(main);
  if (others.length === 0) {
    return `${told}, and no order of the commands on ${keyIn(main.command)} gives that.`;
  }
  const before = others.filter(
    ({ operation, known }) => needsAnswer(known) && precedes(operation, main),
  );
  const rest = others.filter((fact) => !before.includes(fact));
  const clauses = [
    ...(before.length > 0 ? [`${sayInOrder(before)} ${sayBeforeRequest(before, main)}`] : []),
    ...rest.map((fact) => sayOtherOperation(fact, main)),
  ];
  return `${told}, although ${clauses.join(', and ')}.`;
}

/** `before K2 asked`, without repeating the name if it was K2 who was told. */
function sayBeforeRequest(before: readonly OperationFact[], { client }: Operation): string {
  const own = before.filter(({ operation }) => operation.client === client);
  if (own.length === before.length) return 'before asking again';
  return `before ${client} asked${own.length > 0 ? ' again' : ''}`;
}

const needsAnswer = (known: OperationFact['known']) => known === 'result' || known === 'answered';

const answerTimeOf = ({ answered = Infinity }: Operation) => answered;

/** What a client was told, and in reply to which of its requests. */
function sayAnswer(operation: Operation): string {
  const { client, sequence, command, result = null } = operation;
  return `${client} ${sayClientOutcome(command, result)} (request ${sequence})`;
}

/** Lists answered operations by time of answer, joined by `then` if one precedes the next, and by `and` if they are concurrent. */
function sayInOrder(facts: readonly OperationFact[]): string {
  const operations = facts
    .map(({ operation }) => operation)
    .sort((a, b) => answerTimeOf(a) - answerTimeOf(b));
  return operations
    .map((operation, at) => {
      const before = operations[at - 1];
      const joined = !before ? '' : precedes(before, operation) ? ', then ' : ' and ';
      return joined + sayAnswer(operation);
    })
    .join('');
}

/** What is known of an operation that was not over before the main one began. */
function sayOtherOperation({ operation, known }: OperationFact, main: Operation): string {
  const { client, command, invoked } = operation;
  const named = `${command} (${nameOf(operation)})`;
  switch (known) {
    case 'once':
      return `${named} can have happened only once`;
    case 'invoked':
      return precedes(main, operation)
        ? `${client} asked for ${named} only after that`
        : `${client} asked for ${named} only at ${invoked}`;
    case 'answered':
    case 'result':
      return `${sayAnswer(operation)} meanwhile`;
  }
}
