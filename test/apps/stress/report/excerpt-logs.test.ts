// When `stress` finds a broken rule, it shows a "moment": an excerpt of the recording around the
// messages that prove the bug. Its table of logs has a row for each node and a column for each
// index. The judge sees only messages, so a cell must show no more than they prove.

import test from 'tape';
import { openLogSource } from '../../../../apps/cli/common/log-files.ts';
import { judgeRecording } from '../../../../apps/stress/judge/groups.ts';
import { readRecordingHeader } from '../../../../apps/stress/judge/recording.ts';
import { readRecordingExcerpt } from '../../../../apps/stress/report/excerpt.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import { losesEntry, asLabRecording, RecordedScript, votesTwice } from './moments.ts';
import { longTest } from '../../../tiers.ts';

const signs = { entry: '', lacks: '≠', 'past-end': '-', unknown: '?' };

/**
 * Formats each row of the table, such as 'n2 1 ≠1 - ?'. A cell is `1` for an entry of term 1, `≠1`
 * for no entry of term 1, `-` after the end of the log, and `?` if it is unknown.
 */
function formatRows(moment) {
  return moment.logs.logs.map(({ node, cells }) => {
    const texts = cells.map(({ kind, term }) => signs[kind] + (term ?? ''));
    return `${node} ${texts.join(' ')}`;
  });
}

/** The moment of a stored recording of our own node with this planted bug. */
async function readMomentOfBug(bug: string) {
  const source = await openLogSource(`test/apps/stress/recordings/${bug}.jsonl.gz`);
  const judge = await judgeRecording(source, await readRecordingHeader(source));
  return readRecordingExcerpt(source, judge, () => '');
}

// In `losesEntry(count, reply)`, the leader n1 sends `count` entries of term 1 to n2 and n3. n2
// acknowledges them, but refuses the next entry, so it has lost one. n3 answers with `reply`.

test('a node that has lost an entry has two rows, before and after', async (t) => {
  const moment = await losesEntry(3, { success: true }).moment();

  const { indexes, marked } = moment.logs;
  t.deepEqual(
    [indexes, marked],
    [[1, 2, 3, 4, 5, 6, 7], [3]],
    'the columns reach 4 past the lost entry, which is marked',
  );
  t.deepEqual(formatRows(moment), [
    'n1 1 1 1 1 ? ? ?',
    'n2 1 1 1 ? ? ? ?',
    'n2 ? ? ≠1 ? ? ? ?',
    'n3 1 1 1 ? ? ? ?',
  ]);
  // "<b>n2</b> before … <b>n2</b> after … unknown: there may or may not be an entry"
  t.match(
    renderExcerptPage(moment),
    /n2<\/b> before[^]*n2<\/b> after[^]*unknown: there may or may not be/,
  );
});

test("a follower's log is unknown unless it has clearly acknowledged the entries", async (t) => {
  const repliesOfN3 = {
    silence: undefined,
    'a refusal': { success: false },
    'a reply to an unknown request': { success: true, in_reply_to: 9999 },
  };

  for (const [label, reply] of Object.entries(repliesOfN3)) {
    const moment = await losesEntry(3, reply).moment();

    t.equal(formatRows(moment).at(-1), 'n3 ? ? ? ? ? ? ?', label);
  }
});

test('entries that a new leader may have replaced become unknown', async (t) => {
  // `append` sends entries: from, to, term, the previous [index, term], and each entry's term.
  // `store` also has them acknowledged. Here, n1 shows three entries of term 1 as the leader.
  const run = new RecordedScript().elect('n1', 1, 'n2');
  run.store('n1', 'n2', 1, [0, 0], [1]);
  run.store('n1', 'n3', 1, [0, 0], [1]);
  run.deliver(run.append('n1', 'n2', 1, [1, 1], [1, 1]));

  // n3 takes over, and sends n1 entries 2 to 9. n1 acknowledges only the request for entry 10.
  run.elect('n3', 2, 'n2', [1, 1]);
  run.deliver(run.append('n3', 'n1', 2, [1, 1], [2, 2, 2, 2, 2, 2, 2, 2]));
  run.store('n3', 'n1', 2, [9, 2], [2]);

  // n2 loses entry 3, so that the moment has a table of the indexes 1 to 7.
  run.store('n3', 'n2', 2, [1, 1], [2, 2]);
  run.answer(run.append('n3', 'n2', 2, [3, 2], [2]), { success: false });

  const [rowOfN1] = formatRows(await run.moment());

  t.equal(rowOfN1, 'n1 ? ? ? ? ? ? ?', 'the row no longer starts with 1 1 1');
});

longTest('the table of a log with 2,000 entries has only nine columns', async (t) => {
  const moment = await losesEntry(2000, { success: true }).moment();

  // The columns reach 4 to each side of the lost entry. Of the three nodes, n2 has two rows.
  const { indexes, logs: rows } = moment.logs;
  t.deepEqual(
    [indexes[0], indexes.length, rows.length],
    [2000 - 4, 9, 4],
    'the first index, the columns, and the rows',
  );
});

test("only a candidate's message shows where a log ends", async (t) => {
  // n3 has entry 8, but votes for n2, whose log ends with entry 6. The columns are 5 to 9.
  const moment = await readMomentOfBug('votes-for-stale-log');

  t.deepEqual(formatRows(moment), [
    'n1 1 1 1 1 1',
    'n2 1 1 - - -',
    'n3 1 1 1 1 ?',
    'n4 1 1 1 1 ?',
    'n5 1 1 ? ? ?',
  ]);
});

test('a leader that overwrites an entry has two rows, each with its command', async (t) => {
  const page = renderExcerptPage(await readMomentOfBug('leader-overwrites'));

  // <b>n2</b> before … <small>write 1 to key 427022</small> …
  // <b>n2</b> after … <small>use key 427023</small> …
  t.match(page, /n2<\/b> before.*<small>write 1 to key 427022.*\n.*after.*<small>use key 427023/);
});

test('a new leader that drops entries has two rows, before and after', async (t) => {
  // n5 has five entries of term 1. As the leader of term 2, it puts an entry of its own at index 3.
  const moment = await readMomentOfBug('leader-drops-entries');

  t.deepEqual(formatRows(moment).slice(-2), ['n5 1 1 1 1 1 - - -', 'n5 ? 1 2 ? ? ? ? ?']);
});

longTest('if two nodes apply different commands, their rows differ at that index', async (t) => {
  // n1 and n4 apply different commands at index 31. The columns are 27 to 35.
  const moment = await readMomentOfBug('followercommit');

  const [rowOfN1, , , rowOfN4] = formatRows(moment);
  t.deepEqual(
    [moment.logs.marked, rowOfN1, rowOfN4],
    [[31], 'n1 6 6 6 6 8 8 8 8 8', 'n4 6 6 6 6 6 6 6 6 6'],
  );
});

test('the page has a table for a bug in the logs, but not for one in the votes', async (t) => {
  const pageAboutVotes = renderExcerptPage(await votesTwice(1).moment());
  const pageAboutLogs = renderExcerptPage(await losesEntry(3).moment());

  t.doesNotMatch(pageAboutVotes, /<table/);
  t.match(pageAboutLogs, /<table/);
});

test("for a 6.5840 lab, the nodes also have the lab's own numbers, from server 0", async (t) => {
  const labMoment = await asLabRecording(losesEntry(3)).moment();
  const otherMoment = await losesEntry(3).moment();

  const { lines } = labMoment.summary[0];
  t.ok(lines.some(([, text]) => text.startsWith('n1 is server 0, n2 is server 1')));
  t.equal(
    renderExcerptPage(labMoment).match(/server 2/g).length,
    3,
    "in the summary, in the table, and at n3's lane in the diagram",
  );
  t.doesNotMatch(renderExcerptPage(otherMoment), /server \d/, 'only a lab has such numbers');
});
