// A node of the family during one step: how it reads its log, counts voters, and writes to disk.

import type { ClientCommand, Effect, NodeId, TimerName } from '../../../lib/node/contract.ts';
import type { CompactedLog, Configuration, Entry } from '../../../lib/node/log.ts';
import type { Design, Feature } from './design.ts';
import type { MistakeName } from './mistakes.ts';
import type { State } from './state.ts';

const compacted = ({ log }: State): CompactedLog =>
  'lastIncludedIndex' in log ? log : { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: log };

function termAt(state: State, index: number): number {
  const { lastIncludedIndex, lastIncludedTerm, entries } = compacted(state);
  if (index === lastIncludedIndex) return lastIncludedTerm;
  return entries[index - lastIncludedIndex - 1]?.term ?? 0;
}

export class Server {
  readonly design: Design;
  readonly me: State;
  readonly effects: Effect[] = [];
  /** For a design with one write per step: what is on disk, and after how many effects. */
  private written: { readonly state: State; readonly effects: number };

  constructor(design: Design, before: State) {
    this.design = design;
    this.me = { ...before };
    this.written = { state: before, effects: 0 };
  }

  has(feature: Feature): boolean {
    return this.design.features.includes(feature);
  }

  /** Always false for a correct node. */
  errs(mistake: MistakeName): boolean {
    return this.design.mistake === mistake;
  }

  /** The index of the last entry that was discarded. */
  get base(): number {
    return compacted(this.me).lastIncludedIndex;
  }

  get lastIndex(): number {
    return this.base + compacted(this.me).entries.length;
  }

  /** 0 if the log does not have it. */
  termAt(index: number): number {
    return termAt(this.me, index);
  }

  /** Neither index may be below the base. */
  entriesAfter(index: number, upTo = Infinity): Entry[] {
    return compacted(this.me).entries.slice(index - this.base, upTo - this.base);
  }

  /** Whether it has committed an entry of its term, and so knows all that is committed (§8). */
  get knowsCommitted(): boolean {
    return this.termAt(this.me.commitIndex) === this.me.currentTerm;
  }

  get groups(): Configuration {
    return this.me.configuration ?? this.everyone;
  }

  private get everyone(): Configuration {
    return [[this.me.id, ...this.me.peers].sort()];
  }

  /** The latest configuration up to an index, and the index of its entry, or the base if that is discarded. */
  configurationAt(upTo: number): { index: number; groups: Configuration } {
    const { lastIncludedIndex: base, entries } = compacted(this.me);
    for (let index = upTo; index > base; index--) {
      const groups = entries[index - base - 1]?.configuration;
      if (groups) return { index, groups };
    }
    return { index: base, groups: this.me.snapshot?.configuration ?? this.everyone };
  }

  /** A configuration counts as soon as it is in the log, and no longer once it is deleted (§6). */
  refreshConfiguration(): void {
    if (this.has('membership')) this.me.configuration = this.configurationAt(this.lastIndex).groups;
  }

  isVoter(id: NodeId): boolean {
    return this.groups.some((group) => group.includes(id));
  }

  isQuorum(agrees: (id: NodeId) => boolean): boolean {
    return this.groups.every((group) => 2 * group.filter(agrees).length > group.length);
  }

  refuse({ read: _read, ...request }: ClientCommand): void {
    const { role, leader } = this.me;
    const leaderId = role === 'leader' ? null : leader;
    this.effects.push({ type: 'answer', ...request, applied: false, leaderId });
  }

  answer(
    { read: _read, ...request }: ClientCommand,
    outcome: { result?: string | null } = {},
  ): void {
    this.effects.push({
      type: 'answer',
      ...request,
      applied: true,
      leaderId: this.me.id,
      ...outcome,
    });
  }

  send(to: NodeId, body: { readonly type: string } & Record<string, unknown>): void {
    const message = { term: this.me.currentTerm, ...body, from: this.me.id, to };
    this.effects.push({ type: 'send', message });
  }

  restart(timer: TimerName): void {
    this.effects.push({ type: 'restartTimer', timer });
  }

  /** The new role has no use for this timer. */
  leaveIdle(timer: TimerName): void {
    if (this.design.idleTimer === 'stopped') this.effects.push({ type: 'stopTimer', timer });
  }

  follow(): void {
    const { me } = this;
    if (me.role === 'leader') {
      me.leader = null;
      this.restart('election');
      this.leaveIdle('heartbeat');
      if (this.design.clearsProgress && !this.errs('keeps-progress-when-reelected'))
        Object.assign(me, { nextIndex: {}, matchIndex: {} });
    }
    me.role = 'follower';
    me.poll = null;
  }

  adoptTerm(term: number): void {
    if (term <= this.me.currentTerm) return;
    if (!this.errs('keeps-its-role-in-a-newer-term')) this.follow();
    this.enterTerm(term, null);
  }

  enterTerm(currentTerm: number, votedFor: NodeId | null): void {
    Object.assign(this.me, { currentTerm, votedFor, leader: null });
    // The term comes first. A crash in between leaves an old vote in the new term, which only costs that vote.
    this.write({ currentTerm, votedFor }, [{ currentTerm }, { votedFor }]);
  }

  vote(votedFor: NodeId | null): void {
    this.me.votedFor = votedFor;
    this.write({ votedFor }, [{ votedFor }]);
  }

  /** Replaces all entries after an index. */
  store(upTo: number, entries: readonly Entry[]): void {
    const cut = upTo < this.lastIndex ? [{ log: { upTo } }] : [];
    const { log } = this.me;
    const all = [...this.entriesAfter(this.base, upTo), ...entries];
    this.me.log = 'lastIncludedIndex' in log ? { ...log, entries: all } : all;
    this.refreshConfiguration();
    const each = entries.map((entry, i) => ({ log: { from: upTo + 1 + i, entries: [entry] } }));
    this.write({ log: { upTo, from: upTo + 1, entries } }, [...cut, ...each]);
  }

  /** A design with one write per step puts it before all other effects. */
  writeOnce(): void {
    const { writes } = this.design;
    if (writes !== 'difference' && writes !== 'everything') return;
    const { base, me } = this;
    const { currentTerm, votedFor } = me;
    const before = this.written.state;
    const isAll = writes === 'everything';
    const entries = this.entriesAfter(base);
    const same = isAll
      ? 0
      : entries.findIndex(({ term }, i) => term !== termAt(before, base + 1 + i));
    const upTo = base + same;
    const isOnlyCut = same < 0 && termAt(before, this.lastIndex + 1) > 0;
    const fields = {
      ...((isAll || currentTerm !== before.currentTerm) && { currentTerm }),
      ...((isAll || votedFor !== before.votedFor) && { votedFor }),
      ...(same >= 0 && { log: { upTo, from: upTo + 1, entries: entries.slice(same) } }),
      ...(isOnlyCut && { log: { upTo: this.lastIndex } }),
    };
    if (Object.keys(fields).length > 0)
      this.effects.splice(this.written.effects, 0, { type: 'persist', fields });
    this.written = { state: { ...me }, effects: this.effects.length };
  }

  /** Writes at once, in any design. Call `writeOnce` before the state changes. */
  writeApart(...writes: readonly object[]): void {
    for (const fields of writes) this.effects.push({ type: 'persist', fields });
    this.written = { state: { ...this.me }, effects: this.effects.length };
  }

  private write(whole: Fields, pieces: readonly Fields[]): void {
    const { writes } = this.design;
    const all = writes === 'eachChange' ? [whole] : writes === 'eachField' ? pieces : [];
    for (const fields of all) this.effects.push({ type: 'persist', fields });
  }
}

type Fields = Extract<Effect, { type: 'persist' }>['fields'];
