// `check-log` reads files and pipes as people have them, and its documentation shows what it really prints.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { checkLogs, logTopicHeadings } from '../../../apps/cli/check-log.ts';
import { formatTerminalSummary } from '../../../apps/cli/common/log-files.ts';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { packageRoot } from '../../../lib/root.ts';
import { readLogLines } from '../etcd-logs/logs.ts';
import { longTest } from '../../tiers.ts';

test('the result in the documentation is what the command prints', async (t) => {
  const documentation = readFileSync(join(packageRoot, 'docs/etcd-logs.md'), 'utf8');
  const [, shown = 'nothing'] = /```text\n(two-leaders.*?)```/s.exec(documentation) ?? [];
  const file = join(packageRoot, 'docs/etcd-logs/two-leaders.ndjson.gz');
  const printed = stripVTControlCharacters(formatTerminalSummary(await checkLogs([file]), 100));
  t.equal(printed.slice(0, shown.length), shown);
});

const log = 'May 06 10:00:00 host etcd[7]: a1 became leader at term 2\r\n';

const piped = (input: string | Uint8Array, ...args: string[]) =>
  spawnSync(process.execPath, [join(packageRoot, 'bin/raft-notebook.js'), 'check-log', ...args], {
    input,
    encoding: 'utf8',
  });

longTest('a pipe is read, and the exit code tells the result', (t) => {
  const broken = piped(
    readFileSync(join(packageRoot, 'docs/etcd-logs/two-leaders.ndjson.gz')),
    '-',
  );
  t.deepEqual([broken.status, broken.stdout.includes('Broken: Election Safety')], [1, true]);
  const fine = piped(log);
  t.deepEqual([fine.status, fine.stdout.includes('a1 leads from May 06 10:00:00')], [0, true]);
  const other = piped('[INFO] storage.raft: entering follower state');
  t.deepEqual([other.status, other.stderr.includes('looks like a log from Vault')], [2, true]);
  t.end();
});

test('a log is read however it was saved, and a damaged archive is refused', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'check-log-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const read = async (bytes: Uint8Array) => {
    writeFileSync(join(folder, 'log'), bytes);
    return formatTerminalSummary(await checkLogs([join(folder, 'log')]), 100);
  };
  const wide = Buffer.from(`\ufeff${log}`, 'utf16le');
  const forms = [Buffer.from(`\ufeff${log}`), wide, Buffer.from(wide).swap16(), gzipSync(wide)];
  for (const bytes of forms) t.match(await read(bytes), /a1 leads from May 06 10:00:00/);
  t.match(
    await read(gzipSync(log).fill(255, 10, 20)).catch(String),
    /The gzip data in .*log is corrupted/,
  );
});

longTest('line endings and the layout of JSON change nothing in the result', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'check-log-'));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const read = async (text: string) => {
    writeFileSync(join(folder, 'log'), text);
    return formatTerminalSummary(await checkLogs([join(folder, 'log')]), 100);
  };
  const logs = [
    readFileSync(join(packageRoot, 'chapters/14-operations/logs/m3.jsonl'), 'utf8')
      .trim()
      .split('\n'),
    readLogLines('two-leaders'),
  ];
  for (const lines of logs) {
    const records = lines.map((line): unknown => JSON.parse(line));
    const clean = await read(lines.join('\n'));
    const forms = {
      'CR alone': lines.join('\r'),
      'an array in one line': JSON.stringify(records),
      'an array with a record in each line': `[\n${lines.join(',\n')}\n]\n`,
      'an indented array': JSON.stringify(records, null, 2),
      'an array from PowerShell': JSON.stringify(records, null, 4).replaceAll('": ', '":  '),
      'an array that is cut off': JSON.stringify(records, null, 2).slice(0, -2),
      'an array of lines': JSON.stringify(lines),
      'indented records': records.map((each) => JSON.stringify(each, null, 2)).join('\n'),
    };
    for (const [name, text] of Object.entries(forms)) t.equal(await read(text), clean, name);
  }
  const entries = ['a1 became leader at term 2', 'b2 became leader at term 3'];
  t.match(await read(JSON.stringify({ entries }, null, 2)), /a1 leads[^]*b2 leads/, 'wrapped');
  t.match(await read(`[pod/etcd-0/etcd] ${log}`), /a1 leads/, 'a prefix is no array');
});

longTest('wildcards work without a shell, and a missing file gets one message', async (t) => {
  const lesson = join(packageRoot, 'chapters/14-operations');
  for (const pattern of ['logs/*.jsonl', 'l*s/m?.jsonl'])
    t.match((await checkLogs([join(lesson, pattern)])).title, /^m1.jsonl, m2.jsonl, m3.jsonl:/);
  const refusals = {
    'no-such/*.jsonl': 'No file matches no-such/*.jsonl.\n',
    'no-such.log': 'The file no-such.log does not exist.\n',
  };
  for (const [file, says] of Object.entries(refusals)) {
    const { status, stderr } = piped('', file);
    t.deepEqual([status, stderr], [2, says]);
  }
  t.match(
    piped(log, '--page', 'no-such/page.html').stderr,
    /The folder no-such does not exist, so `--page` cannot write no-such\/page\.html\.\n$/,
  );
});

longTest('a line of a gigabyte gets one message', (t) => {
  const megabyte = gzipSync('x'.repeat(2 ** 20));
  const { status, stderr } = piped(
    Buffer.concat([gzipSync(log), ...Array.from({ length: 1024 }, () => megabyte)]),
  );
  t.equal(status, 2);
  t.match(stderr, /^Line 2 of standard input is longer than 256 MB\..*\n$/);
  t.end();
});

test("the lesson's log links to the lesson: with a command in a terminal, and a link in a page", async (t) => {
  const files = [1, 2, 3].map((n) => join(packageRoot, `chapters/14-operations/logs/m${n}.jsonl`));
  const result = await checkLogs(files);
  t.match(
    formatTerminalSummary(result, 100),
    /slow fdatasync[^]*notebook.* .14#a-slow-disk.\n[^]*End: lost majority[^]*14#a-majority-is-gone/,
  );
  t.match(
    renderLogReportPage(result.title, result.summary),
    /<a href="file:[^"]*14-operations[^"]*#a-slow-disk">A slow disk<\/a>/,
  );
});

test('each heading that a report links to is in the lesson', (t) => {
  const lesson = readFileSync(join(packageRoot, 'chapters/14-operations/README.md'), 'utf8');
  for (const heading of Object.values(logTopicHeadings))
    t.ok(lesson.includes(`# ${heading}\n`), heading);
  t.end();
});
