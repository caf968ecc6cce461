// The documentation of `npm run check-log` shows what the command really prints.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import test from 'tape';
import { checkLog, print } from '../../cli/check-log.ts';
import { root } from '../../lib/root.ts';

test('the result in the documentation is what the command prints', async (t) => {
  const documentation = readFileSync(join(root, 'docs/etcd-logs.md'), 'utf8');
  const [, shown = 'nothing'] = /```text\n(.*?)```/s.exec(documentation) ?? [];
  const file = join(root, 'docs/etcd-logs/two-leaders.ndjson.gz');
  const printed = stripVTControlCharacters(print(file, await checkLog(file), 100));
  t.equal(printed.slice(0, shown.length), shown);
});
