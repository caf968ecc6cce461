// Small recordings for the tests of a moment.

import { judgeRecording } from '../../../../apps/stress/judge/groups.ts';
import { readRecordingExcerpt } from '../../../../apps/stress/report/excerpt.ts';
import type { MessageBody, RecordedEvent } from '../../../../apps/stress/judge/recording.ts';
import { readRecordingHeader } from '../../../../apps/stress/judge/recording.ts';
import { buildLessonSitePath } from '../../../../apps/stress/report/lessons.ts';
import { toLineSource } from '../../etcd-logs/logs.ts';
import { Script } from '../judge/script.ts';

/** A script that is also written down as a recording. */
export class RecordedScript extends Script {
  ms = 0;
  readonly lines = [JSON.stringify({ ...this.judge.header, program: 'ruby <b>raft.rb</b>' })];

  override see(happening: RecordedEvent) {
    this.lines.push(JSON.stringify({ ms: ++this.ms, ...happening }));
    return super.see(happening, this.ms);
  }

  beat(leader: string, follower: string, term: number) {
    return this.store(leader, follower, term, [0, 0], []);
  }

  async moment() {
    const source = toLineSource('recording.jsonl', this.lines);
    const judge = await judgeRecording(source, await readRecordingHeader(source));
    return readRecordingExcerpt(source, judge, buildLessonSitePath);
  }
}

/** n2 acknowledges entries of n1, and later refuses the next one. n3 gets them, too, and answers with `fromN3`. */
export function losesEntry(count: number, fromN3?: MessageBody): RecordedScript {
  const tape = new RecordedScript().elect('n1', 1, 'n2');
  for (let index = 0; index < count; index++) {
    const prev = [index, Math.min(index, 1)] as const;
    const request = tape.deliver(tape.append('n1', 'n3', 1, prev, [1]));
    if (fromN3) tape.deliver(tape.reply(request, fromN3));
    tape.store('n1', 'n2', 1, prev, [1]);
  }
  tape.answer(tape.append('n1', 'n2', 1, [count, 1], [1]), { success: false });
  return tape;
}

/** Makes it the recording of a lab. */
export function asLabRecording(tape: RecordedScript): RecordedScript {
  tape.lines[0] = JSON.stringify({ ...JSON.parse(tape.lines[0]), firstServer: 0 });
  return tape;
}

export const htmlInjection = '<img src=x onerror="alert(1)">';

/** n2 votes for n1, is restarted, and votes for n3 in the same term. In between, n1 sends heartbeats. */
export function votesTwice(
  beats: number,
  between: (tape: RecordedScript) => void = () => {},
): RecordedScript {
  const tape = new RecordedScript();
  tape.see({ type: 'partition', groups: [['n1', 'n2'], ['n3']] });
  tape.ms += 5000;
  tape.answer(tape.ask('n1', 'n2', 1), { vote_granted: true, gob: 'AAAA', note: htmlInjection });
  tape.see({ type: 'stderr', node: 'n2', text: `voted ${htmlInjection}` });
  for (let beat = 0; beat < beats; beat++) {
    tape.beat('n1', 'n2', 1);
    between(tape);
  }
  tape.restart('n2');
  tape.see({ type: 'heal' });
  tape.elect('n3', 1, 'n2');
  tape.see({ type: 'stderr', node: 'n2', text: 'voted again' });
  tape.see({ type: 'end', reason: 'proof' });
  return tape;
}
