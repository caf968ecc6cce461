// Helpers to write a history (a list of clients' operations) by hand, and to check whether it is
// linearizable.

import type { Operation } from '../../../../lib/checks/operation.ts';
import { historyKeyOf } from '../../../../lib/checks/operation.ts';
import type { MinimalCounterexample } from '../../../../lib/checks/linearizability/counterexample.ts';
import { LinearizabilityMonitor } from '../../../../lib/checks/linearizability/monitor.ts';

/**
 * Reads one operation from each line, and numbers each client's operations in that order.
 * - `K1 x? from 1 to 4 told 1`: client K1 asks for x at time 1, and is told "1" at time 4.
 * - `K1 x? from 1 to 4 told none`: it is told that x has no value.
 * - `K1 x=1 from 1 to 4`: it sets x.
 * - `K1 x=1 from 1`: it never gets an answer, so the outcome is unknown.
 */
export function historyOf(...lines: readonly string[]): readonly Operation[] {
  const sequences = new Map<string, number>();
  return lines.map((line) => {
    const [, client = '', command = '', from, to, told] =
      /^(\w+) (.+?) from (\d+)(?: to (\d+)(?: told (\S+))?)?$/.exec(line) ?? [];
    if (from === undefined) throw new Error(`expected an operation: ${line}`);

    const sequence = (sequences.get(client) ?? 0) + 1;
    sequences.set(client, sequence);
    const asked = { client, sequence, command, invoked: Number(from) };
    if (to === undefined) return asked;

    // The result of setting a key is its new value.
    const result = told ?? command.split('=')[1] ?? '';
    return { ...asked, answered: Number(to), result: result === 'none' ? null : result };
  });
}

/** Feeds the history to a monitor as the steps of a run. Returns the first contradiction. */
export function contradictionIn(history: readonly Operation[]): MinimalCounterexample | undefined {
  const monitor = new LinearizabilityMonitor();
  const steps = history.flatMap((operation) => {
    const { client, sequence, command, invoked, answered, result = null } = operation;
    const asked = { type: 'ClientRequest', client, sequence, command } as const;
    const about = { client, sequence, command, result };
    const answer = { type: 'answer', applied: true, leaderId: null, ...about } as const;
    return [
      { step: invoked, event: asked },
      ...(answered === undefined ? [] : [{ step: answered, effects: [answer] }]),
    ];
  });

  // At the same time, a request comes before an answer.
  steps.sort((a, b) => a.step - b.step || Number('effects' in a) - Number('effects' in b));

  for (const step of steps) {
    const found = monitor.see(step);
    if (found) return found;
  }
  return undefined;
}

/** Splits a history into one history for each key. */
export const byKey = (history: readonly Operation[]): (readonly Operation[])[] =>
  [...new Set(history.map(({ command }) => historyKeyOf(command)))].map((key) =>
    history.filter(({ command }) => historyKeyOf(command) === key),
  );
