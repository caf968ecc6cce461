// After a run, `stress` shows a "moment": an excerpt of the recording, with a row for each event.
// It must have the exhibits (the messages that prove a broken rule), and it folds most other events
// into counts. A RecordedScript is a recording that is written by hand. In `votesTwice(count)`, n2
// votes for n1, gets `count` heartbeats, restarts, and votes for n3 in the same term.

import test from 'tape';
import { formatBodyAsJson } from '../../../../apps/stress/report/excerpt-messages.ts';
import { RecordedScript, votesTwice } from './moments.ts';
import { longTest } from '../../../tiers.ts';

const listExhibitRows = (rows) =>
  rows.filter(({ kind, message }) => kind === 'send' && message.exhibit);

test('a moment shows the exhibits, their deliveries, and the faults, and folds heartbeats', async (t) => {
  const { rows } = await votesTwice(100).moment();

  // Each line starts with the number of its exhibit, or with a dash.
  const lines = rows.map(({ says, message }) => `${message?.exhibit?.number ?? '-'} ${says}`);
  t.deepEqual(lines, [
    '- The network is split: n1 n2 | n3.',
    '1 n1 → n2 request_vote',
    '1 n2 gets request_vote from n1.',
    '2 n2 → n1 request_vote_res',
    '2 n1 gets request_vote_res from n2.',
    '- n1 → n2 append_entries',
    '- n2 gets append_entries from n1.',
    '- Folded: 99 heartbeats, 100 replies.',
    '- n2 is killed.',
    '- n2 restarts.',
    '- The network heals.',
    '3 n3 → n2 request_vote',
    '3 n2 gets request_vote from n3.',
    '4 n2 → n3 request_vote_res',
    '- The run is judged up to here.',
  ]);

  // n2 prints "voted again" to standard error only after its second vote has proven the bug.
  const secondVote = rows.at(-2);
  t.equal(secondVote.stderr[0].lines[0].text, 'voted again', 'a late line is still beside it');
});

longTest('a moment stays small however much happens between its exhibits', async (t) => {
  const heartbeats = 3000;
  const addNoiseAfterHeartbeat = (run) => {
    run.see({ type: 'stderr', node: 'n1', text: 'x'.repeat(1000) });
    run.see({ type: 'pause', node: 'n3' });
    run.see({ type: 'resume', node: 'n3' });
    run.deliver(run.call('n1', 'n2', { type: 'gossip' }));
  };

  const moment = await votesTwice(heartbeats, addNoiseAfterHeartbeat).moment();

  t.ok(JSON.stringify(moment).length < 50_000, 'although n1 alone has printed 3 MB');
  t.equal(listExhibitRows(moment.rows).length, 4, 'both requests and both votes are shown');

  const printed = moment.rows.flatMap(({ stderr }) => stderr).filter(({ node }) => node === 'n1');
  const lineCount = printed.reduce((sum, { lines, leftOut }) => sum + lines.length + leftOut, 0);
  t.equal(lineCount, heartbeats, 'every line of n1 is shown or counted');
});

test('a heartbeat that is an exhibit is not folded', async (t) => {
  // Only heartbeats prove that both n1 and n3 lead term 1.
  const run = new RecordedScript().elect('n1', 1, 'n2');
  for (let beat = 0; beat < 20; beat++) run.beat('n1', 'n2', 1);
  run.beat('n3', 'n2', 1);

  const { rows } = await run.moment();

  const exhibits = listExhibitRows(rows).map(({ says }) => says);
  t.deepEqual(exhibits, ['n1 → n2 append_entries', 'n3 → n2 append_entries']);
});

test("a row has a node's term and role only if the node has sent a message since it started", async (t) => {
  const { rows } = await votesTwice(3).moment();

  // In the first row, n2 has sent nothing yet. In the second, it has sent nothing since its crash.
  const knownAt = (says: string) => rows.find((row) => row.says === says).seen;
  t.deepEqual(knownAt('n2 gets request_vote from n1.'), { n1: { term: 1, role: 'candidate' } });
  t.deepEqual(knownAt('n2 restarts.'), { n1: { term: 1, role: 'leader' } });
});

longTest('after a crash, a moment shows what the node last received and printed', async (t) => {
  const run = new RecordedScript().elect('n1', 1, 'n2');
  for (let beat = 0; beat < 1000; beat++) run.beat('n1', 'n2', 1);
  run.deliver(run.call('c1', 'n2', { type: 'read', key: 1 }));
  run.see({ type: 'stderr', node: 'n2', text: '\u001b[31mpanic\u001b[0m' });
  run.see({ type: 'end', reason: 'trouble', says: 'n2 has crashed.' });

  const { rows, summary } = await run.moment();

  const rowBeforeEnd = rows.at(-2);
  t.equal(summary[0].heading, 'Could not judge');
  t.equal(rowBeforeEnd.says, 'n2 gets read from c1.');
  t.equal(rowBeforeEnd.stderr[0].lines[0].text, 'panic', 'without the color codes');
  t.ok(rows.length < 12, 'the heartbeats are folded');
});

test('a recording without events has a moment that says that it stops', async (t) => {
  const { rows } = await new RecordedScript().moment();

  t.equal(rows.at(-1).says, 'The recording stops.');
});

test('a damaged line after the proof does not keep a moment from showing the bug', async (t) => {
  const run = votesTwice(1);
  // The line goes right before the last event, the end of the run.
  run.lines.splice(-1, 0, 'damaged');

  const { summary } = await run.moment();

  t.equal(summary[0].heading, 'Broken: A node voted twice in one term');
});

test("the JSON of a message leaves out Go's binary `gob`, and the middle of a long list", (t) => {
  const entries = Array.from({ length: 1000 }, (_, index) => index);

  const json = formatBodyAsJson({ entries, gob: 'AAAA', term: 2 });

  t.equal(json, '{"entries":[0,1,"… 996 more …",998,999],"term":2}');
  t.end();
});
