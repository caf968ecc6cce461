// Explains in one sentence why a few client operations are not linearizable. The sentence begins
// with the "unexplained" operation, whose result no order of the operations can produce, and then
// lists the facts about the other operations that rule that result out.

import type { Operation } from '../operation.ts';
import { historyKeyOf, operationIdOf, precedes, describeClientOutcome } from '../operation.ts';

/**
 * An operation of a counterexample, and how much the contradiction needs to know about it. From the
 * weakest fact to the strongest, where each includes those before it:
 * - `once`: it took effect at most once.
 * - `invoked`: it took no effect before its invocation.
 * - `answered`: it took effect before its answer.
 * - `result`: it returned its recorded result.
 */
export interface OperationFact {
  readonly operation: Operation;
  readonly known: 'result' | 'answered' | 'invoked' | 'once';
}

/**
 * Of the operations whose results the contradiction needs, returns the last to be answered. Every
 * contradiction needs a result, so this throws if there is none.
 */
export function findUnexplainedOperation(facts: readonly OperationFact[]): Operation {
  const results = facts.filter(({ known }) => known === 'result').map(({ operation }) => operation);
  const [first, ...more] = results;
  if (!first) throw new Error('expected an operation with a result');
  return more.reduce(
    (last, each) => (answerTimeOf(each) >= answerTimeOf(last) ? each : last),
    first,
  );
}

/**
 * Builds a sentence such as `K2 read x = 1 (request 3), although K1 was told that x=2 is done
 * (request 2) before K2 asked.`
 */
export function explainNonlinearizability(
  facts: readonly OperationFact[],
  unexplained: Operation,
): string {
  const others = facts.filter(({ operation }) => operation !== unexplained);
  const answerText = describeAnswer(unexplained);
  if (others.length === 0) {
    return `${answerText}, and no order of the commands on ${historyKeyOf(unexplained.command)} gives that result.`;
  }

  const preceding = others.filter(
    ({ operation, known }) => needsAnswer(known) && precedes(operation, unexplained),
  );
  const rest = others.filter((fact) => !preceding.includes(fact));
  const clauses = rest.map((fact) => describeOtherOperation(fact, unexplained));
  if (preceding.length > 0) {
    clauses.unshift(
      `${describeInOrder(preceding)} ${describeBeforeRequest(preceding, unexplained)}`,
    );
  }
  return `${answerText}, although ${clauses.join(', and ')}.`;
}

/** `before K2 asked`, without repeating the name if it was K2 who was told. */
function describeBeforeRequest(preceding: readonly OperationFact[], { client }: Operation): string {
  const bySameClient = preceding.filter(({ operation }) => operation.client === client);
  if (bySameClient.length === preceding.length) return 'before asking again';
  return bySameClient.length > 0 ? `before ${client} asked again` : `before ${client} asked`;
}

const needsAnswer = (known: OperationFact['known']) => known === 'result' || known === 'answered';

const answerTimeOf = ({ answered = Infinity }: Operation) => answered;

/** What a client was told, and in reply to which of its requests. */
function describeAnswer(operation: Operation): string {
  const { client, sequence, command, result = null } = operation;
  return `${client} ${describeClientOutcome(command, result)} (request ${sequence})`;
}

/** Lists operations by time of answer, with `then` between sequential and `and` between others. */
function describeInOrder(facts: readonly OperationFact[]): string {
  const operations = facts
    .map(({ operation }) => operation)
    .sort((a, b) => answerTimeOf(a) - answerTimeOf(b));
  return operations
    .map((operation, index) => {
      const previous = operations[index - 1];
      if (!previous) return describeAnswer(operation);
      const separator = precedes(previous, operation) ? ', then ' : ' and ';
      return separator + describeAnswer(operation);
    })
    .join('');
}

/** Describes an operation that is not known to precede the unexplained one. */
function describeOtherOperation(
  { operation, known }: OperationFact,
  unexplained: Operation,
): string {
  const { client, command, invoked } = operation;
  const label = `${command} (${operationIdOf(operation)})`;
  switch (known) {
    case 'once':
      return `${label} can take effect only once`;
    case 'invoked':
      return precedes(unexplained, operation)
        ? `${client} asked for ${label} only after that`
        : `${client} asked for ${label} only in step ${invoked}`;
    case 'answered':
    case 'result':
      return `${describeAnswer(operation)} meanwhile`;
  }
}
