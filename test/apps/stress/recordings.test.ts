// A recording has all events of a `stress` run, and can be judged again later. Those in recordings/
// come from our own nodes, and are named after the bug that was planted in them. They stand for
// files that users have stored, so don't regenerate them if a test fails.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import GithubSlugger from 'github-slugger';
import test from 'tape';
import { listFilesRecursively } from '../../../apps/generate/walkthroughs/files.ts';
import { findLessonHeading } from '../../../apps/stress/report/lessons.ts';
import { openLogSource } from '../../../apps/cli/common/log-files.ts';
import { judgeRecording } from '../../../apps/stress/judge/groups.ts';
import { readRecordingHeader } from '../../../apps/stress/judge/recording.ts';
import { stressChecks } from '../../../apps/stress/judge/checks.ts';
import { summarizeStressRun } from '../../../apps/stress/report/summary.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { rulesByBug, rulesByLabOnlyBug, runWarmStress, scratchFolder } from './command.ts';
import { longTest } from '../../tiers.ts';

const folder = join(packageRoot, 'test/apps/stress/recordings');
const recordingNamed = (name: string) => join(folder, `${name}.jsonl.gz`);

/** For each planted bug, the rules that describe it. */
const fittingRulesByBug = { ...rulesByBug, ...rulesByLabOnlyBug };

/** Returns a judge that has seen the whole file. Its `finding` is the broken rule, if any. */
async function judgeFile(file: string) {
  const source = await openLogSource(file, 'recording');
  return judgeRecording(source, (await readRecordingHeader(source))!);
}

longTest('each recorded bug gets a fitting rule, and any assumption is stated', async (t) => {
  const unprovenBugs = ['keepapplied', 'stops-campaigning'];

  for (const [bug, fittingRules] of Object.entries(fittingRulesByBug)) {
    const judge = await judgeFile(recordingNamed(bug));

    t.ok(fittingRules.includes(judge.finding?.rule), `${bug}: ${judge.finding?.says}`);

    const [{ heading, lines }] = summarizeStressRun(judge, () => '');
    // "Broken: A node voted twice in one term"
    const [verdict] = heading.split(':');
    const statesAssumption = lines.some(([label]) => label === 'assumes');
    const expected = unprovenBugs.includes(bug) ? ['Check this', true] : ['Broken', false];
    t.deepEqual([verdict, statesAssumption], expected, bug);
  }

  t.equal(
    listFilesRecursively(folder).length,
    Object.keys(fittingRulesByBug).length + 1,
    'the only other recording is odd-names',
  );
});

test("etcd's library is not accused when it tells a stale leader the newer term", async (t) => {
  // etcd's reply to a stale leader doesn't say "rejected", so it looks as if the node obeyed.
  const file = join(packageRoot, 'test/apps/stress/correct/etcd-prevote.jsonl.gz');

  const judge = await judgeFile(file);

  t.equal(judge.finding?.says, undefined);
  t.deepEqual(
    judge.messageCoverage.listMissingFeatures(stressChecks.olderTerm),
    [],
    'the rule against obeying an older term was checked',
  );
});

longTest('a bug in messages with unknown names is found only with a names file', async (t) => {
  // This node calls AppendEntries "melon", and the term "otter". The names file translates that.
  const args = [recordingNamed('odd-names'), '--out', scratchFolder(t)];
  const namesFile = join(packageRoot, 'test/apps/stress/odd-names.json');

  const withoutNames = runWarmStress(t, args);

  t.equal(withoutNames.code, 2);
  // "None of the 13 message rules could be checked … melon is not understood. … --names …"
  t.match(
    withoutNames.says,
    /None of the \d+ message rules could be checked.*melon is not understood\. Fields not read: otter.*--names/,
  );

  const withNames = runWarmStress(t, [...args, '--names', namesFile]);

  t.equal(withNames.code, 1);
  t.match(withNames.says, /Broken: An entry was committed without a majority/);
});

longTest('the sample result in docs/stress.md is what the command prints', async (t) => {
  // The sample is the first block of text, up to the line with the label "lesson".
  const [, sample] = /```text\n(.*?)  lesson/s.exec(readPackageFile('docs/stress.md'));
  const recording = join(packageRoot, 'test/apps/stress/cases/lab-with-lines.jsonl.gz');

  const { says, code } = runWarmStress(t, [recording, '--out', scratchFolder(t)]);

  t.equal(code, 1);
  // `says` has a single space for each run of whitespace.
  t.ok(says.includes(sample.replace(/\s+/g, ' ')), says);
});

const readPackedRecording = () => readFileSync(recordingNamed('votes-twice'));
const readUnpackedRecording = () => gunzipSync(readPackedRecording()).toString();

function saveRecording(t, contents: string | Uint8Array) {
  const file = join(scratchFolder(t), 'copy');
  writeFileSync(file, contents);
  return file;
}

/** Returns the sentence of the judge's finding, 'nothing', or the error if the file is refused. */
const describeOutcome = (file: string) =>
  judgeFile(file).then(({ finding }) => finding?.says ?? 'nothing', String);

longTest('a recording has the same finding if it is unpacked, or saved on Windows', async (t) => {
  const expected = await describeOutcome(saveRecording(t, readPackedRecording()));
  const unpacked = readUnpackedRecording();
  const windowsText = `\ufeff${unpacked.replaceAll('\n', '\r\n')}\r\n`;
  const copies = {
    unpacked,
    'with a byte order mark, CRLF, and an empty last line': windowsText,
    'the same in UTF-16': Buffer.from(windowsText, 'utf16le'),
  };

  for (const [label, contents] of Object.entries(copies)) {
    const file = saveRecording(t, contents);

    t.equal(await describeOutcome(file), expected, label);
  }
});

longTest('a recording that is cut off before the bug is read, but gets no verdict', async (t) => {
  const packed = readPackedRecording();
  const firstHalf = saveRecording(t, packed.subarray(0, packed.length / 2));

  const outcome = await describeOutcome(firstHalf);
  const { says } = runWarmStress(t, [firstHalf]);

  t.equal(outcome, 'nothing');
  t.match(says, /Could not judge The recording stops before the end/);
});

longTest('a recording with a damaged line in the middle is refused', async (t) => {
  const file = saveRecording(t, readUnpackedRecording().replace('"deliver"', '"deliver'));

  // The second "recording" is the name that `judgeFile` gives the file.
  t.match(await describeOutcome(file), /Line 3 of the recording recording is corrupted/);
});

longTest('a recording in a newer format is refused', async (t) => {
  const file = saveRecording(t, readUnpackedRecording().replace('"version":1', '"version":99'));

  t.match(await describeOutcome(file), /made by a newer version of raft-notebook/);
});

test('the lesson link for each rule and topic leads to a heading that exists', (t) => {
  const otherTopics = ['restart', 'catch-up', 'elections', 'timer', 'commands'] as const;

  for (const topic of [...Object.values(stressChecks), ...otherTopics]) {
    const [chapter, anchor] = findLessonHeading(topic);

    // The line "## The idea" has the heading "The idea", and the anchor "the-idea".
    const headings = readPackageFile(`chapters/${chapter}/README.md`).match(/(?<=^#+ ).*/gm) ?? [];
    const slugger = new GithubSlugger();
    const anchors = headings.map((heading) => slugger.slug(heading));
    t.ok(anchors.includes(anchor), `${chapter}#${anchor}`);
  }
  t.end();
});
