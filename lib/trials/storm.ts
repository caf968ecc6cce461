// One run in which everything is tried together. Clients keep asking while the faults of a mix happen. Then a majority is healthy
// again, and has to do all that the nodes are made for, while the clients go on.

import type { Habits } from '../cluster/clients.ts';
import { Clients } from '../cluster/clients.ts';
import { heartbeatInterval, randomFrom } from '../cluster/random.ts';
import type { Run } from '../cluster/run.ts';
import type { Faults } from '../cluster/schedule.ts';
import type { ClientCommand, NodeId } from '../node/contract.ts';
import { changeTo, stopOthers } from './administrator.ts';
import { currentLeader, neverAnswered, replicate, serve, waitFor } from './expectations.ts';
import { endJoint } from './members.ts';
import type { Mix } from './mixes.ts';
import type { Abilities } from './trial.ts';
import { expect, isolate, miss, missedIn, others, restartAll } from './trial.ts';

/** Long enough for several elections. */
const stormMs = 1500;

/** How often the leader may be cut off. Each time leaves room for an election. */
const phaseMs = 500;

/** A client may ask nodes that cannot help it many times in a row before it finds the leader by chance. */
const answeredWithinMs = 10_000;

const names = ['Ann', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn', 'Gus', 'Hal'];

export class Storm {
  private readonly run: Run;
  private readonly seed: number;
  private readonly mix: Mix;
  private readonly abilities: Abilities;

  constructor(run: Run, seed: number, mix: Mix, abilities: Abilities) {
    this.run = run;
    this.seed = seed;
    this.mix = mix;
    this.abilities = abilities;
  }

  play(): void {
    const { run, mix, abilities } = this;
    const early = this.fillStore();
    this.rage();
    run.heal();
    restartAll(run);
    // After orders, any node may be needed for a majority of some configuration.
    if (abilities.changes && mix.hasOrders) this.demand(endJoint);
    else this.doWithoutMinority();
    this.demand((run) => replicate(run, 'everybody=1'));
    if (abilities.changes) this.changeMembers();
    // A copy of the very first request turns up. It needs no answer, but it must not be executed again.
    if (early) run.request(currentLeader(run).id, early);
    this.demand(answerAll);
  }

  /** Returns the first request, if there is one. */
  private fillStore(): ClientCommand | undefined {
    const requests = Array.from({ length: this.mix.workload.earlyClients }, (_, number) => ({
      command: `early${number}+=1`,
      ...(this.abilities.clients && { client: `Early${number}`, sequence: 1 }),
    }));
    for (const request of requests) {
      this.run.request(currentLeader(this.run).id, request);
      this.run.runFor(heartbeatInterval / 2);
    }
    return requests[0];
  }

  private rage(): void {
    const { run, mix, abilities } = this;
    const { changes, transfers = false } = abilities;
    const clients = this.clientsFor(run, mix.isLossy ? { deaf: 0.1, late: 0.1 } : {});
    const orders = changes && mix.hasOrders && { administerEveryMs: 150, transfers };
    const away = mix.isOneAway && mix.size > 2 ? run.random.pick(run.cluster.nodes) : undefined;
    for (let timeMs = 0; timeMs < stormMs; timeMs += phaseMs) {
      const leader = run.cluster.nodes.findLast((id) => run.stateOf(id).role === 'leader');
      if (mix.partitions === 'around the leader' && leader !== undefined) isolate(run, leader);
      if (away !== undefined) for (const id of others(run, away)) run.cut(id, away);
      run.runFor(phaseMs, { ...faultsOf(mix), ...orders, clients });
    }
  }

  private doWithoutMinority(): void {
    const { run, mix } = this;
    const minority = run.cluster.nodes.slice(0, Math.floor((mix.size - 1) / 2));
    const majority = others(run, ...minority);
    if (mix.minority === 'down') for (const id of minority) run.crash(id);
    else run.partition(minority, majority);
    this.demand((run) => serve(run, 'majority=1', majority));
    if (this.abilities.clients) this.demand((run) => readInEveryWay(run, majority));
    run.heal();
    restartAll(run);
  }

  /** A member leaves, the request to add it again comes to nothing because it is down, another one leaves, and all come back. */
  private changeMembers(): void {
    const { run } = this;
    const { nodes } = run.cluster;
    // This also ends any change that is left over from the storm.
    if (this.mix.hasOrders) this.demand((run) => changeTo(run, nodes));
    const rest = others(run, run.random.pick(nodes));
    this.demand((run) => changeTo(run, rest));
    if (rest.length > 1) {
      this.demand((run) => serve(run, 'removed=1'));
      stopOthers(run, rest);
      run.change(currentLeader(run).id, ...nodes);
      this.demand((run) => changeTo(run, rest.slice(1)));
    }
    this.demand((run) => changeTo(run, nodes));
  }

  /** Expects something while the clients go on. They are made anew from the acts, so that a failing run can be shortened. */
  private demand(expectation: (run: Run, clients: Clients) => unknown): void {
    const check = (run: Run) => {
      const clients = this.clientsFor(run).resume(run.acts);
      run.underLoad({ clients }, () => expectation(run, clients));
    };
    const after = this.run.steps;
    const missed = missedIn(() => check(this.run));
    if (!missed) return;
    missed.expectation = { harm: missed.harm, after, check };
    throw missed;
  }

  private clientsFor(run: Run, habits: Partial<Habits> = {}): Clients {
    const { clients, pauseMs, keys } = this.mix.workload;
    return new Clients(names.slice(0, clients), randomFrom(this.seed + run.steps), {
      keys: Array.from({ length: keys }, (_, key) => `k${key}`),
      pause: pauseMs,
      isAnonymous: !this.abilities.clients,
      ...habits,
    });
  }
}

const faultsOf = ({ isLossy, crashes, partitions }: Mix): Faults => ({
  ...(isLossy && { drop: 0.1, duplicate: 0.1 }),
  ...(partitions === 'at random' && { partitionEveryMs: 300 }),
  ...(crashes === 'between steps' && { crashEveryMs: 300, restartEveryMs: 200 }),
  ...(crashes === 'within steps' && { crashWithin: 0.03, restartEveryMs: 200 }),
});

function readInEveryWay(run: Run, among: readonly NodeId[]): void {
  for (const read of ['index', 'lease'] as const) {
    serve(run, { client: 'Zoe', sequence: run.steps, command: 'majority?', read }, among);
  }
}

const answerAll = (run: Run, clients: Clients) =>
  expect(run, neverAnswered, (run) => {
    const since = run.cluster.now;
    if (waitFor(run, answeredWithinMs, () => !clients.unansweredSince(since))) return;
    miss(`${clients.unansweredSince(since)} asks again and again, but gets no answer`);
  });
