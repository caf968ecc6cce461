// How the timestamps in the logs of etcd servers are read, and how the summary shows them.

import test from 'tape';
import { parseLogTimestamp } from '../../../apps/etcd-logs/times.ts';
import { describeServerLogs } from './logs.ts';

test('a time zone offset is applied, with or without a colon', (t) => {
  const tenOClockUtc = Date.UTC(2030, 4, 6, 10);

  for (const time of ['15:30:00+05:30', '15:30:00+0530', '07:00:00-03:00', '10:00:00Z']) {
    t.equal(parseLogTimestamp(`2030-05-06T${time} etcd`).ms, tenOClockUtc, time);
  }
  t.end();
});

const logLineAt = (ts, msg) => JSON.stringify({ level: 'info', ts, msg });

const logOfA1 = [logLineAt('2030-05-07T01:51:00.250+0530', 'a1 became leader at term 2')];

test('if members are in different time zones, the summary shows all times in UTC', async (t) => {
  const logOfB2 = [logLineAt('2030-05-07T00:21:00.000Z', 'b2 became leader at term 3')];

  const summary = await describeServerLogs(logOfA1, logOfB2);

  t.match(summary, /a1 leads from 2030-05-06 20:21:00\.250 UTC/);
  t.match(summary, /b2 leads from 2030-05-07 00:21:00\.000 UTC/);
});

test('if members are in the same time zone, the summary shows their local time', async (t) => {
  const logOfB2 = [logLineAt('2030-05-07T02:00:00.000+0530', 'b2 became leader at term 3')];

  const summary = await describeServerLogs(logOfA1, logOfB2);

  t.match(summary, /a1 leads from 2030-05-07 01:51:00\.250\n/);
});
