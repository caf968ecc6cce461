// Recognizes a lab that has only its first part so far: it elects leaders, but its Start does nothing.

import type { RecordedMessage } from './message.ts';
import { hasMessageKind, leaderTermOf } from './message.ts';
import type { MessageBody, RecordingHeader } from './recording.ts';

/** Clients ask all the time, so a leader that replicates has sent a command long before this. */
const maxLeadWithoutCommandMs = 3000;

/** The adapter shows each command with this field, which finds it even in a message that we can't read. */
const showsCommand = (body: MessageBody) => JSON.stringify(body).includes('"op":');

export class ElectionsOnlyDetector {
  /** True as long as the program is a lab, and none of its messages has had an entry. */
  isPossible: boolean;
  private firstLedMs: number | undefined;
  private lastLedMs = 0;

  constructor({ firstServer, test }: RecordingHeader) {
    // A test of the course may give no command.
    this.isPossible = firstServer !== undefined && test === undefined;
  }

  /** A later entry takes this back. */
  get isShown(): boolean {
    const ledMs = this.lastLedMs - (this.firstLedMs ?? Infinity);
    return this.isPossible && ledMs >= maxLeadWithoutCommandMs;
  }

  send(sent: RecordedMessage, body: MessageBody): void {
    if (!this.isPossible) return;
    if ((hasMessageKind(sent, 'AppendEntries') && sent.parsed.count > 0) || showsCommand(body)) {
      this.isPossible = false;
    } else if (leaderTermOf(sent) !== undefined) {
      this.firstLedMs ??= sent.ms;
      this.lastLedMs = sent.ms;
    }
  }
}
