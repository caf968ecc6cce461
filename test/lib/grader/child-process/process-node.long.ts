// A ProcessNode runs a program in any language, here shell scripts, as a Raft node. The protocol is
// one line of JSON for each request and each answer. A program that breaks it gets a ContractError,
// which ends the grading. To find hidden state, a second process answers some requests again.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import test from 'tape';
import { ContractError } from '../../../../lib/student-code/errors.ts';
import { ProcessNode } from '../../../../lib/grader/child-process/process-node.ts';
import {
  ProgramKilled,
  ProgramProcess,
  spawnWithPipes,
} from '../../../../lib/grader/child-process/process.ts';
import { buildShellRestartLoop } from '../../../../lib/grader/child-process/start-over.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import {
  debugOutputAdvice,
  dependOnlyOnRequest,
  noLineInTime,
  onlyForAnswers,
  programExited,
  regex,
} from '../../../phrases.ts';

const folder = createFolderWith({});

/** Shell code that prints a valid answer, whose state has this term. */
const answer = (term: string | number) =>
  `printf '{"state":{"id":"A","currentTerm":%s},"effects":[]}\\n' ${term}`;

/** A shell script that runs `setup` once, and then `code` for each request, which is in `$line`. */
const forEachLine = (code: string, setup = ':') => `${setup}; while read -r line; do ${code}; done`;

/** Only for programs that are meant to time out. The others may take long on a busy machine. */
const impatient = { secondsPerAnswer: 0.3, secondsInAll: 600 };
const patient = { secondsPerAnswer: 600, secondsInAll: 600 };
const timeout = { type: 'ElectionTimeout' } as const;

/** Starts a node and lets it handle three events. Returns what it throws. */
function runAndCatch(command: string, limits = patient): unknown {
  const node = new ProcessNode({ command, folder }, limits);
  try {
    const state = node.init('A', []);
    for (const clientCommand of ['x', 'y', 'z']) {
      node.step(state, { type: 'ClientRequest', command: clientCommand });
    }
    return undefined;
  } catch (error) {
    return error;
  } finally {
    node.stop();
  }
}

test('a program that breaks the protocol gets a ContractError that says what it did', (t) => {
  // Where a pattern has alternatives, the message depends on when the output arrives.
  const cases = [
    {
      what: 'an answer that is not JSON',
      command: forEachLine('echo hello'),
      // 'expected {"state": …, "effects": […]}, but the program printed: hello'
      message: /expected \{"state".* but the program printed: hello$/,
    },
    {
      what: 'JSON that is not an answer',
      command: forEachLine('echo 5'),
      // 'expected {"state": …, "effects": […]}, but the program printed: 5'
      message: /expected \{"state".* but the program printed: 5$/,
    },
    {
      what: 'two answers to one request',
      command: forEachLine(`${answer(1)}; ${answer(1)}`),
      // "expected one line, but the program printed 2: …"
      message: /expected one line|before it got a request/,
    },
    {
      what: 'a greeting before the first request',
      command: forEachLine(answer(1), 'echo Ready'),
      // "the program printed this before it got a request: Ready"
      message: /printed: Ready$|before it got a request: Ready$/,
    },
    {
      what: 'no answer',
      command: 'while :; do :; done',
      limits: impatient,
      message: regex`${noLineInTime} 0.3 s`,
    },
    {
      what: 'a late answer',
      command: forEachLine(`sleep 60; ${answer(1)}`),
      limits: impatient,
      message: regex`${noLineInTime} 0.3 s`,
    },
    {
      what: 'reading all input before answering',
      command: `cat >/dev/null; ${answer(1)}`,
      limits: impatient,
      message: /sleep, loop forever, or wait for the end of its input/,
    },
    {
      what: 'a prompt before each request',
      command: forEachLine(`${answer(1)}; printf 'request> '`, "printf 'request> '"),
      // "standard output is only for answers, …, but the program printed: request> {"state": …"
      message: regex`${onlyForAnswers}, so ${debugOutputAdvice}.*request>`,
    },
    {
      what: 'far too much on standard error',
      command: forEachLine('yes waiting | head -c 21000000 >&2; exit 1'),
      message: /more than 20 MB to standard error for one request/,
    },
    {
      what: 'a closed output',
      command: 'exec >&-; sleep 5',
      message: programExited,
    },
    {
      what: 'no such program',
      command: './no-such-node',
      // Each shell has its own words for this, such as "sh: 2: ./no-such-node: not found".
      message: /no-such-node: \w/,
    },
    {
      what: 'endless lines',
      command: 'yes',
      // "the program printed this before it got a request: y ↵ y ↵ y …"
      message: /before it got a request|more than 400000 bytes/,
    },
    {
      what: 'a counter outside the state',
      command: forEachLine(`n=$((n+1)); ${answer('$n')}`, 'n=0'),
      message: dependOnlyOnRequest,
    },
    {
      what: 'a list whose order varies',
      // Only the first `mkdir` succeeds, so the second process returns the other order.
      command: forEachLine(`if mkdir asked; then ${answer('[1,2]')}; else ${answer('[2,1]')}; fi`),
      // "… returned a list in different orders: currentTerm was [1, 2] in one answer and [2, 1] in
      // the other. If you build the list from a set or a map, sort the list."
      message: /returned a list in different orders.* from a set or a map, sort the list/,
    },
  ];

  for (const { what, command, limits, message } of cases) {
    const error = runAndCatch(command, limits);

    t.match(String(error), message, what);
    t.ok(error instanceof ContractError, what);
  }
  t.end();
});

test('a timeout while compiling quotes standard error, and advises to use --build', (t) => {
  const command = 'echo "   Compiling raft" >&2; sleep 600';
  // On a busy machine, the short time limit could otherwise pass before the program prints.
  const spawnAndWaitForStderr = (launch) => {
    const pipes = spawnWithPipes(launch);
    while (pipes.errors() === '') pipes.wait(5);
    return pipes;
  };
  const node = new ProcessNode({ command, folder }, impatient, spawnAndWaitForStderr);
  t.teardown(() => node.stop());

  t.throws(
    () => node.init('A', []),
    /to `--build`\. The program's standard error ends with: Compiling raft$/,
  );
  t.end();
});

test('a crash fails only its own step, and the next step works', (t) => {
  const crashIfBad = 'case $line in *bad*) echo "KeyError: bad" >&2; exit 1;; esac';
  const command = forEachLine(`${crashIfBad}; ${answer(1)}`);
  const node = new ProcessNode({ command, folder }, patient);
  t.teardown(() => node.stop());
  const state = node.init('A', []);

  t.throws(
    () => node.step(state, { type: 'ClientRequest', command: 'bad' }),
    /^Error: KeyError: bad$/,
  );
  t.deepEqual(node.step(state, timeout), { state, effects: [] });
  t.end();
});

test('a crash of the second process is reported as that crash', (t) => {
  // Only the first `mkdir` succeeds, so the second process crashes.
  const crashIfSecond = 'mkdir first 2>/dev/null || { echo MemoryError >&2; exit 1; }';

  const error = runAndCatch(forEachLine(`${crashIfSecond}; ${answer(1)}`));

  t.match(String(error), /^Error: MemoryError; another process answered the same request/);
  t.end();
});

const needsLinux = { skip: process.platform !== 'linux' };

test('a fatal signal is named instead of the last line of the log', needsLinux, (t) => {
  const error = runAndCatch(forEachLine('ulimit -c 0; echo waiting >&2; kill -SEGV $$'));

  t.equal(String(error), 'Error: the program crashed (SIGSEGV)');
  t.end();
});

test('a program that is killed in a restart loop counts as killed', needsLinux, (t) => {
  const command = buildShellRestartLoop("exec sh -c 'read -r line; kill -KILL $$'");
  const running = new ProgramProcess({ command, folder }, spawnWithPipes, true);
  t.teardown(() => running.stop());

  t.throws(() => running.ask('{}', 600), ProgramKilled);
  t.end();
});

function isRunning(pid: string) {
  try {
    // Signal 0 kills nothing. It throws if the process is gone.
    return process.kill(Number(pid), 0);
  } catch {
    return false;
  }
}

test('each node is a process of its own, a restart is a new one, and none is left behind', async (t) => {
  // Each process starts a child, and logs each request as "<own PID> <child's PID> <request>".
  const command = forEachLine(`echo $$ $child $line >>log; ${answer(1)}`, 'sleep 1000 & child=$!');
  const node = new ProcessNode({ command, folder }, patient);

  const state = node.init('A', ['B']);
  node.step(state, timeout);
  node.init('B', ['A']);
  // A restarts from a saved state.
  node.init('A', ['B'], { currentTerm: 1 });
  node.step(state, { type: 'HeartbeatTimeout' });
  node.stop();

  const logLines = readFileSync(join(folder, 'log'), 'utf8').split('\n');
  const firstPidToGet = (text) => logLines.find((line) => line.includes(text))?.split(' ')[0];
  const pidOfA = firstPidToGet('"id":"A"');
  const pidOfRestartedA = firstPidToGet('"saved"');
  t.equal(firstPidToGet('ElectionTimeout'), pidOfA, "A's step goes to A's process");
  t.notEqual(firstPidToGet('"id":"B"'), pidOfA, 'B has another process');
  t.notEqual(pidOfRestartedA, pidOfA, 'a restart gets a new process');
  t.equal(firstPidToGet('HeartbeatTimeout'), pidOfRestartedA, 'the next step goes to that one');

  // Wait up to two minutes for the processes and their children to end.
  const allPids = logLines.flatMap((line) => line.split(' ').slice(0, 2)).filter(Boolean);
  for (let tries = 0; tries < 6000 && allPids.some(isRunning); tries++) await setTimeout(20);
  t.deepEqual(allPids.filter(isRunning), []);
});
