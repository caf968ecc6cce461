// Tests what a moment knows of the logs, and how the page shows that.

import test from 'tape';
import { openLogSource } from '../../../../apps/cli/common/log-files.ts';
import { judgeRecording } from '../../../../apps/stress/judge/groups.ts';
import { readRecordingHeader } from '../../../../apps/stress/judge/recording.ts';
import { readRecordingExcerpt } from '../../../../apps/stress/report/excerpt.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { losesEntry, asLabRecording, RecordedScript, votesTwice } from './moments.ts';
import { longTest } from '../../../tiers.ts';

const signs = { entry: '', lacks: '≠', 'past-end': '-', unknown: '?' };

const rowsOf = ({ logs }) =>
  logs.logs.map(
    ({ node, cells }) =>
      `${node} ${cells.map(({ kind, term }) => signs[kind] + (term ?? '')).join(' ')}`,
  );

async function recorded(name: string) {
  const source = await openLogSource(`test/apps/stress/recordings/${name}.jsonl.gz`);
  return readRecordingExcerpt(
    source,
    await judgeRecording(source, await readRecordingHeader(source)),
    () => '',
  );
}

test('a node that has lost an entry is shown before and after', async (t) => {
  const moment = await losesEntry(3, { success: true }).moment();
  t.deepEqual([moment.logs.indexes, moment.logs.marked], [[1, 2, 3, 4, 5, 6, 7], [3]]);
  t.deepEqual(rowsOf(moment), [
    'n1 1 1 1 1 ? ? ?',
    'n2 1 1 1 ? ? ? ?',
    'n2 ? ? ≠1 ? ? ? ?',
    'n3 1 1 1 ? ? ? ?',
  ]);
  t.match(
    renderExcerptPage(moment),
    /n2<\/b> before[^]*n2<\/b> after[^]*unknown: there may or may not be/,
  );
});

test('only a certain acknowledgment shows the log of a follower', async (t) => {
  for (const [what, reply] of Object.entries({
    silence: undefined,
    'a refusal': { success: false },
    'a reply to an unknown request': { success: true, in_reply_to: 9999 },
  }))
    t.equal(rowsOf(await losesEntry(3, reply).moment()).at(-1), 'n3 ? ? ? ? ? ? ?', what);
});

test('entries that a new leader may have replaced become unknown', async (t) => {
  const tape = new RecordedScript().elect('n1', 1, 'n2');
  tape.store('n1', 'n2', 1, [0, 0], [1]).store('n1', 'n3', 1, [0, 0], [1]);
  tape.deliver(tape.append('n1', 'n2', 1, [1, 1], [1, 1]));
  tape.elect('n3', 2, 'n2', [1, 1]);
  tape.deliver(tape.append('n3', 'n1', 2, [1, 1], [2, 2, 2, 2, 2, 2, 2, 2]));
  tape.store('n3', 'n1', 2, [9, 2], [2]).store('n3', 'n2', 2, [1, 1], [2, 2]);
  tape.answer(tape.append('n3', 'n2', 2, [3, 2], [2]), { success: false });
  t.equal(rowsOf(await tape.moment())[0], 'n1 ? ? ? ? ? ? ?', 'it had sent 1 1 1 as the leader');
});

longTest('the table does not grow with the log', async (t) => {
  const { logs } = await losesEntry(2000, { success: true }).moment();
  t.deepEqual([logs.indexes[0], logs.indexes.length, logs.logs.length], [1996, 9, 4]);
});

test("only a candidate's message shows where a log ends", async (t) => {
  t.deepEqual(rowsOf(await recorded('votes-for-stale-log')), [
    'n1 1 1 1 1 1',
    'n2 1 1 - - -',
    'n3 1 1 1 1 ?',
    'n4 1 1 1 1 ?',
    'n5 1 1 ? ? ?',
  ]);
});

test('a leader that changes its log is shown before and after', async (t) => {
  const page = renderExcerptPage(await recorded('leader-overwrites'));
  t.match(page, /n2<\/b> before.*<small>write 1 to key 427022.*\n.*after.*<small>use key 427023/);
  const rows = rowsOf(await recorded('leader-drops-entries'));
  t.deepEqual(rows.slice(-2), ['n5 1 1 1 1 1 - - -', 'n5 ? 1 2 ? ? ? ? ?']);
});

longTest('two commands that were applied at one index are shown in the logs', async (t) => {
  const moment = await recorded('followercommit');
  const [n1, , , n4] = rowsOf(moment);
  t.deepEqual([moment.logs.marked, n1, n4], [[31], 'n1 6 6 6 6 8 8 8 8 8', 'n4 6 6 6 6 6 6 6 6 6']);
});

test('a proof about votes has no table', async (t) => {
  t.doesNotMatch(renderExcerptPage(await votesTwice(1).moment()), /<table/);
  t.match(renderExcerptPage(await losesEntry(3).moment()), /<table/, 'one about logs has');
});

test("a lab's nodes have its own numbers, if the recording tells them", async (t) => {
  const moment = await asLabRecording(losesEntry(3)).moment();
  t.ok(
    moment.summary[0].lines.some(([, text]) => text.startsWith('n1 is server 0, n2 is server 1')),
  );
  t.equal(
    renderExcerptPage(moment).match(/server 2/g).length,
    3,
    'in the proof, the table, and a lane',
  );
  t.doesNotMatch(renderExcerptPage(await losesEntry(3).moment()), /server \d/);
});
