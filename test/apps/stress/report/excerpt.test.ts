// Tests what the moment of a stress run shows, and what it folds.

import test from 'tape';
import { formatBodyAsJson } from '../../../../apps/stress/report/excerpt-messages.ts';
import { RecordedScript, votesTwice } from './moments.ts';
import { longTest } from '../../../tiers.ts';

test('a moment shows the proof, its deliveries, and the faults, and counts the heartbeats', async (t) => {
  const { rows } = await votesTwice(100).moment();
  t.deepEqual(
    rows.map(({ says, message }) => `${message?.exhibit?.number ?? '-'} ${says}`),
    [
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
    ],
  );
  t.equal(rows.at(-2).stderr[0].lines[0].text, 'voted again', 'a late line is still beside it');
});

longTest('a moment stays small however much happens between its exhibits', async (t) => {
  const moment = await votesTwice(3000, (tape) => {
    tape.see({ type: 'stderr', node: 'n1', text: 'x'.repeat(1000) });
    tape.see({ type: 'pause', node: 'n3' });
    tape.see({ type: 'resume', node: 'n3' });
    tape.deliver(tape.call('n1', 'n2', { type: 'gossip' }));
  }).moment();
  const outputs = moment.rows.flatMap(({ stderr }) => stderr).filter(({ node }) => node === 'n1');
  t.ok(JSON.stringify(moment).length < 50_000);
  t.equal(moment.rows.filter(({ kind, message }) => kind === 'send' && message.exhibit).length, 4);
  t.equal(
    outputs.reduce((sum, { lines, leftOut }) => sum + lines.length + leftOut, 0),
    3000,
    'every line is shown or counted',
  );
});

test('a heartbeat that is part of the proof is not folded', async (t) => {
  const tape = new RecordedScript().elect('n1', 1, 'n2');
  for (let beat = 0; beat < 20; beat++) tape.beat('n1', 'n2', 1);
  tape.beat('n3', 'n2', 1);
  const { rows } = await tape.moment();
  t.deepEqual(
    rows.filter(({ kind, message }) => kind === 'send' && message.exhibit).map(({ says }) => says),
    ['n1 → n2 append_entries', 'n3 → n2 append_entries'],
  );
});

test('a moment knows of a node only what its own messages have shown since it started', async (t) => {
  const { rows } = await votesTwice(3).moment();
  const seenAt = (says: string) => rows.find((row) => row.says === says).seen;
  t.deepEqual(seenAt('n2 gets request_vote from n1.'), { n1: { term: 1, role: 'candidate' } });
  t.deepEqual(seenAt('n2 restarts.'), { n1: { term: 1, role: 'leader' } });
});

longTest(
  'a run that could not be judged shows the last message to each node, and its last words',
  async (t) => {
    const tape = new RecordedScript().elect('n1', 1, 'n2');
    for (let beat = 0; beat < 1000; beat++) tape.beat('n1', 'n2', 1);
    tape.deliver(tape.call('c1', 'n2', { type: 'read', key: 1 }));
    tape.see({ type: 'stderr', node: 'n2', text: '\u001b[31mpanic\u001b[0m' });
    tape.see({ type: 'end', reason: 'trouble', says: 'n2 has crashed.' });
    const { rows, summary } = await tape.moment();
    t.equal(summary[0].heading, 'Could not judge');
    t.equal(rows.at(-2).says, 'n2 gets read from c1.');
    t.equal(rows.at(-2).stderr[0].lines[0].text, 'panic');
    t.ok(rows.length < 12);
  },
);

test('a recording without events, or with damage after its proof, has a moment', async (t) => {
  t.equal((await new RecordedScript().moment()).rows.at(-1).says, 'The recording stops.');
  const tape = votesTwice(1);
  tape.lines.splice(-1, 0, 'damaged');
  t.equal((await tape.moment()).summary[0].heading, 'Broken: A node voted twice in one term');
});

test('the JSON of a message leaves out gob and the middle of a long list', (t) => {
  const entries = Array.from({ length: 1000 }, (_, index) => index);
  t.equal(
    formatBodyAsJson({ entries, gob: 'AAAA', term: 2 }),
    '{"entries":[0,1,"… 996 more …",998,999],"term":2}',
  );
  t.end();
});
