// The table of commands, with rows that are quick to run. No test looks at the value of a time.

import { join } from 'node:path';
import test from 'tape';
import { benchCommands } from '../../../tools/bench/command-table.ts';
import { writeFiles } from '../../../tools/bench/inputs.ts';
import { measureServer } from '../../../tools/bench/servers.ts';
import { createScratchFolder } from '../../../tools/bench/support.ts';

const version = { label: 'its version', args: '--version' };
const row = { name: 'version', title: 'a command', small: version, large: version };

const messageOf = (work: Promise<unknown>) =>
  work.then(
    () => 'no error',
    (error) => error.message,
  );

test('a comparison has ratios for the rows that the other version has, and blanks for newer rows', async (t) => {
  using folder = createScratchFolder();
  const { path } = folder;
  writeFiles(path, { 'empty.js': '' });
  const other = { path, bin: join(path, 'empty.js'), version: '0.9.0' };
  const rows = [row, { ...row, since: '0.9.0' }, { ...row, since: '0.15.0' }];
  const lines = [];

  await benchCommands(rows, { other, print: (line) => lines.push(line) });

  const [, headings, , always, sameVersion, newer] = lines;
  // "| 4.20 of 0.042 s | 4.31 of 0.041 s |"
  const twoRatios = /(\| \d+\.\d\d of [\d.]+\ss ){2}\|$/;
  t.ok(headings.endsWith('| small, ratio to 0.9.0 | large, ratio to 0.9.0 |'), headings);
  t.match(always, twoRatios);
  t.match(sameVersion, twoRatios);
  t.ok(newer.endsWith('|  |  |'), newer);
  t.equal(newer.split('|').length, headings.split('|').length);
});

test('a wrong exit code, wrong output, or a missing program stops the benchmark, and prints no row', async (t) => {
  const cases = [
    [{ large: { ...version, args: 'no-such-command' } }, 'exited with code 2'],
    [{ small: { ...version, exitCode: 1 } }, 'exited with code 0'],
    [{ large: { ...version, prints: /solved/ } }, 'does not match /solved/'],
    [{ findRequest: () => undefined }, 'ended before it was ready'],
    [{ needs: ['no-such-program'] }, 'needs `no-such-program`'],
  ] as const;

  for (const [change, expected] of cases) {
    const lines = [];

    const message = await messageOf(
      benchCommands([{ ...row, ...change }], { print: (line) => lines.push(line) }),
    );

    t.ok(message.includes(expected), message);
    t.notOk(lines.some((line) => line.includes(row.title)));
  }
});

test('a server that answers with an error is not timed', async (t) => {
  const server = `require('node:http')
    .createServer((request, response) => response.writeHead(503).end())
    .listen(0, '127.0.0.1', function () { console.log(this.address().port); });`;
  const findRequest = (port) => new Request(`http://127.0.0.1:${port}/`);

  const message = await messageOf(measureServer(['-e', server], '.', findRequest));

  t.ok(message.includes('HTTP status 503'), message);
});
