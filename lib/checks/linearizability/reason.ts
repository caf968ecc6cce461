// Explains in one sentence why a counterexample is not linearizable, and names its operations.

import type { Operation } from '../operation.ts';
import { keyIn, nameOf, precedes, sayTold } from '../operation.ts';

/**
 * An operation of a part, and what of it the contradiction needs: its result; that it was answered, so that it happened by
 * then; that it did not happen before it was invoked; or only that it happened at most once.
 */
export interface Fact {
  readonly operation: Operation;
  readonly known: 'result' | 'answered' | 'invoked' | 'once';
}

/** The last answer whose result the contradiction needs. Throws when there is none: without a result nothing contradicts. */
export function unexplainedOf(facts: readonly Fact[]): Operation {
  const results = facts.filter(({ known }) => known === 'result').map(({ operation }) => operation);
  const [first, ...more] = results;
  if (!first) throw new Error('expected an operation with a result');
  return more.reduce((last, each) => (answer(each) >= answer(last) ? each : last), first);
}

/** `K2 read x = 1 (request 3), although K1 was told that x=2 is done (request 2) before K2 asked.` */
export function reasonOf(facts: readonly Fact[], main: Operation): string {
  const others = facts.filter(({ operation }) => operation !== main);
  const told = saysOf(main);
  if (others.length === 0) {
    return `${told}, and no order of the commands on ${keyIn(main.command)} gives that.`;
  }
  const before = others.filter(
    ({ operation, known }) => isTold(known) && precedes(operation, main),
  );
  const rest = others.filter((fact) => !before.includes(fact));
  const clauses = [
    ...(before.length > 0 ? [`${sequence(before)} ${asked(before, main)}`] : []),
    ...rest.map((fact) => clauseOf(fact, main)),
  ];
  return `${told}, although ${clauses.join(', and ')}.`;
}

/** `before K2 asked`, without repeating the name if it was K2 who was told. */
function asked(before: readonly Fact[], { client }: Operation): string {
  const own = before.filter(({ operation }) => operation.client === client);
  if (own.length === before.length) return 'before asking again';
  return `before ${client} asked${own.length > 0 ? ' again' : ''}`;
}

const isTold = (known: Fact['known']) => known === 'result' || known === 'answered';

const answer = ({ answered = Infinity }: Operation) => answered;

/** What a client was told, and in reply to which of its requests. */
function saysOf(operation: Operation): string {
  const { client, sequence, command, result = null } = operation;
  return `${client} ${sayTold(command, result)} (request ${sequence})`;
}

/** Operations that were over before another began, one after the other where they were. */
function sequence(facts: readonly Fact[]): string {
  const operations = facts.map(({ operation }) => operation).sort((a, b) => answer(a) - answer(b));
  return operations
    .map((operation, at) => {
      const before = operations[at - 1];
      const joined = !before ? '' : precedes(before, operation) ? ', then ' : ' and ';
      return joined + saysOf(operation);
    })
    .join('');
}

/** What is known of an operation that was not over before the main one began. */
function clauseOf({ operation, known }: Fact, main: Operation): string {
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
      return `${saysOf(operation)} meanwhile`;
  }
}
