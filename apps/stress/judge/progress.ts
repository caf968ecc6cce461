// Checks that the cluster serves its clients again once the faults are over. The end of the faults
// is called the *calm*. If no write succeeds after it, the finding says what the nodes were doing.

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
  /** The latest request of each kind since the calm. */
  private readonly latestRequests = new Map<'RequestVote' | 'AppendEntries', RecordedMessage>();
  /** The last message of each node that is running. */
  private readonly lastMessages = new Map<string, RecordedMessage>();
  private readonly elections: ElectionChecker;

  constructor(elections: ElectionChecker) {
    this.elections = elections;
  }

  get servesAgain(): boolean {
    if (!this.lastWrite || this.calmMs === undefined) return false;
    return this.lastWrite.ms > this.calmMs;
  }

  /** The last error that a client got, in words. */
  get error(): string | undefined {
    if (!this.lastError) return undefined;
    const [, { code, text }] = this.lastError;
    const detail = typeof text === 'string' ? ` (${text.slice(0, 100)})` : '';
    return `error ${JSON.stringify(code)}${detail}`;
  }

  /** Returns a clause about what the nodes did after the calm, or '' if we can't tell. */
  private describeActivity(lastMessagesOfHungNodes: readonly RecordedMessage[]): string {
    if (lastMessagesOfHungNodes.length > 0) {
      const nodes = lastMessagesOfHungNodes.map(({ from }) => from).join(' and ');
      return `, and ${nodes} stopped answering requests, as if deadlocked`;
    }

    const voteRequest = this.latestRequests.get('RequestVote');
    const leaderMessage = this.latestRequests.get('AppendEntries');
    if (leaderMessage && leaderMessage.line > (voteRequest?.line ?? 0)) {
      return `, although ${leaderMessage.from} was the leader of term ${leaderMessage.parsed.term}`;
    }

    const elections = [...this.elections.terms].filter((term) => term > this.calmTerm).length;
    if (elections === 1) return '. There was 1 election in that time';
    if (elections > 1) return `. There were ${elections} elections in that time`;

    const recognizesElections = this.elections.terms.size > 0;
    return recognizesElections ? ', and no node acted as leader or started an election' : '';
  }

  calm(ms: number): void {
    this.calmMs = ms;
    this.calmTerm = Math.max(0, ...this.elections.terms);
    this.lastError = undefined;
    this.latestRequests.clear();
  }

  send(sent: RecordedMessage): void {
    const { kind } = sent.parsed;
    this.lastMessages.set(sent.from, sent);
    if (kind === 'RequestVote' || kind === 'AppendEntries') this.latestRequests.set(kind, sent);
  }

  kill(node: string): void {
    this.lastMessages.delete(node);
  }

  /** Takes note of an answer that has reached a client. */
  answer(sent: RecordedMessage, body: MessageBody): void {
    if (body.type === 'write_ok' || body.type === 'cas_ok') this.lastWrite = sent;
    if (body.type === 'error') this.lastError = [sent, body];
  }

  /** The finding carries a caveat, because the cluster might serve again if we waited longer. */
  judge(ms: number): Proof | undefined {
    if (this.calmMs === undefined || this.servesAgain) return undefined;
    const voteRequest = this.latestRequests.get('RequestVote');
    const leaderMessage = this.latestRequests.get('AppendEntries');
    const { calmMs } = this;
    const silent = [...this.lastMessages.values()].filter((sent) => sent.ms < calmMs);

    // A node's silence is suspicious only if other nodes have kept sending requests.
    const hung = voteRequest || leaderMessage ? silent : [];
    const why = this.describeActivity(hung);

    const exhibits: (EvidenceItem | undefined)[] = [
      this.lastWrite && [this.lastWrite, 'the last write that succeeded'],
      ...hung.map((sent): EvidenceItem => [
        sent,
        `the last message of ${sent.from} to another node`,
      ]),
      voteRequest && [voteRequest, 'the last request for a vote'],
      leaderMessage && [leaderMessage, 'the last message of a leader'],
      this.lastError && [this.lastError[0], `the last answer: ${this.error}`],
    ];
    return {
      rule: stressChecks.progress,
      says: `No write succeeded in the ${Math.round((ms - this.calmMs) / 1000)} s after the last fault${why}.`,
      exhibits: exhibits.filter((each) => each !== undefined),
      assumes:
        'This result assumes that a cluster that has not recovered by now never will. If your code has a timeout or a pause this long, shorten it and run again.',
    };
  }
}
