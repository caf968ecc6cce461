// No flag that writes destroys a user's file, and each replaces what it wrote before.

import { closeSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { command as checkLog } from '../../../apps/cli/check-log.ts';
import { command as search } from '../../../apps/cli/search.ts';
import { command as stress } from '../../../apps/cli/stress/stress.ts';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { reportFormats } from '../../../lib/grader/report/formats.ts';
import { buildStepperCommand } from '../../../lib/stepper/open.ts';
import { parseAndRunCommand, UsageError } from '../../../lib/terminal/flags.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { writeAtomically } from '../../../lib/trace/files.ts';
import {
  allPassedReport,
  brokenSubmissionReport,
  emptyReport,
  typicalReport,
} from '../../lib/grader/report/reports.ts';
import { chapterNamed } from '../../support.ts';
import { createEmptyFolder } from '../database/folders.ts';
import { gradeBriefly } from './short-gradings.ts';
import { longTest } from '../../tiers.ts';

const story = (file: string) =>
  parseAndRunCommand(
    buildStepperCommand(chapterNamed('01-roles'), () => {}),
    ['--out', file],
  );

longTest('a file of the user is refused before anything is written', async (t) => {
  const work = join(createEmptyFolder(t), 'ada.ts');
  writeFileSync(work, '');
  const grade = (...args: string[]) => gradeBriefly(...args, '--chapter', '1', '--skip-types');
  const all = (folder: string) => grade(join(work, '..'), '--all', '--out', folder);
  const slips: [string, (file: string, folder: string) => Promise<unknown>][] = [
    ['exercise.ts', (file) => grade(file, '--out', file)],
    ['notes.txt', (file) => grade(work, '--out', file)],
    ['raft.ts', (file) => gradeBriefly('capstone', work, '--out', file)],
    ['index.html', (_, folder) => grade(work, '--runs', folder)],
    ['ada.ts', (_, folder) => grade(folder, '--all', '--out', folder)],
    ['ada.html', (_, folder) => all(folder)],
    ['summary.csv', (_, folder) => all(folder)],
    ['canvas.csv', (_, folder) => all(folder)],
    ['README.md', story],
    ['figure.svg', (_, folder) => story(join(folder, 'figure.md'))],
    ['figure.step-2.svg', (_, folder) => story(join(folder, 'figure.md'))],
    ['rules.ts', (file) => parseAndRunCommand(search, ['1', '--out', file])],
    ['etcd.log', (file) => parseAndRunCommand(checkLog, [file, '--page', file])],
    ['index.html', (file) => parseAndRunCommand(checkLog, [work, '--page', file])],
    ['moment.html', (_, folder) => parseAndRunCommand(stress, [work, '--out', folder])],
  ];
  for (const [name, slip] of slips) {
    const folder = createEmptyFolder(t);
    const file = join(folder, name);
    writeFileSync(file, '// Mine\n');
    const error = await slip(file, folder).catch((error: unknown) => error);
    t.ok(error instanceof UsageError, `${name} ends with exit code 2`);
    t.match(
      String(error),
      /(is also an input of this command|that this command wrote), so it will not be overwritten\. Choose/,
    );
    t.deepEqual([readdirSync(folder), readFileSync(file, 'utf8')], [[name], '// Mine\n']);
  }
});

longTest(
  'an earlier result, an empty file, and the stand-in of an autograder are replaced',
  async (t) => {
    const file = join(createEmptyFolder(t), 'earlier.md');
    const check = (text: string, kind: 'result' | 'page') => () => {
      writeFileSync(file, text);
      assertReplaceable(file, kind);
    };
    const reports = [
      typicalReport,
      allPassedReport,
      brokenSubmissionReport,
      emptyReport,
      { ...emptyReport, isUngraded: true as const },
    ];
    for (const [name, { write }] of Object.entries(reportFormats))
      for (const report of reports) t.doesNotThrow(check(write(report), 'result'), name);
    for (const text of ['', '\n', '{}', '{ "score": 0, "output": "Timed out" }'])
      t.doesNotThrow(check(text, 'result'), text);
    t.doesNotThrow(check(renderLogReportPage('etcd.log', []), 'page'));
    t.doesNotThrow(() =>
      assertReplaceable(join(__dirname, '../../released/search.trace.jsonl'), 'trace'),
    );
    const quoting = `# My report\n\n${reportFormats.text.write(typicalReport)}\nI could not fix it.\n`;
    for (const text of [
      quoting,
      '{ "version": "1.0.0" }',
      '<!doctype html>\n<title>Raft</title>\n',
    ])
      t.throws(check(text, 'result'), UsageError);
    writeFileSync(file, '');
    await story(file);
    await story(file);
    t.match(readFileSync(file, 'utf8'), /^# /);
  },
);

test(
  'a stream is written to, also if it leads to a file',
  { skip: process.platform === 'win32' },
  (t) => {
    const folder = createEmptyFolder(t);
    const log = openSync(join(folder, 'job.log'), 'a');
    writeFileSync(log, 'before\n');
    assertReplaceable(`/dev/fd/${log}`, 'result');
    writeAtomically(`/dev/fd/${log}`, 'result\n');
    closeSync(log);
    t.equal(readFileSync(join(folder, 'job.log'), 'utf8'), 'before\nresult\n');
    t.end();
  },
);
