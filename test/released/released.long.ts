// What people wrote against commit 140f19b3, or stored with it, still works. That commit has made the files beside this one.

import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import test from 'tape';
import '../../bin/refresh.js';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { parseTrace, formatTraceUnchecked } from '../../lib/trace/format.ts';
import { parseRunAddress } from '../../apps/website/browser/run/address.ts';
import { playLiveRun } from '../../apps/website/browser/run/live-run.ts';
import { chapterNamed } from '../support.ts';
import { runCli } from './files.ts';

const stored = (name: string) => readFileSync(join(__dirname, name), 'utf8');
const node = (args: string[], cwd = packageRoot) =>
  promisify(execFile)(process.execPath, args, { cwd, env: { ...process.env, INIT_CWD: cwd } });

test("an exercise gets full marks with a course's own test and its points, in the course's copy of the notebook", async (t) => {
  const copy = mkdtempSync(join(tmpdir(), 'raft-released-'));
  t.teardown(() => rmSync(copy, { recursive: true }));
  for (const part of ['apps/api', 'bin', 'chapters', 'compat', 'dist', 'lib', 'package.json']) {
    cpSync(join(packageRoot, part), join(copy, part), {
      recursive: true,
      filter: (path) => !/dist.site|\.\d+$/.test(path),
    });
  }
  symlinkSync(join(packageRoot, 'node_modules'), join(copy, 'node_modules'), 'junction');
  const points = JSON.parse(stored('points.json'));
  Object.assign(points['04-replication'], { 'elects-one-of-five': 10, successor: 1 });
  writeFileSync(join(copy, 'chapters/points.json'), JSON.stringify(points));
  writeFileSync(join(copy, 'chapters/04-replication/course.ts'), stored('course.ts.txt'));
  mkdirSync(join(copy, 'ada'));
  writeFileSync(join(copy, 'ada/exercise.ts'), stored('exercise.ts.txt'));
  const grading = ['grade', 'ada', '--chapter', '4', '--format', 'gradescope'];
  const { score, tests } = JSON.parse(
    (await node(['bin/raft-notebook.js', ...grading], copy)).stdout,
  );
  t.equal(score, 51);
  t.ok(tests.some(({ name, score }) => name === 'Replication: Elects one of five' && score === 10));
});

test('a trace opens, also with the command of its time', async (t) => {
  const file = join(__dirname, 'search.trace.jsonl');
  const [old, now] = await Promise.all([
    node(['--import', 'tsx', 'chapters/08-persistence/run.ts', '--trace', file, '--print']),
    node(['bin/raft-notebook.js', 'run', file, '--print']),
  ]);
  t.match(old.stdout, /One vote per term/);
  t.equal(now.stdout, old.stdout);
});

test('a share link leads to the same run', (t) => {
  const place = parseRunAddress(stored('share-link.txt').trim(), chapterNamed('03-voting'));
  t.equal(place?.step, 10);
  const { header, steps } = playLiveRun(place.live).trace;
  // These only say how to tell and draw the run.
  const { story: _story, shows: _shows, turningPoints: _points, ...run } = header;
  t.equal(
    formatTraceUnchecked({ header: run, steps }),
    formatTraceUnchecked(parseTrace(stored('share-link.trace.jsonl'), 'share-link')),
  );
  t.end();
});

test('every npm script is there, with all of its flags', async (t) => {
  const { scripts } = JSON.parse(readPackageFile('package.json'));
  for (const [script, flags] of Object.entries<string[]>(JSON.parse(stored('commands.json')))) {
    t.ok(scripts[script], script);
    if (flags.length === 0) continue;
    const words = [...scripts[script].split(' ').slice(1), '--help'];
    const { stdout } = words[0].startsWith('bin/') ? runCli(...words.slice(1)) : await node(words);
    t.deepEqual(
      flags.filter((flag) => !stdout.includes(`  ${flag}`)),
      [],
      `the flags of ${script}`,
    );
  }
});

test('a script that is typed in a subfolder finds a path from the root, and one from there', async (t) => {
  for (const file of ['docs/etcd-logs/two-leaders.ndjson.gz', 'etcd-logs/two-leaders.ndjson.gz']) {
    const { code, stdout } = await promisify(execFile)('npm', ['run', 'check-log', '--', file], {
      cwd: join(packageRoot, 'docs'),
    }).catch((error) => error);
    t.equal(code, 1, `${file} is judged: ${stdout}`);
  }
});

test('scripts find the client where it was', async (t) => {
  t.equal(
    (await import('../../tools/client.ts')).Client,
    (await import('../../apps/database/client.ts')).Client,
  );
});
