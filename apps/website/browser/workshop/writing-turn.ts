// Decides which tab may write an exercise. That tab has the "turn". Another tab takes the turn by
// storing a claim, which is a random id. The tab that had the turn answers by storing its own id as
// released. If no answer comes, as from a frozen tab, the new tab takes over anyway.
//
// A tab that has paused may not have heard of a claim yet (see pause-detector.ts). Like a Raft
// leader with a lease, a tab therefore trusts its turn only for a limited time: after a pause, it
// neither claims nor writes until it has caught up.
//
// Web Locks can't do this job. A page on plain http doesn't have them, and a paused tab would hear
// of a stolen lock just as late.

import { readStorage, writeStorage } from '../platform/storage.ts';
import { longestGapMs, PauseDetector, tickMs } from './pause-detector.ts';

/** A tab may tick once more before it hears of a claim, so it can go on writing for two gaps. */
const handoverMs = 2 * longestGapMs + tickMs;

/** The turns of all exercises share it, so that a new one knows of an earlier pause. */
let sharedPauseDetector: PauseDetector | undefined;

interface Claim {
  readonly id: string;
  readonly madeAtMs: number;
  /** The id of the claim before this one, until its tab has released it, or the time is up. */
  awaitedId: string | undefined;
}

/** `crypto.randomUUID` is missing on plain http. */
export const createRandomId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

export class WritingTurn {
  private readonly claimKey: string;
  private readonly releaseKey: string;
  private readonly pauseDetector: PauseDetector;
  private ownClaim: Claim | undefined;

  constructor(exercise: string) {
    this.claimKey = `turn:${exercise}`;
    this.releaseKey = `released-turn:${exercise}`;
    sharedPauseDetector ??= new PauseDetector();
    this.pauseDetector = sharedPauseDetector;
  }

  /** Whether another tab has made a claim after this tab's. */
  isLost(): boolean {
    const latestId = readStorage(this.claimKey);
    return this.ownClaim !== undefined && latestId !== undefined && latestId !== this.ownClaim.id;
  }

  /** Asks for the turn. Call this again until it is 'held'. 'refused' means the storage fails. */
  take(): 'held' | 'waiting' | 'refused' {
    if (!this.pauseDetector.isCaughtUp()) return 'waiting';

    if (!this.ownClaim) {
      const id = createRandomId();
      const awaitedId = readStorage(this.claimKey);
      if (!writeStorage(this.claimKey, id)) return 'refused';
      this.ownClaim = { id, awaitedId, madeAtMs: performance.now() };
    }

    const claim = this.ownClaim;
    const isHandedOver = readStorage(this.releaseKey) === claim.awaitedId;
    const isTimeUp = performance.now() - claim.madeAtMs > handoverMs;
    if (isHandedOver || isTimeUp) claim.awaitedId = undefined;
    return claim.awaitedId === undefined ? 'held' : 'waiting';
  }

  /** Lets the next tab write without waiting. */
  release(): void {
    if (this.ownClaim) writeStorage(this.releaseKey, this.ownClaim.id);
    this.ownClaim = undefined;
  }
}
