// Users record a run in each way that the manual offers, replay it as a test, and make a page of it.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Parser } from 'tap-parser';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { createEmptyFolder } from '../../database/folders.ts';
import { runCliIn } from '../short-gradings.ts';
import { solutionText } from '../solutions.ts';

const solved = solutionText(chapterNamed('03-voting'));

function terminal(t) {
  const folder = createEmptyFolder(t);
  const type = (line, code = 0) => {
    const args = line.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", ''));
    const { status, stdout, stderr } = runCliIn(folder, args);
    t.equal(status, code, `${line}\n${stdout}${stderr}`);
    if (args[0] === 'test')
      t.equal(Parser.parse(stdout).findLast(([kind]) => kind === 'complete')[1].ok, code === 0);
    return code === 2 ? stderr : stdout + stderr;
  };
  return { folder, type, write: (name, text) => writeFileSync(join(folder, name), text) };
}

const offeredIn = (tap) => /recorded this run.*: npx raft-notebook (.*)/.exec(tap)[1];

test('the example in the manual goes from a run to a test and a page', async (t) => {
  const { folder, type } = terminal(t);
  const [, lines, shown] = /### Keep a run as a test.*?```sh\n(.*?)\n```.*?```text\n(.*?)```/s.exec(
    readPackageFile('docs/commands.md'),
  );
  const said = lines.split('\n').map((line) => type(line.replace('npx raft-notebook ', '')));
  t.equal(said[1], shown);
  t.match(readFileSync(join(folder, 'report/my-run.md'), 'utf8'), /`grant-vote`/);
});

test('a trace replays through a submission, and a difference has its step and both values', async (t) => {
  const { type, write } = terminal(t);
  write('good.ts', solved);
  write('bad.ts', solved.replace('me.votedFor = request.from;', ''));
  write('throws.ts', solved.replace('me.votedFor = request.from;', "throw new Error('oops');"));
  type('run 3 --scenario clean-election --out ours.trace.jsonl');
  t.match(type('test ours.trace.jsonl good.ts'), /^ok 1 - ours.trace.jsonl repeats with good.ts$/m);
  t.match(
    type('test ours.trace.jsonl bad.ts', 1),
    /Step 2 .* state.votedFor:\n +recorded: "A"\n +replayed: null\n[^]*a different design might not match/,
  );
  t.match(type('test ours.trace.jsonl throws.ts', 1), /Step 2 [^]*oops/);
  type('run 3 --exercise bad.ts --out own.trace.jsonl');
  type('test own.trace.jsonl bad.ts');
  type(offeredIn(type('test own.trace.jsonl', 1)).replace('FILE', 'bad.ts'));
  type('grade bad.ts --chapter 3 --skip-types --runs runs', 1);
  t.match(type('test runs/03-voting/safety.trace.jsonl bad.ts'), /this run violates/);
});

test('the run of a faulty exercise fails with our rules, and repeats with the command that is offered', async (t) => {
  const { folder, type, write } = terminal(t);
  mkdirSync(join(folder, 'chapters/03-voting'), { recursive: true });
  write('chapters/03-voting/exercise.ts', solved.replace('me.votedFor = request.from;', ''));
  type('run 3 --exercise --out my-run.trace.jsonl');
  t.match(type(offeredIn(type('test my-run.trace.jsonl', 1))), /^ok 1 .*exercise\.ts$/m);
  write('chapters/03-voting/exercise.ts', readPackageFile('chapters/03-voting/exercise.ts'));
  t.match(
    offeredIn(type('test my-run.trace.jsonl', 1)),
    / FILE$/,
    'a blank exercise is not offered',
  );
});

test('a myth replays through its own rules, and what cannot be replayed is refused', async (t) => {
  const { type, write } = terminal(t);
  t.match(type(`test '${packageRoot}/traces/myths/longest-log-leads.trace.jsonl'`), /as the myth/);
  const text = readPackageFile('traces/03-voting/clean-election.trace.jsonl');
  write('cut.jsonl', text.slice(0, -20));
  write('other.jsonl', text.replace('03-voting', '99-other'));
  write('log.jsonl', text.replace('"version":1', '"version":1,"log":true'));
  t.match(type('test cut.jsonl', 2), /^cut.jsonl:\d+: expected a line of JSON.*\n$/);
  t.match(type('test other.jsonl', 2), /There is no chapter 99-other/);
  t.match(type('test log.jsonl', 2), /log from a real system/);
  t.match(type('test gone.trace.jsonl', 2), /^gone.trace.jsonl: this trace file does not exist/);
  t.match(type('test cut.jsonl other.jsonl', 2), /Only one trace can be replayed at a time/);
});
