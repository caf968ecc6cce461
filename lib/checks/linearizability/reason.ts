// Explains in one sentence why a counterexample is not linearizable, and names its operations.

import type { Operation } from '../operation.ts';
import { historyKeyOf, operationIdOf, precedes, describeClientOutcome } from '../operation.ts';

/**
 * An operation of a counterexample, and how much the contradiction needs to know about it: its result (`result`), that it took
 * effect before its answer (`answered`), that it took no effect before its invocation (`invoked`), or only that it took effect at
 * most once (`once`).
 */
export interface OperationFact {
  readonly operation: Operation;
  readonly known: 'result' | 'answered' | 'invoked' | 'once';
}

/** The last-answered operation whose result the contradiction needs. Every contradiction needs a result, so this throws if there is none. */
export function findUnexplainedOperation(facts: readonly OperationFact[]): Operation {
  const results = facts.filter(({ known }) => known === 'result').map(({ operation }) => operation);
  const [first, ...more] = results;
  if (!first) throw new Error('expected an operation with a result');
  return more.reduce(
    (last, each) => (answerTimeOf(each) >= answerTimeOf(last) ? each : last),
    first,
  );
}

/** `K2 read x = 1 (request 3), although K1 was told that x=2 is done (request 2) before K2 asked.` */
export function explainNonlinearizability(
  facts: readonly OperationFact[],
  unexplained: Operation,
): string {
  const others = facts.filter(({ operation }) => operation !== unexplained);
  const answerText = sayAnswer(unexplained);
  if (others.length === 0) {
    return `${answerText}, and no order of the commands on ${historyKeyOf(unexplained.command)} gives that.`;
  }
  const preceding = others.filter(
    ({ operation, known }) => needsAnswer(known) && precedes(operation, unexplained),
  );
  const rest = others.filter((fact) => !preceding.includes(fact));
  const clauses = [
    ...(preceding.length > 0
      ? [`${sayInOrder(preceding)} ${sayBeforeRequest(preceding, unexplained)}`]
      : []),
    ...rest.map((fact) => sayOtherOperation(fact, unexplained)),
  ];
  return `${answerText}, although ${clauses.join(', and ')}.`;
}

/** `before K2 asked`, without repeating the name if it was K2 who was told. */
function sayBeforeRequest(preceding: readonly OperationFact[], { client }: Operation): string {
  const own = preceding.filter(({ operation }) => operation.client === client);
  if (own.length === preceding.length) return 'before asking again';
  return `before ${client} asked${own.length > 0 ? ' again' : ''}`;
}

const needsAnswer = (known: OperationFact['known']) => known === 'result' || known === 'answered';

const answerTimeOf = ({ answered = Infinity }: Operation) => answered;

/** What a client was told, and in reply to which of its requests. */
function sayAnswer(operation: Operation): string {
  const { client, sequence, command, result = null } = operation;
  return `${client} ${describeClientOutcome(command, result)} (request ${sequence})`;
}

/** Lists answered operations by time of answer, joined by `then` if one precedes the next, and by `and` if they are concurrent. */
function sayInOrder(facts: readonly OperationFact[]): string {
  const operations = facts
    .map(({ operation }) => operation)
    .sort((a, b) => answerTimeOf(a) - answerTimeOf(b));
  return operations
    .map((operation, index) => {
      const previous = operations[index - 1];
      const separator = !previous ? '' : precedes(previous, operation) ? ', then ' : ' and ';
      return separator + sayAnswer(operation);
    })
    .join('');
}

/** Describes an operation that is not known to precede the unexplained one. */
function sayOtherOperation({ operation, known }: OperationFact, unexplained: Operation): string {
  const { client, command, invoked } = operation;
  const label = `${command} (${operationIdOf(operation)})`;
  switch (known) {
    case 'once':
      return `${label} can have happened only once`;
    case 'invoked':
      return precedes(unexplained, operation)
        ? `${client} asked for ${label} only after that`
        : `${client} asked for ${label} only at ${invoked}`;
    case 'answered':
    case 'result':
      return `${sayAnswer(operation)} meanwhile`;
  }
}
