// Compares the CPU time of grading a node that crashes at each vote with that of a correct one, in Python and in Go.

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCommandInstalled } from '../../apps/grader/submission/toolchains.ts';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { withEdits } from '../../test/bugs/edited.ts';
import { inScratchFolder, median } from './support.ts';

/** What students import, and Python is slow to load. */
const imports = 'import logging\nfrom dataclasses import dataclass\nfrom typing import Optional\n';

const typos = [
  { tool: 'python3', ending: 'py', head: imports, edit: ['supporters.append(', 'supporters.add('] },
  { tool: 'go', ending: 'go', head: '', edit: ['m.Votes[e.From] =', 'm.Votes[*m.Lead] ='] },
] as const;

/** The nodes end as orphans, whose time counts only for a process that adopts them (PR_SET_CHILD_SUBREAPER). Node.js can't do that. */
const timer = `
import contextlib, ctypes, os, subprocess, sys
ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)
assert subprocess.call(sys.argv[2:], stdout=subprocess.DEVNULL) == int(sys.argv[1])
with contextlib.suppress(ChildProcessError):
    while True: os.wait()
print(os.times().children_user + os.times().children_system)`;

const grade = [
  process.execPath,
  join(packageRoot, 'bin/raft-notebook.js'),
  ...'grade capstone elect --seed 1'.split(' '),
];

const cpuSecondsFor = (ending: string, text: string, exitCode: number) =>
  inScratchFolder((cwd) => {
    mkdirSync(join(cwd, 'capstone'));
    writeFileSync(join(cwd, `capstone/raft.${ending}`), text);
    // With npm's variables, the command would take this checkout for the project.
    const variables = Object.entries(process.env).filter(
      ([name]) => !/^(npm_|INIT_CWD)/.test(name),
    );
    const options = { cwd, env: Object.fromEntries(variables) };
    return Promise.resolve(
      Number(execFileSync('python3', ['-c', timer, String(exitCode), ...grade], options)),
    );
  });

export async function benchTypos(rounds: number): Promise<void> {
  console.log('\nThe CPU time of grading Elect, without and with a typo:');
  execFileSync(process.execPath, [join(packageRoot, 'bin/refresh.js')]);
  for (const { tool, ending, head, edit } of typos) {
    if (
      process.platform !== 'linux' ||
      !isCommandInstalled('python3') ||
      !isCommandInstalled(tool)
    ) {
      console.log(`  raft.${ending}: not measured; that takes Linux, Python, and its language`);
      continue;
    }
    const text = head + readPackageFile(`test/cases/capstone/correct.${ending}`);
    // The first grading isn't counted, because it may compile Go's standard packages.
    await cpuSecondsFor(ending, text, 0);
    const correct: number[] = [];
    const faulty: number[] = [];
    while (correct.length < rounds) {
      correct.push(await cpuSecondsFor(ending, text, 0));
      faulty.push(await cpuSecondsFor(ending, withEdits(text, [[...edit]]), 1));
    }
    const [usual, withTypo] = [median(correct), median(faulty)];
    console.log(
      `  raft.${ending}: ${usual.toFixed(1)} s and ${withTypo.toFixed(1)} s, a ratio of ${(withTypo / usual).toFixed(2)}`,
    );
  }
}
