// Recognizes a lab that has only its first part so far: it elects leaders, but its Start does nothing.

import type { Sent } from './message.ts';
import { is, termLedIn } from './message.ts';
import type { Body, Header } from './recording.ts';

/** Clients ask all the time, so a leader that replicates has sent a command long before this. */
const maxLeadWithoutCommandMs = 3000;

/** The adapter shows each command with this field, which finds it even in a message that we can't read. */
const showsCommand = (body: Body) => JSON.stringify(body).includes('"op":');

export class ElectionsOnly {
  /** True as long as the program is a lab, and none of its messages has had an entry. */
  isPossible: boolean;
  private firstLedMs: number | undefined;
  private lastLedMs = 0;

  constructor({ firstServer, test }: Header) {
    // A test of the course may give no command.
    this.isPossible = firstServer !== undefined && test === undefined;
  }

  /** A later entry takes this back. */
  get isShown(): boolean {
    const ledMs = this.lastLedMs - (this.firstLedMs ?? Infinity);
    return this.isPossible && ledMs >= maxLeadWithoutCommandMs;
  }

  send(sent: Sent, body: Body): void {
    if (!this.isPossible) return;
    if ((is(sent, 'AppendEntries') && sent.says.count > 0) || showsCommand(body)) {
      this.isPossible = false;
    } else if (termLedIn(sent) !== undefined) {
      this.firstLedMs ??= sent.ms;
      this.lastLedMs = sent.ms;
    }
  }
}
