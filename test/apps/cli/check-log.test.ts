// `check-log` reads the logs of an etcd cluster, and reports who led when and what went wrong.
// These tests cover the forms in which logs arrive (pipes, encodings, layouts of JSON), the exit
// codes, and the report's links to the lesson of chapter 14.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { checkLogs, logTopicHeadings } from '../../../apps/cli/check-log.ts';
import { formatTerminalSummary } from '../../../apps/cli/common/log-files.ts';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { createEmptyFolder } from '../database/folders.ts';
import { readLogLines } from '../etcd-logs/logs.ts';
import { longTest } from '../../tiers.ts';

/** A log that violates Election Safety. It is the example in docs/etcd-logs.md. */
const twoLeadersFile = join(packageRoot, 'docs/etcd-logs/two-leaders.ndjson.gz');
const lessonFolder = join(packageRoot, 'chapters/14-operations');
const oneLineLog = 'May 06 10:00:00 host etcd[7]: a1 became leader at term 2\r\n';
const columns = 100;

/** Runs `check-log` in a new process, with `input` as its standard input. */
const runCheckLog = (input: string | Uint8Array, ...args: string[]) =>
  spawnSync(process.execPath, [join(packageRoot, 'bin/raft-notebook.js'), 'check-log', ...args], {
    input,
    encoding: 'utf8',
  });

/** Saves this content in a file called `log`, and returns the report on that file. */
async function reportOn(t, content: string | Uint8Array) {
  const file = join(createEmptyFolder(t), 'log');
  writeFileSync(file, content);
  return formatTerminalSummary(await checkLogs([file]), columns);
}

test('the sample in docs/etcd-logs.md is the start of the real report', async (t) => {
  const documentation = readFileSync(join(packageRoot, 'docs/etcd-logs.md'), 'utf8');
  // The sample is the text block that starts with the name of the file.
  const [, sample = 'nothing'] = /```text\n(two-leaders.*?)```/s.exec(documentation) ?? [];

  const result = await checkLogs([twoLeadersFile]);

  const report = stripVTControlCharacters(formatTerminalSummary(result, columns));
  t.equal(report.slice(0, sample.length), sample);
});

longTest(
  'a piped log gets exit code 1 if it is unsafe, 0 if it is fine, and 2 if not from etcd',
  (t) => {
    const unsafe = runCheckLog(readFileSync(twoLeadersFile), '-');
    const fine = runCheckLog(oneLineLog);
    const fromVault = runCheckLog('[INFO] storage.raft: entering follower state');

    const namesViolation = unsafe.stdout.includes('Broken: Election Safety');
    t.deepEqual([unsafe.status, namesViolation], [1, true], 'an unsafe log');
    const namesLeader = fine.stdout.includes('a1 leads from May 06 10:00:00');
    t.deepEqual([fine.status, namesLeader], [0, true], 'a fine log');
    const namesVault = fromVault.stderr.includes('looks like a log from Vault');
    t.deepEqual([fromVault.status, namesVault], [2, true], 'a log from Vault');
    t.end();
  },
);

test('a log with a byte order mark is read in UTF-8 and UTF-16, also if it is gzipped', async (t) => {
  const withMark = `\ufeff${oneLineLog}`;
  const utf16 = Buffer.from(withMark, 'utf16le');
  const encodings = {
    'UTF-8': Buffer.from(withMark),
    'UTF-16, little-endian': utf16,
    'UTF-16, big-endian': Buffer.from(utf16).swap16(),
    'UTF-16, gzipped': gzipSync(utf16),
  };

  for (const [label, bytes] of Object.entries(encodings)) {
    const report = await reportOn(t, bytes);

    t.match(report, /a1 leads from May 06 10:00:00/, label);
  }
});

test('a damaged gzip file is refused', async (t) => {
  // The header is the first 10 bytes. It stays, so that the file is still recognized as gzip.
  const damaged = gzipSync(oneLineLog).fill(255, 10, 20);

  const refusal = await reportOn(t, damaged).catch(String);

  // "The gzip data in log is corrupted: invalid block type."
  t.match(refusal, /The gzip data in .*log is corrupted/);
});

longTest('line endings and the layout of JSON change nothing in the report', async (t) => {
  const lessonLog = readFileSync(join(lessonFolder, 'logs/m3.jsonl'), 'utf8');

  for (const lines of [lessonLog.trim().split('\n'), readLogLines('two-leaders')]) {
    const records = lines.map((line): unknown => JSON.parse(line));
    const layouts = {
      'CR alone': lines.join('\r'),
      'an array in one line': JSON.stringify(records),
      'an array with a record in each line': `[\n${lines.join(',\n')}\n]\n`,
      'an indented array': JSON.stringify(records, null, 2),
      'an array from PowerShell': JSON.stringify(records, null, 4).replaceAll('": ', '":  '),
      'an array that is cut off': JSON.stringify(records, null, 2).slice(0, -2),
      'an array of lines': JSON.stringify(lines),
      'indented records': records.map((each) => JSON.stringify(each, null, 2)).join('\n'),
    };
    const usualReport = await reportOn(t, lines.join('\n'));

    for (const [label, text] of Object.entries(layouts)) {
      t.equal(await reportOn(t, text), usualReport, label);
    }
  }
});

longTest('log lines are found in an array inside a JSON object', async (t) => {
  const entries = ['a1 became leader at term 2', 'b2 became leader at term 3'];

  const report = await reportOn(t, JSON.stringify({ entries }, null, 2));

  // "a1 leads from line 3 of log … b2 leads from line 4 of log"
  t.match(report, /a1 leads[^]*b2 leads/);
});

longTest(
  'a line that starts with a prefix in brackets is not taken for a JSON array',
  async (t) => {
    const report = await reportOn(t, `[pod/etcd-0/etcd] ${oneLineLog}`);

    t.match(report, /a1 leads from May 06 10:00:00/);
  },
);

longTest('wildcards in a path are expanded without a shell', async (t) => {
  for (const pattern of ['logs/*.jsonl', 'l*s/m?.jsonl']) {
    const { title } = await checkLogs([join(lessonFolder, pattern)]);

    // "m1.jsonl, m2.jsonl, m3.jsonl: ordinary logs from etcd"
    t.match(title, /^m1.jsonl, m2.jsonl, m3.jsonl:/, pattern);
  }
});

longTest('a missing log file gets a one-line message and exit code 2', async (t) => {
  const messageByPath = {
    'no-such/*.jsonl': 'No file matches no-such/*.jsonl.\n',
    'no-such.log': 'The file no-such.log does not exist.\n',
  };

  for (const [path, message] of Object.entries(messageByPath)) {
    const { status, stderr } = runCheckLog('', path);

    t.deepEqual([status, stderr], [2, message], path);
  }
});

longTest('--page with a path in a missing folder names that folder', async (t) => {
  const { stderr } = runCheckLog(oneLineLog, '--page', 'no-such/page.html');

  t.match(
    stderr,
    /The folder no-such does not exist, so `--page` cannot write no-such\/page\.html\.\n$/,
  );
});

longTest('a line of a gigabyte gets a one-line message and exit code 2', (t) => {
  // Concatenated gzip files unpack as one, so the test never has to hold the gigabyte itself.
  const megabyte = gzipSync('x'.repeat(2 ** 20));
  const gigabyte = Array.from({ length: 1024 }, () => megabyte);

  const { status, stderr } = runCheckLog(Buffer.concat([gzipSync(oneLineLog), ...gigabyte]));

  t.equal(status, 2);
  // The line goes on with " Expected a log with one event per line."
  t.match(stderr, /^Line 2 of standard input is longer than 256 MB\..*\n$/);
  t.end();
});

test('a report refers to the lesson with a command in a terminal, and with a link in a page', async (t) => {
  const files = ['m1', 'm2', 'm3'].map((name) => join(lessonFolder, `logs/${name}.jsonl`));
  const result = await checkLogs(files);

  const terminalReport = formatTerminalSummary(result, columns);
  const page = renderLogReportPage(result.title, result.summary);

  // Each of the two problems is followed by a line such as:
  //   lesson    npm run notebook -- '14#a-majority-is-gone'
  t.match(
    terminalReport,
    /slow fdatasync[^]*notebook.* .14#a-slow-disk.\n[^]*End: lost majority[^]*14#a-majority-is-gone/,
  );
  // <a href="file:///…/chapters/14-operations/README.md#a-slow-disk">A slow disk</a>
  t.match(page, /<a href="file:[^"]*14-operations[^"]*#a-slow-disk">A slow disk<\/a>/);
});

test('each heading that a report links to is in the lesson', (t) => {
  const lesson = readFileSync(join(lessonFolder, 'README.md'), 'utf8');

  for (const heading of Object.values(logTopicHeadings)) {
    t.ok(lesson.includes(`# ${heading}\n`), heading);
  }
  t.end();
});
