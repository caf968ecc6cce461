// `stress` must never report a bug in a correct Raft, even if a busy machine upsets its timing. We
// have two correct Rafts: a node in JavaScript, and a lab (Go code for MIT 6.5840).

import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { hasGo, inParallel, testLabFolder, testNodeCommand, runStress } from './command.ts';

/** Flags of the JavaScript node that change its behavior, but keep it correct. */
const variations = ['--pre-vote', '--snapshots', '--late', '--one-way', '--no-op', '--zero-based'];

/** How the node names its messages and fields. `stress` needs a names file to read the odd ones. */
const spellings = ['snake', 'camel', 'odd'];
const oddNamesFile = join(packageRoot, 'test/apps/stress/odd-names.json');

/** The arguments that test the JavaScript node, with other variations in each run. */
function chooseNodeArgs(runNumber) {
  // Each bit switches on one variation. The factor spreads the runs over the 64 combinations.
  const bits = runNumber * 13;
  const flags = variations.filter((_, position) => (bits >> position) & 1).join(' ');
  const spelling = spellings[runNumber % spellings.length];

  const args = ['--exec', testNodeCommand(`${flags} --spelling ${spelling}`)];
  return spelling === 'odd' ? [...args, '--names', oddNamesFile] : args;
}

/** Two of every five runs test the lab, and one of every four has three nodes instead of five. */
function chooseArgs(runNumber) {
  const testsLab = hasGo() && runNumber % 5 < 2;
  const program = testsLab ? [testLabFolder, '--real-time'] : chooseNodeArgs(runNumber);
  const nodeCount = runNumber % 4 === 0 ? '3' : '5';
  return [...program, '--faults', 'all', '--nodes', nodeCount];
}

test('twenty runs of correct Rafts pass with all faults, four runs at a time', async (t) => {
  const jobs = Array.from({ length: 20 }, (_, runNumber) => async () => {
    const args = chooseArgs(runNumber);

    const { says, code } = await runStress(t, args);

    // With "and all 13 message rules", the summary says that no rule had to be skipped.
    const checksAllRules = /and all \d+ message rules/.test(says);
    t.ok(code === 0 && checksAllRules, `${args.join(' ')}: ${says.slice(0, 600)}`);
  });

  await inParallel(jobs);
});
