// `npm test` must not take a broken run for a good one.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { formatAreaSummary, formatFailures } from '../../tools/test-report.ts';
import { longTest } from '../tiers.ts';
import { runFiles } from '../../tools/test-processes.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';

async function resultsOf(t, texts, testLimitSeconds = 300) {
  const folder = createEmptyFolder(t);
  const files = texts.map((text, place) => {
    const file = join(folder, `${place}.ts`);
    writeFileSync(
      file,
      `const test = require(${JSON.stringify(require.resolve('tape'))}); ${text}`,
    );
    return file;
  });
  const results = [];
  const onResult = (result) => (results[files.indexOf(result.file)] = result);
  await runFiles(
    files.map((file) => ({ file })),
    { testLimitSeconds, onResult },
  );
  return results;
}

longTest(
  'a file that exits, throws, or never ends has failed, and the other files still run',
  async (t) => {
    const results = await resultsOf(t, [
      'process.exit(0);',
      "throw new Error('it does not load');",
      "test('hangs', () => {});",
      "test('adds', async (t) => { t.pass(); t.equal(1 + 1, 3, 'the sum'); t.fail('too'); });",
      "test('passes', async (t) => t.pass()); test('needs Go', { skip: true }, () => {});",
    ]);
    t.deepEqual(
      results.map(({ failures }) => failures.length > 0),
      [true, true, true, true, false],
    );
    const said = results.map((each) =>
      stripVTControlCharacters(formatFailures(each, 'npm test -- it', 1)),
    );
    t.match(said[1], /it does not load/);
    t.match(said[2], /^✗ hangs/);
    t.match(
      said[3],
      /^✗ adds\n +the sum\n +expected: 3\n +actual: +2\n.*\n  Run it again to see 1 more: npm test -- it$/,
    );
    t.equal(
      stripVTControlCharacters(formatAreaSummary('test/lib/x/', results.slice(3))),
      '✗ lib/x: 2 passed, 2 failed, 1 skipped',
    );
  },
);

longTest('a file has failed if its process fails after the last test', async (t) => {
  for (const [late, failures] of [
    ["void Promise.reject(new Error('boom'))", 1],
    ['process.exit(3)', 1],
    ["process.kill(process.pid, 'SIGKILL')", 1],
    ["t.fail('too late')", 1],
    ['{}', 0],
  ]) {
    const text = `test('ends', async (t) => { t.pass(); process.once('beforeExit', () => ${late}); });`;
    const [result] = await resultsOf(t, [text]);
    t.deepEqual([result.passed, result.failures.length], [1, failures], late);
  }
});

const withPs = { skip: process.platform === 'win32' };

longTest(
  'a test that hangs is killed with its processes, and the failure names them',
  withPs,
  async (t) => {
    const [blocked, leftBehind] = await resultsOf(
      t,
      [
        `test('installs', async () => {
        const { spawn, spawnSync } = require('node:child_process');
        spawn('sleep', ['1001'], { detached: true });
        spawnSync('sh', ['-c', 'sleep 1002; true']);
      });`,
        `test('serves', async (t) => {
        require('node:child_process').spawnSync('sh', ['-c', 'sleep 1003 &'], { stdio: 'inherit' });
        t.pass();
      });`,
      ],
      10,
    );
    t.deepEqual(
      blocked.failures.map(({ test }) => test),
      ['installs'],
    );
    t.match(blocked.failures[0].text, /timed out after 10 s[^]*sleep 1001[^]*sleep 1002/);
    t.match(leftBehind.failures[0].text, /sleep 1003/, 'also one whose parent has ended');
    t.doesNotMatch(String(spawnSync('ps', ['-A', '-o', 'args=']).stdout), /^sleep 100[123]$/m);
  },
);

longTest('a run that is stopped still ends with its total, and has failed', withPs, async (t) => {
  const child = spawn(process.execPath, ['--require', 'tsx/cjs', 'tools/test.ts']);
  let said = '';
  child.stdout.on('data', (part) => (said += part));
  await once(child.stdout, 'data');
  child.kill('SIGTERM');
  t.deepEqual(await once(child, 'close'), [1, null]);
  t.match(said, /The run was stopped[^]*did not run.*\n\n[1-9]\d* passed, [1-9]\d* failed\n$/);
});

longTest('npm test -- 7 tests that chapter, and nothing else', async (t) => {
  const { status, stdout } = spawnSync('npm test --silent -- 7', {
    shell: true,
    encoding: 'utf8',
  });
  t.equal(status, 0);
  t.match(
    stdout,
    /^✓ 7 PreVote: \d+ traces replayed, \d+ goals reached\n\n\d+ passed, 0 failed\n$/,
  );
});

longTest('the parts of a file run each of its cases once, also in one process', async (t) => {
  const file = join(createEmptyFolder(t), 'split.ts');
  const [tape, tiers] = ['tape', '../tiers.ts'].map((name) =>
    JSON.stringify(require.resolve(name)),
  );
  writeFileSync(
    file,
    `for (const name of require(${tiers}).inThisPart([...'abcdefg']))
      require(${tape})(name, async (t) => t.comment(name));`,
  );
  const ran = [];
  const jobs = [1, 2, 3, 4, 5].map((number) => ({ file, part: { number, count: 5 } }));
  await runFiles(jobs, { testLimitSeconds: 300, onResult: (each) => ran.push(...each.comments) });
  t.equal(ran.toSorted().join(''), 'abcdefg');
});

longTest('--shard runs its share of the files, and --times gives their wall time', async (t) => {
  const inShard = (shard) =>
    spawnSync(`npm test --silent -- node/table.test lib/lru-cache.test --times --shard ${shard}`, {
      shell: true,
      encoding: 'utf8',
    });
  const timed = ['1/2', '2/2'].flatMap((each) =>
    inShard(each).stdout.match(/(?<=^ +[\d.]+ s: ).*/gm),
  );
  t.deepEqual(timed.toSorted(), ['test/lib/lru-cache.test.ts', 'test/lib/node/table.test.ts']);
  const { status, stderr } = inShard('3/3');
  t.deepEqual(
    [status, stderr],
    [2, 'That shard is empty, because there are too few test files.\n'],
  );
});
