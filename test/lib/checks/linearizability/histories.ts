// Histories written by hand, one line for each operation, and what the watch finds in a history.

import type { Operation } from '../../../../lib/checks/operation.ts';
import { historyKeyOf } from '../../../../lib/checks/operation.ts';
import type { MinimalCounterexample } from '../../../../lib/checks/linearizability/counterexample.ts';
import { LinearizabilityMonitor } from '../../../../lib/checks/linearizability/monitor.ts';

/**
 * Reads lines such as `K1 x? from 1 to 4 told 1`; without `to` the outcome is unknown, and `told none` is no value. A
 * client's lines are its operations in order. Throws at any other line.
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

/** The first contradiction in a history, as a watch of the run finds it. */
export function contradictionIn(history: readonly Operation[]): MinimalCounterexample | undefined {
  const watch = new LinearizabilityMonitor();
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
  // At one position, a request comes before an answer.
  steps.sort((a, b) => a.step - b.step || Number('effects' in a) - Number('effects' in b));
  for (const step of steps) {
    const found = watch.see(step);
    if (found) return found;
  }
  return undefined;
}

/** The operations on each key. */
export const byKey = (history: readonly Operation[]): (readonly Operation[])[] =>
  [...new Set(history.map(({ command }) => historyKeyOf(command)))].map((key) =>
    history.filter(({ command }) => historyKeyOf(command) === key),
  );
