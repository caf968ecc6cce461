// Recordings of our own nodes with planted bugs are judged again. They stand for what users have stored, so don't regenerate them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import GithubSlugger from 'github-slugger';
import test from 'tape';
import { listFilesRecursively } from '../../../apps/website/markdown/files.ts';
import { findLessonHeading } from '../../../apps/stress/report/lessons.ts';
import { openLogSource } from '../../../apps/cli/common/log-files.ts';
import { judgeRecording } from '../../../apps/stress/judge/groups.ts';
import { readRecordingHeader } from '../../../apps/stress/judge/recording.ts';
import { stressChecks } from '../../../apps/stress/judge/checks.ts';
import { summarizeStressRun } from '../../../apps/stress/report/summary.ts';
import { packageRoot, readPackageFile } from '../../../lib/root.ts';
import { rulesByBug, rulesByLabOnlyBug, runStress, scratchFolder } from './command.ts';
import { longTest } from '../../tiers.ts';

const folder = join(packageRoot, 'test/apps/stress/recordings');
const fileOf = (name: string) => join(folder, `${name}.jsonl.gz`);

async function judged(file: string) {
  const source = await openLogSource(file, 'recording');
  return judgeRecording(source, (await readRecordingHeader(source))!);
}

longTest('in the recording of each bug, the first rule named describes it', async (t) => {
  for (const [bug, fitting] of Object.entries({ ...rulesByBug, ...rulesByLabOnlyBug })) {
    const { finding } = await judged(fileOf(bug));
    t.ok(finding && fitting.includes(finding.rule), `${bug}: ${finding?.says}`);
  }
  t.equal(
    listFilesRecursively(folder).length,
    Object.keys({ ...rulesByBug, ...rulesByLabOnlyBug }).length + 1,
    'and one with odd names',
  );
});

longTest('only a proof is called broken, and any other finding says what it assumes', async (t) => {
  for (const bug of Object.keys({ ...rulesByBug, ...rulesByLabOnlyBug })) {
    const [{ heading, lines }] = summarizeStressRun(await judged(fileOf(bug)), () => '');
    const isAssumed = ['keepapplied', 'stops-campaigning'].includes(bug);
    t.deepEqual(
      [heading.split(':')[0], lines.some(([label]) => label === 'assumes')],
      [isAssumed ? 'Check this' : 'Broken', isAssumed],
      bug,
    );
  }
});

test("etcd's library is not accused when it tells a stale leader the newer term", async (t) => {
  const judge = await judged(join(packageRoot, 'test/apps/stress/correct/etcd-prevote.jsonl.gz'));
  t.equal(judge.finding?.says, undefined);
  t.deepEqual(
    judge.messageCoverage.listMissingFeatures(stressChecks.olderTerm),
    [],
    'although that rule is on',
  );
});

longTest(
  'a names file lets the judge find a bug in a recording that it did not understand',
  async (t) => {
    const args = [fileOf('odd-names'), '--out', scratchFolder(t)];
    const blind = await runStress(t, args);
    t.equal(blind.code, 0);
    t.match(
      blind.says,
      /None of the \d+ message rules could be checked.*melon is not understood\. Fields not read: otter.*--names/,
    );
    const named = await runStress(t, [
      ...args,
      '--names',
      join(packageRoot, 'test/apps/stress/odd-names.json'),
    ]);
    t.equal(named.code, 1);
    t.match(named.says, /Broken: An entry was committed without a majority/);
  },
);

longTest('the result in the documentation is what the command prints', async (t) => {
  const [, shown = 'nothing'] =
    /```text\n(.*?)  lesson/s.exec(readPackageFile('docs/stress.md')) ?? [];
  const { says, code } = await runStress(t, [
    join(packageRoot, 'test/apps/stress/cases/lab-with-lines.jsonl.gz'),
    '--out',
    scratchFolder(t),
  ]);
  t.equal(code, 1);
  t.ok(says.includes(shown.replace(/\s+/g, ' ')), says);
});

longTest(
  'a recording may be unpacked, saved on Windows, or cut off, but not damaged in the middle',
  async (t) => {
    const packed = readFileSync(fileOf('votes-twice'));
    const text = gunzipSync(packed).toString();
    const file = join(scratchFolder(t), 'copy');
    const read = async (bytes: string | Uint8Array) => {
      writeFileSync(file, bytes);
      return judged(file).then(({ finding }) => finding?.says ?? 'nothing', String);
    };
    const says = await read(packed);
    const windows = `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`;
    for (const bytes of [text, windows, Buffer.from(windows, 'utf16le')])
      t.equal(await read(bytes), says);
    t.equal(await read(packed.subarray(0, packed.length / 2)), 'nothing');
    t.match(
      (await runStress(t, [file])).says,
      /Could not judge The recording stops before the end/,
    );
    t.match(
      await read(text.replace('"deliver"', '"deliver')),
      /Line 3 of the recording recording is corrupted/,
    );
    t.match(
      await read(text.replace('"version":1', '"version":99')),
      /made by a newer version of raft-notebook/,
    );
  },
);

test('each rule leads to a heading of a lesson', (t) => {
  const others = ['restart', 'catch-up', 'elections', 'timer', 'commands'] as const;
  for (const topic of [...Object.values(stressChecks), ...others]) {
    const [chapter, anchor] = findLessonHeading(topic);
    const slugger = new GithubSlugger();
    const headings = readPackageFile(`chapters/${chapter}/README.md`).match(/(?<=^#+ ).*/gm) ?? [];
    t.ok(
      headings.some((heading) => slugger.slug(heading) === anchor),
      `${chapter}#${anchor}`,
    );
  }
  t.end();
});
