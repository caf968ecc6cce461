// A storm is a randomized test of a simulated cluster that combines all faults, like a Jepsen run.
// Clients send requests in all three of its stages:
// 1. The faults of a mix (fault-mixes.ts) are injected.
// 2. Only a minimal quorum (as few nodes as Raft can work with) is left, and must serve clients.
// 3. All nodes return. They must catch up, finish membership changes if they support them, and
//    answer every client.

import type { ClientWorkload } from '../../cluster/clients.ts';
import { Clients } from '../../cluster/clients.ts';
import { heartbeatInterval, randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Faults, Load } from '../../cluster/schedule.ts';
import type { ClientCommand } from '../../node/contract.ts';
import {
  requestRandomChange,
  changeVotersTo,
  isChangeInProgress,
  crashAllExcept,
} from '../drivers/administrator.ts';
import {
  expectAsOneCheck,
  findOrWaitForLeader,
  expectReplicated,
  expectAnswered,
  waitFor,
} from '../drivers/expectations.ts';
import { withMinimalQuorum } from './minimal-quorum.ts';
import { expectQuorumProgress, slowRedirects } from './interrupted-changes.ts';
import type { FaultMix } from './fault-mixes.ts';
import type { Abilities } from '../trial.ts';
import { expectGoal, isolate, leads, missGoal, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** How long the faults last: enough for several elections. */
const stormDurationMs = 1500;

/**
 * The leader may be isolated once in each phase of this length, which leaves time for an election.
 */
const phaseMs = 500;

/**
 * The deadline for the last answers. It is long, because a client may try many other nodes before
 * it finds the leader by chance.
 */
const answeredWithinMs = 10_000;

const clientNames = ['Ann', 'Ben', 'Cleo', 'Dan', 'Eve', 'Finn', 'Gus', 'Hal'];

export class Storm {
  private readonly run: Run;
  private readonly seed: number;
  private readonly mix: FaultMix;
  private readonly abilities: Abilities;

  constructor(run: Run, seed: number, mix: FaultMix, abilities: Abilities) {
    this.run = run;
    this.seed = seed;
    this.mix = mix;
    this.abilities = abilities;
  }

  play(): void {
    const { run, mix, abilities } = this;
    const firstRequest = this.preloadStore();
    this.injectFaults();

    // The quorum includes the current leader ('stays'), or leaves it out ('goes').
    const leader = this.seed % 2 === 0 ? 'stays' : 'goes';
    withMinimalQuorum(run, { rest: mix.minority, leader }, (run, quorum) =>
      this.underLoad(run, () => expectQuorumProgress(run, quorum, abilities)),
    );

    this.expectUnderLoad((run) => expectReplicated(run, 'everybody=1'));
    if (abilities.changes) {
      // A storm without administrators has made no change yet, so it gets scripted ones.
      if (!mix.hasAdminRequests) this.removeMembers();
      // Making every node a voter also ends any change that is left over from the faults.
      this.expectUnderLoad((run) => changeVotersTo(run, run.cluster.nodes));
    }

    // A stale duplicate of the very first request arrives. With sessions, it must not be executed
    // again.
    if (firstRequest) run.request(findOrWaitForLeader(run).id, firstRequest);
    this.expectUnderLoad(expectAllAnswered);
  }

  /**
   * Before the faults, some clients write once each and then go idle. Returns the first of those
   * writes, if there is one.
   */
  private preloadStore(): ClientCommand | undefined {
    const requests = Array.from({ length: this.mix.workload.earlyClients }, (_, number) => {
      const command = `early${number}+=1`;
      return this.abilities.clients
        ? { command, client: `Early${number}`, sequence: 1 }
        : { command };
    });

    for (const request of requests) {
      this.run.request(findOrWaitForLeader(this.run).id, request);
      this.run.runFor(heartbeatInterval / 2);
    }
    return requests[0];
  }

  private injectFaults(): void {
    const { run, mix, abilities } = this;
    const { changes, transfers = false } = abilities;
    const clientFaults = mix.isLossy ? { answerLossChance: 0.1, lateDuplicateChance: 0.1 } : {};
    const clients = this.createClients(run, clientFaults);
    const hasAdminRequests = changes && mix.hasAdminRequests;
    const adminRequests = hasAdminRequests ? { administerEveryMs: 150, transfers } : {};
    // A deaf node receives no messages, and so falls behind.
    const deafNode =
      mix.hasDeafNode && mix.size > 2 ? run.random.pick(run.cluster.nodes) : undefined;

    for (let timeMs = 0; timeMs < stormDurationMs; timeMs += phaseMs) {
      const leader = run.cluster.nodes.findLast((id) => leads(run, id));
      if (mix.partitions === 'around the leader' && leader !== undefined) isolate(run, leader);
      if (deafNode !== undefined) {
        for (const id of nodesExcept(run, deafNode)) run.cut(id, deafNode);
      }
      run.runFor(phaseMs, { ...faultsOf(mix), ...adminRequests, clients });
    }

    if (hasAdminRequests) this.beginChange({ ...faultsOf(mix), clients });
  }

  /**
   * Prolongs the faults until a leader is in the middle of a membership change, or `phaseMs` has
   * passed.
   */
  private beginChange(conditions: Faults & Load): void {
    const { run } = this;
    for (let waitedMs = 0; waitedMs < phaseMs && !isChangeInProgress(run); waitedMs += 5) {
      if (waitedMs % 50 === 0) requestRandomChange(run);
      run.runFor(5, conditions);
    }
  }

  /**
   * Removes a member, crashes it, and asks to add it back. That stuck change must not block the
   * removal of another member.
   */
  private removeMembers(): void {
    const { run } = this;
    const { nodes } = run.cluster;
    const rest = nodesExcept(run, run.random.pick(nodes));
    this.expectUnderLoad((run) => changeVotersTo(run, rest));

    if (rest.length > 1) {
      this.expectUnderLoad((run) => expectAnswered(run, 'removed=1'));
      crashAllExcept(run, rest);
      run.change(findOrWaitForLeader(run).id, ...nodes);
      this.expectUnderLoad((run) => changeVotersTo(run, rest.slice(1)));
    }
  }

  /**
   * If a check fails, the grader repeats it on shortened copies of the run. That is why every check
   * gets its `run` as a parameter, and must not use `this.run`.
   */
  private expectUnderLoad(expectation: (run: Run, clients: Clients) => unknown): void {
    expectAsOneCheck(this.run, (run) =>
      this.underLoad(run, (clients) => expectation(run, clients)),
    );
  }

  /**
   * Runs `play` under client load. The clients resume from the requests in the history (the acts)
   * of `run`, so that they also fit a shortened copy.
   */
  private underLoad(run: Run, play: (clients: Clients) => unknown): void {
    const clients = this.createClients(run, slowRedirects).resume(run.acts);
    run.underLoad({ clients }, () => play(clients));
  }

  private createClients(run: Run, overrides: Partial<ClientWorkload> = {}): Clients {
    const { clients, pauseMs, keys } = this.mix.workload;
    return new Clients(clientNames.slice(0, clients), randomFrom(this.seed + run.steps), {
      keys: Array.from({ length: keys }, (_, key) => `k${key}`),
      maxPauseMs: pauseMs,
      isAnonymous: !this.abilities.clients,
      ...overrides,
    });
  }
}

const crashFaults: Record<FaultMix['crashes'], Faults> = {
  none: {},
  'between steps': { crashEveryMs: 300, restartEveryMs: 200 },
  'within steps': { crashWithin: 0.03, restartEveryMs: 200 },
};

/** The faults of a mix that the simulator injects by itself, at random. */
function faultsOf({ isLossy, crashes, partitions }: FaultMix): Faults {
  const lossFaults = isLossy ? { drop: 0.1, duplicate: 0.1 } : {};
  const partitionFaults = partitions === 'at random' ? { partitionEveryMs: 300 } : {};
  return { ...lossFaults, ...partitionFaults, ...crashFaults[crashes] };
}

const expectAllAnswered = (run: Run, clients: Clients) =>
  expectGoal(run, symptoms.neverAnswered, (run) => {
    const startMs = run.cluster.now;
    const findWaitingClient = () => clients.unansweredSince(startMs);
    if (waitFor(run, answeredWithinMs, () => !findWaitingClient())) return;
    missGoal(`${findWaitingClient()} asks again and again, but gets no answer`);
  });
