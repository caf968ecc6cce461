// A program in another language is a node like any other. If it does not speak the protocol, one message says what it did.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { ContractError } from '../../../../lib/grader/sandbox/errors.ts';
import { ProcessNode } from '../../../../lib/grader/sandbox/process-node.ts';
import { spawnWithPipes } from '../../../../lib/grader/sandbox/process.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

const folder = createFolderWith({});

const answer = (term: string | number) =>
  `printf '{"state":{"id":"A","currentTerm":%s},"effects":[]}\\n' ${term}`;

/** A program for a shell that does this for each line. */
const forEachLine = (code: string, before = ':') =>
  `${before}; while read -r line; do ${code}; done`;

/** Only for programs that are meant to run into the limit. The others may take long on a busy machine. */
const impatient = { secondsPerAnswer: 0.3, secondsInAll: 600 };
const patient = { secondsPerAnswer: 600, secondsInAll: 600 };
const timeout = { type: 'ElectionTimeout' } as const;

/** Starts a node and lets it handle three events. Returns what it throws. */
function errorOf(command: string, limits = patient): unknown {
  const node = new ProcessNode({ command, folder }, limits);
  try {
    const state = node.init('A', []);
    for (const event of ['x', 'y', 'z'])
      node.step(state, { type: 'ClientRequest', command: event });
    return undefined;
  } catch (error) {
    return error;
  } finally {
    node.stop();
  }
}

test('a program that does not keep the protocol gets one message', (t) => {
  const cases: [what: string, command: string, message: RegExp, limits?: typeof patient][] = [
    ['garbage', forEachLine('echo hello'), /expected \{"state".* but the program printed: hello$/],
    ['other JSON', forEachLine('echo 5'), /expected \{"state".* but the program printed: 5$/],
    [
      'two lines',
      forEachLine(`${answer(1)}; ${answer(1)}`),
      /expected one line|before it got a request/,
    ],
    [
      'a greeting',
      forEachLine(answer(1), 'echo Ready'),
      /printed: Ready$|before it got a request: Ready$/,
    ],
    ['no answer', 'while :; do :; done', /did not print a line within 0.3 s/, impatient],
    [
      'a late answer',
      forEachLine(`sleep 60; ${answer(1)}`),
      /did not print a line within 0.3 s/,
      impatient,
    ],
    ['a closed output', 'exec >&-; sleep 5', /the program exited or closed its standard output/],
    // Each shell has its own words for this, but all of them name the program.
    ['no program', './no-such-node', /no-such-node: \w/],
    ['endless lines', 'yes', /before it got a request|more than 400000 bytes/],
    ['a memory', forEachLine(`n=$((n+1)); ${answer('$n')}`, 'n=0'), /depend only on the request/],
    [
      'a list in any order',
      forEachLine(`if mkdir asked; then ${answer('[1,2]')}; else ${answer('[2,1]')}; fi`),
      /returned a list in different orders.* from a set or a map, sort the list/,
    ],
  ];
  for (const [what, command, message, limits] of cases) {
    const error = errorOf(command, limits);
    t.match(String(error), message, what);
    t.ok(error instanceof ContractError, 'nothing else is judged');
  }
  t.end();
});

test('a command that is still compiling gets its standard error, and advice to use --build', (t) => {
  const command = 'echo "   Compiling raft" >&2; sleep 600';
  const node = new ProcessNode({ command, folder }, impatient, (launch) => {
    const pipes = spawnWithPipes(launch);
    while (pipes.errors() === '') pipes.wait(5);
    return pipes;
  });
  t.teardown(() => node.stop());
  t.throws(
    () => node.init('A', []),
    /to `--build`\. The program's standard error ends with: Compiling raft$/,
  );
  t.end();
});

test('a program that fails in a step has failed only there', (t) => {
  const fail = 'case $line in *bad*) echo "KeyError: bad" >&2; exit 1;; esac';
  const node = new ProcessNode({ command: forEachLine(`${fail}; ${answer(1)}`), folder }, patient);
  const state = node.init('A', []);
  t.throws(
    () => node.step(state, { type: 'ClientRequest', command: 'bad' }),
    /^Error: KeyError: bad$/,
  );
  t.deepEqual(node.step(state, timeout), { state, effects: [] });
  node.stop();
  t.end();
});

test('each node is a process of its own, a restart is a new one, and none is left behind', async (t) => {
  const log = join(folder, 'log');
  const command = forEachLine(`echo $$ $child $line >>log; ${answer(1)}`, 'sleep 1000 & child=$!');
  const node = new ProcessNode({ command, folder }, patient);
  const state = node.init('A', ['B']);
  node.step(state, timeout);
  node.init('B', ['A']);
  node.init('A', ['B'], { currentTerm: 1 });
  node.step(state, { type: 'HeartbeatTimeout' });
  node.stop();
  const lines = readFileSync(log, 'utf8').split('\n');
  const processOf = (request: string) =>
    lines.find((line) => line.includes(request))?.split(' ')[0];
  const requests = ['"id":"A"', 'ElectionTimeout', '"id":"B"', '"saved"', 'HeartbeatTimeout'];
  const [started, stepped, other, restarted, after] = requests.map(processOf);
  t.equal(stepped, started);
  t.notEqual(other, started);
  t.notEqual(restarted, started);
  t.equal(after, restarted);

  const all = lines.flatMap((line) => line.split(' ').slice(0, 2)).filter(Boolean);
  const isRunning = (pid: string) => {
    try {
      return process.kill(Number(pid), 0);
    } catch {
      return false;
    }
  };
  for (let tries = 0; tries < 6000 && all.some(isRunning); tries++) await setTimeout(20);
  t.deepEqual(all.filter(isRunning), []);
});
