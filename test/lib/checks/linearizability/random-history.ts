// Makes random histories (lists of clients' operations) for tests and measurements. The clients use
// a simulated key-value store that is either linearizable or slightly broken.

import type { Random } from '../../../../lib/cluster/random.ts';
import type { KeyValues } from '../../../../lib/node/key-value.ts';
import { execute } from '../../../../lib/node/key-value.ts';
import type { Operation } from '../../../../lib/checks/operation.ts';

interface Clients {
  readonly clients: number;
  readonly keys: number;
  /** How many operations all clients together ask for. */
  readonly operations: number;
  /** How many different values they write to a key. */
  readonly values: number;
  /** The chance that a client never hears what became of an operation. */
  readonly unknown: number;
  /**
   * The chance that the store goes wrong at an operation: it forgets it, executes it twice, or
   * looks at an old state.
   */
  readonly broken: number;
}

/** An operation that has been requested. It has a result once the store has executed it. */
interface Asked {
  readonly client: string;
  readonly sequence: number;
  readonly command: string;
  readonly invoked: number;
  result?: string | null;
}

/**
 * A history of clients that ask one thing at a time. Each operation is executed at one moment
 * between its request and its answer, or, if its client gives up, possibly later or never.
 * Histories with `broken` 0 are linearizable.
 */
export function randomHistory(random: Random, settings: Clients): readonly Operation[] {
  const clients = Array.from({ length: settings.clients }, (_, at) => `K${at + 1}`);
  const openByClient = new Map<string, Asked>();
  const sequences = new Map<string, number>();
  // Operations whose clients have given up, and that the store has yet to execute.
  const abandoned: Asked[] = [];
  const history: Operation[] = [];
  let store: KeyValues = {};
  // An earlier state, for the fault `old`.
  let oldStore = store;
  let begun = 0;

  for (let time = 1; begun < settings.operations || openByClient.size > 0; time++) {
    if (abandoned.length > 0 && random.chance(0.1)) {
      const late = random.pick(abandoned);
      abandoned.splice(abandoned.indexOf(late), 1);
      executeInStore(late);
    }

    // One client's operation advances by a stage: it is requested, executed, or answered. The
    // client can give up before either of the last two, with half of the chance each time.
    const client = random.pick(clients);
    const asked = openByClient.get(client);
    if (!asked) ask(client, time);
    else if (random.chance(settings.unknown / 2)) giveUp(asked);
    else if (asked.result === undefined) executeInStore(asked);
    else {
      history.push({ ...asked, answered: time, result: asked.result });
      openByClient.delete(client);
    }
  }
  return history;

  function ask(client: string, time: number): void {
    if (begun === settings.operations) return;
    begun += 1;
    const sequence = (sequences.get(client) ?? 0) + 1;
    sequences.set(client, sequence);
    const command = randomCommand(random, settings);
    openByClient.set(client, { client, sequence, command, invoked: time });
  }

  /** The client hears nothing of the operation, which may still happen. */
  function giveUp({ result, ...asked }: Asked): void {
    openByClient.delete(asked.client);
    history.push(asked);
    if (result === undefined) abandoned.push(asked);
  }

  /** Gives the operation its result. The faults `forgets` and `old` leave the store unchanged. */
  function executeInStore(asked: Asked): void {
    const isBroken = random.chance(settings.broken);
    const how = isBroken ? random.pick(['forgets', 'twice', 'old'] as const) : 'once';
    const before = how === 'old' ? oldStore : store;
    let done = execute(before, asked.command);
    asked.result = done.result;
    if (how === 'twice') done = execute(done.store, asked.command);
    if (random.chance(0.2)) oldStore = store;
    if (how === 'once' || how === 'twice') store = done.store;
  }
}

/** A write (`a=1`), an append (`a+=1`), a compare-and-set (`a=1 if a=2`), or a read (`a?`). */
function randomCommand(random: Random, { keys, values }: Clients): string {
  const key = String.fromCharCode('a'.charCodeAt(0) + random.between(0, keys - 1));
  const value = () => random.between(1, values);
  switch (random.between(1, 5)) {
    case 1:
      return `${key}=${value()}`;
    case 2:
      return `${key}+=${value()}`;
    case 3:
      return `${key}=${value()} if ${key}=${value()}`;
    default:
      return `${key}?`;
  }
}
