// `stress LAB` as a student uses it. A lab is Go code for MIT 6.5840, and the variable BUG plants a
// bug in ours. The command does a search: it runs the lab with one seed after another in virtual
// time, so that a seed always gives the same run. It exits with 0 if nothing is broken, with 1 if
// something is, and with 2 if it is interrupted. `says` is its output, without line breaks.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { couldNotJudge, unrepeated } from '../../../phrases.ts';
import { isNightly, nightlyTest } from '../../../tiers.ts';
import {
  replaceInFile,
  testLabFolder,
  runStress,
  runWarmStress,
  scratchFolder,
  startStress,
  readGzipped,
} from '../command.ts';
import { skipUnlessNewGo, test } from './new-go.ts';

const readRecordingIn = (folder: string) => readGzipped(join(folder, 'recording.jsonl.gz'));

/** Splits a command line into its arguments, as the student's shell would. */
function splitLikeShell(commandLine: string) {
  const onePerLine = String(execFileSync('sh', ['-c', `printf '%s\\n' ${commandLine}`]));
  return onePerLine.trim().split('\n');
}

test("a failure is saved with the lab's prints, and the suggested command repeats it", async (t) => {
  // This lab prints at each election, and its path needs quotes in a shell.
  const lab = join(scratchFolder(t), "Ann's lab");
  cpSync(testLabFolder, lab, { recursive: true });
  replaceInFile(join(lab, 'src/raft/election.go'), 'startElection() {', '$&\nprintln("I run")');
  const env = { BUG: 'votes-twice' };
  // A small plan leaves little to simplify.
  const plan = isNightly ? [] : ['--nodes', '3', '--seconds', '2', '--faults', 'delay'];

  const args = [lab, '--runs', '50', '--seed', '1', ...plan, '--out', '.'];
  const search = await runStress(t, args, env);

  t.equal(search.code, 1, search.says);
  t.match(search.says, /rule One vote per term/);
  t.doesNotMatch(search.says, unrepeated, 'there is no warning that the run is not repeatable');
  t.match(readRecordingIn(search.cwd), /"text":"I run"/);
  t.match(readFileSync(join(search.cwd, 'moment.html'), 'utf8'), /I run/);

  // The command is on the line with the label "repeat". The next label is "as text".
  const suggestedArgs = /repeat npx raft-notebook stress (.*?) as text/.exec(search.says)?.[1];
  const repeated = await runStress(t, splitLikeShell(`${suggestedArgs} --out .`), env);

  t.equal(repeated.code, 1, repeated.says);
  // Unlike `equal`, `ok` doesn't print both recordings if they differ.
  t.ok(readRecordingIn(repeated.cwd) === readRecordingIn(search.cwd), 'the same recording');

  const rejudged = runWarmStress(t, ['recording.jsonl.gz'], search.cwd);

  t.equal(rejudged.code, 1, 'the saved recording also shows the failure');
});

nightlyTest(
  'a clean search adds up its runs, and saves the last one',
  skipUnlessNewGo,
  async (t) => {
    const args = [testLabFolder, '--runs', '4', '--seed', '7', '--seconds', '5', '--out', '.'];

    const { code, says, cwd } = await runStress(t, args, { BUG: '' });

    t.equal(code, 0, says);
    // "… and all 13 message rules were checked … unchecked Virtual time can't reveal data races …"
    t.match(
      says,
      /Nothing is broken in 4 runs, and all \d+ message rules.*unchecked Virtual time can't reveal data races/,
    );
    // Four runs of a little over 5 s each: "seeds 7 to 10 time 23 s of virtual time"
    t.match(says, /seeds 7 to 10 time 2\d s of virtual time/);

    t.deepEqual(readdirSync(cwd), ['moment.html', 'recording.jsonl.gz']);
    const [header] = readRecordingIn(cwd).split('\n');
    t.equal(JSON.parse(header).seed, 10);
  },
);

nightlyTest('Ctrl-C ends a search, and leaves no temporary files', skipUnlessNewGo, async (t) => {
  const temporaryFolder = scratchFolder(t);
  const out = join(scratchFolder(t), 'out');
  const args = [testLabFolder, '--runs', '1000000', '--out', out];
  const { child, result } = startStress(t, args, { BUG: '', TMPDIR: temporaryFolder });
  // The folder `out` appears once the lab is built.
  while (!existsSync(out) && child.exitCode === null) await setTimeout(50);
  await setTimeout(300);

  child.kill('SIGINT');
  const { code, says } = await result;

  t.equal(code, 2);
  // Whether a run has finished by then depends on the speed of the machine.
  t.match(says, /The search was interrupted (before its first run|after \d+ of 1,000,000 runs)/);
  t.deepEqual(readdirSync(temporaryFolder), []);
});

nightlyTest(
  'a search that gets SIGTERM twice still reports its runs',
  skipUnlessNewGo,
  async (t) => {
    const args = [testLabFolder, '--runs', '1000000', '--seconds', '2', '--out', '.'];
    const { child, result } = startStress(t, args, { BUG: '' });

    // Wait for a progress line that starts with "<count> of ", where the count is not 0.
    let progress = '';
    child.stderr.on('data', (text) => (progress += text));
    while (!/^[1-9]\S* of /m.test(progress) && child.exitCode === null) await setTimeout(50);

    // The `timeout` command signals both its child and the child's process group.
    child.kill('SIGTERM');
    await setTimeout(20);
    child.kill('SIGTERM');
    const { code, says, cwd } = await result;

    // "Nothing is broken in 206 runs, … The search was interrupted after 206 of 1,000,000 runs"
    t.match(says, /Nothing is broken in (\S+) runs?, .* interrupted after \1 of 1,000,000 runs/);
    t.doesNotMatch(says, couldNotJudge);
    t.deepEqual(
      [code, readdirSync(cwd)],
      [2, ['moment.html', 'recording.jsonl.gz']],
      'it exits with 2, and still saves its files',
    );
  },
);

/** Returns a folder with a `go` that claims to be Go 1.21, and otherwise runs the real one. */
function createOldGo(t) {
  const folder = scratchFolder(t);
  const realGo = String(execFileSync('sh', ['-c', 'command -v go'])).trim();
  const script = `#!/bin/sh\n[ "$1" = version ] && exec echo go version go1.21.0\nexec "${realGo}" "$@"\n`;
  writeFileSync(join(folder, 'go'), script, { mode: 0o755 });
  return folder;
}

nightlyTest(
  'with an old Go, a lab runs in real time, and the result says so',
  skipUnlessNewGo,
  async (t) => {
    const env = { BUG: '', PATH: `${createOldGo(t)}:${process.env.PATH}` };
    const flags = ['--nodes', '1', '--seconds', '1', '--faults', 'none', '--out', '.'];

    const { code, says } = await runStress(t, [testLabFolder, ...flags], env);

    t.match(says, /The answers to clients were linearizable/, 'the lab runs');
    t.equal(code, 2, 'a single node sends no messages, so no message rule can be checked');
    t.match(
      says,
      /needs Go 1\.22 or later, but you have Go 1\.21\. Falling back to a single run in real time/,
    );
  },
);
