// Recognizes a *lab* (a student's Go code for MIT 6.5840) in which only the first part is done: it
// elects leaders, but its `Start` method does nothing, so no command is ever replicated.

import type { RecordedMessage } from './message.ts';
import { hasMessageKind, leaderTermOf } from './message.ts';
import type { MessageBody, RecordingHeader } from './recording.ts';

/** Clients send commands all the time, so a working leader replicates one long before this. */
const maxLeadWithoutCommandMs = 3000;

/**
 * Our Go adapter writes each command with an `op` field, so a text search finds a command even in a
 * message that we can't parse.
 */
const showsCommand = (body: MessageBody) => JSON.stringify(body).includes('"op":');

export class ElectionsOnlyDetector {
  /** True as long as the program is a lab, and none of its messages has had an entry. */
  isPossible: boolean;
  private firstLedMs: number | undefined;
  private lastLedMs = 0;

  constructor({ firstServer, test }: RecordingHeader) {
    // Only a lab has `firstServer`. A run of one of the course's tests may submit no command.
    this.isPossible = firstServer !== undefined && test === undefined;
  }

  /**
   * True if leaders have gone long enough without a command. A later entry makes it false again.
   */
  get isShown(): boolean {
    if (this.firstLedMs === undefined) return false;
    const ledMs = this.lastLedMs - this.firstLedMs;
    return this.isPossible && ledMs >= maxLeadWithoutCommandMs;
  }

  send(sent: RecordedMessage, body: MessageBody): void {
    if (!this.isPossible) return;

    const hasEntries = hasMessageKind(sent, 'AppendEntries') && sent.parsed.count > 0;
    if (hasEntries || showsCommand(body)) {
      this.isPossible = false;
    } else if (leaderTermOf(sent) !== undefined) {
      this.firstLedMs ??= sent.ms;
      this.lastLedMs = sent.ms;
    }
  }
}
