// Small, handwritten recordings of `stress` runs, for tests of a "moment": the excerpt of a
// recording that shows the messages that prove a bug.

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
  /** The lines of the recording. The program's name has markup, which a page must escape. */
  readonly lines = [JSON.stringify({ ...this.judge.header, program: 'ruby <b>raft.rb</b>' })];

  /** Each event takes a millisecond. */
  override see(happening: RecordedEvent) {
    this.ms++;
    this.lines.push(JSON.stringify({ ms: this.ms, ...happening }));
    return super.see(happening, this.ms);
  }

  /** The leader sends a heartbeat, and the follower accepts it. */
  beat(leader: string, follower: string, term: number) {
    return this.store(leader, follower, term, [0, 0], []);
  }

  /** Judges the recorded lines from the start, and returns their excerpt. */
  async moment() {
    const source = toLineSource('recording.jsonl', this.lines);
    const judge = await judgeRecording(source, await readRecordingHeader(source));
    return readRecordingExcerpt(source, judge, buildLessonSitePath);
  }
}

/**
 * n2 acknowledges `count` entries of the leader n1, and then refuses the next one, so it has lost
 * an entry. n3 gets the same `count` entries, and answers each with `fromN3`, or not at all.
 */
export function losesEntry(count: number, fromN3?: MessageBody): RecordedScript {
  const run = new RecordedScript().elect('n1', 1, 'n2');

  for (let index = 0; index < count; index++) {
    // The previous entry's index and term. Before the first entry, both are 0.
    const prev = [index, Math.min(index, 1)] as const;
    const request = run.deliver(run.append('n1', 'n3', 1, prev, [1]));
    if (fromN3) run.deliver(run.reply(request, fromN3));
    run.store('n1', 'n2', 1, prev, [1]);
  }

  run.answer(run.append('n1', 'n2', 1, [count, 1], [1]), { success: false });
  return run;
}

/** Changes the header to that of a 6.5840 lab, whose own number for n1 is 0. */
export function asLabRecording(run: RecordedScript): RecordedScript {
  run.lines[0] = JSON.stringify({ ...JSON.parse(run.lines[0]), firstServer: 0 });
  return run;
}

/** Text from a program that a page must not treat as HTML. */
export const htmlInjection = '<img src=x onerror="alert(1)">';

/**
 * n2 votes for n1, is restarted, and votes for n3 in the same term. Before the restart, n1 sends
 * `beats` heartbeats, and `between` can add events after each. `htmlInjection` appears twice: in
 * the first vote, and in n2's standard error.
 */
export function votesTwice(
  beats: number,
  between: (run: RecordedScript) => void = () => {},
): RecordedScript {
  const run = new RecordedScript();
  run.see({ type: 'partition', groups: [['n1', 'n2'], ['n3']] });
  run.ms += 5000;

  run.answer(run.ask('n1', 'n2', 1), { vote_granted: true, gob: 'AAAA', note: htmlInjection });
  run.see({ type: 'stderr', node: 'n2', text: `voted ${htmlInjection}` });

  for (let beat = 0; beat < beats; beat++) {
    run.beat('n1', 'n2', 1);
    between(run);
  }

  run.restart('n2');
  run.see({ type: 'heal' });
  run.elect('n3', 1, 'n2');
  run.see({ type: 'stderr', node: 'n2', text: 'voted again' });
  run.see({ type: 'end', reason: 'proof' });
  return run;
}
