// The time in a line of a log.

import test from 'tape';
import { timeIn } from '../../../apps/etcd-logs/times.ts';

test('a time zone counts, with a colon or without one', (t) => {
  for (const time of ['15:30:00+05:30', '15:30:00+0530', '07:00:00-03:00', '10:00:00Z'])
    t.equal(timeIn(`2030-05-06T${time} etcd`).ms, Date.UTC(2030, 4, 6, 10), time);
  t.end();
});
