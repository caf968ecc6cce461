// A Script (a stress run whose events are written by hand) with a clock that moves only in `wait`.
// The tests of the judge's advice about slow programs use it.

import type { RecordedEvent } from '../../../../../apps/stress/judge/recording.ts';
import type { SlownessTopic } from '../../../../../apps/stress/judge/slowness/advice.ts';
import type { Mail } from '../script.ts';
import { Script } from '../script.ts';

export class TimedScript extends Script {
  ms = 0;

  override see(happening: RecordedEvent) {
    return super.see(happening, this.ms);
  }

  wait(ms: number) {
    this.ms += ms;
    return this;
  }

  /** The network loses this message. */
  drop(mail: Mail) {
    this.see({ type: 'drop', sent: mail.line });
  }

  /** n1, as the leader of term 2, asks by a heartbeat whether n2 has term 1 at this index. */
  probe(index: number) {
    return this.append('n1', 'n2', 2, [index, 1], []);
  }

  /** Delivers the request, and a reply that refuses it. */
  refuse(request: Mail) {
    return this.answer(request, { success: false });
  }

  /** The judge's advice on this topic, if any. `isDown`: the cluster has stopped serving. */
  advice(topic: SlownessTopic, isDown = false) {
    return this.judge.slowness.advice(isDown).find((each) => each.topic === topic);
  }
}

/** n1 leads term 2, with 100 entries of term 1. */
export const scriptWithLeader = () => new TimedScript(3).elect('n1', 2, 'n3', [100, 1]);

/** Calls `act` with each round from 0 to `count - 1`. */
export function repeatRounds(count: number, act: (round: number) => unknown) {
  for (let round = 0; round < count; round++) act(round);
}
