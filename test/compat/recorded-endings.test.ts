// How a run of `stress` ended is read from fields, and from the sentences of recordings that have none.

import test from 'tape';
import { judgeRecording } from '../../apps/stress/judge/groups.ts';
import { readRecordingHeader } from '../../apps/stress/judge/recording.ts';
import { diagnoseLabCrash } from '../../apps/stress/virtual/end-events.ts';
import { toLineSource } from '../apps/etcd-logs/logs.ts';
import { RecordedScript } from '../apps/stress/report/moments.ts';

async function judged(ending) {
  const tape = new RecordedScript();
  tape.see({ type: 'end', ...ending });
  const source = toLineSource('recording.jsonl', tape.lines);
  return judgeRecording(source, await readRecordingHeader(source));
}

test('only a deadlock that Go has found is a proof without an assumption', async (t) => {
  const assumed = async (more) => (await judged({ reason: 'deadlock', ...more })).finding.assumes;
  t.match(
    await assumed({ says: 'Any words.' }),
    /^This result assumes that a wait this long will never end/,
  );
  const frames = [{ name: 'lab/raft.(*Raft).ticker', file: 'lab/raft/raft.go', line: 1 }];
  const found = diagnoseLabCrash({
    ...{ message: 'fatal error: all goroutines are asleep - deadlock!', ms: 0, isComplete: true },
    goroutines: [{ id: 1, state: 'chan receive', frames }],
  });
  t.equal(found.reason, 'deadlock');
  t.equal(await assumed({ ...found, says: 'Any words.' }), undefined);
  const released = 'Every goroutine waits, and no timer is set that could wake one.';
  t.equal(await assumed({ says: released }), undefined, 'also in a recording of 0.4.0');
});

test('the claim of a released recording that nothing is broken is not repeated', async (t) => {
  const says = 'The run was interrupted. Up to there, nothing is broken.';
  t.equal((await judged({ reason: 'trouble', says })).ending.says, 'The run was interrupted.');
});
