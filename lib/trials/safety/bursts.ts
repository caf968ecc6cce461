// Heavy runs: a node misses several leaders and their bursts of requests, and then comes back in the middle of the next burst.
// Nothing has to happen in time, so the logs can agree and differ for longer than one message of entries, however slow a node is.

import type { Random, Timing } from '../../cluster/random.ts';
import { heartbeatInterval, seededTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import type { ClientCommand, Message, NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Absence, Amount } from './burst-cases.ts';
import { absences, writes } from './burst-cases.ts';
import { fates, LateMessages } from '../nemesis/late-messages.ts';
import { crashingOnce } from '../drivers/crash-points.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { logAt, nodesNamed, others, restartAll } from '../trial.ts';

/** The run goes on after this long, whatever it was waiting for. That is enough for 60 entries if each takes a heartbeat. */
const patienceMs = 3000;

/** The run ends here, so that nodes that send much take no longer to grade. */
const mostSteps = 1500;

const absenceOf = (seed: number): Absence => absences[seed % absences.length] ?? absences[0];
const fateOf = (seed: number) => fates[seed - absences.length];

/** The copy of a message arrives after the next heartbeats. In a rough run, one message in ten may be later still. */
function timingOf(random: Random, { isRough }: Absence): Timing {
  const usual = seededTiming(random);
  const sent = new WeakSet<Message>();
  const latency = (message: Message) => {
    if (sent.has(message)) return 2 * heartbeatInterval + usual.latency(message);
    sent.add(message);
    return isRough && random.chance(0.1) ? random.between(15, 400) : usual.latency(message);
  };
  return { ...usual, latency };
}

const entriesIn = ({ message }: Envelope): number =>
  'entries' in message && Array.isArray(message.entries) ? message.entries.length : 0;

export const bursts: ShortRun = {
  name: 'bursts',
  runs: absences.length + fates.length,
  nodes: (seed) => nodesNamed(!fateOf(seed) && absenceOf(seed).second ? 5 : 3),
  timing: (random, seed) => timingOf(random, absenceOf(seed)),
  play(run, seed, abilities) {
    const fate = fateOf(seed);
    if (fate) new LateMessages(run, abilities).play(fate);
    else new Bursts(run, absenceOf(seed), abilities).play();
  },
};

class Bursts {
  private readonly run: Run;
  private readonly absence: Absence;
  private readonly abilities: Abilities;
  /** The nodes that the others do not hear. */
  private away: readonly NodeId[] = [];
  private requests = 0;

  constructor(run: Run, absence: Absence, abilities: Abilities) {
    this.run = run;
    this.absence = absence;
    this.abilities = abilities;
  }

  play(): void {
    const { run } = this;
    const { agreed, unheard, lost, kept, unsent, second, isDown } = this.absence;
    if (second === 'misses all') this.leave(run.random.pick(run.cluster.nodes));
    const first = this.lead(agreed);
    if (first === undefined) return;
    const follower = run.random.pick(others(run, first, ...this.away));
    if (unheard) {
      for (const id of others(run, first)) this.act(() => run.cut(id, first));
      this.burst(first, unheard);
      this.wait(heartbeatInterval);
    }
    this.leave(first, ...(second === 'follows it' ? [follower] : this.away));
    this.order(first, follower);
    this.burst(first, lost);
    this.wait(heartbeatInterval);
    if (isDown && this.abilities.restarts) this.crash(first);
    let leader = this.lead(kept);
    for (const amount of unsent) {
      if (leader === undefined) break;
      this.order(leader, first);
      this.depose(leader, amount);
      leader = this.lead(kept === 'one' ? kept : 'few');
    }
    // Only what is applied gets into a snapshot, and some nodes apply one entry at a time.
    if (this.absence.isTorn) this.wait(patienceMs, () => this.hasApplied());
    this.comeBack(first);
  }

  /** Those who are not away elect a leader, and commit a burst. Returns the leader, if there is one. */
  private lead(amount: Amount): NodeId | undefined {
    this.wait(patienceMs, () => this.leader() !== undefined);
    const leader = this.leader();
    if (leader === undefined) return undefined;
    if (amount === 'many' && !this.absence.isFlood) {
      this.split([leader]);
      this.burst(leader, amount);
      this.split();
    }
    this.burst(leader, amount !== 'many' || this.absence.isFlood ? amount : 'few');
    if (amount === 'many') this.settleWithCopies();
    else this.wait(patienceMs, () => this.isSettled());
    return this.leader();
  }

  /** A message with a full batch arrives again when its receiver has gone on. */
  private settleWithCopies(): void {
    const { run } = this;
    const { cluster } = run;
    const copies = new Set<Envelope | undefined>();
    let mostEntries = 1;
    this.wait(patienceMs, () => {
      const envelope = cluster.inFlight.find((each) => entriesIn(each) > mostEntries);
      if (envelope) {
        mostEntries = entriesIn(envelope);
        copies.add(run.act({ type: 'duplicate', message: cluster.addressOf(envelope) }).copy);
      }
      return this.isSettled() && !cluster.inFlight.some((each) => copies.has(each));
    });
  }

  /** Ends the term of a leader. If the others need its vote and lack its last entries, it wins the next term, too. */
  private depose(leader: NodeId, unsent: Amount): void {
    const { run, abilities } = this;
    const rest = others(run, leader, ...this.away);
    const term = run.stateOf(leader).currentTerm;
    const isDeposed = () => this.leader() !== leader || run.stateOf(leader).currentTerm !== term;
    this.split([leader]);
    this.burst(leader, unsent);
    if (this.absence.hasOrders && abilities.transfers && unsent !== 'many') {
      this.split();
      this.act(() => run.transfer(leader, run.random.pick(rest)), leader);
      this.wait(2 * heartbeatInterval, isDeposed);
      if (isDeposed()) return;
    }
    if (abilities.restarts) {
      this.crash(leader);
      this.act(() => run.attempt({ type: 'restart', node: leader }));
    } else {
      this.wait(patienceMs, () => rest.some((id) => run.stateOf(id).role !== 'follower'));
      // With PreVote, nobody disturbs it. It has to notice that it hears from nobody.
      const isAsking = () => rest.some((id) => run.stateOf(id).role === 'pre-candidate');
      this.wait(patienceMs, () => !isAsking() || isDeposed());
    }
    this.split();
    this.wait(patienceMs, isDeposed);
  }

  /** Clients ask before the logs are repaired, so what they cause may be the first that the node hears. */
  private comeBack(first: NodeId): void {
    const { run } = this;
    this.leave();
    this.act(() => restartAll(run));
    const leader = this.leader() ?? first;
    for (const node of new Set([leader, first])) this.read(node);
    if (run.random.chance(0.5)) this.burst(leader, 'few');
    if (this.absence.isTorn && this.abilities.restarts) this.tear(first);
    this.wait(heartbeatInterval);
    if (this.absence.isInterrupted) this.depose(leader, 'few');
    this.wait(patienceMs, () => this.isSettled());
    const last = this.leader() ?? first;
    if (this.votersOf(last).includes(first)) return this.wait(heartbeatInterval);
    this.order(last, first);
    this.wait(patienceMs, () => this.votersOf(last).includes(first));
  }

  /** Nodes crash between their writes until the repair of this one's log has begun, with entries or with a snapshot. */
  private tear(node: NodeId): void {
    const { run } = this;
    const advance = crashingOnce(run, 'last');
    const extent = () => {
      const { lastIncludedIndex, lastIndex } = logAt(run, node);
      return `${lastIncludedIndex} ${lastIndex}`;
    };
    const before = extent();
    const end = run.cluster.now + patienceMs;
    while (run.cluster.now < end && !this.isOver && extent() === before && !this.isSettled())
      advance(5);
  }

  /** Requests come much faster than replies. Some are reads, and some writes are sent twice. */
  private burst(node: NodeId, amount: Amount): void {
    const { run, abilities } = this;
    const [fewest, most] = writes[amount];
    for (let left = run.random.between(fewest, most); left > 0; left--) {
      const isNamed = abilities.clients && run.random.chance(amount === 'few' ? 0.4 : 0.05);
      const request = isNamed ? this.named(`y+=${this.requests}`) : `x=${this.requests++}`;
      this.act(() => run.request(node, request), node);
      if (!isNamed) continue;
      if (run.random.chance(0.3)) this.act(() => run.request(node, request), node);
      this.read(node);
    }
  }

  private read(node: NodeId): void {
    if (!this.abilities.clients) return;
    for (const read of ['index', 'lease'] as const) {
      this.act(() => this.run.request(node, { ...this.named('y?'), read }), node);
    }
  }

  /** A client has one request under way at a time, so each is another one's. */
  private named(command: string): ClientCommand {
    return { client: `C${this.requests++}`, sequence: 1, command };
  }

  /** Asks a leader to remove a node that is a voter, or to add one that is not. */
  private order(leader: NodeId, node: NodeId): void {
    if (!this.absence.hasOrders || !this.abilities.changes) return;
    const now = this.votersOf(leader);
    const voters = now.includes(node) ? now.filter((id) => id !== node) : [...now, node];
    if (voters.length > 0) this.act(() => this.run.change(leader, ...voters), leader);
  }

  private votersOf(id: NodeId): readonly NodeId[] {
    return this.run.stateOf(id).configuration?.at(-1) ?? this.run.cluster.nodes;
  }

  private leave(...away: NodeId[]): void {
    this.away = away;
    this.split();
  }

  /** Only these groups, those who are away, and the rest hear each other. */
  private split(...groups: NodeId[][]): void {
    const apart = [...groups, [...this.away]].filter(({ length }) => length > 0);
    const { run } = this;
    this.act(() =>
      apart.length > 0 ? run.partition(...apart, others(run, ...apart.flat())) : run.heal(),
    );
  }

  private crash(node: NodeId): void {
    this.act(() => this.run.crash(node), node);
  }

  /** Of the running nodes that are not away, the leader of the latest term. */
  private leader(): NodeId | undefined {
    const { run } = this;
    return others(run, ...this.away)
      .filter((id) => run.cluster.isUp(id))
      .map((id) => run.stateOf(id))
      .filter(({ role }) => role === 'leader')
      .sort((one, other) => (one.currentTerm ?? 0) - (other.currentTerm ?? 0))
      .at(-1)?.id;
  }

  /** Whether the voters that are not away have the log of their leader, which has committed all that it can. */
  private isSettled(): boolean {
    const { run, away } = this;
    const leader = this.leader();
    if (leader === undefined) return false;
    const state = run.stateOf(leader);
    const { lastIndex, lastTerm } = logOf(state);
    const hasAll = (id: NodeId) => {
      const log = logAt(run, id);
      return away.includes(id) || (log.lastIndex === lastIndex && log.lastTerm === lastTerm);
    };
    const isCommitted = state.commitIndex === lastIndex || lastTerm !== state.currentTerm;
    return isCommitted && this.votersOf(leader).every(hasAll);
  }

  private hasApplied(): boolean {
    const leader = this.leader();
    if (leader === undefined) return true;
    const { commitIndex = 0, lastApplied = commitIndex } = this.run.stateOf(leader);
    return lastApplied >= commitIndex;
  }

  private wait(mostMs: number, isDone = () => false): void {
    const { run, absence, abilities } = this;
    const mayCrash = abilities.restarts && this.away.length === 0;
    const crashes = mayCrash && { crashWithin: 0.02, restartEveryMs: 5 };
    const faults = absence.isRough ? { drop: 0.05, duplicate: 0.05, ...crashes } : {};
    const end = run.cluster.now + mostMs;
    while (run.cluster.now < end && !this.isOver && !isDone()) run.runFor(5, faults);
  }

  /** Does something unless the run is over, or the node that it needs is down. */
  private act(act: () => unknown, node?: NodeId): void {
    if (!this.isOver && (node === undefined || this.run.cluster.isUp(node))) act();
  }

  private get isOver(): boolean {
    return this.run.violation !== undefined || this.run.steps > mostSteps;
  }
}
