// The time in a line of a log.

import test from 'tape';
import { parseLogTimestamp } from '../../../apps/etcd-logs/times.ts';
import { describeServerLogs } from './logs.ts';

test('a time zone counts, with a colon or without one', (t) => {
  for (const time of ['15:30:00+05:30', '15:30:00+0530', '07:00:00-03:00', '10:00:00Z'])
    t.equal(parseLogTimestamp(`2030-05-06T${time} etcd`).ms, Date.UTC(2030, 4, 6, 10), time);
  t.end();
});

test('members in different time zones are told in UTC, and those in one as they wrote it', async (t) => {
  const at = (time: string, msg: string) =>
    JSON.stringify({ level: 'info', ts: `2030-05-07T${time}`, msg });
  const told = (time: string) =>
    describeServerLogs(
      [at('01:51:00.250+0530', 'a1 became leader at term 2')],
      [at(time, 'b2 became leader at term 3')],
    );
  const mixed = await told('00:21:00.000Z');
  t.match(mixed, /a1 leads from 2030-05-06 20:21:00\.250 UTC/);
  t.match(mixed, /b2 leads from 2030-05-07 00:21:00\.000 UTC/);
  t.match(await told('02:00:00.000+0530'), /a1 leads from 2030-05-07 01:51:00\.250\n/);
});
