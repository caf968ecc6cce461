// How each npm script is tried: in a short form if it takes long, and with a look at what it has produced.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Test } from 'tape';
import { listFilesRecursively, listMarkdownPages } from '../../apps/website/markdown/files.ts';
import { gradedChapters as chapters } from '../../chapters/chapters.ts';
import { createClusterConfig } from '../../apps/cli/database/cluster.ts';
import { Client } from '../../apps/database/client.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { bugFile, exerciseFile } from '../../lib/chapter/files.ts';
import { kinds } from '../../tools/generate.ts';
import { resultsFile, rowOf } from '../../tools/zoo-results.ts';
import { quickMistakes, recordOf } from '../bugs/results.ts';
import { solutionText } from '../apps/cli/solutions.ts';
import { createEmptyFolder, copyReleasedFolder } from '../apps/database/folders.ts';
import { chapterNamed } from '../support.ts';

/** Starts a script in a process group of its own, because npm does not pass every signal on. */
function start(cwd: string, script: string, ...args: string[]) {
  const child = spawn('npm', ['run', '--silent', script, '--', ...args], { cwd, detached: true });
  let output = '';
  let hasEnded = false;
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (output += part));
  const ended = once(child, 'close').then(([code]) => ((hasEnded = true), { code, output }));
  return {
    child,
    ended,
    async says(expected: RegExp) {
      while (!expected.test(output) && !hasEnded) await sleep(20);
      if (!expected.test(output)) throw new Error(`${script} ended without ${expected}: ${output}`);
    },
    async stop() {
      if (!hasEnded) process.kill(-child.pid, 'SIGTERM');
      await ended;
    },
  };
}

/** Runs a script to its end, and checks its exit code and what it prints. */
async function run(t: Test, cwd: string, words: string[], expected: RegExp, expectedCode = 0) {
  const { child, ended } = start(cwd, words[0], ...words.slice(1));
  child.stdin.end();
  const { code, output } = await ended;
  t.equal(code, expectedCode, `npm run ${words.join(' ')}`);
  t.match(output, expected);
  return output;
}

/** Starts a script that goes on until it is stopped. */
function serve(t: Test, ...args: Parameters<typeof start>) {
  const server = start(...args);
  t.teardown(server.stop);
  return server;
}

const generatedFolders = ['chapters', 'docs', 'lib', 'myths', 'starters', 'suites', 'traces'];

/** Whatever differs between the checkout and its copy is out of date in the checkout. */
function staleFiles(copy: string): string[] {
  const read = (path: string) =>
    fs.statSync(path, { throwIfNoEntry: false })?.isFile() && fs.readFileSync(path, 'utf8');
  const within = (top: string) =>
    generatedFolders.flatMap((name) =>
      listFilesRecursively(join(top, name)).map((file) => join(name, file)),
    );
  return [...new Set([...listMarkdownPages(), ...within(packageRoot), ...within(copy)])].filter(
    (file) => (read(join(packageRoot, file)) || '') !== (read(join(copy, file)) || ''),
  );
}

function solved(t: Test): string {
  const folder = createEmptyFolder(t);
  fs.mkdirSync(join(folder, '01-roles'));
  fs.writeFileSync(join(folder, '01-roles/exercise.ts'), solutionText(chapterNamed('01-roles')));
  return folder;
}

/** Each script needs 108 ports at most. */
const port = 25_000 + (process.pid % 20) * 250;

/** Scripts that CI runs on the way to something else, and where. */
export const triedElsewhere = {
  test: '.ci/run, and `check` below',
  lint: '`check` below',
  site: 'test/apps/website/built.ts, for all tests of the website',
  notebook: "test/readme.test.ts, which types the README's first commands",
  prepare: 'test/package.long.ts, which packs the package and uses it',
};

/** Each is given a copy of the checkout, in which it may write. */
export const tries: Record<string, (t: Test, copy: string) => Promise<unknown>> = {
  // The linter needs the checkout itself, and writes nothing.
  check: (t) =>
    run(t, packageRoot, ['check', 'lib/node/table.test'], /^[1-9]\d* passed, 0 failed$/m),

  async format(t, copy) {
    const file = join(copy, 'untidy.ts');
    fs.writeFileSync(file, 'export const  a="b"');
    await run(t, copy, ['format', 'untidy.ts'], /^/);
    t.equal(fs.readFileSync(file, 'utf8'), "export const a = 'b';\n");
  },

  async generate(t, copy) {
    // The script would leave an exercise alone that somebody has begun, and a suite whose chapter is gone.
    for (const file of [
      ...chapters.flatMap((each) => [exerciseFile(each), bugFile(each)]),
      'suites',
    ])
      fs.rmSync(join(copy, file), { recursive: true });
    const allButPages = Object.keys(kinds).filter((kind) => kind !== 'pages');
    await run(t, copy, ['generate', ...allButPages], /^suites: (\d+) of \1 files changed$/m);
    t.deepEqual(staleFiles(copy), [], 'no file is out of date; if one is, npm run generate');
  },

  async walkthroughs(t, copy) {
    fs.writeFileSync(join(copy, 'traces/01-roles/two-leaders.md'), '');
    await run(t, copy, ['walkthroughs'], /^pages: 1 of \d+ files changed$/m);
    t.deepEqual(staleFiles(copy), [], 'no page is out of date; if one is, npm run walkthroughs');
  },

  async zoo(t, copy) {
    const [bug] = quickMistakes;
    const results = join(copy, resultsFile);
    const stale = JSON.stringify({ ...recordOf(bug), points: -1 });
    fs.writeFileSync(
      results,
      readPackageFile(resultsFile).replace(JSON.stringify(recordOf(bug)), stale),
    );
    t.notEqual(fs.readFileSync(results, 'utf8'), readPackageFile(resultsFile));
    const output = await run(t, copy, ['zoo', bug.name, 'as-written-in-01'], /\| 20 of 20 \|/);
    t.ok(output.includes(rowOf(recordOf(bug))), output);
    t.equal(
      fs.readFileSync(results, 'utf8'),
      readPackageFile(resultsFile),
      'only that result is replaced',
    );
    t.equal(fs.readFileSync(join(copy, 'docs/zoo.md'), 'utf8'), readPackageFile('docs/zoo.md'));
  },

  bench: (t, copy) =>
    run(t, copy, ['bench', '--quick'], /steps per second[^]*11-membership +[1-9]/),

  start: (t, copy) => run(t, copy, ['start', '--print'], /^Step 1\b/m),

  hint: (t, copy) => run(t, copy, ['hint', '3', 'grant-vote'], /General hint 1 of 3/),

  progress: (t, copy) => run(t, copy, ['progress', solved(t)], /✓ solved/),

  grade: (t, copy) => run(t, copy, ['grade', solved(t), '--chapter', '1'], /^20 of 20 points/m),

  async watch(t, copy) {
    const file = join(solved(t), '01-roles/exercise.ts');
    await run(t, copy, ['watch', '1', file, '--once'], /solved/i);
  },

  async search(t, copy) {
    const without = 'grant-vote/has not voted for another candidate this term';
    const file = join(createEmptyFolder(t), 'found.trace.jsonl');
    await run(
      t,
      copy,
      ['search', '3', '--without', without, '--out', file],
      /One vote per term/,
      1,
    );
    t.match(fs.readFileSync(file, 'utf8'), /RequestVote/);
  },

  'check-log': (t, copy) =>
    run(t, copy, ['check-log', 'docs/etcd-logs/two-leaders.ndjson.gz'], /Election Safety/, 1),

  stress: (t, copy) =>
    run(t, copy, ['stress', 'test/apps/stress/recordings/votes-twice.jsonl.gz'], /Broken: /, 1),

  replay: (t, copy) =>
    run(
      t,
      copy,
      ['replay', '--print', '--data', copyReleasedFolder(t, '6ed37a5d/single-node')],
      /The rules reproduce all \d+ recorded steps/,
    ),

  async cluster(t, copy) {
    const flags = ['--port', `${port + 1}`];
    const server = serve(t, copy, 'cluster', '--nodes', '1', ...flags);
    await server.says(/Type a command/);
    server.child.stdin.write('set x typed\n');
    await server.says(/^OK$/m);
    await run(t, copy, ['cluster', ...flags, 'get', 'x'], /^typed$/m);
  },

  async node(t, copy) {
    const [data, cluster] = [join(copy, 'one-node'), createClusterConfig(1, port + 125)];
    fs.mkdirSync(data);
    fs.writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
    await serve(t, copy, 'node', 'A', '--data', data).says(/A leads term/);
    const client = new Client([`http://localhost:${cluster.nodes.A.clients.port}`]);
    await client.set('x', '1');
    t.equal(await client.get('x'), '1');
  },
};
