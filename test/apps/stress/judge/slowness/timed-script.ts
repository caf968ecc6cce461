// A scripted run with a clock, for what depends on time.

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

  drop(mail: Mail) {
    this.see({ type: 'drop', sent: mail.line });
  }

  /** n1, as the leader of term 2, asks n2 for an entry of term 1. */
  probe(index: number) {
    return this.append('n1', 'n2', 2, [index, 1], []);
  }

  refuse(request: Mail) {
    return this.answer(request, { success: false });
  }

  advice(topic: SlownessTopic, isDown = false) {
    return this.judge.slowness.advice(isDown).find((each) => each.topic === topic);
  }
}

/** n1 leads term 2, with 100 entries of term 1. */
export const scriptWithLeader = () => new TimedScript(3).elect('n1', 2, 'n3', [100, 1]);

export function repeatRounds(count: number, act: (round: number) => unknown) {
  for (let round = 0; round < count; round++) act(round);
}
