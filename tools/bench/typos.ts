// A student's typo can make a node's process crash at every vote, and grading such a node should
// not cost much more than grading a correct node. This benchmark compares the CPU time of both, in
// Python and in Go. It grades Elect, the first stage of the capstone project.

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCommandInstalled } from '../../apps/grader/submission/toolchains.ts';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { withEdits } from '../../test/bugs/edited.ts';
import { inScratchFolder, median } from './support.ts';

/** Students commonly import these modules, which slow down each start of a Python node. */
const pythonImports =
  'import logging\nfrom dataclasses import dataclass\nfrom typing import Optional\n';

/** For each language, `edit` has a piece of the correct source and the typo that replaces it. */
const typos = [
  {
    tool: 'python3',
    extension: 'py',
    preamble: pythonImports,
    edit: ['supporters.append(', 'supporters.add('],
  },
  { tool: 'go', extension: 'go', preamble: '', edit: ['m.Votes[e.From] =', 'm.Votes[*m.Lead] ='] },
] as const;

/**
 * Takes an expected exit code and a command, runs the command, and prints the CPU seconds of all
 * its processes. The nodes end as orphans, whose time counts only for a process that adopts them.
 * Node.js can't do that, but Python can: option 36 of `prctl` is PR_SET_CHILD_SUBREAPER.
 */
const cpuTimerScript = `
import contextlib, ctypes, os, subprocess, sys
ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)
assert subprocess.call(sys.argv[2:], stdout=subprocess.DEVNULL) == int(sys.argv[1])
with contextlib.suppress(ChildProcessError):
    while True: os.wait()
print(os.times().children_user + os.times().children_system)`;

const gradeCommand = [
  process.execPath,
  join(packageRoot, 'bin/raft-notebook.js'),
  ...'grade capstone elect --seed 1'.split(' '),
];

const measureGradingCpuSeconds = (extension: string, source: string, expectedExitCode: number) =>
  inScratchFolder((cwd) => {
    mkdirSync(join(cwd, 'capstone'));
    writeFileSync(join(cwd, `capstone/raft.${extension}`), source);

    // With npm's variables, the command would treat this checkout as the student's project.
    const variables = Object.entries(process.env).filter(
      ([name]) => !/^(npm_|INIT_CWD)/.test(name),
    );
    const options = { cwd, env: Object.fromEntries(variables) };
    return Promise.resolve(
      Number(
        execFileSync(
          'python3',
          ['-c', cpuTimerScript, String(expectedExitCode), ...gradeCommand],
          options,
        ),
      ),
    );
  });

export async function benchTypos(rounds: number): Promise<void> {
  console.log('\nThe CPU time of grading Elect, without and with a typo:');
  // Compile changed sources now, so that no measurement pays for it.
  execFileSync(process.execPath, [join(packageRoot, 'bin/refresh.js')]);

  for (const { tool, extension, preamble, edit } of typos) {
    if (
      process.platform !== 'linux' ||
      !isCommandInstalled('python3') ||
      !isCommandInstalled(tool)
    ) {
      console.log(
        `  raft.${extension}: not measured, because this benchmark needs Linux, python3, and ${tool}`,
      );
      continue;
    }

    const source = preamble + readPackageFile(`test/cases/capstone/correct.${extension}`);
    // The first grading isn't counted, because it may compile Go's standard packages.
    await measureGradingCpuSeconds(extension, source, 0);

    // Grading exits with 0 for the correct node, and with 1 for the faulty node.
    const correctSeconds: number[] = [];
    const faultySeconds: number[] = [];
    while (correctSeconds.length < rounds) {
      correctSeconds.push(await measureGradingCpuSeconds(extension, source, 0));
      faultySeconds.push(
        await measureGradingCpuSeconds(extension, withEdits(source, [[...edit]]), 1),
      );
    }

    const [withoutTypo, withTypo] = [median(correctSeconds), median(faultySeconds)];
    console.log(
      `  raft.${extension}: ${withoutTypo.toFixed(1)} s and ${withTypo.toFixed(1)} s, a ratio of ${(withTypo / withoutTypo).toFixed(2)}`,
    );
  }
}
