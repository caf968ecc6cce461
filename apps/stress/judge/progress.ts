// Watches whether the cluster serves its clients, above all once the faults are over.

import type { ElectionChecker } from './elections.ts';
import type { RecordedMessage } from './message.ts';
import type { MessageBody } from './recording.ts';
import type { EvidenceItem, Proof } from './checks.ts';
import { stressChecks } from './checks.ts';

export class ProgressChecker {
  /** The last write that succeeded. Reads don't count, because a node may serve them alone. */
  lastWrite: RecordedMessage | undefined;
  /** When the faults ended. */
  calmMs: number | undefined;
  /** The highest term at that time. */
  private calmTerm = 0;
  private lastError: readonly [RecordedMessage, MessageBody] | undefined;
  private readonly latest = new Map<'RequestVote' | 'AppendEntries', RecordedMessage>();
  /** The last message of each node that is running. */
  private readonly lastWords = new Map<string, RecordedMessage>();
  private readonly elections: ElectionChecker;

  constructor(elections: ElectionChecker) {
    this.elections = elections;
  }

  get servesAgain(): boolean {
    return (this.lastWrite?.ms ?? -Infinity) > (this.calmMs ?? Infinity);
  }

  /** The last error that a client got, in words. */
  get error(): string | undefined {
    const [, { code, text } = {}] = this.lastError ?? [];
    const words = typeof text === 'string' ? ` (${text.slice(0, 100)})` : '';
    return this.lastError && `error ${JSON.stringify(code)}${words}`;
  }

  calm(ms: number): void {
    this.calmMs = ms;
    this.calmTerm = Math.max(0, ...this.elections.terms);
    this.lastError = undefined;
    this.latest.clear();
  }

  send(sent: RecordedMessage): void {
    const { kind } = sent.parsed;
    this.lastWords.set(sent.from, sent);
    if (kind === 'RequestVote' || kind === 'AppendEntries') this.latest.set(kind, sent);
  }

  kill(node: string): void {
    this.lastWords.delete(node);
  }

  answer(sent: RecordedMessage, body: MessageBody): void {
    if (body.type === 'write_ok' || body.type === 'cas_ok') this.lastWrite = sent;
    if (body.type === 'error') this.lastError = [sent, body];
  }

  /** This is no proof: a cluster might serve again if we waited longer. */
  judge(ms: number): Proof | undefined {
    if (this.calmMs === undefined || this.servesAgain) return undefined;
    const elections = [...this.elections.terms].filter((term) => term > this.calmTerm).length;
    const asks = this.latest.get('RequestVote');
    const leads = this.latest.get('AppendEntries');
    const { calmMs } = this;
    const silent = [...this.lastWords.values()].filter((sent) => sent.ms < calmMs);
    const hung = asks || leads ? silent : [];
    const why =
      hung.length > 0
        ? `, and ${hung.map(({ from }) => from).join(' and ')} no longer answered any request, as in a deadlock`
        : leads && leads.line > (asks?.line ?? 0)
          ? `, although ${leads.from} led term ${leads.parsed.term}`
          : elections > 0
            ? `, in which time there ${elections === 1 ? 'was 1 election' : `were ${elections} elections`}`
            : this.elections.terms.size > 0
              ? ', and no node led or started an election'
              : '';
    const exhibits: (EvidenceItem | undefined)[] = [
      this.lastWrite && [this.lastWrite, 'the last write that succeeded'],
      ...hung.map((sent): EvidenceItem => [
        sent,
        `the last message of ${sent.from} to another node`,
      ]),
      asks && [asks, 'the last request for a vote'],
      leads && [leads, 'the last message of a leader'],
      this.lastError && [this.lastError[0], `the last answer: ${this.error}`],
    ];
    return {
      rule: stressChecks.progress,
      says: `No write succeeded in the ${Math.round((ms - this.calmMs) / 1000)} s after the last fault${why}.`,
      exhibits: exhibits.filter((each) => each !== undefined),
      assumes:
        'A cluster that has not served by now never will. If yours has a timeout or a pause that is this long, shorten it, and run again.',
    };
  }
}
