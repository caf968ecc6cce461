// `stress` finds the bugs that are planted in our own two nodes.

import test from 'tape';
import { stressChecks } from '../../../apps/stress/judge/checks.ts';
import { inThisPart } from '../../tiers.ts';
import {
  rulesByBug,
  hasGo,
  inParallel,
  rulesByLabOnlyBug,
  testLabFolder,
  testNodeCommand,
  runStress,
} from './command.ts';

/** In real time, chance decides which evidence of a bug comes first. */
const provenFirst = {
  // The clients see a wrong entry before any message proves it.
  'skips-prev-check': [stressChecks.linearizability],
  // The entry that replaced another is first sent in a later term, so no two messages of one term disagree.
  'leader-overwrites': [stressChecks.logMatching],
  // A lab applies another command in place of a dropped one before its messages show the loss.
  'leader-drops-entries': [stressChecks.stateMachineSafety],
  // A leader is deposed before it announces the commit, and shows it only when it leads again.
  'commits-without-majority': [stressChecks.commitOwnTerm],
};

for (const kind of inThisPart(['Maelstrom', '6.5840']))
  test(
    `nearly all bugs in the node for ${kind} are found, and named well`,
    { skip: kind === '6.5840' && !hasGo() },
    async (t) => {
      // A lab's reads go through our adapter.
      const bugs = Object.entries({
        ...rulesByBug,
        ...(kind === '6.5840' && rulesByLabOnlyBug),
      }).filter(([bug]) => kind === 'Maelstrom' || !/^(stale|stops)/.test(bug));
      const missed: string[] = [];
      await inParallel(
        bugs.map(([bug, fitting]) => async () => {
          const faults = bug.startsWith('forgets') ? ['--faults', 'all'] : [];
          const args =
            kind === 'Maelstrom'
              ? ['--exec', testNodeCommand(`--bug ${bug}`), ...faults]
              : [testLabFolder, '--real-time'];
          let { says, code } = await runStress(t, args, { BUG: bug });
          // By chance, a bug keeps the nodes from ever serving. Then there is nothing to judge.
          if (says.includes('Could not judge'))
            ({ says, code } = await runStress(t, args, { BUG: bug }));
          if (code === 0) return void missed.push(bug);
          t.ok(
            [...fitting, ...(provenFirst[bug] ?? [])].some(({ name }) =>
              says.includes(` rule ${name} `),
            ),
            `${bug}: ${says.slice(0, 400)}`,
          );
          t.comment(`${bug}: ${/time (\S+ s)/.exec(says)?.[1]}`);
        }),
      );
      t.ok(missed.length <= 1, `missed: ${missed.join(', ')}`);
    },
  );
