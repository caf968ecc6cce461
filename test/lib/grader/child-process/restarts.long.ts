// A node that restarts gets a new process. For a Python program, that process is a fork of a
// restart loop (start-over.py), and nothing of the old process may reach it.

import { readdirSync } from 'node:fs';
import test from 'tape';
import { findSandboxProblem } from '../../../../apps/grader/submission/bubblewrap.ts';
import { confineCommands } from '../../../../apps/grader/submission/process-limits.ts';
import { parseProgramCommands } from '../../../../apps/grader/submission/programs.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { ProcessNode } from '../../../../lib/grader/child-process/process-node.ts';
import { ProgramProcess, spawnWithPipes } from '../../../../lib/grader/child-process/process.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { needsPython3 } from '../../../capabilities.ts';

const needsFork = { skip: process.platform === 'win32' || needsPython3.skip };
const needsSandbox = { skip: needsFork.skip || findSandboxProblem() !== undefined };

const restartCount = 20;
const ampleSeconds = 600;

/** The program runs `start`, and leaves a file with a name of its own if it gets a request. */
function writeProgram(start: string) {
  const folder = createFolderWith({
    'raft.py': `import json, os, signal, subprocess, sys
${start}
name = os.urandom(8).hex()
for line in sys.stdin:
    open(f"asked-{name}", "w").close()
    print(json.dumps({"state": {"id": "A"}}), flush=True)`,
  });
  return { ...parseProgramCommands({ exec: 'python3 raft.py' }, { chapters: milestones }), folder };
}

async function confine(t, { folder, ...commands }) {
  const { program, close } = await confineCommands(folder, commands, { hiddenPaths: [] });
  t.teardown(close);
  return program;
}

/** Counts the commands that the grader launches, the loops among them, and the node's processes. */
function restartOften(program) {
  let launches = 0;
  let loops = 0;
  const countAndSpawn = (launch) => {
    launches += 1;
    if (launch.readsInterrupts) loops += 1;
    return spawnWithPipes(launch);
  };
  const limits = { secondsPerAnswer: ampleSeconds, secondsToInterrupt: ampleSeconds };
  const node = new ProcessNode(program, limits, countAndSpawn);

  try {
    for (let term = 0; term < restartCount; term++) node.init('A', [], { currentTerm: term });
  } finally {
    node.stop();
  }

  // One more process gets requests: the one with which the grader looks for hidden state.
  const asked = readdirSync(program.folder).filter((name) => name.startsWith('asked-'));
  return { launches, loops, processes: asked.length - 1 };
}

test('each restart of a Python node gets a new process, without a launch', needsFork, (t) => {
  const program = writeProgram('signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())');

  const { launches, processes } = restartOften(program);

  t.equal(processes, restartCount, 'even if the program blocks every signal');
  t.ok(launches < restartCount, `${launches} launches`);
  t.end();
});

test('in the sandbox, too, a restart needs no launch', needsSandbox, async (t) => {
  const program = await confine(t, writeProgram(''));

  const { launches, processes } = restartOften(program);

  t.equal(processes, restartCount);
  t.ok(launches < restartCount, `${launches} launches`);
});

for (const path of ['/tmp/mine', '/dev/shm/mine']) {
  test(`in the sandbox, a restarted node doesn't find its ${path}`, needsSandbox, async (t) => {
    // The program crashes if the folder exists.
    const program = await confine(t, writeProgram(`os.mkdir("${path}")`));

    t.equal(restartOften(program).processes, restartCount);
  });
}

/** Starts a Python program in its loop. */
function startInLoop(t, start: string) {
  const { loop, folder } = writeProgram(start);
  const launch = { command: loop, folder, readsInterrupts: true };
  const running = new ProgramProcess(launch, spawnWithPipes, true);
  t.teardown(() => running.stop());
  return running;
}

test('a loop is given up if its program may have left a process behind', needsFork, (t) => {
  for (const start of [
    'subprocess.Popen(["sleep", "99"], stdout=subprocess.DEVNULL)',
    'os.system("sleep 99 >/dev/null &")',
  ]) {
    const running = startInLoop(t, start);
    running.ask('', ampleSeconds);

    t.false(running.restart(ampleSeconds), start);
  }
  t.end();
});

test('once a loop has failed to restart a program, the later starts are plain', needsFork, (t) => {
  const { processes, loops } = restartOften(writeProgram('os.system(":")'));

  t.equal(processes, restartCount);
  t.ok(loops < restartCount / 2, `${loops} loops`);
  t.end();
});

test('a program that has just crashed is restarted without another wait', needsFork, (t) => {
  const running = startInLoop(t, 'input()\nsys.exit()');
  t.throws(() => running.ask('', ampleSeconds), 'the run ends');
  running.startOver();

  t.true(running.restart(0));
  t.end();
});

test('an interrupt that comes after the end of a run spares the next run', needsFork, (t) => {
  // An empty line ends the run. Any other is echoed, after a pause in which an interrupt would act.
  const running = startInLoop(
    t,
    'import time\nwhile line := input(): time.sleep(0.05); print(line, flush=True)\nsys.exit()',
  );
  t.throws(() => running.ask('', ampleSeconds), 'the run ends');

  t.true(running.restart(ampleSeconds));
  t.equal(running.ask('still here', ampleSeconds), 'still here');
  t.end();
});
